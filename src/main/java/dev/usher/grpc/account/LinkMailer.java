package dev.usher.grpc.account;

import static dev.usher.environment.Waiting.await;

import com.google.protobuf.Empty;
import dev.usher.api.auth.v1.SendBookingLinksRequest;
import dev.usher.api.auth.v1.SendPasswordLinkRequest;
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
import dev.usher.directory.Contact;
import dev.usher.directory.proto.ConsentTick;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Violations;
import dev.usher.grpc.limit.ClientAddress;
import dev.usher.grpc.limit.GuestLimiter;
import dev.usher.mail.AccountMails;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.WishRecord;
import dev.usher.text.EmailAddresses;
import dev.usher.ticket.BookingName;
import dev.usher.ticket.BookingNumber;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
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
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mails links and notices about accounts, and counts every mail that a caller causes. A call is
 * answered before its address is looked up, so neither the answer nor its time says whether the
 * address is known.
 */
public final class LinkMailer {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_LOOKUPS = 256;
  private static final int MAX_BOOKINGS_PER_USER = 500;

  /** Latecomers look for their tickets after the start. */
  private static final Duration AFTER_START = Duration.ofHours(12);

  private static final Comparator<Upcoming> SOONEST_FIRST =
      Comparator.<Upcoming>comparingLong(
              found -> found.event().map(SeatGroupView.Event::startTimeMs).orElse(Long.MAX_VALUE))
          .thenComparing(found -> found.booking().getBookingId());
  private static final CompletionStage<Empty> ACCEPTED =
      CompletableFuture.completedStage(Empty.getDefaultInstance());
  private static final Logger log = LoggerFactory.getLogger(LinkMailer.class);

  /** Why a mail lists a booking or order. */
  private enum Reason {
    SHOW,
    VOUCHERS,
    UNPAID_ORDER,
    /** Money is owed, or the link of an order with several shows has ended. */
    OTHER
  }

  /**
   * @param event only with {@link Reason#SHOW}
   */
  private record Upcoming(
      User user, Optional<SeatGroupView.Event> event, BookingRecord booking, Reason reason) {
    Upcoming(User user, BookingRecord booking, Reason reason) {
      this(user, Optional.empty(), booking, reason);
    }
  }

  private final AccountMails mails;
  private final AccountDirectoryClient directory;
  private final BookingAccess bookings;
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
    this.bookings = bookings;
    this.signers = signers;
    this.limits = limits;
    this.clock = clock;
  }

  /** Whether links can be mailed, and guests can therefore buy. */
  public boolean isAvailable() {
    return mails.isOn() && ClusterFeature.GUESTS.isOn(directory.replica());
  }

  public void requireAvailable() {
    if (!mails.isOn()) {
      throw ApiErrors.of(
          ErrorReason.MAIL_UNAVAILABLE,
          "This shop sends no mail, so it has no guests and no mailed links. Use an account.");
    }
    ApiErrors.requireSupported(isAvailable());
  }

  /** Whether an account can confirm its address, and is asked to. */
  boolean provesAddresses() {
    return mails.isOn() && ClusterFeature.PROVED_ADDRESSES.isOn(directory.replica());
  }

  /** Older nodes would erase a guest who only waits. */
  public void requireProvedAddresses() {
    requireAvailable();
    if (!provesAddresses()) {
      throw ApiErrors.of(
          ErrorReason.ACCOUNT_REQUIRED,
          "Some nodes run an older version, so this needs an account.");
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
    return user.hasUnprovedAddress() && provesAddresses();
  }

  /**
   * Counts a mail that is about to be queued, or throws RATE_LIMITED.
   *
   * @param kind mails of one kind to one address share a limit
   */
  public void count(ClientAddress client, String kind, String email) {
    limits
        .countMail(client, kind, email)
        .ifPresent(
            refusal -> {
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
    return user.emailConfirmed()
        ? Empty.getDefaultInstance()
        : start(call, "confirm", user.email(), signer -> confirm(signer, user));
  }

  /** Sends the link if that is possible now. The user can ask for it later. */
  void offerConfirmation(User user, CallContext call) {
    offer(
        "confirm",
        signer -> mayMail(user, user.email(), "confirm", call) ? confirm(signer, user) : ACCEPTED);
  }

  private CompletionStage<?> confirm(LinkSigner signer, User user) {
    var kind = LinkKind.CONFIRM_EMAIL;
    var unused =
        mails.confirmAddress(
            addressee(user, ""), signer.accountLink(kind, user, clock.millis()), kind.lifetime());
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

  /** The same for an account that is looked up first. */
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
    if (!provesAddresses()) {
      return;
    }
    offer("links", inBackground(call, signer -> mailNewLinks(userId, isWanted, signer, call)));
  }

  /** The correction of a guest may have moved other guests of its customer to the same address. */
  private void mailNewLinks(
      String userId, Predicate<BookingRecord> isWanted, LinkSigner signer, CallContext call) {
    Function<AccountDirectoryView, List<User>> atItsAddress =
        view -> view.user(userId).stream().flatMap(user -> sharingMailbox(user, view)).toList();
    var users = await(directory.read(atItsAddress, TIMEOUT));
    if (!users.isEmpty()) {
      mailLinks(users, users.getFirst().email(), isWanted, Set.of(), signer, call);
    }
  }

  /** The user, and the guests of its customer that have its address or are mailed at it. */
  private static Stream<User> sharingMailbox(User user, AccountDirectoryView view) {
    var others =
        view.idsOfCustomer(user.userId()).stream()
            .flatMap(id -> view.user(id).stream())
            .filter(other -> other.guest() && !other.equals(user))
            .filter(
                other ->
                    other.hasEmail()
                        ? user.guest() && other.email().equals(user.email())
                        : mailboxOf(other, view).equals(user.email()));
    return Stream.concat(Stream.of(user), others);
  }

  /** Where mail goes about a purchase of this user that has no address of its own. */
  private static String mailboxOf(User user, AccountDirectoryView view) {
    return view.contactOf(user.userId(), "", "").map(Contact::email).orElse("");
  }

  /** Mails the buyers of these bookings and orders the links that replace the ended ones. */
  public void offerNewLinks(List<BookingRecord> ended, CallContext call) {
    offerNewLinksExceptAt("", ended, call);
  }

  /** The same without those at an address that gets all its new links in another mail. */
  public void offerNewLinksExceptAt(String email, List<BookingRecord> ended, CallContext call) {
    if (!ended.isEmpty()) {
      offer("links", inBackground(call, signer -> mailNewLinks(ended, email, signer, call)));
    }
  }

  /**
   * The same without the links that a reissue mails itself: that of its booking, and those in the
   * mail of the booking's order.
   */
  public void offerNewLinksAfterReissue(
      BookingRecord reissued, List<BookingRecord> ended, CallContext call) {
    if (!ended.isEmpty()) {
      offer(
          "links",
          inBackground(call, signer -> mailNewLinks(unmailed(reissued, ended), "", signer, call)));
    }
  }

  private List<BookingRecord> unmailed(BookingRecord reissued, List<BookingRecord> ended) {
    var left = new ArrayList<>(ended);
    boolean isBuyers = left.removeIf(each -> keyOf(each).equals(keyOf(reissued)));
    if (!isBuyers || !Orders.isPart(reissued)) {
      return left;
    }
    var orderId = reissued.getOrderId();
    var group = bookings.seats().groupOf(BookingName.ORDERS);
    var order =
        await(group.read(view -> view.booking(BookingName.ORDERS, orderId), TIMEOUT)).orElse(null);
    var buyer = await(directory.read(view -> view.user(reissued.getUserId()), TIMEOUT));
    if (order == null || buyer.isEmpty()) {
      return left;
    }
    if (Orders.isMailedAsItsPart(order.getOrder())) {
      left.add(order); // A reissue ends its link also if it goes to another address.
    } else {
      left.removeIf(
          each ->
              (Orders.isPartOf(each, orderId) || keyOf(each).equals(keyOf(order)))
                  && buyer.get().hasSameEmail(keyOf(each), keyOf(order)));
    }
    return left;
  }

  private static String keyOf(BookingRecord booking) {
    return User.bookingKey(booking.getEventId(), booking.getBookingId());
  }

  private void mailNewLinks(
      List<BookingRecord> ended, String exceptAt, LinkSigner signer, CallContext call) {
    var refs = ended.stream().map(Exchanges::refOf).collect(Collectors.toSet());
    var userIds = ended.stream().map(BookingRecord::getUserId).distinct().toList();
    for (var userId : userIds) {
      Function<AccountDirectoryView, Stream<String>> addresses =
          view ->
              ended.stream()
                  .filter(each -> each.getUserId().equals(userId))
                  .flatMap(
                      each ->
                          view.contactOf(userId, each.getEventId(), each.getBookingId()).stream())
                  .map(Contact::email);
      var buyer = await(directory.read(view -> view.user(userId).stream().toList(), TIMEOUT));
      for (var email :
          await(directory.read(addresses.andThen(all -> all.distinct().toList()), TIMEOUT))) {
        if (!email.equals(exceptAt)) {
          mailLinks(buyer, email, each -> refs.contains(Exchanges.refOf(each)), refs, signer, call);
        }
      }
    }
  }

  /** One mail for all these users, in the language of the first. */
  private void mailLinks(
      List<User> users,
      String email,
      Predicate<BookingRecord> isWanted,
      Set<BookingRef> ended,
      LinkSigner signer,
      CallContext call) {
    var found = upcoming(users, email, isWanted, ended);
    var wishes = openWishes(users, email, signer);
    // An account finds its wishes by its login, so they alone are no reason for a mail.
    boolean isNeeded =
        !found.isEmpty() || (!wishes.isEmpty() && users.stream().anyMatch(User::guest));
    if (!email.isEmpty()
        && isNeeded
        && (isByStaff(call) || mayMail(users.getFirst(), email, "links", call))) {
      var to = new AccountMails.Addressee(mailbox(email), users.getFirst().language());
      var unused = mails.newLinks(to, describe(wishes, found, signer));
    }
  }

  /** Staff promise the new links when they end the old ones, so no limit holds that mail back. */
  private static boolean isByStaff(CallContext call) {
    return call.has(Role.BOX_OFFICE) || call.has(Role.FINANCE) || call.has(Role.OPERATOR);
  }

  /**
   * Counts a mail that comes with another change. The caller's network counts only if the mail may
   * go to a stranger, so a thief cannot keep the owner from being told.
   */
  private boolean mayMail(User user, String email, String kind, CallContext call) {
    boolean isKnown = user.emailConfirmed() || call.has(Role.OPERATOR) || call.has(Role.BOX_OFFICE);
    return limits.countMail(isKnown ? ClientAddress.UNKNOWN : call.client(), kind, email).isEmpty();
  }

  public Empty sendPasswordLink(SendPasswordLinkRequest in, CallContext call) {
    var language = language(in.getLanguage());
    var email = BuyerRpcHandler.email(in.getEmail());
    var kind = LinkKind.RESET_PASSWORD;
    return start(
        call,
        "reset",
        email,
        signer ->
            directory
                .read(
                    view ->
                        CredentialFormat.account(view, in.getEmail()).filter(LinkMailer::mayReset),
                    TIMEOUT)
                .thenAccept(
                    found ->
                        found.ifPresent(
                            user ->
                                mails.resetPassword(
                                    addressee(user, language),
                                    signer.accountLink(kind, user, clock.millis()),
                                    kind.lifetime()))));
  }

  /** An operator may have made up the address of a staff account, and a stranger may own it. */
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
              var users = owners(in.getEmail(), email);
              var found = upcoming(users, email, any -> true, Set.of());
              var wishes = openWishes(users, email, signer);
              if (!found.isEmpty() || !wishes.isEmpty()) {
                var reader = found.isEmpty() ? users.getFirst() : found.getFirst().user();
                var to =
                    new AccountMails.Addressee(
                        email, language.isEmpty() ? reader.language() : language);
                var unused = mails.findMyTickets(to, describe(wishes, found, signer));
              }
            }));
  }

  private List<User> owners(String typed, String email) {
    Function<AccountDirectoryView, List<User>> owners =
        view ->
            Stream.concat(
                    CredentialFormat.account(view, typed).stream(),
                    view.guestsByEmail(email).limit(BookingAccess.MAX_GUESTS))
                .flatMap(
                    user ->
                        user.email().equals(email) ? sharingMailbox(user, view) : Stream.of(user))
                .filter(user -> !user.account().getDisabled())
                .distinct()
                .toList();
    return await(directory.read(owners, TIMEOUT));
  }

  /** An order that has bought gift vouchers. */
  public record GiftOrder(BookingRecord order, String link) {}

  /** Passes on the newest gift orders of an address, if it has any. The call does not wait. */
  public void withGiftOrders(String email, CallContext call, Consumer<List<GiftOrder>> work) {
    offer(
        "withdrawal",
        inBackground(
            call,
            signer -> {
              var found =
                  bookings.first(
                      owners(email, email),
                      (view, user) ->
                          view
                              .bookingsOf(
                                  UserBookingsQuery.newestOrders(
                                      user.userId(), MAX_BOOKINGS_PER_USER))
                              .stream()
                              .filter(
                                  order ->
                                      Orders.isPaid(order)
                                          && order.getOrder().getGiftsCount() > 0
                                          && goesTo(email, user, order, Set.of()))
                              .map(
                                  order ->
                                      new GiftOrder(
                                          order,
                                          signer.bookingLink(user, order).pathAndFragment())),
                      Comparator.comparingLong(each -> -each.order().getCreateTimeMillis()),
                      AccountMails.MAX_BOOKINGS,
                      TIMEOUT);
              if (!found.isEmpty()) {
                work.accept(found);
              }
            }));
  }

  private static boolean goesTo(
      String email, User user, BookingRecord booking, Set<User> atCustomersAddress) {
    var address = user.addressOf(booking.getEventId(), booking.getBookingId()).getEmail();
    return address.isEmpty()
        ? atCustomersAddress.contains(user)
        : mailbox(address).equals(mailbox(email));
  }

  /** Those of these users' bookings that go to this address. */
  private List<Upcoming> upcoming(
      List<User> users, String email, Predicate<BookingRecord> isWanted, Set<BookingRef> ended) {
    long fromMs = clock.millis() - AFTER_START.toMillis();
    var withoutAddress = users.stream().filter(user -> !user.hasEmail()).toList();
    Set<User> atCustomersAddress =
        withoutAddress.isEmpty()
            ? Set.of()
            : await(
                directory.read(
                    view ->
                        withoutAddress.stream()
                            .filter(user -> mailboxOf(user, view).equals(email))
                            .collect(Collectors.toSet()),
                    TIMEOUT));
    return bookings.first(
        users,
        (view, user) ->
            purchases(view, user, fromMs, ended)
                .filter(
                    found ->
                        goesTo(email, user, found.booking(), atCustomersAddress)
                            && isWanted.test(found.booking())),
        SOONEST_FIRST,
        AccountMails.MAX_BOOKINGS,
        TIMEOUT);
  }

  private static Stream<Upcoming> upcoming(SeatGroupView view, User user, long fromMs) {
    var userId = user.userId();
    return Stream.concat(
            view.bookingsOf(UserBookingsQuery.newest(userId, MAX_BOOKINGS_PER_USER)).stream(),
            view.bookingsSentTo(userId).stream()
                .filter(booking -> !TicketHolders.seatsOf(booking, userId).isEmpty()))
        .filter(BookingStatus::hasSeats)
        .flatMap(
            booking ->
                view
                    .event(booking.getEventId())
                    .filter(event -> event.startTimeMs() >= fromMs)
                    .map(event -> new Upcoming(user, Optional.of(event), booking, Reason.SHOW))
                    .stream());
  }

  /**
   * Lists a purchase for its vouchers, and for another reason only if it has no coming show.
   *
   * @param ended purchases whose links have just ended
   */
  private static Stream<Upcoming> purchases(
      SeatGroupView view, User user, long fromMs, Set<BookingRef> ended) {
    var found = new ArrayList<>(upcoming(view, user, fromMs).toList());
    TheftReports.unpaidOrders(view, user)
        .forEach(each -> found.add(new Upcoming(user, each, Reason.UNPAID_ORDER)));
    var listed =
        found.stream().map(each -> Exchanges.refOf(each.booking())).collect(Collectors.toSet());
    var newest = UserBookingsQuery.newest(user.userId(), MAX_BOOKINGS_PER_USER);
    for (var query : List.of(newest, newest.atEvent(BookingName.ORDERS))) {
      for (var each : view.bookingsOf(query)) {
        var ref = Exchanges.refOf(each);
        boolean isEndedOrder = ended.contains(ref) && each.getOrder().getPartsCount() > 1;
        if (hasVouchers(each)) {
          found.add(new Upcoming(user, each, Reason.VOUCHERS));
        } else if ((isEndedOrder || hasDebt(each)) && !listed.contains(ref)) {
          found.add(new Upcoming(user, each, Reason.OTHER));
        }
      }
    }
    return found.stream();
  }

  private static boolean hasVouchers(BookingRecord booking) {
    return Orders.giftsMinor(booking) > 0
        || RefundTrail.alone(booking)
                .sum(share -> share.destination() == RefundTrail.Destination.CREDIT)
            > 0;
  }

  /** Whether either side owes money. */
  private static boolean hasDebt(BookingRecord booking) {
    return BookingMoney.due(booking) > 0 || Invoices.open(booking) > 0;
  }

  /** The link of a wish can give its guest's session, so it goes only to the user's own address. */
  private List<AccountMails.FoundWish> openWishes(
      List<User> users, String email, LinkSigner signer) {
    return bookings.first(
        users.stream().filter(user -> mailbox(user.email()).equals(mailbox(email))).toList(),
        (view, user) ->
            view.waitlist().ofUser(user.userId()).stream()
                .flatMap(wish -> describeIfOpen(wish, user, view, signer).stream()),
        Comparator.comparing(AccountMails.FoundWish::start),
        AccountMails.MAX_BOOKINGS,
        TIMEOUT);
  }

  private Optional<AccountMails.FoundWish> describeIfOpen(
      WishRecord wish, User owner, SeatGroupView view, LinkSigner signer) {
    var eventId = wish.getEventId();
    boolean hasOffer = view.hold(eventId, wish.getWishId()).isPresent();
    if (!hasOffer && wish.getState() != WishRecord.State.STATE_WAITING) {
      return Optional.empty();
    }
    var owned = new WaitlistTokens.OwnedWish(owner, eventId, wish.getWishId());
    return view.event(eventId)
        .map(
            event ->
                new AccountMails.FoundWish(
                    event.displayName(),
                    Instant.ofEpochMilli(event.startTimeMs()).atZone(event.zone(clock.getZone())),
                    hasOffer,
                    WaitlistTokens.link(eventId, new WaitlistTokens(signer).of(owned))));
  }

  /** The wishes come first, because an offer runs out soon. */
  private List<AccountMails.Found> describe(
      List<AccountMails.FoundWish> wishes, List<Upcoming> all, LinkSigner signer) {
    return Stream.concat(wishes.stream(), all.stream().map(found -> describe(found, signer)))
        .toList();
  }

  private AccountMails.Found describe(Upcoming found, LinkSigner signer) {
    var eventId = found.booking().getEventId();
    var number = BookingNumber.of(eventId, found.booking().getBookingId());
    var link = signer.bookingLink(found.user(), found.booking()).pathAndFragment();
    return switch (found.reason()) {
      case SHOW -> {
        var event = found.event().orElseThrow();
        yield new AccountMails.FoundBooking(
            event.displayName(),
            Instant.ofEpochMilli(event.startTimeMs()).atZone(event.zone(clock.getZone())),
            event.venueDisplayName(),
            number,
            link);
      }
      case VOUCHERS -> new AccountMails.FoundVouchers(number, link);
      case UNPAID_ORDER -> new AccountMails.FoundUnpaidOrder(number, link);
      case OTHER -> new AccountMails.FoundPurchase(Orders.isOrder(eventId), number, link);
    };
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

  /** For work that waits, which the call's own thread must not do. */
  private static Function<LinkSigner, CompletionStage<?>> inBackground(
      CallContext call, Consumer<LinkSigner> work) {
    return signer ->
        call.start(
            () -> {
              work.accept(signer);
              return Empty.getDefaultInstance();
            });
  }

  /** For a call that succeeds without its mail. */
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
        .thenCompose(
            signer ->
                work.apply(signer.orElseThrow(() -> new IllegalStateException("no link secret"))))
        .whenComplete(
            (done, failure) -> {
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

  /** Releases stored addresses with brackets and invisible characters, which no relay takes. */
  private static String mailbox(String stored) {
    return EmailAddresses.find(stored).orElse(stored);
  }

  private static String language(String typed) {
    var violations = new Violations();
    var language = BuyerRpcHandler.language(typed, violations);
    violations.check();
    return language;
  }
}
