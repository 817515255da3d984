package dev.usher.seats.core;

import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.FailedRefunds;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.RefundRef;
import dev.usher.seats.proto.ResendRefunds;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.StaffAction;
import java.util.List;

/**
 * Sends failed refunds again. The provider repeats its answer to a number, so each gets a new one.
 * The money may have gone back without the log knowing, by staff or by a late request for the old
 * number. So the new refund is {@code unchecked}, and is not sent until the provider has been read.
 */
public record ResendHandler(Bookkeeper books) {

  public SeatResult resend(long index, long timeMs, ResendRefunds command) {
    var malformed =
        command.getRefundsCount() > SeatLimits.MAX_RESENT_PER_ENTRY
            ? SeatCommandChecks.malformed("refunds", "too many")
            : SeatCommandChecks.ids("staff_user_id", command.getStaffUserId());
    if (malformed.isPresent()) {
      return SeatResults.refused(malformed.get());
    }
    var staff = StaffAction.newBuilder().setUserId(command.getStaffUserId()).build();
    for (var refund : command.getRefundsList()) {
      books.withBookingOrOrder(
          keyOf(refund),
          booking -> SeatResults.done(resend(index, timeMs, booking, refund.getNumber(), staff)));
    }
    return SeatResults.done();
  }

  private BookingRecord resend(
      long index, long timeMs, BookingRecord booking, int number, StaffAction staff) {
    if (FailedRefunds.replaceable(booking, timeMs).stream()
        .noneMatch(refund -> refund.getNumber() == number)) {
      return booking;
    }
    var changed = booking.toBuilder();
    var next = RefundRules.resend(changed, timeMs, number);
    var record =
        Bookkeeper.record(
            LedgerRecord.Type.TYPE_REFUND_RESENT, next.getNumber(), next.getAmountMinor());
    return books.put(index, timeMs, booking, changed, List.of(Bookkeeper.byStaff(record, staff)));
  }

  public SeatResult clear(long index, long timeMs, RefundRef command) {
    return books.withBookingOrOrder(
        keyOf(command),
        booking -> {
          var changed = booking.toBuilder();
          var refund =
              RefundRules.find(changed, command.getNumber())
                  .filter(RefundRecord.Builder::getUnchecked);
          refund.ifPresent(RefundRecord.Builder::clearUnchecked);
          return SeatResults.done(refund.isPresent() ? books.put(index, timeMs, changed) : booking);
        });
  }

  private static ResourceKey keyOf(RefundRef refund) {
    return new ResourceKey(refund.getEventId(), refund.getBookingId());
  }
}
