package dev.usher.auth;

import static dev.usher.auth.AuthFixture.EMAIL;
import static dev.usher.auth.AuthFixture.PASSWORD;
import static dev.usher.auth.AuthFixture.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.TestRandom;
import dev.usher.auth.AuthActorMessages.Credentials;
import dev.usher.auth.AuthActorMessages.LoggedIn;
import dev.usher.auth.AuthActorMessages.LoginReply;
import dev.usher.auth.AuthActorMessages.Refused;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.directory.AccountDirectoryOutcome;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.environment.Environment;
import dev.usher.replica.ProposalOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoginTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final Secret WRONG = new Secret("wrong password");

  private final AuthFixture fixture = new AuthFixture(KIT);

  @AfterAll
  static void shutdown() {
    KIT.shutdownTestKit();
  }

  @Test
  void theRightPasswordOpensASession() {
    fixture.create();
    var session = (LoggedIn) fixture.login("ANN@example.org", PASSWORD);

    assertThat(session.user().email()).isEqualTo(EMAIL);
    assertThat(session.session().expireTimeMs() - session.session().createTimeMs())
        .isEqualTo(AuthActor.AuthSettings.DEFAULT.sessionLifetime().toMillis());
    assertThat(session.token().value()).hasSize(43);
  }

  @Test
  void credentialsAreTheSameHoweverTheyArePastedOrComposed() {
    fixture.create(
        "Zoe <zoe\u0301@example.org>", "Zoe", new Secret("scho\u0308ne\u00a0Worte"), "first");

    var session = (LoggedIn) fixture.login("zoé@example.org\u00a0", new Secret("schöne Worte"));
    assertThat(session.user().email()).isEqualTo("zoé@example.org");
    assertThat(reason(fixture.create("mailto:zoé@example.org", "Zoe", PASSWORD, "second")))
        .isEqualTo("USER_EXISTS");
  }

  @Test
  void credentialsThatAReleaseStoredAsTheyArrivedStillLogIn() {
    var decomposed = new Secret("scho\u0308ne Worte");
    storeAsARelease("u1", "zoe\u0301@example.org", decomposed);
    storeAsARelease("u2", "<ann@example.org>", PASSWORD);
    fixture.create();

    assertThat(fixture.login("zoe\u0301@example.org", decomposed)).isInstanceOf(LoggedIn.class);
    assertThat(fixture.login("zoé@example.org", new Secret("schöne Worte")))
        .isInstanceOf(LoggedIn.class);
    assertThat(reason(fixture.create("zoé@example.org", "Zoe", PASSWORD, "again")))
        .isEqualTo("USER_EXISTS");
    assertThat(((LoggedIn) fixture.login("<ann@example.org>", PASSWORD)).user().userId())
        .isEqualTo("u2");
    assertThat(fixture.loggedIn().user().email()).isEqualTo(EMAIL);
  }

  private void storeAsARelease(String userId, String email, Secret password) {
    var user =
        dev.usher.directory.proto.CreateUser.newBuilder()
            .setUserId(userId)
            .setEmail(email)
            .setPasswordHash(PasswordHasher.Argon2.encode(password, TestRandom.of("salts"), 64))
            .addRoles("CUSTOMER");
    DeadlineDirectoryClient.begin(fixture.directory, Environment.system(), AuthFixture.TIMEOUT)
        .apply(
            userId,
            CredentialFormat.fingerprint(List.of(userId)),
            DirectoryCommand.newBuilder().setCreateUser(user))
        .toCompletableFuture()
        .join();
  }

  @Test
  void everyLoginHasATokenOfItsOwn() {
    fixture.create();

    assertThat(fixture.loggedIn().token()).isNotEqualTo(fixture.loggedIn().token());
  }

  @Test
  void anUnknownUserAndAWrongPasswordAreAnsweredAlike() {
    fixture.create();
    var wrong = fixture.login(EMAIL, WRONG);

    assertThat(reason(wrong)).isEqualTo("CREDENTIALS_INVALID");
    assertThat(fixture.login("nobody@example.org", WRONG)).isEqualTo(wrong);
    assertThat(fixture.login("no address", WRONG)).isEqualTo(wrong);
    assertThat(fixture.login(EMAIL, new Secret("x".repeat(10_000)))).isEqualTo(wrong);
    assertThat(fixture.login(EMAIL, new Secret(""))).isEqualTo(wrong);
  }

  @Test
  void anUnknownUserCostsTheSameWork() {
    var hashes = new ArrayList<Runnable>();
    var counting =
        new AuthFixture(
            KIT,
            AuthActor.AuthSettings.DEFAULT,
            work -> {
              hashes.add(work);
              work.run();
            },
            1);
    counting.create();
    int before = counting.replica.applied().size();
    counting.login(EMAIL, WRONG);
    assertThat(hashes).hasSize(2);
    counting.login("nobody@example.org", WRONG);

    assertThat(hashes).hasSize(3);
    assertThat(counting.replica.applied()).as("failures are not in the log").hasSize(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {EMAIL, "nobody@example.org"})
  void aGuesserMustWaitWhetherTheAccountExistsOrNot(String email) {
    fixture.create();
    for (int i = 0; i < CredentialCheck.FREE_PASSWORDS; i++) {
      assertThat(reason(fixture.login(email, WRONG))).isEqualTo("CREDENTIALS_INVALID");
    }
    var refused = (Refused) fixture.login(email, WRONG);

    assertThat(refused.reason()).isEqualTo("LOGIN_THROTTLED");
    assertThat(refused.retryAfter()).isEqualTo(LoginThrottle.FIRST_DELAY);
    fixture.replica.advanceTime(LoginThrottle.FIRST_DELAY);
    assertThat(reason(fixture.login(email, WRONG))).isEqualTo("CREDENTIALS_INVALID");
    assertThat(((Refused) fixture.login(email, WRONG)).retryAfter())
        .isEqualTo(LoginThrottle.FIRST_DELAY.multipliedBy(2));
  }

  @Test
  void theOwnerLogsInWhileSomebodyElseGuesses() {
    fixture.create();
    for (int i = 0; i < 1_000; i++) {
      fixture.login(EMAIL, WRONG);
    }
    assertThat(reason(fixture.login(EMAIL, PASSWORD))).isEqualTo("LOGIN_THROTTLED");
    var elsewhere = new Credentials(EMAIL, PASSWORD, new Secret(""), "198.51.100.1");

    assertThat(fixture.login(elsewhere)).isInstanceOf(LoggedIn.class);
    fixture.replica.advanceTime(CredentialCheck.MAX_PASSWORD_DELAY);
    assertThat(fixture.login(EMAIL, PASSWORD)).isInstanceOf(LoggedIn.class);
  }

  @Test
  void aGuesserCannotUseTheManyAddressesOfItsNetwork() {
    fixture.create();
    for (int i = 0; i < CredentialCheck.FREE_PASSWORDS; i++) {
      fixture.login(new Credentials(EMAIL, WRONG, new Secret(""), "2001:db8:0:1:0:0:0:" + i));
    }

    assertThat(
            reason(
                fixture.login(
                    new Credentials(EMAIL, WRONG, new Secret(""), "2001:db8:0:ff:0:0:0:1"))))
        .isEqualTo("LOGIN_THROTTLED");
  }

  @Test
  void aSuccessForgivesEarlierFailures() {
    fixture.create();
    for (int round = 0; round < 2; round++) {
      for (int i = 1; i < CredentialCheck.FREE_PASSWORDS; i++) {
        fixture.login(EMAIL, WRONG);
      }
      assertThat(fixture.login(EMAIL, PASSWORD)).isInstanceOf(LoggedIn.class);
    }
  }

  @Test
  void onlySoManyPasswordsWaitToBeHashed() throws InterruptedException {
    var held = new LinkedBlockingQueue<Runnable>();
    var busy = new AuthFixture(KIT, AuthActor.AuthSettings.DEFAULT, held::add, 2);
    var first = busy.startLogin(EMAIL, WRONG);
    var second = busy.startLogin(EMAIL, WRONG);
    var third = (Refused) busy.startLogin(EMAIL, WRONG).receiveMessage(AuthFixture.TIMEOUT);

    assertThat(third.reason()).isEqualTo("LOGIN_THROTTLED");
    assertThat(third.retryAfter()).isPositive();
    run(held);
    run(held);
    assertThat(reason(first.receiveMessage(AuthFixture.TIMEOUT))).isEqualTo("CREDENTIALS_INVALID");
    assertThat(reason(second.receiveMessage(AuthFixture.TIMEOUT))).isEqualTo("CREDENTIALS_INVALID");
  }

  @Test
  void onlySoManyRequestsAreUnderWay() throws InterruptedException {
    var held = new LinkedBlockingQueue<Runnable>();
    var settings = new AuthActor.AuthSettings(Duration.ofHours(12), Duration.ofHours(2), 1);
    var busy = new AuthFixture(KIT, settings, held::add, 2);
    var first = busy.startLogin(EMAIL, WRONG);
    LoginReply second = busy.startLogin(EMAIL, WRONG).receiveMessage(AuthFixture.TIMEOUT);

    assertThat(reason(second)).isEqualTo("OVERLOADED");
    run(held);
    first.receiveMessage(AuthFixture.TIMEOUT);
    assertThat(reason(busy.get("u1"))).isEqualTo("RESOURCE_NOT_FOUND");
  }

  private static void run(LinkedBlockingQueue<Runnable> held) throws InterruptedException {
    var work = held.poll(60, TimeUnit.SECONDS);
    assertThat(work).isNotNull();
    work.run();
  }

  /** Clients repeat the one and not the other. */
  @Test
  void aFullDiskIsNotReportedAsOverload() {
    assertThat(
            AuthErrors.of(new AccountDirectoryOutcome.Rejected(ProposalOutcome.Reason.DISK_FULL)))
        .map(Refused::reason)
        .contains("DISK_FULL");
  }
}
