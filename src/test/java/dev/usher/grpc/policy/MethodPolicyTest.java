package dev.usher.grpc.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.api.policy.v1.Policy;
import java.util.List;
import org.junit.jupiter.api.Test;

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
        .filteredOn(
            policy ->
                policy.declared().getRolesCount() > 0
                    && !policy.declared().getRolesList().contains("CUSTOMER"))
        .isNotEmpty()
        .allMatch(policy -> policy.declared().getAudit() != Policy.Audit.AUDIT_UNSPECIFIED);
  }
}
