package dev.usher.auth;

import com.google.protobuf.ByteString;
import dev.usher.auth.AuthActorMessages.Authenticate;
import dev.usher.auth.AuthActorMessages.AuthenticateReply;
import dev.usher.auth.AuthActorMessages.Authenticated;
import dev.usher.auth.AuthActorMessages.LoggedIn;
import dev.usher.auth.AuthActorMessages.LoggedOut;
import dev.usher.auth.AuthActorMessages.Login;
import dev.usher.auth.AuthActorMessages.LoginReply;
import dev.usher.auth.AuthActorMessages.Logout;
import dev.usher.auth.AuthActorMessages.LogoutReply;
import dev.usher.auth.AuthActorMessages.Principal;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.auth.AuthErrors.RefusedException;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.Session;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.ApiKeyState;
import dev.usher.directory.proto.CheckedCredentials;
import dev.usher.directory.proto.CheckoutTerms;
import dev.usher.directory.proto.CreateGuest;
import dev.usher.directory.proto.CreateSession;
import dev.usher.directory.proto.CreateSiteSession;
import dev.usher.directory.proto.DeleteSession;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.RenewSessions;
import dev.usher.environment.Environment;
import dev.usher.raft.Bytes;
import dev.usher.replica.Batcher;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Logs users in and out and authenticates tokens and API keys. Safe for any thread. */
final class SessionService {
  private static final int MAX_TOKEN_LENGTH = 256;
  private static final int MAX_LOOKUPS_PER_READ = 4_096;

  /** A site can always get a new token, so those of a revoked key need not last long. */
  private static final Duration SITE_SESSION_LIFETIME = Duration.ofHours(1);

  private static final Duration CHECKOUT_LINK_LIFETIME = Duration.ofMinutes(5);

  private final AccountDirectoryClient directory;
  private final CredentialCheck check;
  private final Environment environment;
  private final AuthActor.AuthSettings settings;

  /** Linearizable lookups share reads, so the number of reads does not grow with the load. */
  private final Batcher<SessionLookup, Optional<Caller>> sharedRead =
      new Batcher<>(MAX_LOOKUPS_PER_READ, this::findCallers);

  private final Renewal renewal = new Renewal();

  SessionService(
      AccountDirectoryClient directory,
      CredentialCheck check,
      Environment environment,
      AuthActor.AuthSettings settings) {
    this.directory = directory;
    this.check = check;
    this.environment = environment;
    this.settings = settings;
  }

  CompletionStage<LoginReply> login(Login request) {
    var call = DeadlineDirectoryClient.begin(directory, environment, request.timeout());
    return check
        .check(request.credentials(), call)
        .thenCompose(checked -> {
          requireChosenPassword(checked.user(), request.credentials().password());
          return createSession(checked.user().userId(), checked.proof(), call)
              .<LoginReply>thenApply(session -> session);
        })
        .exceptionally(AuthErrors::of);
  }

  /** A temporary password, or one that is too weak for new roles, must be replaced first. */
  private static void requireChosenPassword(User user, Secret password) {
    if (user.account().getPasswordExpireMillis() != 0) {
      throw new RefusedException(
          AuthErrors.passwordExpired("This is a temporary password; choose your own first."));
    }
    if (user.account().getTotpSecret().isEmpty()
        && PasswordPolicy.isTooShortForStaff(password, user.roles())) {
      throw new RefusedException(
          AuthErrors.passwordExpired(
              "The account now has other roles than CUSTOMER, and needs a password of at least "
                  + PasswordPolicy.MIN_STAFF_LENGTH
                  + " characters; choose a new one first."));
    }
  }

  CompletionStage<LoggedIn> createSession(
      String userId, CheckedCredentials proof, DeadlineDirectoryClient call) {
    var token = CredentialFormat.token(environment.random());
    var command = newSession(userId, token, settings.sessionLifetime());
    command.setIdleLifetimeMillis(settings.sessionIdleLifetime().toMillis()).setCredentials(proof);
    return open(DirectoryCommand.newBuilder().setCreateSession(command), token, call);
  }

  CompletionStage<LoggedIn> createGuest(String language, DeadlineDirectoryClient call) {
    var token = CredentialFormat.token(environment.random());
    var session = guestSession(CredentialFormat.id("u", environment.random()), token);
    var command = CreateGuest.newBuilder().setSession(session).setLanguage(language);
    return open(DirectoryCommand.newBuilder().setCreateGuest(command), token, call);
  }

  CompletionStage<LoggedIn> createForSite(
      CreateSiteSession.Builder buyer, DeadlineDirectoryClient call) {
    var token = CredentialFormat.token(environment.random());
    var newId = CredentialFormat.id("u", environment.random());
    buyer.setSession(newSession(newId, token, SITE_SESSION_LIFETIME));
    return open(DirectoryCommand.newBuilder().setCreateSiteSession(buyer), token, call);
  }

  CompletionStage<LoggedIn> createCheckoutLink(
      String userId, CheckoutTerms terms, DeadlineDirectoryClient call) {
    var secret = CredentialFormat.token(environment.random());
    var command = newSession(userId, secret, CHECKOUT_LINK_LIFETIME).setCheckout(terms);
    return call.apply(DirectoryCommand.newBuilder().setCreateSession(command))
        .thenCompose(done -> findCheckoutLink(secret, call));
  }

  /** The read keeps guesses out of the log. The log decides which of two callers gets a session. */
  CompletionStage<LoggedIn> openCheckoutLink(Secret secret, DeadlineDirectoryClient call) {
    return findCheckoutLink(secret, call)
        .thenCompose(link -> {
          var token = CredentialFormat.token(environment.random());
          var command = DirectoryCommand.newBuilder();
          command
              .getOpenCheckoutLinkBuilder()
              .setLinkSha256(ByteString.copyFrom(CredentialFormat.digest(secret).unsafeArray()))
              .setSession(newSession(link.user().userId(), token, SITE_SESSION_LIFETIME));
          return open(command, token, call);
        });
  }

  private static CompletionStage<LoggedIn> findCheckoutLink(
      Secret secret, DeadlineDirectoryClient call) {
    var digest = CredentialFormat.digest(secret);
    return call.read(view ->
            view.checkoutLink(digest).map(link -> new LoggedIn(owner(view, link), link, secret)))
        .thenApply(link -> link.orElseThrow(() -> new RefusedException(AuthErrors.linkInvalid())));
  }

  /** Refused if the guest has become an account meanwhile, which a link must not open. */
  CompletionStage<LoggedIn> resumeGuest(User guest, DeadlineDirectoryClient call) {
    var token = CredentialFormat.token(environment.random());
    return open(
            DirectoryCommand.newBuilder().setCreateSession(guestSession(guest.userId(), token)),
            token,
            call)
        .thenApply(created -> {
          if (!created.user().guest()) {
            throw new RefusedException(AuthErrors.linkInvalid());
          }
          return created;
        });
  }

  private CreateSession.Builder guestSession(String userId, Secret token) {
    var lifetime =
        Collections.min(
            List.of(settings.sessionLifetime(), AccountDirectoryLimits.MAX_GUEST_SESSION_LIFETIME));
    return newSession(userId, token, lifetime)
        .setIdleLifetimeMillis(settings.sessionIdleLifetime().toMillis());
  }

  private CreateSession.Builder newSession(String userId, Secret token, Duration lifetime) {
    return CreateSession.newBuilder()
        .setSessionId(CredentialFormat.id("s", environment.random()))
        .setUserId(userId)
        .setTokenSha256(ByteString.copyFrom(CredentialFormat.digest(token).unsafeArray()))
        .setAbsoluteLifetimeMillis(lifetime.toMillis());
  }

  private static CompletionStage<LoggedIn> open(
      DirectoryCommand.Builder command, Secret token, DeadlineDirectoryClient call) {
    var digest = CredentialFormat.digest(token);
    return call.apply(command)
        .thenCompose(done -> call.read(view -> findCaller(view, digest)))
        .thenApply(caller ->
            caller
                .map(found -> new LoggedIn(found.user(), found.session().orElseThrow(), token))
                // Ended by another login, or by an operator, since it was created.
                .orElseThrow(() -> new RefusedException(AuthErrors.sessionExpired())));
  }

  CompletionStage<AuthenticateReply> authenticate(Authenticate request) {
    var token = request.token();
    if (token.value().isEmpty() || token.value().length() > MAX_TOKEN_LENGTH) {
      return CompletableFuture.completedFuture(
          token.value().isEmpty() ? AuthErrors.sessionRequired() : AuthErrors.sessionExpired());
    }
    var digest = CredentialFormat.digest(token);
    var found =
        request.linearizable()
            ? sharedRead.submit(new SessionLookup(digest, request.timeout()))
            : directory
                .replica()
                .readStale(view -> findCaller(view, digest))
                .thenCompose(local ->
                    local.isPresent()
                        ? CompletableFuture.completedFuture(local)
                        // A new session may not have reached this replica yet.
                        : sharedRead.submit(new SessionLookup(digest, request.timeout())));
    return found.thenApply(caller -> use(token, caller)).exceptionally(AuthErrors::of);
  }

  CompletionStage<AuthenticateReply> reauthenticate(Secret token) {
    var digest = CredentialFormat.digest(token);
    return directory
        .replica()
        .readStale(view -> findCaller(view, digest))
        .thenApply(caller -> use(token, caller))
        .exceptionally(AuthErrors::of);
  }

  private AuthenticateReply use(Secret token, Optional<Caller> caller) {
    caller.flatMap(Caller::session).ifPresent(renewal::used);
    return caller
        .<AuthenticateReply>map(Caller::authenticated)
        .orElseGet(() ->
            token.value().startsWith(CredentialFormat.API_KEY_PREFIX)
                ? AuthErrors.apiKeyInvalid()
                : AuthErrors.sessionExpired());
  }

  /** Has either a session or a key. */
  private record Caller(User user, Optional<Session> session, Optional<ApiKeyState> key) {
    Authenticated authenticated() {
      var roles = user.roles().stream().map(Role::valueOf).collect(Collectors.toUnmodifiableSet());
      return new Authenticated(
          new Principal(
              user.userId(),
              session.map(Session::sessionId).orElse(""),
              roles,
              key.map(ApiKeyState::getGrant)),
          Optional.of(user));
    }
  }

  private static Optional<Caller> findCaller(AccountDirectoryView view, Bytes digest) {
    return view.session(digest)
        .map(session -> new Caller(owner(view, session), Optional.of(session), Optional.empty()))
        .or(() ->
            view.apiKeys()
                .findBySecret(digest)
                .map(key -> new Caller(User.ofApiKey(key), Optional.empty(), Optional.of(key))));
  }

  private static User owner(AccountDirectoryView view, Session session) {
    return view.user(session.userId())
        .orElseThrow(() ->
            new IllegalStateException("a session without an account: " + session.sessionId()));
  }

  CompletionStage<LogoutReply> logout(Logout request) {
    var command =
        DeleteSession.newBuilder().setSessionId(request.sessionId()).setUserId(request.userId());
    return DeadlineDirectoryClient.begin(directory, environment, request.timeout())
        .apply(DirectoryCommand.newBuilder().setDeleteSession(command))
        .<LogoutReply>thenApply(done -> new LoggedOut())
        .exceptionally(AuthErrors::of);
  }

  private record SessionLookup(Bytes digest, Duration timeout) {}

  private CompletionStage<List<Optional<Caller>>> findCallers(List<SessionLookup> lookups) {
    var timeout =
        lookups.stream().map(SessionLookup::timeout).max(Comparator.naturalOrder()).orElseThrow();
    return directory.read(
        view -> lookups.stream().map(one -> findCaller(view, one.digest())).toList(), timeout);
  }

  /**
   * Records the use of sessions in the log, so that they do not end as idle. Not of every use: only
   * when an eighth of the idle lifetime has passed since the last record. Sessions that are used
   * while a command is in flight share the next one.
   */
  private final class Renewal {
    private static final int RECORDS_PER_LIFETIME = 8;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Set<String> due = new LinkedHashSet<>();
    private boolean inFlight;

    void used(Session session) {
      if (session.idleLifetimeMs() == 0
          || environment.millis() - session.lastUseMs()
              < session.idleLifetimeMs() / RECORDS_PER_LIFETIME) {
        return;
      }
      synchronized (this) {
        // A session that finds no place is renewed at its next use.
        if (due.size() < AccountDirectoryLimits.MAX_RENEWED_SESSIONS) {
          due.add(session.sessionId());
        }
      }
      recordNext();
    }

    private void recordNext() {
      var command = RenewSessions.newBuilder();
      synchronized (this) {
        if (inFlight || due.isEmpty()) {
          return;
        }
        command.addAllSessionIds(due);
        due.clear();
        inFlight = true;
      }
      directory
          .propose(
              "",
              Bytes.EMPTY,
              DirectoryCommand.newBuilder().setRenewSessions(command).build(),
              TIMEOUT)
          .whenComplete((outcome, failure) -> {
            synchronized (this) {
              inFlight = false;
            }
            recordNext();
          });
    }
  }
}
