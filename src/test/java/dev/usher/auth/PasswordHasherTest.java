package dev.usher.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.TestRandom;
import dev.usher.auth.AuthActorMessages.Secret;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PasswordHasherTest {
  private static final Secret PASSWORD = new Secret("correct horse battery");

  private final AtomicInteger hashes = new AtomicInteger();
  private final PasswordHasher hasher =
      new PasswordHasher(
          work -> {
            hashes.incrementAndGet();
            work.run();
          },
          16,
          TestRandom.of("salts"),
          64);
  private final String hash = hasher.hash(PASSWORD).join();

  @Test
  void onlyTheFirstLoginOfANewAccountSavesItsHash() {
    assertThat(hasher.matches(PASSWORD, hash).join()).isTrue();
    assertThat(hashes).hasValue(1);

    assertThat(hasher.matches(PASSWORD, hash).join()).isTrue();
    assertThat(hashes).hasValue(2);
  }

  @Test
  void aWrongPasswordAlwaysCostsAHash() {
    assertThat(hasher.matches(new Secret("correct horse"), hash).join()).isFalse();

    assertThat(hashes).hasValue(2);
  }

  @Test
  void thePasswordOfOneAccountDoesNotOpenAnother() {
    var other = hasher.hash(new Secret("another password")).join();

    assertThat(hasher.matches(PASSWORD, other).join()).isFalse();
    assertThat(hasher.matches(PASSWORD, null).join()).isFalse();
  }
}
