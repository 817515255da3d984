package dev.usher.auth;

import dev.usher.auth.AuthActorMessages.ConfirmEmail;
import dev.usher.auth.AuthActorMessages.ContactChanged;
import dev.usher.auth.AuthActorMessages.CreateGuest;
import dev.usher.auth.AuthActorMessages.Credentials;
import dev.usher.auth.AuthActorMessages.LoggedIn;
import dev.usher.auth.AuthActorMessages.RecoverAccount;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.auth.AuthActorMessages.SetContact;
import dev.usher.auth.AuthActorMessages.SignUp;
import dev.usher.auth.AuthErrors.RefusedException;
import dev.usher.auth.link.LinkKind;
import dev.usher.auth.link.LinkSigner;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.CheckedCredentials;
import dev.usher.directory.proto.CreateSiteSession;
import dev.usher.directory.proto.CreateUser;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.SetPassword;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Guests, sign-up, a user's address, and what the tokens of mailed links allow. Methods throw, or
 * fail with, {@link RefusedException}. Safe for any thread.
 */
final class ContactService {
  private static final List<String> CUSTOMER = List.of(Role.CUSTOMER.name());

  private final SessionService sessions;
  private final PasswordHasher hasher;
  private final CredentialCheck check;
  private final SecureRandom random;
  private final InstantSource clock;

  ContactService(
      SessionService sessions,
      PasswordHasher hasher,
      CredentialCheck check,
      SecureRandom random,
      InstantSource clock) {
    this.sessions = sessions;
    this.hasher = hasher;
    this.check = check;
    this.random = random;
    this.clock = clock;
  }

  CompletionStage<LoggedIn> createGuest(CreateGuest request, DeadlineDirectoryClient call) {
    return sessions.createGuest(request.language(), call);
  }

  CompletionStage<LoggedIn> resumeGuest(User guest, DeadlineDirectoryClient call) {
    return sessions.resumeGuest(guest, call);
  }

  CompletionStage<LoggedIn> openSiteSession(CreateSiteSession buyer, DeadlineDirectoryClient call) {
    return sessions.createForSite(buyer.toBuilder().setEmail(address(buyer.getEmail())), call);
  }

  CompletionStage<LoggedIn> signUp(SignUp request, DeadlineDirectoryClient call) {
    var contact = request.contact();
    var email = address(contact.email());
    PasswordPolicy.check(contact.password(), email, CUSTOMER, false)
        .ifPresent(weakness -> {
          throw new RefusedException(weakness);
        });
    var userId = request.guestId().orElseGet(() -> CredentialFormat.id("u", random));
    var command =
        CreateUser.newBuilder()
            .setUserId(userId)
            .setFromGuest(request.guestId().isPresent())
            .setEmail(email)
            .setDisplayName(request.displayName())
            .setLanguage(contact.language())
            .setExpires(request.origin() == AuthActorMessages.Origin.PUBLIC)
            .addAllKeptBookings(contact.keptBookings())
            .addAllRoles(CUSTOMER);
    return hasher
        .hash(contact.password())
        .thenCompose(hash ->
            call.apply(DirectoryCommand.newBuilder().setCreateUser(command.setPasswordHash(hash))))
        .thenCompose(
            done -> sessions.createSession(userId, CheckedCredentials.getDefaultInstance(), call));
  }

  private static String address(String typed) {
    var email = CredentialFormat.normalize(typed);
    if (!CredentialFormat.isEmail(email)) {
      throw new RefusedException(AuthErrors.emailMalformed());
    }
    return email;
  }

  CompletionStage<ContactChanged> setContact(SetContact request, DeadlineDirectoryClient call) {
    var contact = request.contact();
    var email = contact.email().isEmpty() ? "" : address(contact.email());
    return AccountService.user(request.userId(), call)
        .thenCompose(user -> {
          boolean isNew = !email.isEmpty() && !email.equals(user.email());
          var credentials =
              new Credentials(
                  user.email(), contact.password(), new Secret(""), contact.clientAddress());
          var allowed =
              isNew && !user.guest() && !request.byStaff()
                  ? check.checkPassword(credentials, call)
                  : CompletableFuture.completedStage(user);
          var command =
              dev.usher.directory.proto.SetContact.newBuilder()
                  .setUserId(user.userId())
                  .setEmail(isNew ? email : "")
                  .setLanguage(contact.language())
                  // No account has version -1: a guest who has just signed up needs its
                  // password.
                  .setCredentialsVersion(user.guest() ? -1 : user.account().getCredentialsVersion())
                  .addAllKeptBookings(contact.keptBookings())
                  .setByStaff(request.byStaff());
          if (request.canConfirm() && !user.guest() && !request.byStaff() && !email.isEmpty()) {
            command.setEmail(email).setAwaitsConfirmation(true);
          }
          var change = DirectoryCommand.newBuilder().setSetContact(command);
          request.move().filter(any -> isNew).ifPresent(change::setMove);
          return allowed
              .thenCompose(checked -> call.apply(change))
              .thenCompose(done -> AccountService.user(user.userId(), call))
              .thenApply(changed -> new ContactChanged(changed, isNew));
        });
  }

  CompletionStage<ContactChanged> confirmEmail(ConfirmEmail request, DeadlineDirectoryClient call) {
    return userOf(LinkKind.CONFIRM_EMAIL, request.token(), call)
        .thenCompose(user -> {
          if (!user.hasEmailToConfirm()) {
            return CompletableFuture.completedStage(new ContactChanged(user, false));
          }
          boolean isVouchedFor = user.account().getByOperator() && user.pendingEmail().isEmpty();
          if (!isVouchedFor && !user.userId().equals(request.callerId())) {
            throw new RefusedException(AuthErrors.notTheAccount());
          }
          var command =
              dev.usher.directory.proto.ConfirmEmail.newBuilder()
                  .setUserId(user.userId())
                  .setEmail(user.emailToConfirm());
          var change = DirectoryCommand.newBuilder().setConfirmEmail(command);
          request.move().filter(any -> !user.pendingEmail().isEmpty()).ifPresent(change::setMove);
          return call.apply(change).thenApply(done -> new ContactChanged(user, true));
        });
  }

  CompletionStage<LoggedIn> recover(RecoverAccount request, DeadlineDirectoryClient call) {
    return userOf(LinkKind.RESET_PASSWORD, request.token(), call)
        .thenCompose(user -> {
          PasswordPolicy.check(
                  request.newPassword(), user.email(), user.roles(), user.hasSecondFactor())
              .ifPresent(weakness -> {
                throw new RefusedException(weakness);
              });
          boolean takesOver = takesOver(user, request);
          // The log accepts a version once, so concurrent calls cannot share the link.
          var proof =
              takesOver
                  ? CheckedCredentials.newBuilder()
                      .setVersion(user.account().getCredentialsVersion())
                      .build()
                  : check.checkCode(user, request.totpCode());
          var command =
              SetPassword.newBuilder()
                  .setUserId(user.userId())
                  .setCredentials(proof)
                  .setConfirmsEmail(true)
                  .setTakesOver(takesOver);
          return hasher
              .hash(request.newPassword())
              .thenCompose(hash ->
                  call.apply(
                      DirectoryCommand.newBuilder().setSetPassword(command.setPasswordHash(hash))))
              .thenCompose(done ->
                  sessions.createSession(
                      user.userId(),
                      CheckedCredentials.newBuilder()
                          .setVersion(user.account().getCredentialsVersion() + 1)
                          .setCodeConsumed(true)
                          .build(),
                      call));
        });
  }

  /**
   * Whether a reset takes the account from a stranger, who may have signed up with this address and
   * left cards or a second factor. An owner who gives the one-time code is no stranger. Once staff
   * have ended all links, the mailbox may be a thief's, so the second factor holds: ending them
   * made a confirmed address unproved at cluster version 8.
   */
  private static boolean takesOver(User user, RecoverAccount request) {
    return user.isUnproved()
        && (!user.hasSecondFactor()
            || (request.totpCode().value().isEmpty()
                && user.account().getEndedLinks().getAllCount() == 0));
  }

  private CompletionStage<User> userOf(LinkKind kind, Secret token, DeadlineDirectoryClient call) {
    long nowMs = clock.millis();
    return call.read(view ->
            LinkSigner.of(view)
                .flatMap(
                    signer -> signer.checkAccountToken(kind, token.value(), nowMs, view::user)))
        .thenApply(ContactService::requireGenuine);
  }

  private static User requireGenuine(Optional<User> user) {
    return user.orElseThrow(() -> new RefusedException(AuthErrors.linkInvalid()));
  }
}
