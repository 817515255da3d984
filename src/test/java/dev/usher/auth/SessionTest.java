package dev.usher.auth;

import static dev.usher.auth.AuthFixture.EMAIL;
import static dev.usher.auth.AuthFixture.PASSWORD;
import static dev.usher.auth.AuthFixture.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.TestRandom;
import dev.usher.auth.AuthActorMessages.Authenticated;
import dev.usher.auth.AuthActorMessages.FoundUser;
import dev.usher.auth.AuthActorMessages.LoggedIn;
import dev.usher.auth.AuthActorMessages.LoggedOut;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.environment.Environment;
import dev.usher.replica.Replica;
import dev.usher.replica.statemachine.ForwardingReplica;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class SessionTest {
  private static final ActorTestKit KIT = ActorTestKit.create();

  private final AuthFixture fixture = new AuthFixture(KIT);

  @AfterAll
  static void shutdown() {
    KIT.shutdownTestKit();
  }

  private LoggedIn session() {
    fixture.create();
    return fixture.loggedIn();
  }

  @Test
  void aTokenIsAuthenticated() {
    var session = session();
    var principal =
        new AuthActorMessages.Principal(
            session.user().userId(), session.session().sessionId(), Set.of(Role.CUSTOMER));

    assertThat(fixture.authenticate(session.token(), true))
        .isEqualTo(new Authenticated(principal, Optional.of(session.user())));
    assertThat(fixture.authenticate(session.token(), false))
        .isEqualTo(new Authenticated(principal, Optional.of(session.user())));
  }

  @Test
  void noTokenAndAWrongTokenAreRefused() {
    session();

    assertThat(reason(fixture.authenticate(new Secret(""), true))).isEqualTo("SESSION_REQUIRED");
    assertThat(reason(fixture.authenticate(new Secret("guess"), false)))
        .isEqualTo("SESSION_EXPIRED");
    assertThat(reason(fixture.authenticate(new Secret("x".repeat(10_000)), true)))
        .isEqualTo("SESSION_EXPIRED");
  }

  @Test
  void theTokenItselfIsNotInTheLog() {
    var session = session();
    var log = new StringBuilder();
    fixture
        .replica
        .applied()
        .forEach(c -> log.append(new String(c.toArray(), StandardCharsets.ISO_8859_1)));

    assertThat(log).contains(session.session().sessionId()).doesNotContain(session.token().value());
  }

  @Test
  void aSessionThatIsUsedEndsAtItsLifetimeByLogTime() {
    var session = session();
    long endMs = session.session().expireTimeMs();
    while (fixture.replica.time() + 3_600_000 < endMs) {
      fixture.replica.advanceTime(Duration.ofHours(1));
      assertThat(fixture.authenticate(session.token(), true)).isInstanceOf(Authenticated.class);
    }
    fixture.replica.setTime(endMs - 1);
    assertThat(fixture.authenticate(session.token(), true)).isInstanceOf(Authenticated.class);
    fixture.replica.setTime(endMs);

    assertThat(reason(fixture.authenticate(session.token(), true))).isEqualTo("SESSION_EXPIRED");
  }

  @Test
  void aSessionThatIsNotUsedEndsAfterTheIdleLifetime() {
    var session = session();
    fixture.replica.advanceTime(AuthActor.AuthSettings.DEFAULT.sessionIdleLifetime());

    assertThat(reason(fixture.authenticate(session.token(), true))).isEqualTo("SESSION_EXPIRED");
  }

  @Test
  void anOpenStreamKeepsItsSessionFromEndingAsIdle() {
    var session = session();
    var half = AuthActor.AuthSettings.DEFAULT.sessionIdleLifetime().dividedBy(2);

    fixture.replica.advanceTime(half);
    assertThat(fixture.reauthenticate(session.token())).isInstanceOf(Authenticated.class);
    fixture.replica.advanceTime(half);

    assertThat(fixture.reauthenticate(session.token())).isInstanceOf(Authenticated.class);
  }

  @Test
  void theUseOfASessionIsRecordedNowAndThenOnly() {
    var session = session();
    int before = fixture.replica.applied().size();
    for (int minute = 0; minute < 60; minute++) {
      fixture.replica.advanceTime(Duration.ofMinutes(1));
      fixture.authenticate(session.token(), true);
    }

    assertThat(fixture.replica.applied().size() - before).isEqualTo(4);
  }

  @Test
  void logoutIsIdempotent() {
    var session = session();
    var userId = session.user().userId();

    assertThat(fixture.logout(userId, session.session().sessionId())).isEqualTo(new LoggedOut());
    assertThat(reason(fixture.authenticate(session.token(), true))).isEqualTo("SESSION_EXPIRED");
    assertThat(fixture.logout(userId, session.session().sessionId())).isEqualTo(new LoggedOut());
  }

  @Test
  void nobodyEndsSomebodyElsesSession() {
    var session = session();

    assertThat(reason(fixture.logout("u-eve", session.session().sessionId())))
        .isEqualTo("RESOURCE_NOT_FOUND");
    assertThat(fixture.authenticate(session.token(), true)).isInstanceOf(Authenticated.class);
  }

  @Test
  void aKnownTokenIsGoodOnThisNodeWhileThereIsNoLeader() {
    var session = session();
    fixture.replica.setAvailable(false);

    assertThat(fixture.authenticate(session.token(), false)).isInstanceOf(Authenticated.class);
    assertThat(reason(fixture.authenticate(session.token(), true))).isEqualTo("NO_LEADER");
    assertThat(reason(fixture.authenticate(new Secret("unknown"), false))).isEqualTo("NO_LEADER");
  }

  /** The first read is in flight while the others arrive. */
  @Test
  void tokensThatAreCheckedAtTheSameTimeShareALinearizableRead() {
    var session = session();
    var slow = new SlowReads(fixture.replica);
    var sessions =
        KIT.spawn(
            AuthActor.create(
                new AccountDirectoryClient(slow),
                new PasswordHasher(Runnable::run, 1, TestRandom.of("salts")),
                Environment.system(fixture.clock()),
                AuthActor.AuthSettings.DEFAULT));
    var probe = KIT.createTestProbe(AuthActorMessages.AuthenticateReply.class);
    for (int caller = 0; caller < 20; caller++) {
      sessions.tell(
          new AuthActorMessages.Authenticate(
              session.token(), true, AuthFixture.TIMEOUT, probe.getRef()));
    }
    // The actor has handled all requests when it answers this one, which needs no read.
    sessions.tell(
        new AuthActorMessages.Authenticate(
            new Secret(""), true, AuthFixture.TIMEOUT, probe.getRef()));
    assertThat(reason(probe.receiveMessage(AuthFixture.TIMEOUT))).isEqualTo("SESSION_REQUIRED");

    slow.release();

    assertThat(probe.receiveSeveralMessages(20, AuthFixture.TIMEOUT))
        .allMatch(reply -> reply instanceof Authenticated);
    assertThat(slow.reads()).isEqualTo(2);
  }

  /** Holds linearizable reads back until they are released. */
  private static final class SlowReads implements ForwardingReplica<AccountDirectoryView> {
    private final Replica<AccountDirectoryView> replica;
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final AtomicInteger reads = new AtomicInteger();

    SlowReads(Replica<AccountDirectoryView> replica) {
      this.replica = replica;
    }

    void release() {
      released.complete(null);
    }

    int reads() {
      return reads.get();
    }

    @Override
    public <R> CompletionStage<R> read(Function<AccountDirectoryView, R> query, Duration timeout) {
      reads.incrementAndGet();
      return released.thenCompose(now -> replica.read(query, timeout));
    }

    @Override
    public Replica<AccountDirectoryView> origin() {
      return replica;
    }
  }

  @Test
  void theOperatorsAccountIsMadeOnceHoweverManyNodesTry() {
    var probe = KIT.createTestProbe();
    for (int node = 1; node <= 3; node++) {
      var operator =
          KIT.spawn(
              OperatorBootstrapActor.create(
                  fixture.auth, fixture.directory, "Op@usher.local", PASSWORD));
      probe.expectTerminated(operator, AuthFixture.TIMEOUT);
    }
    var session = (LoggedIn) fixture.login("op@usher.local", PASSWORD);

    assertThat(session.user().roles())
        .containsExactlyInAnyOrder("OPERATOR", "ORGANIZER", "FINANCE", "CUSTOMER");
    assertThat(
            fixture.directory.replica().readStale(view -> view.userCount()).toCompletableFuture())
        .isCompletedWithValue(1);
  }

  @Test
  void anAccountThatIsThereIsLeftAsItIs() {
    var mine = session().user();
    var probe = KIT.createTestProbe();
    var operator =
        LoggingTestKit.error("cluster without operator")
            .expect(
                KIT.system(),
                () ->
                    KIT.spawn(
                        OperatorBootstrapActor.create(
                            fixture.auth,
                            fixture.directory,
                            EMAIL,
                            new Secret("another long one"))));
    probe.expectTerminated(operator, AuthFixture.TIMEOUT);

    assertThat(((FoundUser) fixture.get(mine.userId())).user().passwordHash())
        .isEqualTo(mine.passwordHash());
  }

  @Test
  void aClusterWithAnOperatorGetsNoOther() {
    fixture.create();
    fixture.setRoles(userId(), Role.OPERATOR);
    var operator =
        KIT.spawn(
            OperatorBootstrapActor.create(
                fixture.auth, fixture.directory, "op@usher.local", PASSWORD));
    KIT.createTestProbe().expectTerminated(operator, AuthFixture.TIMEOUT);

    assertThat(reason(fixture.login("op@usher.local", PASSWORD))).isEqualTo("CREDENTIALS_INVALID");
  }

  private String userId() {
    return fixture.loggedIn().user().userId();
  }

  @Test
  void theOperatorsAccountWaitsForALeader() {
    fixture.replica.setAvailable(false);
    var operator =
        LoggingTestKit.warn("operator account not created yet")
            .expect(
                KIT.system(),
                () ->
                    KIT.spawn(
                        OperatorBootstrapActor.create(
                            fixture.auth, fixture.directory, EMAIL, PASSWORD)));
    fixture.replica.setAvailable(true);

    KIT.createTestProbe().expectTerminated(operator, AuthFixture.TIMEOUT);
    assertThat(fixture.login(EMAIL, PASSWORD)).isInstanceOf(LoggedIn.class);
  }
}
