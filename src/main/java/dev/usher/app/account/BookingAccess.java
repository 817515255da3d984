package dev.usher.app.account;

import static dev.usher.environment.Waiting.await;

import com.google.common.collect.Lists;
import dev.usher.auth.Role;
import dev.usher.auth.link.LinkKind;
import dev.usher.auth.link.LinkSigner;
import dev.usher.auth.link.PurchaseAddress;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.BookingCallers;
import dev.usher.grpc.CallContext;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives access to a booking without its buyer's session: by the booking's link, to an account that
 * has confirmed the booking's email address, or to the buyer's site.
 */
public record BookingAccess(SeatGroups seats, AccountDirectoryClient directory, InstantSource clock)
    implements BookingCallers {
  /** How many guests with one address are looked at, the newest first. */
  static final int MAX_GUESTS = 10_000;

  /** A read blocks its group, so the guests of an address are looked up in parts. */
  static final int USERS_PER_READ = 200;

  private static final int MAX_TOKEN_LENGTH = 512;
  private static final Pattern BOOKING_NAME =
      Pattern.compile("(?:events/([^/]+)/bookings|orders)/([^/]+)(/.*)?");

  /** A booking with the user who reads it. */
  public record UserBooking(User user, BookingStatus status) {
    public BookingRecord booking() {
      return status.booking();
    }
  }

  @Override
  public CompletionStage<CallContext> identify(CallContext call, String token, String name) {
    var ids = BOOKING_NAME.matcher(name);
    if (token.isEmpty() && call.has(Role.SITE)) {
      return call.start(() -> bySite(call, name, ids));
    }
    if (token.isEmpty()) {
      var reach = reachOf(call);
      // Staff reach every booking, and act as themselves.
      return !ids.matches()
              || reach.isEmpty()
              || call.has(Role.BOX_OFFICE)
              || call.has(Role.FINANCE)
          ? CompletableFuture.completedStage(call)
          : call.start(() -> byAddress(call, reach.get(), ids));
    }
    if (!ids.matches() || token.length() > MAX_TOKEN_LENGTH) {
      throw ApiErrors.of(
          ErrorReason.LINK_INVALID,
          "This is not the link of a booking; copy the whole link, and open it again.");
    }
    return call.start(() -> byLink(call, token, ids));
  }

  private CallContext bySite(CallContext call, String name, Matcher ids) {
    var buyerId = ids.matches() ? read(eventOf(ids), ids.group(2), call).getUserId() : "";
    return call.readDirectory(view -> view.user(buyerId))
        .filter(User::isSiteBuyer)
        .filter(buyer -> buyer.account().getSiteUser().getSiteId().equals(call.siteId()))
        .map(buyer -> call.asBuyer(buyer).alsoOpening(_ -> true))
        .orElseThrow(() -> ApiErrors.notFound(name));
  }

  private CallContext byLink(CallContext call, String token, Matcher ids) {
    var booking = read(eventOf(ids), ids.group(2), call);
    boolean isBill = BookingName.BILL.equals(ids.group(3));
    var user =
        call.readDirectory(view ->
            LinkSigner.of(view)
                .flatMap(signer ->
                    isBill
                        ? signer.checkBillToken(token, booking, view::user)
                        : signer.checkBookingToken(token, booking, view::user)));
    var kind =
        isBill ? LinkKind.PAY : Orders.isOrder(eventOf(ids)) ? LinkKind.ORDER : LinkKind.TICKETS;
    if (user.isEmpty() || LinkEnds.hasEnded(kind, user.get(), booking, clock.millis(), call)) {
      throw ApiErrors.of(
          ErrorReason.LINK_INVALID,
          "This link is incomplete or no longer valid; ask for a new one.");
    }
    var opened = call.asBuyer(user.get());
    return LinkSigner.isOfOneSale(token) ? opened.withinSale(saleOf(booking, call)) : opened;
  }

  /**
   * Returns what the sale link of a booking or order opens. The two belong together only if the
   * booking's pay link has made the order, and the order has bought nothing else.
   */
  private static Set<BookingRef> saleOf(BookingRecord opened, CallContext call) {
    var order =
        opened.getOrderId().isEmpty()
            ? Optional.of(opened)
            : call.readBooking(Orders.ref(opened.getOrderId()));
    var sale = new HashSet<>(Set.of(BookingRefs.of(opened)));
    order
        .filter(each -> each.getOrder().getGiftsCount() == 0)
        .filter(each ->
            Orders.solePart(each.getOrder()).equals(Optional.of(each.getOrder().getPayLink())))
        .ifPresent(
            each -> sale.addAll(List.of(BookingRefs.of(each), each.getOrder().getPayLink())));
    return sale;
  }

  private static String eventOf(Matcher ids) {
    return Objects.requireNonNullElse(ids.group(1), BookingName.ORDERS);
  }

  /**
   * Reads a booking or an order. If there is none, as while its payment is unfinished, the result
   * has only the ids.
   */
  private BookingRecord read(String eventId, String bookingId, CallContext call) {
    var found =
        call.read(
            eventId,
            view ->
                Orders.isOrder(eventId)
                    ? view.orders().find(bookingId).map(StoredOrder::record)
                    : view.booking(eventId, bookingId));
    return found.orElseGet(
        () -> BookingRecord.newBuilder().setEventId(eventId).setBookingId(bookingId).build());
  }

  private CallContext byAddress(CallContext call, AccountReach reach, Matcher ids) {
    var users = directory.replica();
    if (await(users.readStale(view -> reach.others(view, 2).findAny().isEmpty()))) {
      return call;
    }
    var booking = read(eventOf(ids), ids.group(2), call);
    // Whoever has paid one reservation of a bill gets no access to the others.
    boolean isBill = BookingName.BILL.equals(ids.group(3));
    return await(
            users.readStale(
                view -> view.user(booking.getUserId()).map(user -> reach.of(user, view))))
        .filter(buyer ->
            buyer.lists(
                isBill ? BookingRefs.of(booking) : PurchaseAddress.of(buyer.user(), booking)))
        .map(buyer ->
            call.asBuyer(buyer.user())
                .alsoOpening(other -> buyer.lists(PurchaseAddress.of(buyer.user(), other))))
        .orElse(call);
  }

  /**
   * Whether a caller who has opened one purchase also sees the money of another that has paid for
   * it. Credit belongs to whoever paid, so a link or an address reaches only what is mailed to the
   * same address. {@link LinkRevocation} ends exactly those links when a code is replaced.
   */
  public static boolean reachesPayer(BookingRef opened, BookingRef payer, CallContext call) {
    if (call.isOutsideSale(payer)) {
      return false;
    }
    return !call.isByLink()
        || call.user()
            .orElseThrow()
            .hasSameEmail(
                User.bookingKey(opened.getEventId(), opened.getBookingId()),
                User.bookingKey(payer.getEventId(), payer.getBookingId()));
  }

  /** Absent if the caller can list nobody else's purchases. */
  private Optional<AccountReach> reachOf(CallContext call) {
    return call.user()
        .filter(user -> !user.guest() && (user.emailConfirmed() || user.isCustomer()))
        .map(user -> new AccountReach(user, user.emailConfirmed() ? user.email() : ""));
  }

  /**
   * The page of a query among the bookings that guests have made with the caller's confirmed
   * address.
   */
  public List<UserBooking> ofGuests(UserBookingsQuery page, CallContext call) {
    return ofGuests(
        (view, guest) ->
            view
                .bookingsOf(
                    page.ofUser(
                        guest.userId(), page.limit() + guest.account().getBookingAddressesCount()))
                .stream()
                .map(booking -> new UserBooking(guest, view.status(booking))),
        found -> PurchaseAddress.of(found.user(), found.booking()),
        Comparator.comparing(UserBooking::booking, page.order()),
        page.limit(),
        call);
  }

  /**
   * Returns the first results of a query among the guests with the caller's confirmed address. A
   * result can be anything that belongs to a booking or an order.
   *
   * @param source gives a result's booking or order, whose address must be the caller's
   */
  public <T> List<T> ofGuests(
      BiFunction<SeatGroupView, User, Stream<T>> query,
      Function<T, BookingRef> source,
      Comparator<T> order,
      int limit,
      CallContext call) {
    var reach = reachOf(call).orElse(null);
    if (reach == null) {
      return List.of();
    }
    var guests =
        await(
            directory
                .replica()
                .readStale(view ->
                    reach.others(view, MAX_GUESTS).map(user -> reach.of(user, view)).toList()));
    return first(
        guests,
        (view, guest) ->
            query.apply(view, guest.user()).filter(found -> guest.lists(source.apply(found))),
        order,
        limit,
        call.timeout());
  }

  /** The first of what a query finds for these users in all seat groups. */
  <U, T> List<T> first(
      List<U> users,
      BiFunction<SeatGroupView, U, Stream<T>> query,
      Comparator<T> order,
      int limit,
      Duration timeout) {
    List<T> first = List.of();
    for (var part : Lists.partition(users, USERS_PER_READ)) {
      Function<SeatGroupView, List<T>> ofPart =
          view -> part.stream().flatMap(user -> query.apply(view, user)).toList();
      var found = await(seats.readAll(ofPart, order, timeout));
      first = Stream.concat(first.stream(), found.stream()).sorted(order).limit(limit).toList();
    }
    return first;
  }

  /**
   * Returns the purchases that keep their old address if the caller, a guest, changes to this
   * address: bookings, unfinished payments, orders, and the parts that those orders will make.
   */
  public static List<String> keptBookings(CallContext call, String email) {
    var guest = call.user().filter(user -> user.guest() && !user.email().isEmpty()).orElse(null);
    if (guest == null || email.isEmpty() || email.equals(guest.email())) {
      return List.of();
    }
    // One more than there is room for, so that the log refuses instead of leaving some out.
    var query =
        UserBookingsQuery.newest(
            guest.userId(), AccountDirectoryLimits.MAX_BOOKING_ADDRESSES_PER_USER + 1);
    return call.readAll(
        view ->
            purchases(view, query)
                .map(ref -> User.bookingKey(ref.getEventId(), ref.getBookingId()))
                .distinct()
                .limit(query.limit())
                .toList(),
        Comparator.<String>naturalOrder());
  }

  private static Stream<BookingRef> purchases(SeatGroupView view, UserBookingsQuery query) {
    var all = new ArrayList<>(view.bookingsOf(query));
    all.addAll(view.bookingsOf(query.atEvent(BookingName.ORDERS)));
    view.orders().openOf(query.userId()).forEach(open -> all.add(open.record()));
    return Stream.of(
            all.stream().map(BookingRefs::of),
            all.stream()
                .flatMap(each -> each.getOrder().getPartsList().stream())
                .map(OrderPart::getBooking),
            view.attemptsOf(query.userId()).stream()
                .map(PaymentAttempt::getOrder)
                .map(paying -> BookingRefs.of(paying.getEventId(), paying.getBookingId())))
        .flatMap(refs -> refs);
  }
}
