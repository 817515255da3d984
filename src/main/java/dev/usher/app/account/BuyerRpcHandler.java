package dev.usher.app.account;

import static dev.usher.environment.Waiting.await;

import com.google.protobuf.Empty;
import dev.usher.api.auth.v1.ConfirmEmailRequest;
import dev.usher.api.auth.v1.CreateGuestSessionRequest;
import dev.usher.api.auth.v1.GiveBackAccountRequest;
import dev.usher.api.auth.v1.MailMove;
import dev.usher.api.auth.v1.RecoverAccountRequest;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.auth.v1.SignUpRequest;
import dev.usher.api.auth.v1.UpdateContactRequest;
import dev.usher.api.auth.v1.User;
import dev.usher.app.integration.CreatedKeys;
import dev.usher.auth.AuthActorMessages;
import dev.usher.auth.AuthActorMessages.LoggedIn;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.auth.Role;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.grpc.limit.CallLimiter;
import dev.usher.mail.AccountMails;
import dev.usher.seats.proto.AdoptHolds;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.text.EmailAddresses;
import dev.usher.text.InvalidTextException;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Guests, sign-up, addresses, and the calls that take the token of a mailed link. */
public final class BuyerRpcHandler {
  private static final int MAX_PASSWORD_LENGTH = 128;
  public static final int MAX_NAME_LENGTH = 200;
  private static final int MAX_CODE_LENGTH = 64;
  private static final int MAX_TOKEN_LENGTH = 512;
  private static final Pattern LANGUAGE = Pattern.compile("[a-zA-Z]{2,3}([-_][a-zA-Z0-9]{1,8})*");

  private final AuthClient auth;
  private final LinkMailer links;
  private final CallLimiter limits;

  private final BuyerLimits buyerLimits;

  public BuyerRpcHandler(AuthClient auth, BuyerLimits buyerLimits, CallLimiter limits) {
    this.auth = auth;

    this.links = buyerLimits.links();
    this.limits = limits;
    this.buyerLimits = buyerLimits;
  }

  /** See {@link BuyerLimits#countAccount}. */
  public AuthActorMessages.Origin countAccount(CallContext call) {
    return buyerLimits.countAccount(call);
  }

  public Session createGuest(CreateGuestSessionRequest in, CallContext call) {
    var language = language(in.getLanguage(), call.fields());
    call.check();
    links.requireAvailable();
    return UserMapper.newSession(
        auth.request(
            LoggedIn.class,
            replyTo -> new AuthActorMessages.CreateGuest(language, call.timeout(), replyTo),
            call));
  }

  public Session signUp(SignUpRequest in, CallContext call) {
    call.fields().required("password", in.getPassword(), MAX_PASSWORD_LENGTH);
    var name = call.fields().optionalName("display_name", in.getDisplayName(), MAX_NAME_LENGTH);
    var language = language(in.getLanguage(), call.fields());
    call.check();
    var email = email(in.getEmail());
    var guestId = call.isGuest() ? Optional.of(call.userId()) : Optional.<String>empty();
    var origin = countAccount(call);
    var contact = contact(email, language, in.getPassword(), false, call);
    var created =
        auth.request(
            LoggedIn.class,
            replyTo ->
                new AuthActorMessages.SignUp(
                    contact, name, guestId, origin, call.timeout(), replyTo),
            call);
    links.offerConfirmation(created.user(), call);
    return UserMapper.newSession(created);
  }

  private static AuthActorMessages.ContactChange contact(
      String email, String language, String password, boolean byStaff, CallContext call) {
    var kept = BookingAccess.keptBookings(call, byStaff ? "" : email);
    return new AuthActorMessages.ContactChange(
        email, language, new Secret(password), call.client().ip(), kept);
  }

  public User updateContact(UpdateContactRequest in, CallContext call) {
    var userId = userOrGuestId(in.getName(), call);
    var language = language(in.getLanguage(), call.fields());
    call.fields().limited("password", in.getPassword(), MAX_PASSWORD_LENGTH);
    var email = in.getEmail().isEmpty() ? "" : email(in.getEmail());
    boolean byStaff = !userId.equals(call.userId());
    if (!email.isEmpty()) {
      refuseSiteBuyer(call);
    }
    if (!byStaff && in.hasMove()) {
      call.fields().add("move", "is only for staff; an account sends it with ConfirmEmail");
    }
    var move =
        AddressMove.ofGuest(userId, in.getMove(), byStaff, call)
            .replacingByDefault(byStaff && !email.isEmpty());
    if (in.getRemoveEmail()) {
      removeEmail(userId, byStaff && email.isEmpty(), in.getMove(), move, call);
    }
    boolean needsPassword =
        !byStaff
            && !call.isGuest()
            && !email.isEmpty()
            && !call.user().map(user -> user.email().equals(email)).orElse(false);
    if (needsPassword && in.getPassword().isEmpty()) {
      call.fields()
          .add(
              "password",
              "is required to change the address of an account",
              ViolationCode.REQUIRED);
    }
    call.check();
    if (needsPassword) {
      countLogin(call);
    }
    var contact = contact(email, language, in.getPassword(), byStaff, call);
    var changed =
        auth.request(
            AuthActorMessages.ContactChanged.class,
            replyTo ->
                new AuthActorMessages.SetContact(
                    userId,
                    contact,
                    byStaff,
                    links.isAvailable(),
                    byStaff ? Optional.of(move.command()) : Optional.empty(),
                    call.timeout(),
                    replyTo),
            call);
    if (!byStaff && changed.hasNewEmail() && !changed.user().guest()) {
      mailNewAddress(changed.user(), call);
    } else if (byStaff && changed.hasNewEmail()) {
      move.finish(email, Set.of(), any -> true, links);
    } else {
      move.replaceCodes(Set.of());
    }
    return UserMapper.user(changed.user());
  }

  /** Only the site, which has verified a buyer's address, gives it another one. */
  public static void refuseSiteBuyer(CallContext call) {
    if (call.isSiteBuyer()) {
      throw ApiErrors.invalidField(
          ErrorReason.FIELD_INVALID, "email", "comes from the buyer's site; change it there");
    }
  }

  private static void removeEmail(
      String userId, boolean isAllowed, MailMove choice, AddressMove move, CallContext call) {
    var user =
        call.readDirectory(view -> view.user(userId))
            .filter(found -> found.mayBeCustomer() || userId.equals(call.userId()))
            .orElseThrow(() -> ApiErrors.notFound(ResourceNames.user(userId)));
    if (!user.guest()) {
      call.fields().add("remove_email", "the address of an account is its login, so it must stay");
    } else if (!isAllowed) {
      call.fields().add("remove_email", "is only for staff, and cannot be combined with email");
    } else if (call.readDirectory(view -> view.contactOf(userId))
        .filter(contact -> contact.name().isEmpty())
        .isPresent()) {
      call.fields().add("remove_email", "a customer needs a name or an address; save a name first");
    } else if (!choice.hasReplaceCodes() && hasMailedCodes(user, call)) {
      call.fields()
          .add(
              "move.replace_codes",
              "is required, since new codes cannot be mailed: true if somebody else could read the"
                  + " old address, false to keep the tickets and vouchers valid",
              ViolationCode.REQUIRED);
    }
    call.check();
    var command = DirectoryCommand.newBuilder();
    command.getSetContactBuilder().setUserId(userId).setByStaff(true).setRemoveEmail(true);
    move.propose("", command);
  }

  private static boolean hasMailedCodes(AccountDirectoryView.User guest, CallContext call) {
    return guest.hasEmail()
        && MailRecords.ofGuest(guest, Optional.empty(), call).records().stream()
            .filter(each -> each.kind() == PersonRecord.Kind.OWN || each.follows())
            .map(each -> each.describe(guest.userId(), true))
            .anyMatch(each -> each.getShowCount() > 0 || each.getHasVouchers());
  }

  /** Without a mail relay, an account's new address counts at once. */
  private void mailNewAddress(AccountDirectoryView.User account, CallContext call) {
    links.offerConfirmation(account, call);
    if (account.pendingEmail().isEmpty()) {
      call.user().ifPresent(before -> tellOldAddress(before, call));
      links.offerNewLinks(account.userId(), any -> true, call);
    }
  }

  private void tellOldAddress(AccountDirectoryView.User before, CallContext call) {
    if (before.emailConfirmed()) {
      links.notify(before, AccountMails.Change.ADDRESS, call);
    }
  }

  public User giveBack(GiveBackAccountRequest in, CallContext call) {
    var userId = ResourceNames.parse(in.getName(), "users", "name", call.fields());
    if (userId.equals("me") || userId.equals(call.userId())) {
      call.fields()
          .add("name", "must not be your own account, which you could no longer log in to");
    }
    call.checkWithRequestId();
    var email = email(in.getEmail());
    var before =
        call.readDirectory(view -> view.user(userId))
            .orElseThrow(() -> ApiErrors.notFound(in.getName()));
    var command = DirectoryCommand.newBuilder();
    command
        .getGiveBackAccountBuilder()
        .setUserId(userId)
        .setEmail(email)
        .setRemoveSecondFactor(!in.hasRemoveSecondFactor() || in.getRemoveSecondFactor());
    var move = AddressMove.ofStolenAccount(before, email, in.getMove(), call);
    move.propose(
        call.requestKey(), command, userId, email, Boolean.toString(in.getRemoveSecondFactor()));
    var user =
        ApiErrors.readBack(() -> call.readDirectory(view -> view.user(userId)))
            .orElseThrow(() -> ApiErrors.notFound(in.getName()));
    CreatedKeys.revoke(userId, Set.of(), call);
    links.offerPasswordLink(user);
    if (!before.email().equals(email)) {
      tellOldAddress(before, call);
    }
    move.finish(email, Set.of(), any -> true, links);
    return UserMapper.user(user);
  }

  private void countLogin(CallContext call) {
    limits
        .countLogin(call.client())
        .ifPresent(refusal -> {
          throw ApiErrors.rateLimited(refusal);
        });
  }

  /**
   * Fails unless the caller's login is recent, or it has sent the factors of its account. Guests
   * and keys have none.
   *
   * @param password absent if the caller checks it afterwards
   */
  public void proveOwner(Optional<String> password, String totpCode, CallContext call) {
    call.fields().limited("password", password.orElse(""), MAX_PASSWORD_LENGTH);
    call.fields().limited("totp_code", totpCode, MAX_CODE_LENGTH);
    call.check();
    if (call.isGuest() || call.principal().apiKey().isPresent()) {
      return;
    }
    if (!password.orElse("").isEmpty()) {
      countLogin(call);
    }
    var reply =
        auth.<AuthActorMessages.AccountReply>ask(
            replyTo ->
                new AuthActorMessages.ProveOwner(
                    call.principal(),
                    password.map(Secret::new),
                    new Secret(totpCode),
                    call.client().ip(),
                    call.timeout(),
                    replyTo),
            call.timeout());
    if (reply instanceof AuthActorMessages.Refused refused) {
      throw refused.reason().equals(ErrorReason.FIELD_INVALID.name())
          ? ApiErrors.invalidField(
              ErrorReason.FIELD_INVALID, "password", refused.message(), ViolationCode.REQUIRED)
          : AuthClient.error(refused);
    }
  }

  /**
   * The caller's id, or for box office and operators any. The user may still be hidden from them.
   */
  public static String userOrGuestId(String name, CallContext call) {
    var named = ResourceNames.parse(name, "users", "name", call.fields());
    call.check();
    var userId = named.equals("me") ? call.userId() : named;
    if (!userId.equals(call.userId()) && !call.has(Role.OPERATOR) && !call.has(Role.BOX_OFFICE)) {
      throw ApiErrors.notFound(name);
    }
    return userId;
  }

  public Empty confirmEmail(ConfirmEmailRequest in, CallContext call) {
    var token = token(in.getToken(), call.fields());
    call.check();
    var callerId = call.caller().map(AuthActorMessages.Principal::userId).orElse("");
    var move =
        call.user()
            .filter(user -> !user.pendingEmail().isEmpty())
            .map(account -> AddressMove.ofAccount(account, in.getMove(), call));
    var confirmed =
        auth.request(
            AuthActorMessages.ContactChanged.class,
            replyTo ->
                new AuthActorMessages.ConfirmEmail(
                    token, callerId, move.map(AddressMove::command), call.timeout(), replyTo),
            call);
    var before = confirmed.user();
    if (confirmed.hasNewEmail()) {
      limits.guests().addressConfirmed(call.client());
      if (!before.pendingEmail().isEmpty()) {
        tellOldAddress(before, call);
        move.ifPresent(each -> each.finish(before.pendingEmail(), Set.of(), any -> true, links));
      }
    }
    return Empty.getDefaultInstance();
  }

  public Session recover(RecoverAccountRequest in, CallContext call) {
    var token = token(in.getToken(), call.fields());
    call.fields().required("new_password", in.getNewPassword(), MAX_PASSWORD_LENGTH);
    call.fields().limited("totp_code", in.getTotpCode(), MAX_CODE_LENGTH);
    call.check();
    var created =
        auth.request(
            LoggedIn.class,
            replyTo ->
                new AuthActorMessages.RecoverAccount(
                    token,
                    new Secret(in.getNewPassword()),
                    new Secret(in.getTotpCode()),
                    call.timeout(),
                    replyTo),
            call);
    links.notify(created.user(), AccountMails.Change.PASSWORD, call);
    links.offerNewLinks(created.user().userId(), any -> true, call);
    return withHoldsOfGuest(created, call);
  }

  /**
   * Passes the holds of a guest who has logged in to the account. If that fails so does the login,
   * and the caller is still the guest.
   */
  public Session withHoldsOfGuest(LoggedIn created, CallContext call) {
    var session = UserMapper.newSession(created);
    if (!call.isGuest() || !created.user().roles().contains(Role.CUSTOMER.name())) {
      return session;
    }
    var adopt =
        AdoptHolds.newBuilder()
            .setGuestId(call.userId())
            .setUserId(created.user().userId())
            .setStayInShare(buyerLimits.bind(call.client(), created.user()));
    var holds =
        call.readAll(
            view -> view.holdsOf(call.userId()).stream().map(live -> live.hold()).toList(),
            Comparator.comparing(HoldRecord::getEventId));
    call.proposeAll(
        holds.stream()
            .map(HoldRecord::getEventId)
            .distinct()
            .map(id -> SeatCommand.newBuilder().setAdoptHolds(adopt.setEventId(id)).build())
            .toList());
    holds.stream()
        .filter(hold -> hold.getOfferEndTimeMillis() != 0)
        .forEach(offer -> passOffer(offer, adopt.getUserId(), call));
    return session;
  }

  /** An offer that cannot be passed stays with the guest, and its link still leads to it. */
  private static void passOffer(HoldRecord offer, String userId, CallContext call) {
    var command = SeatCommand.newBuilder();
    command
        .getPassOfferBuilder()
        .setEventId(offer.getEventId())
        .setWishId(offer.getHoldId())
        .setUserId(userId);
    await(call.seats().propose("", command.build(), call.timeout()));
  }

  private static Secret token(String given, Violations violations) {
    return new Secret(violations.required("token", given.strip(), MAX_TOKEN_LENGTH));
  }

  public static String email(String typed) {
    try {
      return EmailAddresses.read(typed);
    } catch (InvalidTextException e) {
      throw ApiErrors.invalidField(
          ErrorReason.EMAIL_MALFORMED, "email", String.valueOf(e.getMessage()), e.code());
    }
  }

  /** In the usual spelling: {@code de_at} is {@code de-AT}. Empty stays empty. */
  public static String language(String typed, Violations violations) {
    var tag = typed.strip();
    if (tag.isEmpty()) {
      return "";
    }
    if (tag.length() > AccountDirectoryLimits.MAX_LANGUAGE_LENGTH
        || !LANGUAGE.matcher(tag).matches()) {
      violations.add("language", "must be a language tag such as en or de-AT");
      return "";
    }
    return Locale.forLanguageTag(tag.replace('_', '-')).toLanguageTag();
  }
}
