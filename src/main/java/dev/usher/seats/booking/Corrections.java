package dev.usher.seats.booking;

import dev.usher.seats.proto.BookingRecord;

/** What the counter can correct in a booking. */
public final class Corrections {
  /** Of one booking. */
  public static final int MAX_CORRECTIONS = 20;

  private Corrections() {}

  public static boolean hasRoom(BookingRecord booking) {
    return booking.getCounter().getCorrectionIdsCount() < MAX_CORRECTIONS;
  }

  public static boolean allowsMethod(BookingRecord booking) {
    return hasRoom(booking)
        && (BookingPayments.sum(booking, CounterMoney::isRecorded) > 0
            || !CounterMoney.payouts(booking).isEmpty());
  }

  /** Whether the ticket is valid, and has had no credit. */
  public static boolean allowsKind(BookingRecord booking, String seatId) {
    return hasRoom(booking)
        && booking.getState() == BookingRecord.State.STATE_CONFIRMED
        && !booking.getCounter().getImported()
        && (isPlainSale(booking) || BookingStatus.hasRoomForRefund(booking))
        && !Exchanges.isLocked(booking, seatId)
        && booking.getLinesList().stream()
            .anyMatch(
                line ->
                    line.getSeatId().equals(seatId)
                        && !line.getReturned()
                        && line.getCreditedMinor() == 0);
  }

  /** Whether the counter has sold the booking by itself, and has all of its money. */
  public static boolean isPlainSale(BookingRecord booking) {
    return CounterMoney.isSoldAtCounter(booking)
        && !booking.getCounter().hasOrigin()
        && !Orders.isPart(booking)
        && BookingPayments.takenAtProvider(booking) == 0;
  }
}
