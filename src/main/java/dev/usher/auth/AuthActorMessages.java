package dev.usher.auth;

import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.ApiKeyGrant;
import dev.usher.directory.proto.CheckoutTerms;
import dev.usher.directory.proto.CreateSiteSession;
import dev.usher.directory.proto.MoveMail;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;

/** Requests to {@link AuthActor} and their replies. */
public final class AuthActorMessages {
  /**
   * The authenticated caller.
   *
   * @param apiKey if the caller is the service account of a key, which has no session
   */
  public record Principal(
      String userId, String sessionId, Set<Role> roles, Optional<ApiKeyGrant> apiKey) {
    public Principal(String userId, String sessionId, Set<Role> roles) {
      this(userId, sessionId, roles, Optional.empty());
    }

    public Principal {
      roles = Set.copyOf(roles);
    }

    public boolean has(Role role) {
      return roles.contains(role);
    }
  }

  private AuthActorMessages() {}

  /** A password or token. {@code toString} does not reveal it. */
  public record Secret(String value) {
    @Override
    public String toString() {
      return "Secret[…]";
    }
  }

  /**
   * A user's login credentials.
   *
   * @param totpCode a one-time code or recovery code; empty for none
   * @param clientAddress where the request comes from; failures are counted per address
   */
  public record Credentials(String email, Secret password, Secret totpCode, String clientAddress) {}

  public sealed interface Request
      permits CreateUser, Login, Authenticate, Reauthenticate, Logout, GetUser, AccountRequest {}

  /** Who asks for a new account. */
  public enum Origin {
    OPERATOR,
    /**
     * Anybody, in a cluster that can confirm addresses. The account expires if it is never used.
     */
    PUBLIC,
    /** A trusted network, or anybody in a cluster without mail. */
    OTHER
  }

  /**
   * @param requestKey see {@link dev.usher.replica.Proposal}; empty for none
   */
  public record CreateUser(
      String email,
      String displayName,
      Secret password,
      Set<Role> roles,
      Origin origin,
      String requestKey,
      Duration timeout,
      ActorRef<CreateUserReply> replyTo)
      implements Request {
    public CreateUser(
        String email,
        String displayName,
        Secret password,
        Set<Role> roles,
        String requestKey,
        Duration timeout,
        ActorRef<CreateUserReply> replyTo) {
      this(email, displayName, password, roles, Origin.OTHER, requestKey, timeout, replyTo);
    }
  }

  public sealed interface CreateUserReply {}

  public record UserCreated(AccountDirectoryView.User user) implements CreateUserReply {}

  public record Login(Credentials credentials, Duration timeout, ActorRef<LoginReply> replyTo)
      implements Request {}

  public sealed interface LoginReply {}

  /**
   * @param token only its digest is stored, so it cannot be retrieved again
   */
  public record LoggedIn(
      AccountDirectoryView.User user, AccountDirectoryView.Session session, Secret token)
      implements LoginReply, AccountReply {}

  /**
   * Finds the principal of a token.
   *
   * @param linearizable false to accept a session from this node's replica, which may already have
   *     ended. Use that to identify a caller, not to authorize one
   */
  public record Authenticate(
      Secret token, boolean linearizable, Duration timeout, ActorRef<AuthenticateReply> replyTo)
      implements Request {}

  /**
   * Finds the principal of a token that this node has accepted before. It reads only this node's
   * replica, and counts as a use of the session.
   */
  public record Reauthenticate(Secret token, ActorRef<AuthenticateReply> replyTo)
      implements Request {}

  public sealed interface AuthenticateReply {}

  public record Authenticated(Principal principal, Optional<AccountDirectoryView.User> user)
      implements AuthenticateReply, AccountReply {}

  /** Ends a session. Idempotent. */
  public record Logout(
      String userId, String sessionId, Duration timeout, ActorRef<LogoutReply> replyTo)
      implements Request {}

  public sealed interface LogoutReply {}

  public record LoggedOut() implements LogoutReply {}

  public record GetUser(String userId, Duration timeout, ActorRef<GetUserReply> replyTo)
      implements Request {}

  public sealed interface GetUserReply {}

  public record FoundUser(AccountDirectoryView.User user) implements GetUserReply, AccountReply {}

  /** An account management request. Each gets the reply named in its Javadoc, or is refused. */
  public sealed interface AccountRequest extends Request {
    Duration timeout();

    ActorRef<AccountReply> replyTo();
  }

  public sealed interface AccountReply {}

  public record Done() implements AccountReply {}

  /**
   * Lists accounts by id. Reply: {@link UserPage}.
   *
   * @param email only the account with this address; empty for all
   * @param guests list the guests with that address instead
   * @param role only accounts with this role
   * @param after id of the last account of the previous page; empty for the first page
   */
  public record ListUsers(
      String email,
      boolean guests,
      Optional<Role> role,
      String after,
      int limit,
      Duration timeout,
      ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /**
   * @param next {@code after} of the next page; empty on the last page
   */
  public record UserPage(List<AccountDirectoryView.User> users, String next)
      implements AccountReply {}

  /** Updates the fields that are present. Reply: {@link FoundUser}. */
  public record UpdateUser(
      String userId,
      Optional<Set<Role>> roles,
      Optional<Boolean> disabled,
      String etag,
      String requestKey,
      Duration timeout,
      ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /** Reply: {@link Done}. */
  public record EraseUser(
      String userId, String requestKey, Duration timeout, ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /**
   * Reply: {@link Done}.
   *
   * @param requestId empty if the client has given none
   * @param caller the session that stays valid if it belongs to the account
   */
  public record ChangePassword(
      Credentials credentials,
      Secret newPassword,
      String requestId,
      Optional<Principal> caller,
      Duration timeout,
      ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /** Reply: {@link TemporaryPassword}. */
  public record ResetPassword(String userId, Duration timeout, ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  public record TemporaryPassword(Secret password, long expireTimeMs) implements AccountReply {}

  /** Reply: {@link UserSessions}. */
  public record ListSessions(String userId, Duration timeout, ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /**
   * @param sessions the newest first
   */
  public record UserSessions(List<AccountDirectoryView.Session> sessions) implements AccountReply {}

  /** Reply: {@link NewTotpSecret}. */
  public record CreateTotpSecret(String userId, Duration timeout, ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  public record NewTotpSecret(Secret secret, Secret uri) implements AccountReply {}

  /**
   * Reply: {@link RecoveryCodes}.
   *
   * @param sessionId the calling session; the account's others end
   * @param totpCode made with {@code totpSecret}
   */
  public record EnableTotp(
      String userId,
      String sessionId,
      Secret password,
      String clientAddress,
      Secret totpSecret,
      Secret totpCode,
      Duration timeout,
      ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  public record RecoveryCodes(List<Secret> codes) implements AccountReply {}

  /**
   * Reply: {@link FoundUser}, as it was before.
   *
   * @param sessionId the calling session; the account's others end
   * @param password of the account; empty when an operator does it for another user
   */
  public record DisableTotp(
      String userId,
      String sessionId,
      Optional<Secret> password,
      String clientAddress,
      Duration timeout,
      ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /** Reply: {@link LoggedIn}. */
  public record CreateGuest(String language, Duration timeout, ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /**
   * A session for the buyer of a site, who is created or changed. Replies {@link LoggedIn}.
   *
   * @param buyer without its session
   */
  public record OpenSiteSession(
      CreateSiteSession buyer, Duration timeout, ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /** A checkout link for a site's buyer. Replies {@link LoggedIn}, with its secret as the token. */
  public record CreateCheckoutLink(
      String userId, CheckoutTerms terms, Duration timeout, ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /** Exchanges the secret of a checkout link for a session. Replies {@link LoggedIn}. */
  public record OpenCheckoutLink(Secret link, Duration timeout, ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /** A session for a guest whom a link has identified. Replies {@link LoggedIn}. */
  public record ResumeGuest(User guest, Duration timeout, ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /**
   * Creates a customer's account with a session. Reply: {@link LoggedIn}.
   *
   * @param guestId the guest who becomes the account
   */
  public record SignUp(
      ContactChange contact,
      String displayName,
      Optional<String> guestId,
      Origin origin,
      Duration timeout,
      ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /**
   * Reply: {@link ContactChanged}.
   *
   * @param contact an empty address or language stays as it is. The password is that of the account
   * @param byStaff the user must be a guest
   * @param canConfirm whether an account's new address can be mailed a link, and so waits for it
   */
  public record SetContact(
      String userId,
      ContactChange contact,
      boolean byStaff,
      boolean canConfirm,
      Optional<MoveMail> move,
      Duration timeout,
      ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /**
   * @param keptBookings of a guest, which stay at the address that they have; see {@code
   *     SetContact} in the log
   */
  public record ContactChange(
      String email,
      String language,
      Secret password,
      String clientAddress,
      List<String> keptBookings) {}

  /**
   * @param hasNewEmail or has just confirmed it
   */
  public record ContactChanged(AccountDirectoryView.User user, boolean hasNewEmail)
      implements AccountReply {}

  /**
   * Reply: {@link ContactChanged}, with the account as it was before.
   *
   * @param callerId the user of the session; empty without one
   * @param move what follows the caller's account to its pending address
   */
  public record ConfirmEmail(
      Secret token,
      String callerId,
      Optional<MoveMail> move,
      Duration timeout,
      ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /** Sets a password with the token of a mailed link. Reply: {@link LoggedIn}. */
  public record RecoverAccount(
      Secret token,
      Secret newPassword,
      Secret totpCode,
      Duration timeout,
      ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /**
   * Checks that a session is in the hands of its account's owner: it is of the last minutes, or
   * these factors are right. Reply: {@link Done}.
   *
   * @param password absent if the request that follows checks it
   */
  public record ProveOwner(
      Principal caller,
      Optional<Secret> password,
      Secret totpCode,
      String clientAddress,
      Duration timeout,
      ActorRef<AccountReply> replyTo)
      implements AccountRequest {}

  /**
   * The request was refused.
   *
   * @param reason an ErrorInfo reason of the public API, for example CREDENTIALS_INVALID
   * @param message one sentence for the caller
   * @param retryAfter delay before a retry; zero when a retry would not help
   */
  public record Refused(String reason, String message, Duration retryAfter)
      implements CreateUserReply,
          LoginReply,
          AuthenticateReply,
          LogoutReply,
          GetUserReply,
          AccountReply {}
}
