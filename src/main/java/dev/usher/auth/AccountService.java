package dev.usher.auth;

import com.google.protobuf.ByteString;
import dev.usher.auth.AuthActorMessages.AccountReply;
import dev.usher.auth.AuthActorMessages.AccountRequest;
import dev.usher.auth.AuthActorMessages.ChangePassword;
import dev.usher.auth.AuthActorMessages.CreateTotpSecret;
import dev.usher.auth.AuthActorMessages.CreateUser;
import dev.usher.auth.AuthActorMessages.CreateUserReply;
import dev.usher.auth.AuthActorMessages.Credentials;
import dev.usher.auth.AuthActorMessages.DisableTotp;
import dev.usher.auth.AuthActorMessages.Done;
import dev.usher.auth.AuthActorMessages.EnableTotp;
import dev.usher.auth.AuthActorMessages.EraseUser;
import dev.usher.auth.AuthActorMessages.FoundUser;
import dev.usher.auth.AuthActorMessages.GetUser;
import dev.usher.auth.AuthActorMessages.GetUserReply;
import dev.usher.auth.AuthActorMessages.ListSessions;
import dev.usher.auth.AuthActorMessages.ListUsers;
import dev.usher.auth.AuthActorMessages.NewTotpSecret;
import dev.usher.auth.AuthActorMessages.Origin;
import dev.usher.auth.AuthActorMessages.RecoveryCodes;
import dev.usher.auth.AuthActorMessages.ResetPassword;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.auth.AuthActorMessages.TemporaryPassword;
import dev.usher.auth.AuthActorMessages.UpdateUser;
import dev.usher.auth.AuthActorMessages.UserCreated;
import dev.usher.auth.AuthActorMessages.UserPage;
import dev.usher.auth.AuthActorMessages.UserSessions;
import dev.usher.auth.AuthErrors.RefusedException;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.RoleSet;
import dev.usher.directory.proto.SetPassword;
import dev.usher.directory.proto.SetTotp;
import dev.usher.environment.Environment;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterFeature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Creates, reads, changes and erases accounts. Safe for any thread. */
final class AccountService {
  /** Long enough for a weekend. */
  private static final Duration TEMPORARY_PASSWORD_LIFETIME = Duration.ofDays(3);

  /** A login proves the owner for this long. */
  private static final Duration RECENT_LOGIN = Duration.ofMinutes(10);

  /** Limit of accounts scanned per read, because a read blocks the group. */
  private static final int MAX_SCANNED = 10_000;

  private final AccountDirectoryClient directory;
  private final PasswordHasher hasher;
  private final CredentialCheck check;
  private final Environment environment;
  private final ContactService contacts;
  private final SessionService sessions;

  AccountService(
      AccountDirectoryClient directory,
      PasswordHasher hasher,
      CredentialCheck check,
      Environment environment,
      ContactService contacts,
      SessionService sessions) {
    this.sessions = sessions;
    this.contacts = contacts;
    this.directory = directory;
    this.hasher = hasher;
    this.check = check;
    this.environment = environment;
  }

  CompletionStage<CreateUserReply> create(CreateUser request) {
    var call = DeadlineDirectoryClient.begin(directory, environment, request.timeout());
    var email = CredentialFormat.normalize(request.email());
    if (!CredentialFormat.isEmail(email)) {
      return CompletableFuture.completedFuture(AuthErrors.emailMalformed());
    }
    if (CredentialFormat.spellings(request.email()).size() == 1) {
      return create(request, email, call);
    }
    // With the spelling that a release has stored, the log sees that the address is taken.
    return call.read(view -> CredentialFormat.account(view, request.email()))
        .thenCompose(existing -> create(request, existing.map(User::email).orElse(email), call))
        .exceptionally(AuthErrors::of);
  }

  private CompletionStage<CreateUserReply> create(
      CreateUser request, String email, DeadlineDirectoryClient call) {
    var roles = names(request.roles().stream());
    var weakness = PasswordPolicy.check(request.password(), email, roles, false);
    if (weakness.isPresent()) {
      return CompletableFuture.completedFuture(weakness.get());
    }
    var origin = request.origin();
    return hasher
        .hash(request.password())
        .thenCompose(hash ->
            call.apply(
                request.requestKey(),
                fingerprint(email, request.displayName(), roles),
                DirectoryCommand.newBuilder()
                    .setCreateUser(
                        dev.usher.directory.proto.CreateUser.newBuilder()
                            .setUserId(CredentialFormat.id("u", environment.random()))
                            .setEmail(email)
                            .setDisplayName(request.displayName())
                            .setPasswordHash(hash)
                            .setByOperator(origin == Origin.OPERATOR)
                            .setExpires(origin == Origin.PUBLIC)
                            .addAllRoles(roles))))
        // A repeated request has the user id of the first one.
        .thenCompose(done -> call.read(view -> view.userByEmail(email)))
        .<CreateUserReply>thenApply(
            // The account of a repeated request may have been erased since.
            created -> created.<CreateUserReply>map(UserCreated::new).orElseGet(AuthErrors::erased))
        .exceptionally(AuthErrors::of);
  }

  private static List<String> names(Stream<Role> roles) {
    return roles.map(Role::name).sorted().toList();
  }

  /**
   * Leaves out the password: an unsalted digest of it in the log would be easy to attack. So a
   * repeated request with another password succeeds, and the first password stays valid.
   */
  private static Bytes fingerprint(String email, String displayName, List<String> roles) {
    return CredentialFormat.fingerprint(
        Stream.concat(Stream.of(email, displayName), roles.stream()).toList());
  }

  CompletionStage<GetUserReply> get(GetUser request) {
    return user(
            request.userId(),
            DeadlineDirectoryClient.begin(directory, environment, request.timeout()))
        .<GetUserReply>thenApply(FoundUser::new)
        .exceptionally(AuthErrors::of);
  }

  /** Fails with {@link RefusedException} if there is none. */
  static CompletionStage<User> user(String userId, DeadlineDirectoryClient call) {
    return call.read(view -> view.user(userId))
        .thenApply(user -> user.orElseThrow(() -> new RefusedException(AuthErrors.noUser(userId))));
  }

  CompletionStage<AccountReply> handle(AccountRequest request) {
    var call = DeadlineDirectoryClient.begin(directory, environment, request.timeout());
    return CompletableFuture.completedFuture(request)
        .<AccountReply>thenCompose(r -> handle(r, call).thenApply(reply -> reply))
        .exceptionally(AuthErrors::of);
  }

  private CompletionStage<? extends AccountReply> handle(
      AccountRequest request, DeadlineDirectoryClient call) {
    return switch (request) {
      case ListUsers list -> call.read(view -> page(view, list));
      case UpdateUser update -> update(update, call);
      case EraseUser erase -> erase(erase, call);
      case ChangePassword change -> changePassword(change, call);
      case ResetPassword reset -> resetPassword(reset, call);
      case ListSessions list ->
          user(list.userId(), call)
              .thenCompose(user -> call.read(view -> view.sessionsOf(user.userId())))
              .thenApply(all -> new UserSessions(all.reversed()));
      case CreateTotpSecret create -> createTotpSecret(create, call);
      case EnableTotp enable -> enableTotp(enable, call);
      case DisableTotp disable -> disableTotp(disable, call);
      case AuthActorMessages.CreateGuest create -> contacts.createGuest(create, call);
      case AuthActorMessages.ResumeGuest resume -> contacts.resumeGuest(resume.guest(), call);
      case AuthActorMessages.OpenSiteSession open -> contacts.openSiteSession(open.buyer(), call);
      case AuthActorMessages.CreateCheckoutLink link ->
          sessions.createCheckoutLink(link.userId(), link.terms(), call);
      case AuthActorMessages.OpenCheckoutLink open -> sessions.openCheckoutLink(open.link(), call);
      case AuthActorMessages.SignUp signUp -> contacts.signUp(signUp, call);
      case AuthActorMessages.SetContact set -> contacts.setContact(set, call);
      case AuthActorMessages.ConfirmEmail confirm -> contacts.confirmEmail(confirm, call);
      case AuthActorMessages.RecoverAccount recover -> contacts.recover(recover, call);
      case AuthActorMessages.ProveOwner prove -> proveOwner(prove, call);
    };
  }

  private static UserPage page(AccountDirectoryView view, ListUsers request) {
    if (request.guests()) {
      var email = CredentialFormat.normalize(request.email());
      var guests =
          view.guestsByEmail(email)
              .filter(User::guest)
              .filter(guest -> guest.userId().compareTo(request.after()) > 0)
              .sorted(Comparator.comparing(User::userId))
              .limit(request.limit() + 1L)
              .toList();
      return guests.size() <= request.limit()
          ? new UserPage(guests, "")
          : new UserPage(
              guests.subList(0, request.limit()), guests.get(request.limit() - 1).userId());
    }
    if (!request.email().isEmpty()) {
      var user = CredentialFormat.account(view, request.email());
      return new UserPage(user.filter(found -> hasRole(found, request)).stream().toList(), "");
    }
    var users = new ArrayList<User>();
    int scanned = 0;
    for (var rest = view.usersAfter(request.after()).iterator(); rest.hasNext(); ) {
      var user = rest.next();
      if (hasRole(user, request)) {
        users.add(user);
      }
      if (users.size() == request.limit() || ++scanned == MAX_SCANNED) {
        return new UserPage(users, rest.hasNext() ? user.userId() : "");
      }
    }
    return new UserPage(users, "");
  }

  private static boolean hasRole(User user, ListUsers request) {
    return request.role().map(role -> user.roles().contains(role.name())).orElse(true);
  }

  private CompletionStage<FoundUser> update(UpdateUser request, DeadlineDirectoryClient call) {
    var command = dev.usher.directory.proto.UpdateUser.newBuilder().setUserId(request.userId());
    request
        .roles()
        .ifPresent(
            roles -> command.setRoles(RoleSet.newBuilder().addAllRoles(names(roles.stream()))));
    request.disabled().ifPresent(command::setDisabled);
    command.setEtag(request.etag());
    return call.apply(
            request.requestKey(),
            CredentialFormat.fingerprint(
                List.of(
                    request.userId(),
                    command.getRoles().toString(),
                    request.disabled().toString())),
            DirectoryCommand.newBuilder().setUpdateUser(command))
        .thenCompose(done -> user(request.userId(), call))
        .thenApply(FoundUser::new);
  }

  private CompletionStage<Done> erase(EraseUser request, DeadlineDirectoryClient call) {
    return call.apply(
            request.requestKey(),
            CredentialFormat.fingerprint(List.of(request.userId())),
            DirectoryCommand.newBuilder()
                .setEraseUser(
                    dev.usher.directory.proto.EraseUser.newBuilder().setUserId(request.userId())))
        .thenApply(done -> new Done());
  }

  private CompletionStage<Done> changePassword(
      ChangePassword request, DeadlineDirectoryClient call) {
    var password = request.newPassword();
    return check
        .check(request.credentials(), call)
        .thenCompose(checked -> {
          var user = checked.user();
          requireUnexpired(user);
          var weakness =
              password.equals(request.credentials().password())
                  ? Optional.of(AuthErrors.passwordWeak("must differ from the current one"))
                  : PasswordPolicy.check(
                      password, user.email(), user.roles(), user.hasSecondFactor());
          if (weakness.isPresent()) {
            throw new RefusedException(weakness.get());
          }
          var command =
              SetPassword.newBuilder()
                  .setUserId(user.userId())
                  .setCredentials(checked.proof())
                  .setKeptSessionId(
                      request
                          .caller()
                          .filter(caller -> caller.userId().equals(user.userId()))
                          .map(AuthActorMessages.Principal::sessionId)
                          .orElse(""));
          command.setRequestId(request.requestId());
          return setPassword(command, password, call);
        })
        .exceptionallyCompose(failure -> unlessChangedAlready(request, failure, call))
        .thenApply(done -> new Done());
  }

  /**
   * A repeated change fails because its old password is gone. It has succeeded if the account has
   * its request id and its new password.
   */
  private CompletionStage<Void> unlessChangedAlready(
      ChangePassword request, Throwable failure, DeadlineDirectoryClient call) {
    if (request.requestId().isEmpty()) {
      return CompletableFuture.failedStage(failure);
    }
    var old = request.credentials();
    var changed =
        new Credentials(old.email(), request.newPassword(), new Secret(""), old.clientAddress());
    return call.read(view -> CredentialFormat.account(view, old.email()))
        .thenApply(user -> user.map(found -> found.account().getPasswordRequestId()).orElse(""))
        .thenCompose(id ->
            id.equals(request.requestId())
                ? check.checkPassword(changed, call).thenAccept(user -> {})
                : CompletableFuture.failedStage(failure));
  }

  private void requireUnexpired(User user) {
    long endMs = user.account().getPasswordExpireMillis();
    if (endMs != 0 && endMs <= environment.millis()) {
      throw new RefusedException(
          AuthErrors.passwordExpired(
              "The temporary password has expired; ask an operator for another one."));
    }
  }

  private CompletionStage<Void> setPassword(
      SetPassword.Builder command, Secret password, DeadlineDirectoryClient call) {
    return hasher
        .hash(password)
        .thenCompose(hash ->
            call.apply(
                DirectoryCommand.newBuilder().setSetPassword(command.setPasswordHash(hash))));
  }

  private CompletionStage<TemporaryPassword> resetPassword(
      ResetPassword request, DeadlineDirectoryClient call) {
    var password = CredentialFormat.token(environment.random());
    var command =
        SetPassword.newBuilder()
            .setUserId(request.userId())
            .setTemporaryForMillis(TEMPORARY_PASSWORD_LIFETIME.toMillis());
    return user(request.userId(), call)
        .thenCompose(user -> setPassword(command, password, call))
        .thenCompose(done -> user(request.userId(), call))
        .thenApply(
            user -> new TemporaryPassword(password, user.account().getPasswordExpireMillis()));
  }

  private CompletionStage<NewTotpSecret> createTotpSecret(
      CreateTotpSecret request, DeadlineDirectoryClient call) {
    var secret = Totp.newSecret(environment.random());
    return user(request.userId(), call)
        .thenApply(user -> new NewTotpSecret(secret, new Secret(Totp.uri(secret, user.email()))));
  }

  private CompletionStage<RecoveryCodes> enableTotp(
      EnableTotp request, DeadlineDirectoryClient call) {
    var secret = Totp.decode(request.totpSecret());
    var step =
        secret.flatMap(
            bytes -> Totp.stepOf(bytes, request.totpCode().value().strip(), environment.millis()));
    if (step.isEmpty()) {
      throw new RefusedException(AuthErrors.totpCodeInvalid());
    }
    var codes = Totp.newRecoveryCodes(environment.random());
    long usedStep = ClusterFeature.USED_FIRST_CODES.isOn(directory.replica()) ? step.get() : 0;
    return checkPassword(request.userId(), request.password(), request.clientAddress(), call)
        .thenCompose(user ->
            setTotp(
                user,
                ownChange(request.sessionId())
                    .setSecret(secret.orElse(ByteString.EMPTY))
                    .setUsedStep(usedStep)
                    .addAllRecoveryCodeSha256(codes.stream().map(Totp::recoveryDigest).toList()),
                call))
        .thenApply(done -> new RecoveryCodes(codes));
  }

  private CompletionStage<FoundUser> disableTotp(
      DisableTotp request, DeadlineDirectoryClient call) {
    var user =
        request.password().isPresent()
            ? checkPassword(
                request.userId(), request.password().get(), request.clientAddress(), call)
            : user(request.userId(), call);
    // An operator removes the factor of a lost device, which may still be logged in.
    var command =
        request.password().isPresent()
            ? ownChange(request.sessionId())
            : SetTotp.newBuilder().setEndsSessions(true);
    return user.thenCompose(
        found -> setTotp(found, command, call).thenApply(done -> new FoundUser(found)));
  }

  /** A person may change their second factor because a device is lost that is still logged in. */
  private static SetTotp.Builder ownChange(String sessionId) {
    return SetTotp.newBuilder().setEndsSessions(true).setKeptSessionId(sessionId);
  }

  private CompletionStage<Done> proveOwner(
      AuthActorMessages.ProveOwner request, DeadlineDirectoryClient call) {
    var caller = request.caller();
    long sinceMs = environment.millis() - RECENT_LOGIN.toMillis();
    return call.read(view ->
            view.sessionsOf(caller.userId()).stream()
                .anyMatch(session ->
                    session.sessionId().equals(caller.sessionId())
                        && session.createTimeMs() >= sinceMs))
        .thenCompose(isRecent -> {
          // What is sent is checked, so that a wrong password never seems to be right.
          if (isRecent
              && request.totpCode().value().isEmpty()
              && request.password().map(Secret::value).orElse("").isEmpty()) {
            return CompletableFuture.completedStage(new Done());
          }
          if (request.password().filter(password -> password.value().isEmpty()).isPresent()) {
            throw new RefusedException(AuthErrors.passwordRequired());
          }
          return request
              .password()
              .map(password ->
                  checkPassword(caller.userId(), password, request.clientAddress(), call))
              .orElseGet(() -> user(caller.userId(), call))
              .thenApply(user -> check.checkCode(user, request.totpCode()))
              .thenApply(proof -> new Done());
        });
  }

  private CompletionStage<User> checkPassword(
      String userId, Secret password, String clientAddress, DeadlineDirectoryClient call) {
    return user(userId, call)
        .thenCompose(user ->
            check.checkPassword(
                new Credentials(user.email(), password, new Secret(""), clientAddress), call));
  }

  private static CompletionStage<Void> setTotp(
      User user, SetTotp.Builder command, DeadlineDirectoryClient call) {
    return call.apply(
        DirectoryCommand.newBuilder()
            .setSetTotp(
                command
                    .setUserId(user.userId())
                    .setCredentialsVersion(user.account().getCredentialsVersion())));
  }
}
