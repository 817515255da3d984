package dev.usher.seats.subscription;

import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.CancelledNights;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.SubscriptionRow;
import java.util.List;

/**
 * Says which other nights a date can change to, and whether one can make up for a cancelled date.
 */
public final class OtherNights {
  private OtherNights() {}

  /** Returns this group's other nights of a run that are published and to come. */
  public static List<SeatGroupView.Event> of(
      BookingRecord date, String run, long nowMs, SeatGroupView view) {
    return view.events().stream()
        .filter(event -> event.row().getRun().equals(run))
        .filter(event -> !event.eventId().equals(date.getEventId()))
        .filter(event -> event.published() && !event.row().hasCancellation())
        .filter(event -> event.startTimeMs() > nowMs)
        .toList();
  }

  /** Whether some tickets can be made up for, as far as the booking itself knows. */
  public static boolean hasRight(BookingRecord date) {
    return !CancelledNights.lines(date).isEmpty() && BookingMoney.ticketBlock(date).isEmpty();
  }

  /**
   * Whether the series has the free change, and the subscription is not declined.
   *
   * @param first the view of the first group
   */
  public static boolean isAgreed(BookingRecord date, SeatGroupView first) {
    var seriesId = Subscriptions.seriesOf(date);
    var rows = first.orders().subscriptions().ofHolder(seriesId, date.getUserId());
    return first.orders().series(seriesId).filter(SeriesRecord::getNoFreeChange).isEmpty()
        && (rows.isEmpty() || !rows.stream().allMatch(SubscriptionRow::getDeclined));
  }
}
