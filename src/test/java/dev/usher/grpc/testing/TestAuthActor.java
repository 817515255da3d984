package dev.usher.grpc.testing;

import dev.usher.auth.AuthActorMessages;
import dev.usher.auth.Role;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.proto.AccountState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * An auth actor whose users are logged in already: a token is a user id. Does not reply to {@link
 * #UNANSWERED_TOKEN}.
 */
public final class TestAuthActor {
  public static final String ALICE = "alice";
  public static final String BOB = "bob";
  public static final String ORGANIZER = "organizer";
  public static final String FINANCE = "finance";
  public static final String OPERATOR = "operator";
  public static final String GATE = "gate";
  public static final String BOX_OFFICE = "box-office";
  public static final String SELLER = "seller";
  public static final String UNANSWERED_TOKEN = "unanswered";

  /** Any token that begins with it is that of a customer. */
  public static final String GUEST_PREFIX = "guest-";

  private final Map<String, Set<Role>> sessions =
      new HashMap<>(
          Map.of(
              ALICE, Set.of(Role.CUSTOMER),
              BOB, Set.of(Role.CUSTOMER),
              ORGANIZER, Set.of(Role.ORGANIZER),
              FINANCE, Set.of(Role.FINANCE),
              OPERATOR, Set.of(Role.OPERATOR),
              SELLER, Set.of(Role.BOX_OFFICE, Role.CUSTOMER),
              GATE, Set.of(Role.GATE),
              BOX_OFFICE, Set.of(Role.BOX_OFFICE)));
  private final Map<String, AccountDirectoryView.User> users = new HashMap<>();

  private TestAuthActor() {}

  static Behavior<AuthActorMessages.Request> create() {
    return Behaviors.setup(
        context -> {
          var auth = new TestAuthActor();
          return Behaviors.receiveMessage(
              request -> {
                auth.handle(request);
                return Behaviors.same();
              });
        });
  }

  private void handle(AuthActorMessages.Request request) {
    switch (request) {
      case AuthActorMessages.Authenticate first -> authenticate(first.token(), first.replyTo());
      case AuthActorMessages.Reauthenticate again -> authenticate(again.token(), again.replyTo());
      case AuthActorMessages.CreateUser create -> create(create);
      case AuthActorMessages.Login login -> login(login);
      case AuthActorMessages.Logout logout -> {
        sessions.remove(logout.sessionId());
        logout.replyTo().tell(new AuthActorMessages.LoggedOut());
      }
      case AuthActorMessages.AccountRequest other ->
          other.replyTo().tell(refused("OVERLOADED", "Not for these accounts."));
      case AuthActorMessages.GetUser get -> {
        var user = users.get(get.userId());
        get.replyTo()
            .tell(
                user == null
                    ? refused("RESOURCE_NOT_FOUND", "There is no such user.")
                    : new AuthActorMessages.FoundUser(user));
      }
    }
  }

  private void authenticate(
      AuthActorMessages.Secret secret, ActorRef<AuthActorMessages.AuthenticateReply> replyTo) {
    var token = secret.value();
    if (token.equals(UNANSWERED_TOKEN)) {
      return;
    }
    var roles = token.startsWith(GUEST_PREFIX) ? Set.of(Role.CUSTOMER) : sessions.get(token);
    replyTo.tell(
        roles == null
            ? refused("SESSION_EXPIRED", "The session has ended; log in again.")
            : new AuthActorMessages.Authenticated(
                new AuthActorMessages.Principal(token, token, roles), Optional.empty()));
  }

  private void create(AuthActorMessages.CreateUser create) {
    if (create.password().value().length() < 8) {
      create.replyTo().tell(refused("PASSWORD_WEAK", "must have 8 characters"));
      return;
    }
    var roles = new TreeSet<String>();
    create.roles().forEach(role -> roles.add(role.name()));
    var user =
        new AccountDirectoryView.User(
            create.email(),
            create.email(),
            create.displayName(),
            "",
            roles,
            1_000,
            0,
            0,
            AccountState.getDefaultInstance());
    users.put(user.userId(), user);
    create.replyTo().tell(new AuthActorMessages.UserCreated(user));
  }

  private void login(AuthActorMessages.Login login) {
    var user = users.get(login.credentials().email());
    if (user == null) {
      login
          .replyTo()
          .tell(
              new AuthActorMessages.Refused(
                  "LOGIN_THROTTLED", "Too many attempts.", Duration.ofSeconds(7)));
      return;
    }
    sessions.put(user.userId(), Set.of(Role.CUSTOMER));
    login
        .replyTo()
        .tell(
            new AuthActorMessages.LoggedIn(
                user,
                new AccountDirectoryView.Session(
                    user.userId(), user.userId(), 1_000, 2_000, 0, 1_000),
                new AuthActorMessages.Secret(user.userId())));
  }

  private static AuthActorMessages.Refused refused(String reason, String message) {
    return new AuthActorMessages.Refused(reason, message, Duration.ZERO);
  }
}
