package dev.usher.seats.order;

import dev.usher.replica.ClusterFeature;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.core.BookingTable;
import dev.usher.seats.core.Bookkeeper;
import dev.usher.seats.core.GroupVersion;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.outbox.MailRules;
import dev.usher.seats.outbox.MailTables;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord.Type;
import dev.usher.seats.proto.PassOn;
import dev.usher.seats.proto.PaymentStanding;
import dev.usher.seats.proto.SeatResult;
import java.util.List;

/**
 * Takes over what has happened to another booking: a payer's dispute, or the reissue of an order's
 * part. Each step only raises a number, so one that is repeated or overtaken changes nothing.
 */
record PassOnHandler(Bookkeeper books, MailTables mail, GroupVersion version) {

  SeatResult apply(long index, long timeMs, PassOn command) {
    var key =
        new ResourceKey(command.getBooking().getEventId(), command.getBooking().getBookingId());
    return books.withBookingOrOrder(
        key,
        booking ->
            BookingTable.isSold(booking)
                ? SeatResults.done(apply(index, timeMs, booking, command))
                : Bookkeeper.notFound(key));
  }

  private BookingRecord apply(long index, long timeMs, BookingRecord booking, PassOn command) {
    return switch (command.getStepCase()) {
      case PAYER_STANDING -> takeOver(index, timeMs, booking, command.getPayerStanding());
      case STANDING_PASSED -> recordPassed(index, timeMs, booking, command.getStandingPassed());
      case ENDED_LINKS -> endLink(index, timeMs, booking, command.getEndedLinks());
      case ENDED_LINKS_PASSED ->
          booking.getEndedLinksToPassOn() > 0
                  && booking.getEndedLinksToPassOn() <= command.getEndedLinksPassed()
              ? books.put(index, timeMs, booking.toBuilder().setEndedLinksToPassOn(0))
              : booking;
      case STEP_NOT_SET -> booking;
    };
  }

  /**
   * Gives a booking the standing of its payer. If that blocks or unblocks its tickets, a ledger
   * record brings the change into the lists of the gates.
   */
  private BookingRecord takeOver(
      long index, long timeMs, BookingRecord booking, PaymentStanding standing) {
    if (standing.getVersion() <= booking.getPayerStanding().getVersion()) {
      return booking;
    }
    var changed = booking.toBuilder().setPayerStanding(standing);
    var block = BookingMoney.ticketBlock(changed);
    if (booking.hasOrder()
        || booking.getState() != BookingRecord.State.STATE_CONFIRMED
        || block.equals(BookingMoney.ticketBlock(booking))) {
      return books.put(index, timeMs, changed);
    }
    var type = block.isPresent() ? Type.TYPE_TICKETS_BLOCKED : Type.TYPE_TICKETS_UNBLOCKED;
    return books.put(index, timeMs, booking, changed, List.of(Bookkeeper.record(type)));
  }

  private BookingRecord recordPassed(
      long index, long timeMs, BookingRecord payer, PassOn.Passed passed) {
    var paid = Exchanges.find(payer, passed.getTo()).orElse(null);
    if (paid == null || passed.getVersion() <= paid.getPassedVersion()) {
      return payer;
    }
    var changed = payer.toBuilder();
    changed
        .getExchangesBuilder(payer.getExchangesList().indexOf(paid))
        .setPassedVersion(passed.getVersion());
    return books.put(index, timeMs, changed);
  }

  /**
   * Ends an order's link after the reissue of a part. It mails the new link, unless that mail would
   * only repeat the one about the reissue.
   */
  private BookingRecord endLink(
      long index, long timeMs, BookingRecord order, PassOn.EndedLinks ended) {
    var part = Exchanges.find(order, ended.getPart()).orElse(null);
    if (!order.hasOrder() || part == null || ended.getCount() <= part.getEndedLinks()) {
      return order;
    }
    var changed = order.toBuilder();
    changed
        .getExchangesBuilder(order.getExchangesList().indexOf(part))
        .setEndedLinks(ended.getCount());
    var stored = books.put(index, timeMs, changed);
    boolean isRepetition =
        version.has(ClusterFeature.ENDED_LINKS) && Orders.isMailedAsItsPart(order.getOrder());
    if (!order.getOrder().getNoCustomer() && !isRepetition) {
      mail.queueAll(timeMs, List.of(MailRules.tickets(stored)));
    }
    return stored;
  }
}
