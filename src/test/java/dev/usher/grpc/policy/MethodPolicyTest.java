package dev.usher.grpc.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.api.policy.v1.Policy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class MethodPolicyTest {
  @Test
  void anUnknownMethodHasNoPolicy() {
    assertThat(MethodPolicy.find("usher.booking.v1.BookingService/Steal")).isEmpty();
  }

  @Test
  void anIncompletePolicyIsRefused() {
    var method =
        MethodPolicy.find("usher.booking.v1.BookingService/GetHold").orElseThrow().method();
    var read = Policy.newBuilder().setEffect(Policy.Effect.EFFECT_READ).build();

    for (var policy :
        List.of(
            Policy.getDefaultInstance(),
            read,
            read.toBuilder().addRoles("CUSTOMER").setMaxRequestKib(65).build(),
            Policy.newBuilder().addRoles("CUSTOMER").build(),
            read.toBuilder().addRoles("CUSTOMR").build(),
            read.toBuilder()
                .addRoles("CUSTOMER")
                .setSession(Policy.Session.SESSION_IGNORED)
                .build())) {
      assertThatThrownBy(() -> MethodPolicy.of(method, policy))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void whatOnlyStaffCanChangeIsAudited() {
    assertThat(MethodPolicy.all())
        .filteredOn(policy -> policy.declared().getEffect() != Policy.Effect.EFFECT_READ)
        .filteredOn(policy ->
            policy.declared().getRolesCount() > 0
                && !policy.declared().getRolesList().contains("CUSTOMER")
                && !policy.declared().getRolesList().equals(List.of("SITE")))
        .isNotEmpty()
        .filteredOn(policy -> policy.declared().getAudit() == Policy.Audit.AUDIT_UNSPECIFIED)
        .map(MethodPolicy::name)
        .as("Add `audit: AUDIT_STAFF` to the policies of these methods")
        .isEmpty();
  }

  @Test
  void everyServiceOfThePublicProtosIsServed() throws IOException {
    var root = Path.of("src/main/proto/usher");
    var declared = new ArrayList<String>();
    try (var files = Files.find(root, 3, (file, attributes) -> attributes.isRegularFile())) {
      for (var file : files.toList()) {
        Pattern.compile("(?m)^service (\\w+)")
            .matcher(Files.readString(file))
            .results()
            .forEach(service -> declared.add(service.group(1)));
      }
    }

    assertThat(
            MethodPolicy.all().stream()
                .map(policy -> policy.method().getService().getName())
                .distinct())
        .as("Add a new service to MethodPolicy.SERVICES")
        .containsAll(declared);
  }
}
