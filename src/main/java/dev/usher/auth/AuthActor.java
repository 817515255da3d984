package dev.usher.auth;

import dev.usher.directory.AccountDirectoryClient;
import dev.usher.environment.Environment;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Creates accounts, logs users in and out, and authenticates session tokens. Accounts and sessions
 * are in the replicated {@link AccountDirectoryClient}; the actor itself only limits the requests
 * in flight.
 */
public final class AuthActor extends AbstractBehavior<AuthActor.Command> {
  /**
   * @param sessionLifetime how long a session lasts, regardless of use
   * @param sessionIdleLifetime how long it lasts without being used
   * @param maxInFlight above this, requests are refused with OVERLOADED
   */
  public record AuthSettings(
      Duration sessionLifetime, Duration sessionIdleLifetime, int maxInFlight) {
    public static final AuthSettings DEFAULT =
        new AuthSettings(Duration.ofHours(12), Duration.ofHours(2), 16_384);

    public AuthSettings {
      if (sessionLifetime.toMillis() < 1 || sessionIdleLifetime.toMillis() < 1 || maxInFlight < 1) {
        throw new IllegalArgumentException(
            "sessionLifetime="
                + sessionLifetime
                + " sessionIdleLifetime="
                + sessionIdleLifetime
                + " maxInFlight="
                + maxInFlight);
      }
    }
  }

  private final AccountService accounts;
  private final SessionService sessions;
  private final int maxInFlight;

  /** The count outlives a restart, since the requests in flight are still answered after it. */
  private final AtomicInteger inFlight;

  sealed interface Command {}

  private record ReceivedRequest(AuthActorMessages.Request request) implements Command {}

  private record Completed(Runnable sendReply) implements Command {}

  private AuthActor(
      ActorContext<Command> context,
      AccountService accounts,
      SessionService sessions,
      int maxInFlight,
      AtomicInteger inFlight) {
    super(context);
    this.accounts = accounts;
    this.sessions = sessions;
    this.maxInFlight = maxInFlight;
    this.inFlight = inFlight;
  }

  public static Behavior<AuthActorMessages.Request> create(
      AccountDirectoryClient directory,
      PasswordHasher hasher,
      Environment environment,
      AuthSettings settings) {
    var check = new CredentialCheck(hasher, environment);
    var sessions = new SessionService(directory, check, environment, settings);
    var contacts = new ContactService(sessions, hasher, check, environment.random(), environment);
    var accounts = new AccountService(directory, hasher, check, environment, contacts, sessions);
    var inFlight = new AtomicInteger();
    return Behaviors.transformMessages(
        AuthActorMessages.Request.class,
        Behaviors.<Command>setup(context ->
            new AuthActor(context, accounts, sessions, settings.maxInFlight(), inFlight)),
        match -> match.match(AuthActorMessages.Request.class, ReceivedRequest::new));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(ReceivedRequest.class, received -> onRequest(received.request()))
        .onMessage(Completed.class, this::onCompleted)
        .build();
  }

  private Behavior<Command> onRequest(AuthActorMessages.Request request) {
    if (inFlight.get() >= maxInFlight) {
      refuse(request);
      return this;
    }
    switch (request) {
      case AuthActorMessages.CreateUser r -> reply(r.replyTo(), accounts.create(r));
      case AuthActorMessages.Login r -> reply(r.replyTo(), sessions.login(r));
      case AuthActorMessages.Authenticate r -> reply(r.replyTo(), sessions.authenticate(r));
      case AuthActorMessages.Reauthenticate r ->
          reply(r.replyTo(), sessions.reauthenticate(r.token()));
      case AuthActorMessages.Logout r -> reply(r.replyTo(), sessions.logout(r));
      case AuthActorMessages.GetUser r -> reply(r.replyTo(), accounts.get(r));
      case AuthActorMessages.AccountRequest r -> reply(r.replyTo(), accounts.handle(r));
    }
    return this;
  }

  private static void refuse(AuthActorMessages.Request request) {
    var refused = AuthErrors.overloaded();
    switch (request) {
      case AuthActorMessages.CreateUser r -> r.replyTo().tell(refused);
      case AuthActorMessages.Login r -> r.replyTo().tell(refused);
      case AuthActorMessages.Authenticate r -> r.replyTo().tell(refused);
      case AuthActorMessages.Reauthenticate r -> r.replyTo().tell(refused);
      case AuthActorMessages.Logout r -> r.replyTo().tell(refused);
      case AuthActorMessages.GetUser r -> r.replyTo().tell(refused);
      case AuthActorMessages.AccountRequest r -> r.replyTo().tell(refused);
    }
  }

  private <R> void reply(ActorRef<? super R> replyTo, CompletionStage<R> stage) {
    inFlight.incrementAndGet();
    getContext()
        .pipeToSelf(
            stage,
            (reply, failure) ->
                new Completed(
                    failure == null ? () -> replyTo.tell(reply) : () -> logFailure(failure)));
  }

  /** A bug. The caller gets no reply and times out. */
  private void logFailure(Throwable failure) {
    getContext().getLog().error("request failed reason={}", failure.toString(), failure);
  }

  private Behavior<Command> onCompleted(Completed completed) {
    inFlight.decrementAndGet();
    completed.sendReply().run();
    return this;
  }
}
