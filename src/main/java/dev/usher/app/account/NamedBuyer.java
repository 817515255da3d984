package dev.usher.app.account;

import static dev.usher.environment.Waiting.await;

import dev.usher.booking.ResourceIds;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.grpc.CallContext;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.purchase.Purchase;
import dev.usher.seats.purchase.PurchaseReader;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether staff can replace the buyer of a purchase, and which user then stands in for the
 * customer. A user that is nothing but the buyer of this purchase does that itself. A person of its
 * own stays who it is, and the purchase goes to a new user.
 */
public final class NamedBuyer {
  /** How many of a user's bookings in each group show what else that user has bought. */
  private static final int BOOKINGS_READ = 200;

  /** The states of a booking that was never sold or reserved. */
  public static final Set<BookingRecord.State> REFUSED =
      Set.of(BookingRecord.State.STATE_FENCED, BookingRecord.State.STATE_REJECTED);

  private NamedBuyer() {}

  /** Whether staff can replace the buyer of the purchase with this first member. */
  public static boolean isReplaceable(BookingRecord first, CallContext call) {
    return isPlaceholder(first.getUserId(), call) || canLeaveItsBuyer(first, call);
  }

  /** Whether a user is or was a stand-in, or is only a name that the counter has typed. */
  public static boolean isPlaceholder(String userId, CallContext call) {
    return call.readDirectory(view ->
        view.user(userId).map(User::isReplaceable).orElseGet(() -> view.wasStandIn(userId)));
  }

  /**
   * Staff must have named the buyer, and nobody may have paid online. A subscription is stored
   * under its holder, and the archive is indexed by buyer, so neither can get another user.
   */
  private static boolean canLeaveItsBuyer(BookingRecord first, CallContext call) {
    var counter = first.getCounter();
    var order = first.getOrder();
    boolean isByStaff =
        first.hasOrder()
            ? !order.getStaffUserId().isEmpty() && !order.getNoCustomer()
            : CounterMoney.isSoldAtCounter(first) && counter.getReservationId().isEmpty();
    return isByStaff
        && BookingPayments.idAtProvider(first).isEmpty()
        && !REFUSED.contains(first.getState())
        && !counter.getNoCustomer()
        && !counter.getImported()
        && !Subscriptions.isDate(first)
        && order.getSubscriptionsCount() == 0
        && order.getPartsList().stream().allMatch(part -> part.getSeriesId().isEmpty())
        && !call.readStale(first.getEventId(), view -> view.isInArchive(BookingRefs.of(first)));
  }

  /** Returns the id of the purchase's stand-in, or nothing if its buyer cannot be replaced. */
  public static Optional<String> standInOf(Purchase purchase, CallContext call) {
    var first = purchase.first();
    if (isPlaceholder(first.getUserId(), call) && !hasOtherPurchases(first, call)) {
      return Optional.of(first.getUserId());
    }
    return Optional.of(newIdFor(first))
        .filter(id -> !id.equals(first.getUserId()) && canLeaveItsBuyer(first, call));
  }

  /** Reservations that were made together keep one user, so that one link pays for all. */
  static String newIdFor(BookingRecord first) {
    return ResourceIds.standInId(keepingOf(first).orElse(BookingRefs.nameOf(first)));
  }

  /** Returns the buyer's other open reservations that were made together with this one. */
  static List<BookingRecord> keptWith(BookingRecord first, CallContext call) {
    return keepingOf(first).isEmpty()
        ? List.of()
        : call
            .readAll(
                view -> view.counter().reservationsOf(first.getUserId()),
                Comparator.comparing(BookingRefs::nameOf))
            .stream()
            .filter(other -> isKeptWith(first, other) && !isSame(first, other))
            .toList();
  }

  private static Optional<String> keepingOf(BookingRecord booking) {
    return Optional.of(booking.getCounter().getKeeping().getId())
        .filter(id -> !id.isEmpty() && Reservations.isOpen(booking));
  }

  private static boolean isKeptWith(BookingRecord first, BookingRecord other) {
    return keepingOf(first).isPresent() && keepingOf(first).equals(keepingOf(other));
  }

  private static boolean isSame(BookingRecord one, BookingRecord other) {
    return BookingRefs.of(one).equals(BookingRefs.of(other));
  }

  private static boolean hasOtherPurchases(BookingRecord first, CallContext call) {
    var bookings = newestBookings(first.getUserId(), call);
    var purchases = await(PurchaseReader.read(bookings, call.seats(), call.timeout()));
    return bookings.stream()
        .filter(each -> !REFUSED.contains(each.getState()))
        .map(each -> purchases.of(each).first())
        .anyMatch(other -> !isSame(first, other) && !isKeptWith(first, other));
  }

  /** Returns a user's newest bookings of each seat group. */
  public static List<BookingRecord> newestBookings(String userId, CallContext call) {
    return call.readAll(
        view -> view.bookingsOf(UserBookingsQuery.newest(userId, BOOKINGS_READ)),
        Comparator.comparing(BookingRecord::getBookingId));
  }
}
