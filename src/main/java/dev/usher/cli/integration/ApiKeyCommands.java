package dev.usher.cli.integration;

import com.google.protobuf.util.Durations;
import dev.usher.api.apikey.v1.ApiKey;
import dev.usher.api.apikey.v1.ApiKeyServiceGrpc;
import dev.usher.api.apikey.v1.CreateApiKeyRequest;
import dev.usher.api.apikey.v1.ListApiKeysRequest;
import dev.usher.api.apikey.v1.RevokeApiKeyRequest;
import dev.usher.api.apikey.v1.RotateApiKeyRequest;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CommandGroup;
import dev.usher.cli.command.DurationOption;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.command.RoleNames;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import dev.usher.cli.term.Times;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher api-key}. */
public final class ApiKeyCommands {
  private static final String WHO = "Requires the role operator; box-office for gate keys.";
  private static final String KEY = "The key's id or name, as `usher api-key list` shows it.";

  private ApiKeyCommands() {}

  public static CommandGroup group() {
    return CommandGroup.of(
        "api-key",
        "Create, list, rotate and revoke the keys of programs and scanners.",
        new CreateKey(),
        new ListKeys(),
        new RotateKey(),
        new RevokeKey());
  }

  public static List<ApiKey> list(UsherClient client) {
    return client
        .call(ApiKeyServiceGrpc.getListApiKeysMethod(), ListApiKeysRequest.getDefaultInstance())
        .getApiKeysList();
  }

  public static ApiKey find(UsherClient client, String typed) {
    return IntegrationText.KEY.find(
        list(client), typed, ApiKey::getName, key -> List.of(key.getDisplayName()));
  }

  private static String secret(CliContext cli, ApiKey key) {
    return IntegrationText.KEY.secret(cli, key.getName(), key.getSecret());
  }

  @Command(
      name = "create",
      header = "Create an API key, and print its secret.",
      description = {"", WHO},
      footer = {
        "",
        "Examples:",
        "  usher api-key create Accounting --role finance > accounting.key",
        "  usher api-key create Website --role site --site shop > site.key",
        "  usher api-key create 'North door' --role gate --event hamlet"
      })
  static final class CreateKey extends ApiCommand {
    @Parameters(paramLabel = "NAME", description = "Name that says what the key is for.")
    String name = "";

    @Option(
        names = "--role",
        paramLabel = "ROLE",
        required = true,
        split = ",",
        description =
            "Role of the key: customer, box-office, gate, organizer, finance or auditor."
                + " Repeatable. The roles site and reader stand alone.")
    List<String> roles = new ArrayList<>();

    @Option(
        names = "--event",
        paramLabel = "EVENT",
        description = "Limit the key to this event. Repeatable.")
    List<String> events = new ArrayList<>();

    @Option(
        names = "--site",
        paramLabel = "SITE",
        description =
            "Name of the site whose buyers and payments a key with the role site reaches, such as"
                + " shop (default: a new site).")
    Optional<String> site = Optional.empty();

    @Option(
        names = "--expires",
        paramLabel = "TIME",
        description = "When the key stops working, in this machine's zone (default: never).")
    Optional<String> expires = Optional.empty();

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    @Override
    protected int run(UsherClient client) {
      var key = ApiKey.newBuilder().setDisplayName(name);
      roles.forEach(role -> key.addRoles(RoleNames.parse(role)));
      site.ifPresent(id -> key.setSite(id.contains("/") ? id : "sites/" + id));
      events.forEach(event -> key.addEvents(NameResolver.event(client, event)));
      expires.ifPresent(time -> key.setExpireTime(Times.parse(time, ZoneId.systemDefault())));
      var request = CreateApiKeyRequest.newBuilder().setApiKey(key).setRequestId(requestId.id());
      var created =
          requestId.call(cli, client, ApiKeyServiceGrpc.getCreateApiKeyMethod(), request.build());
      return print(created, () -> secret(cli, created));
    }
  }

  @Command(
      name = "list",
      header = "List the API keys, without their secrets.",
      description = {"", "Requires the role operator or auditor; box-office for gate keys."},
      footer = {"", "Example:", "  usher api-key list"})
  static final class ListKeys extends ApiCommand {
    @Override
    protected int run(UsherClient client) {
      var keys = list(client);
      var table = Table.of("ID", "NAME", "ROLES", "EVENTS", "EXPIRES", "CREATOR");
      for (var key : keys) {
        table.row(
            ShortNames.id(key.getName()),
            key.getDisplayName(),
            RoleNames.text(key.getRolesList())
                + (key.getSite().isEmpty() ? "" : " " + ShortNames.id(key.getSite())),
            key.getEventsCount() == 0
                ? "all"
                : key.getEventsList().stream()
                    .map(ShortNames::id)
                    .collect(Collectors.joining(", ")),
            expiry(key),
            key.getCreatorDisplayName().isEmpty()
                ? ShortNames.id(key.getCreator())
                : key.getCreatorDisplayName());
      }
      return print(keys, () -> keys.isEmpty() ? "No API keys." : table.render());
    }

    private static String expiry(ApiKey key) {
      if (key.getExpired()) {
        return "expired";
      }
      return key.hasExpireTime() ? Times.text(key.getExpireTime()) : "never";
    }
  }

  @Command(
      name = "rotate",
      header = "Give an API key a new secret, and print it.",
      description = {"", WHO},
      footer = {"", "Example:", "  usher api-key rotate Accounting --overlap 2h > accounting.key"})
  static final class RotateKey extends ApiCommand {
    @Parameters(paramLabel = "KEY", description = KEY)
    String key = "";

    @Option(
        names = "--overlap",
        paramLabel = "MINUTES",
        converter = DurationOption.Minutes.class,
        description = "How long the old secret goes on working, up to 7d (default: 0).")
    int overlapMinutes;

    @Option(
        names = "--expires",
        paramLabel = "TIME",
        description =
            "When the key stops working, in this machine's zone. Required for an expired key.")
    Optional<String> expires = Optional.empty();

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    @Override
    protected int run(UsherClient client) {
      var request =
          RotateApiKeyRequest.newBuilder()
              .setName(find(client, key).getName())
              .setOverlap(Durations.fromMinutes(overlapMinutes))
              .setRequestId(requestId.id());
      expires.ifPresent(time -> request.setExpireTime(Times.parse(time, ZoneId.systemDefault())));
      var rotated =
          requestId.call(cli, client, ApiKeyServiceGrpc.getRotateApiKeyMethod(), request.build());
      return print(rotated, () -> secret(cli, rotated));
    }
  }

  @Command(
      name = "revoke",
      header = "Delete an API key. It stops working at once.",
      description = {"", WHO},
      footer = {"", "Example:", "  usher api-key revoke 'North door'"})
  static final class RevokeKey extends ApiCommand {
    @Parameters(paramLabel = "KEY", description = KEY)
    String key = "";

    @Override
    protected int run(UsherClient client) {
      var found = find(client, key);
      client.call(
          ApiKeyServiceGrpc.getRevokeApiKeyMethod(),
          RevokeApiKeyRequest.newBuilder().setName(found.getName()).build());
      return print(found, () -> "Revoked " + found.getName() + ".");
    }
  }
}
