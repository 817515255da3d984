package dev.usher.grpc.booking;

import dev.usher.api.booking.v1.Booking;
import dev.usher.auth.Role;
import dev.usher.booking.order.FreeChange;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.CancelledNights;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.SubscriptionRow;
import dev.usher.ticket.BookingName;

/**
 * Adds to the rule of {@link CancelledNights} what the booking's group cannot know: the series must
 * have the free change, and the subscription must not be declined.
 */
public final class MakeUps {
  private MakeUps() {}

  /** Whether another night can make up for some tickets of this booking now. */
  public static boolean isOffered(BookingRecord date, CallContext call) {
    return !CancelledNights.lines(date).isEmpty()
        && BookingMoney.ticketBlock(date).isEmpty()
        && isAgreed(date, call);
  }

  /** Fails unless the subscription allows a make-up. The log checks the tickets. */
  public static void require(BookingRef old, String userId, CallContext call) {
    ApiErrors.requireSupported(ClusterFeature.MAKE_UPS.isOn(call.seats().all()));
    var date =
        call.readBooking(old)
            .filter(found -> found.getUserId().equals(userId) || call.has(Role.BOX_OFFICE));
    if (date.isPresent() && !isAgreed(date.get(), call)) {
      throw ApiErrors.refusal(CancelledNights.noRight(date.get()));
    }
  }

  private static boolean isAgreed(BookingRecord date, CallContext call) {
    var seriesId = Subscriptions.seriesOf(date);
    return call.read(
        BookingName.ORDERS,
        view -> {
          var rows = view.orders().subscriptions().ofHolder(seriesId, date.getUserId());
          return !FreeChange.switchedOff(view).contains(seriesId)
              && (rows.isEmpty() || !rows.stream().allMatch(SubscriptionRow::getDeclined));
        });
  }

  /** Offers the make-up to the buyer and the box office. */
  static Booking addTo(Booking booking, BookingRecord record, CallContext call) {
    return (record.getUserId().equals(call.userId()) || call.has(Role.BOX_OFFICE))
            && isOffered(record, call)
        ? booking.toBuilder().addActions(Booking.Action.ACTION_MAKE_UP).build()
        : booking;
  }
}
