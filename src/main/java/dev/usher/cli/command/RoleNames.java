package dev.usher.cli.command;

import dev.usher.api.auth.v1.Role;
import dev.usher.cli.term.ShortNames;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Roles as users type and read them. */
public final class RoleNames {
  public static final String ALL =
      "customer, gate, box-office, organizer, finance, operator or auditor.";

  private RoleNames() {}

  public static Role parse(String name) {
    String constant = "ROLE_" + name.strip().replace('-', '_').toUpperCase(Locale.ROOT);
    return Arrays.stream(Role.values())
        .filter(role -> role.name().equals(constant) && role != Role.ROLE_UNSPECIFIED)
        .findFirst()
        .orElseThrow(() ->
            CliException.usage(
                "unknown role '" + name + "'; use " + ALL + " A key can also be site or reader."));
  }

  public static String text(List<Role> roles) {
    return roles.stream().map(ShortNames::label).collect(Collectors.joining(", "));
  }
}
