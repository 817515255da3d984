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
        && (BookingPayments.sum(booking, CounterMoney::isAtTill) > 0
            || !CounterMoney.payouts(booking).isEmpty());
  }

  /** Only where the counter has all the money, and the ticket still has the price of its sale. */
  public static boolean allowsKind(BookingRecord booking, String seatId) {
    return hasRoom(booking)
        && booking.getState() == BookingRecord.State.STATE_CONFIRMED
        && booking.hasCounter()
        && !booking.getCounter().getImported()
        && !booking.getCounter().hasOrigin()
        && !Orders.isPart(booking)
        && BookingPayments.takenAtProvider(booking) == 0
        && !Exchanges.isLocked(booking, seatId)
        && booking.getLinesList().stream()
            .anyMatch(
                line ->
                    line.getSeatId().equals(seatId)
                        && !line.getReturned()
                        && line.getCreditedMinor() == 0);
  }
}
