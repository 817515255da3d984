package dev.usher.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.auth.AuthActorMessages.Secret;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordPolicyTest {
  private static final List<String> CUSTOMER = List.of("CUSTOMER");
  private static final List<String> GATE = List.of("CUSTOMER", "GATE");

  private static boolean isAllowed(String password, List<String> roles, boolean hasSecondFactor) {
    return PasswordPolicy.check(new Secret(password), "ann@example.org", roles, hasSecondFactor)
        .isEmpty();
  }

  @Test
  void passwordsHave8To128Characters() {
    assertThat(isAllowed("tj4x9qf", CUSTOMER, false)).isFalse();
    assertThat(isAllowed("tj4x9qfm", CUSTOMER, false)).isTrue();
    assertThat(isAllowed("ab".repeat(65), CUSTOMER, false)).isFalse();
    // Characters are counted, not UTF-16 units.
    assertThat(isAllowed("\uD83C\uDFAD\uD83C\uDFAC".repeat(64), CUSTOMER, false)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"12345678", "password", "PassWord", "iloveyou", "Ann@example.org", "zzzzzzzzzzzz"})
  void whatGuessersTryFirstIsRefused(String password) {
    assertThat(isAllowed(password, CUSTOMER, true)).isFalse();
  }

  @Test
  void staffNeeds15CharactersOrASecondFactor() {
    assertThat(isAllowed("tj4x9qfm", GATE, false)).isFalse();
    assertThat(isAllowed("tj4x9qfm", GATE, true)).isTrue();
    assertThat(isAllowed("tj4x9qfm tj4x9q", GATE, false)).isTrue();
  }
}
