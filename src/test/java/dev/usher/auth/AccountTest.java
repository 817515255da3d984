package dev.usher.auth;

import static dev.usher.auth.AuthFixture.EMAIL;
import static dev.usher.auth.AuthFixture.PASSWORD;
import static dev.usher.auth.AuthFixture.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.auth.AuthActorMessages.FoundUser;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.auth.AuthActorMessages.UserCreated;
import java.nio.charset.StandardCharsets;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccountTest {
  private static final ActorTestKit KIT = ActorTestKit.create();

  private final AuthFixture fixture = new AuthFixture(KIT);

  @AfterAll
  static void shutdown() {
    KIT.shutdownTestKit();
  }

  @Test
  void anAccountIsKeptUnderItsAddressInLowerCase() {
    var created = (UserCreated) fixture.create(" Ann@Example.ORG ", "Ann", PASSWORD, "");

    assertThat(created.user().email()).isEqualTo(EMAIL);
    assertThat(created.user().roles()).containsExactly("CUSTOMER");
    assertThat(fixture.get(created.user().userId())).isEqualTo(new FoundUser(created.user()));
  }

  @Test
  void thePasswordIsKeptAsArgon2idOnly() {
    var created = (UserCreated) fixture.create();

    assertThat(created.user().passwordHash()).startsWith("$argon2id$v=19$");
    var log = new StringBuilder();
    fixture
        .replica
        .applied()
        .forEach(c -> log.append(new String(c.toArray(), StandardCharsets.ISO_8859_1)));
    assertThat(log).contains(EMAIL).doesNotContain(PASSWORD.value());
  }

  @Test
  void anAddressHasOneAccount() {
    fixture.create();

    assertThat(reason(fixture.create("ANN@example.org", "Other", PASSWORD, "")))
        .isEqualTo("USER_EXISTS");
  }

  @Test
  void aRepeatedRequestGetsTheSameAccount() {
    var first = fixture.create(EMAIL, "Ann", PASSWORD, "k");

    assertThat(first).isInstanceOf(UserCreated.class);
    assertThat(fixture.create(EMAIL, "Ann", PASSWORD, "k")).isEqualTo(first);
  }

  @Test
  void aRequestIdForAnotherAccountIsRefused() {
    fixture.create(EMAIL, "Ann", PASSWORD, "k");

    assertThat(reason(fixture.create("bob@example.org", "Bob", PASSWORD, "k")))
        .isEqualTo("REQUEST_ID_REUSED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ann", "@example.org", "ann@", "a b@example.org", "a@b@c.org", "a@b"})
  void whatIsNoAddressIsRefused(String email) {
    assertThat(reason(fixture.create(email, "Ann", PASSWORD, ""))).isEqualTo("EMAIL_MALFORMED");
    assertThat(fixture.replica.applied()).isEmpty();
  }

  @Test
  void anUnknownAccountIsNotFound() {
    assertThat(reason(fixture.get("u-nobody"))).isEqualTo("RESOURCE_NOT_FOUND");
  }

  @Test
  void withoutALeaderNothingIsKnownAndNothingIsDone() {
    fixture.create();
    fixture.replica.setAvailable(false);

    assertThat(reason(fixture.get("u1"))).isEqualTo("NO_LEADER");
    assertThat(reason(fixture.create("bob@example.org", "Bob", PASSWORD, "")))
        .isEqualTo("NO_LEADER");
    assertThat(reason(fixture.login(EMAIL, PASSWORD))).isEqualTo("NO_LEADER");
    assertThat(reason(fixture.logout("u1", "s1"))).isEqualTo("NO_LEADER");
    assertThat(reason(fixture.authenticate(new Secret("t"), true))).isEqualTo("NO_LEADER");
  }

  @Test
  void noToStringShowsASecret() {
    assertThat(new Secret("hush").toString()).doesNotContain("hush");
    assertThat(((UserCreated) fixture.create()).toString()).doesNotContain("argon2");
  }
}
