package dev.usher.app.account;

import static dev.usher.app.account.LinkFinder.TIMEOUT;
import static dev.usher.app.account.LinkFinder.mailbox;

import com.google.protobuf.Empty;
import dev.usher.api.auth.v1.SendBookingLinksRequest;
import dev.usher.api.auth.v1.SendPasswordLinkRequest;
import dev.usher.app.account.LinkFinder.GiftOrder;
import dev.usher.auth.CredentialFormat;
import dev.usher.auth.Role;
import dev.usher.auth.link.ConsentTokens;
import dev.usher.auth.link.LinkKind;
import dev.usher.auth.link.LinkSigner;
import dev.usher.auth.link.LinkSigners;
import dev.usher.auth.link.WaitlistTokens;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.ConsentTick;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Violations;
import dev.usher.grpc.limit.ClientAddress;
import dev.usher.grpc.limit.GuestLimiter;
import dev.usher.mail.AccountMails;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mails links and notices about accounts, and counts every mail that a caller causes. A call is
 * answered before its address is looked up, so neither the answer nor its time says whether the
 * address is known. {@link LinkFinder} finds the purchases that a mail lists.
 */
public final class LinkMailer {
  private static final int MAX_LOOKUPS = 256;

  /** A reset this soon after an operator has created an account is a part of its setup. */
  private static final Duration SETUP_TIME = Duration.ofHours(1);

  private static final CompletionStage<Empty> ACCEPTED =
      CompletableFuture.completedStage(Empty.getDefaultInstance());
  private static final Logger log = LoggerFactory.getLogger(LinkMailer.class);

  private final AccountMails mails;
  private final AccountDirectoryClient directory;
  private final LinkFinder finder;
  private final LinkSigners signers;
  private final GuestLimiter limits;
  private final Clock clock;
  private final Semaphore lookups = new Semaphore(MAX_LOOKUPS);

  /**
   * @param clock in the zone of venues that have none of their own
   */
  public LinkMailer(
      AccountMails mails,
      BookingAccess bookings,
      LinkSigners signers,
      GuestLimiter limits,
      Clock clock) {
    this.mails = mails;
    this.directory = bookings.directory();
    this.finder = new LinkFinder(bookings, clock);
    this.signers = signers;
    this.limits = limits;
    this.clock = clock;
  }

  /** Whether links can be mailed, and guests can therefore buy. */
  public boolean isAvailable() {
    return mails.isOn();
  }

  public void requireAvailable() {
    if (!mails.isOn()) {
      throw ApiErrors.of(
          ErrorReason.MAIL_UNAVAILABLE,
          "This shop sends no mail, so it has no guests and no mailed links. Use an account.");
    }
  }

  public Empty sendInvitation(
      AccountMails.Addressee to,
      SeatGroupView.Event event,
      WaitlistTokens.Invitation invitation,
      CallContext call) {
    var start = Instant.ofEpochMilli(event.startTimeMs()).atZone(event.zone(clock.getZone()));
    return start(
        call,
        "join",
        to.address(),
        signer -> {
          var link =
              WaitlistTokens.link(event.eventId(), new WaitlistTokens(signer).of(invitation));
          var unused =
              mails.joinWaitlist(
                  to, event.displayName(), start, link, LinkKind.JOIN_WAITLIST.lifetime());
          return ACCEPTED;
        });
  }

  Empty sendConsentLink(ConsentTick tick, String language, CallContext call) {
    var to = new AccountMails.Addressee(mailbox(tick.getEmail()), language);
    return start(
        call,
        "newsletter",
        to.address(),
        signer -> {
          var link = new ConsentTokens(signer).confirmationLink(tick);
          var unused = mails.confirmConsent(to, link, LinkKind.CONFIRM_NEWSLETTER.lifetime());
          return ACCEPTED;
        });
  }

  /** Whether the account could prove its address, and has not. */
  public boolean isUnproved(User user) {
    return user.hasUnprovedAddress() && isAvailable();
  }

  /**
   * Counts a mail that is about to be queued, or throws RATE_LIMITED.
   *
   * @param kind mails of one kind to one address share a limit
   */
  public void count(ClientAddress client, String kind, String email) {
    limits
        .countMail(client, kind, email)
        .ifPresent(refusal -> {
          throw ApiErrors.rateLimited(refusal);
        });
  }

  /** Counts a mail to the house for the caller's network, or throws RATE_LIMITED. */
  public void countForHouse(ClientAddress client) {
    var refusal = limits.countMail(client);
    if (refusal.isPresent()) {
      throw ApiErrors.rateLimited(refusal.get());
    }
  }

  /** Counts a mail for its recipient alone. False if that address has had too many of this kind. */
  public boolean mayMailTo(String kind, String email) {
    return limits.countMail(ClientAddress.UNKNOWN, kind, email).isEmpty();
  }

  public Empty sendConfirmation(CallContext call) {
    var user = call.user().orElseThrow();
    return user.hasEmailToConfirm()
        ? start(call, "confirm", user.emailToConfirm(), signer -> confirm(signer, user))
        : Empty.getDefaultInstance();
  }

  /**
   * Sends the link that confirms the address, if that is possible now. Otherwise the user can ask
   * for it later.
   */
  void offerConfirmation(User user, CallContext call) {
    offer(
        "confirm",
        signer ->
            mayMail(user, user.emailToConfirm(), "confirm", call)
                ? confirm(signer, user)
                : ACCEPTED);
  }

  private CompletionStage<?> confirm(LinkSigner signer, User user) {
    var kind = LinkKind.CONFIRM_EMAIL;
    var to = new AccountMails.Addressee(mailbox(user.emailToConfirm()), user.language());
    var link = signer.accountLink(kind, user, clock.millis());
    var unused =
        user.pendingEmail().isEmpty()
            ? mails.confirmAddress(to, link, kind.lifetime())
            : mails.confirmNewAddress(to, link, kind.lifetime());
    return ACCEPTED;
  }

  /** Tells a user of a change, at the address that this record has. */
  public void notify(User user, AccountMails.Change change, CallContext call) {
    offer(
        "notice",
        signer -> {
          if (mayMail(user, user.email(), change.name(), call)) {
            var unused = mails.notice(addressee(user, ""), change);
          }
          return ACCEPTED;
        });
  }

  /**
   * Tells a user that an operator has given the account a temporary password. That is how a new
   * colleague gets the first one, which calls for an invitation and not for a warning.
   *
   * @param before the account before the reset
   */
  public void notifyOfReset(User before, CallContext call) {
    boolean isJustMade =
        before.isStaff()
            && before.account().getByOperator()
            && before.account().getCredentialsVersion() == 0
            && clock.millis() - before.createTimeMs() < SETUP_TIME.toMillis();
    if (isJustMade || isInvited(before)) {
      welcome(before, true, call);
    } else {
      notify(before, AccountMails.Change.PASSWORD, call);
    }
  }

  /** Whether an operator has made this account of staff, and its password is a temporary one. */
  public static boolean isInvited(User user) {
    return user.isStaff()
        && user.account().getByOperator()
        && user.account().getPasswordExpireMillis() != 0;
  }

  /** Invites a user who has joined the staff. */
  public void welcome(User user, boolean hasTemporaryPassword, CallContext call) {
    offer(
        "welcome",
        signer -> {
          if (mayMail(user, user.email(), "welcome", call)) {
            var unused = mails.welcome(addressee(user, ""), hasTemporaryPassword);
          }
          return ACCEPTED;
        });
  }

  /** Looks up an account, and tells its user of a change. */
  public void notify(
      Function<AccountDirectoryView, Optional<User>> account,
      AccountMails.Change change,
      CallContext call) {
    offer(
        "notice",
        signer ->
            directory
                .read(account, TIMEOUT)
                .thenAccept(found -> found.ifPresent(user -> notify(user, change, call))));
  }

  /** Mails the links of the bookings at a user's address, after the earlier ones were ended. */
  public void offerNewLinks(String userId, Predicate<BookingRecord> isWanted, CallContext call) {
    if (!isAvailable()) {
      return;
    }
    offer("links", inBackground(call, signer -> mailNewLinks(userId, isWanted, signer, call)));
  }

  /**
   * Mails the new links of all users who share this user's mailbox. The correction of a guest's
   * address may have moved other guests of its customer to the same address.
   */
  private void mailNewLinks(
      String userId, Predicate<BookingRecord> isWanted, LinkSigner signer, CallContext call) {
    var users = finder.sharingMailbox(userId);
    if (!users.isEmpty()) {
      mailLinks(users, users.getFirst().email(), isWanted, Set.of(), signer, call);
    }
  }

  /** Sends one mail with the links that these users and their duplicates have at an address. */
  void offerNewLinksAt(
      String email, List<String> userIds, Predicate<BookingRecord> isWanted, CallContext call) {
    if (isAvailable()) {
      offer(
          "links",
          inBackground(
              call,
              signer ->
                  mailLinks(
                      finder.withDuplicates(userIds), email, isWanted, Set.of(), signer, call)));
    }
  }

  /** Mails the buyers of these bookings and orders the links that replace the ended ones. */
  public void offerNewLinks(List<BookingRecord> ended, CallContext call) {
    offerNewLinksExceptAt("", ended, call);
  }

  /** Mails new links, except to an address that gets all its new links in another mail. */
  public void offerNewLinksExceptAt(String email, List<BookingRecord> ended, CallContext call) {
    if (!ended.isEmpty()) {
      offer("links", inBackground(call, signer -> mailNewLinks(ended, email, signer, call)));
    }
  }

  /** Mails new links, except those that a reissue mails itself. */
  public void offerNewLinksAfterReissue(
      List<BookingRecord> reissued, List<BookingRecord> ended, CallContext call) {
    if (!ended.isEmpty()) {
      offer(
          "links",
          inBackground(
              call,
              signer -> mailNewLinks(finder.unmailedByReissue(reissued, ended), "", signer, call)));
    }
  }

  private void mailNewLinks(
      List<BookingRecord> ended, String exceptAt, LinkSigner signer, CallContext call) {
    var refs = ended.stream().map(BookingRefs::of).collect(Collectors.toSet());
    for (var userId : ended.stream().map(BookingRecord::getUserId).distinct().toList()) {
      var buyer = finder.user(userId).stream().toList();
      for (var email : finder.addressesOf(userId, ended)) {
        if (!email.equals(exceptAt)) {
          mailLinks(buyer, email, each -> refs.contains(BookingRefs.of(each)), refs, signer, call);
        }
      }
    }
  }

  /** Sends one mail for all these users, in the language of the first. */
  private void mailLinks(
      List<User> users,
      String email,
      Predicate<BookingRecord> isWanted,
      Set<BookingRef> ended,
      LinkSigner signer,
      CallContext call) {
    var found = finder.purchasesAt(users, email, isWanted, ended);
    var wishes = finder.openWishes(users, email, signer);
    // An account finds its wishes by its login, so they alone are no reason for a mail.
    boolean isNeeded =
        !found.isEmpty() || (!wishes.isEmpty() && users.stream().anyMatch(User::guest));
    if (!email.isEmpty()
        && isNeeded
        && (isByStaff(call) || mayMail(users.getFirst(), email, "links", call))) {
      var to = new AccountMails.Addressee(mailbox(email), users.getFirst().language());
      var unused = mails.newLinks(to, finder.describe(wishes, found, signer));
    }
  }

  /**
   * Whether the caller is staff. Staff promise the new links when they end the old ones, so no
   * limit holds that mail back.
   */
  private static boolean isByStaff(CallContext call) {
    return call.has(Role.BOX_OFFICE) || call.has(Role.FINANCE) || call.has(Role.OPERATOR);
  }

  /**
   * Counts a mail that comes with another change. The caller's network counts only if the mail may
   * go to a stranger, so a thief cannot keep the owner from being told.
   */
  private boolean mayMail(User user, String email, String kind, CallContext call) {
    boolean isKnown =
        (user.emailConfirmed() && !email.equals(user.pendingEmail()))
            || call.has(Role.OPERATOR)
            || call.has(Role.BOX_OFFICE);
    return limits.countMail(isKnown ? ClientAddress.UNKNOWN : call.client(), kind, email).isEmpty();
  }

  public Empty sendPasswordLink(SendPasswordLinkRequest in, CallContext call) {
    var language = language(in.getLanguage());
    var email = BuyerRpcHandler.email(in.getEmail());
    return start(
        call,
        "reset",
        email,
        signer ->
            directory
                .read(view -> CredentialFormat.account(view, in.getEmail()), TIMEOUT)
                .thenAccept(found -> found.ifPresent(user -> reset(signer, user, language))));
  }

  /** Sends the link that sets a password, if that is possible now. It counts for no limit. */
  void offerPasswordLink(User user) {
    offer(
        "reset",
        signer -> {
          reset(signer, user, "");
          return ACCEPTED;
        });
  }

  private void reset(LinkSigner signer, User user, String language) {
    if (mayReset(user)) {
      var kind = LinkKind.RESET_PASSWORD;
      var unused =
          mails.resetPassword(
              addressee(user, language),
              signer.accountLink(kind, user, clock.millis()),
              kind.lifetime());
    }
  }

  /**
   * Whether the account may get a link that resets its password. A staff account needs a confirmed
   * address: an operator may have made the address up, and a stranger may own it.
   */
  private static boolean mayReset(User user) {
    return !user.account().getDisabled()
        && (user.emailConfirmed() || user.roles().equals(Set.of(Role.CUSTOMER.name())));
  }

  public Empty sendBookingLinks(SendBookingLinksRequest in, CallContext call) {
    var language = language(in.getLanguage());
    var email = BuyerRpcHandler.email(in.getEmail());
    return start(
        call,
        "find",
        email,
        inBackground(
            call,
            signer -> {
              var users = finder.owners(in.getEmail(), email);
              var found = finder.purchasesAt(users, email, any -> true, Set.of());
              var wishes = finder.openWishes(users, email, signer);
              if (!found.isEmpty() || !wishes.isEmpty()) {
                var reader = found.isEmpty() ? users.getFirst() : found.getFirst().user();
                var to =
                    new AccountMails.Addressee(
                        email, language.isEmpty() ? reader.language() : language);
                var unused = mails.findMyTickets(to, finder.describe(wishes, found, signer));
              }
            }));
  }

  /** Passes on the newest gift orders of an address, if it has any. The call does not wait. */
  public void withGiftOrders(String email, CallContext call, Consumer<List<GiftOrder>> work) {
    offer(
        "withdrawal",
        inBackground(
            call,
            signer -> {
              var found = finder.giftOrders(email, signer);
              if (!found.isEmpty()) {
                work.accept(found);
              }
            }));
  }

  /** Checks the limits, and starts the work without waiting for it. */
  private Empty start(
      CallContext call, String kind, String email, Function<LinkSigner, CompletionStage<?>> work) {
    requireAvailable();
    count(call.client(), kind, email);
    if (!tryStart(kind, work)) {
      throw ApiErrors.overloaded();
    }
    return Empty.getDefaultInstance();
  }

  /** Wraps work that blocks, so that it runs on another thread than the call's own. */
  private static Function<LinkSigner, CompletionStage<?>> inBackground(
      CallContext call, Consumer<LinkSigner> work) {
    return signer ->
        call.start(() -> {
          work.accept(signer);
          return Empty.getDefaultInstance();
        });
  }

  /**
   * Starts the work for a mail if that is possible. The call succeeds even if the mail is not sent.
   */
  private void offer(String kind, Function<LinkSigner, CompletionStage<?>> work) {
    if (isAvailable() && !tryStart(kind, work)) {
      log.warn("mail={} not prepared: cause=too many at once", kind);
    }
  }

  private boolean tryStart(String kind, Function<LinkSigner, CompletionStage<?>> work) {
    if (!lookups.tryAcquire()) {
      return false;
    }
    signers
        .get(TIMEOUT)
        .thenCompose(signer ->
            work.apply(signer.orElseThrow(() -> new IllegalStateException("no link secret"))))
        .whenComplete((done, failure) -> {
          lookups.release();
          if (failure != null) {
            log.warn("mail={} not prepared: cause={}", kind, failure.toString());
          }
        });
    return true;
  }

  private static AccountMails.Addressee addressee(User user, String language) {
    return new AccountMails.Addressee(
        mailbox(user.email()), language.isEmpty() ? user.language() : language);
  }

  private static String language(String typed) {
    var violations = new Violations();
    var language = BuyerRpcHandler.language(typed, violations);
    violations.check();
    return language;
  }
}
