package dev.usher.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.TestRandom;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.auth.PasswordHasher.Argon2;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;

class Argon2Test {
  private final SecureRandom random = TestRandom.of("salts");

  /** From the reference implementation's test.c (phc-winner-argon2, version 0x13, Argon2id). */
  @Test
  void itAgreesWithTheReferenceImplementation() {
    var reference =
        "$argon2id$v=19$m=256,t=2,p=1$c29tZXNhbHQ" + "$nf65EOgLrQMR/uIPnA4rEsF5h7TKyQwu9U1bMCHGi/4";

    assertThat(Argon2.matches(new Secret("password"), reference)).isTrue();
    assertThat(Argon2.matches(new Secret("passwore"), reference)).isFalse();
  }

  @Test
  void eachHashHasItsOwnSaltAndNamesItsParameters() {
    var password = new Secret("correct horse battery");
    var first = Argon2.encode(password, random, Argon2.MEMORY_KIB);
    var second = Argon2.encode(password, random, Argon2.MEMORY_KIB);

    assertThat(first).startsWith("$argon2id$v=19$m=19456,t=2,p=1$").isNotEqualTo(second);
    assertThat(Argon2.matches(password, first)).isTrue();
    assertThat(Argon2.matches(password, second)).isTrue();
  }

  @Test
  void theDummyHashHasTheSameParametersAndMatchesNothing() {
    var nobody = Argon2.dummyHash(random, Argon2.MEMORY_KIB);

    assertThat(nobody)
        .startsWith("$argon2id$v=19$m=19456,t=2,p=1$")
        .hasSameSizeAs(Argon2.encode(new Secret("12345678"), random, Argon2.MEMORY_KIB));
    assertThat(Argon2.matches(new Secret(""), nobody)).isFalse();
  }

  @Test
  void anInvalidHashIsReportedWithoutShowingIt() {
    assertThatThrownBy(() -> Argon2.matches(new Secret("x"), "plain-text-password"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("the stored password hash is not an Argon2id hash");
  }
}
