package dev.usher.seats.refund;

import dev.usher.error.ErrorReason;
import dev.usher.seats.booking.SiteMoney;
import dev.usher.seats.core.Bookkeeper;
import dev.usher.seats.core.RefundRules;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatResourceName;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.RecordSiteRefund;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.SeatResult;
import java.util.List;

/** Records the refunds that a site has made at its own provider. */
record SiteRefundHandler(Bookkeeper books) {
  SeatResult record(long index, long timeMs, RecordSiteRefund command) {
    var key = new ResourceKey(command.getEventId(), command.getBookingId());
    var name = SeatResourceName.booking(key) + "/refunds/" + command.getNumber();
    return SeatCommandChecks.text("reference", command.getReference())
        .map(SeatResults::refused)
        .orElseGet(
            () -> books.withBooking(key, booking -> record(index, timeMs, booking, name, command)));
  }

  private SeatResult record(
      long index, long timeMs, BookingRecord booking, String name, RecordSiteRefund command) {
    var changed = booking.toBuilder();
    var refund =
        RefundRules.find(changed, command.getNumber())
            .filter(found -> found.getMethod() == MoneyMovement.Method.METHOD_SITE)
            .filter(_ -> SiteMoney.siteId(booking).equals(command.getSiteId()))
            .orElse(null);
    if (refund == null) {
      return SeatResults.refused(SeatResults.notFound(name));
    }
    if (refund.getState() == RefundRecord.State.STATE_MADE) {
      return SeatResults.done(booking);
    }
    if (refund.getState() != RefundRecord.State.STATE_DUE) {
      return SeatResults.refused(
          ErrorReason.SETTLEMENT_NOT_PENDING,
          name,
          "Finance has written off " + name + ". If you have refunded it too, tell finance.");
    }
    var record =
        RefundRules.make(changed, refund)
            .addMoney(
                SiteMoney.movement(
                    command.getSiteId(), -refund.getAmountMinor(), command.getReference()));
    RefundRules.balance(changed, timeMs, 0);
    return SeatResults.done(books.put(index, timeMs, booking, changed, List.of(record)));
  }
}
