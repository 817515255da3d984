package dev.usher.seats.booking;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.catalog.v1.ReturnTerms;
import dev.usher.api.catalog.v1.ReturnTerms.Rule;
import dev.usher.seats.event.EventRows;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.TicketLine;
import java.util.List;

/**
 * Whether buyers can return their tickets at some time. The log decides a return by this, and
 * pages, mails and PDFs only put it into words.
 *
 * @param endMs when the rule ends, or has ended
 * @param losesFee the tickets have fees, which do not go back
 * @param isChangeFree another event of the same run costs nothing more
 */
public record ReturnRight(Rule rule, long endMs, boolean losesFee, boolean isChangeFree) {
  public static ReturnRight of(BookingRecord booking, EventRecord event, long timeMs) {
    if (booking.getNoReturn()) {
      return exchangeOnly(event, timeMs);
    }
    if (!EventRows.isReturnableAfterMove(event, booking.getCreateTimeMillis(), timeMs)) {
      return ofPurchase(event, hasFees(booking.getLinesList()), timeMs);
    }
    long usualEndMs = event.getKeepFeeOnReturn() ? 0 : EventRows.refundEndMs(event);
    return new ReturnRight(
        Rule.RULE_MOVED, Math.max(event.getMoveReturnEndTimeMillis(), usualEndMs), false, false);
  }

  /** For single tickets that no move of their event concerns. */
  public static ReturnRight ofPurchase(EventRecord event, boolean hasFees, long timeMs) {
    long endMs = EventRows.refundEndMs(event);
    return new ReturnRight(
        timeMs < endMs ? Rule.RULE_OPEN : Rule.RULE_CLOSED,
        endMs,
        hasFees && event.getKeepFeeOnReturn(),
        false);
  }

  public static ReturnRight exchangeOnly(EventRecord event, long timeMs) {
    long endMs = event.getStartTimeMillis();
    return new ReturnRight(
        timeMs < endMs ? Rule.RULE_EXCHANGE_ONLY : Rule.RULE_CLOSED,
        endMs,
        false,
        changesFreely(event));
  }

  /** Whether a subscriber's tickets for this event have other nights to change to. */
  public static boolean changesFreely(EventRecord event) {
    return !event.getRun().isEmpty();
  }

  public static boolean hasFees(List<TicketLine> lines) {
    return lines.stream().anyMatch(line -> !line.getReturned() && line.getFeeMinor() > 0);
  }

  /** Whether the tickets can be returned, or at least exchanged. */
  public boolean isOpen() {
    return rule != Rule.RULE_CLOSED;
  }

  public ReturnTerms toProto() {
    var terms = ReturnTerms.newBuilder().setRule(rule);
    if (isOpen()) {
      // An end in the year 9999 moves with its event.
      long lastMs = Timestamps.toMillis(Timestamps.MAX_VALUE);
      terms
          .setEndTime(Timestamps.fromMillis(Math.min(endMs, lastMs)))
          .setFeeKept(losesFee)
          .setFreeChange(isChangeFree);
    }
    return terms.build();
  }
}
