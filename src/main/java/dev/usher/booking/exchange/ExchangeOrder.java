package dev.usher.booking.exchange;

import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.ExchangeCommand;
import dev.usher.seats.proto.SellTickets;
import dev.usher.seats.proto.StandingRequest;
import dev.usher.seats.proto.TicketLine;
import java.util.List;

/**
 * What staff ask of an exchange.
 *
 * @param lock locks the old tickets
 * @param terms the new seats, the tender and its shift, and whether a shortfall is waived; the rest
 *     of the sale follows from the lock
 */
public record ExchangeOrder(ExchangeCommand lock, SellTickets terms) {
  public BookingRef oldBooking() {
    return lock.getBooking();
  }

  public BookingRef newBooking() {
    return lock.getLock().getNewBooking();
  }

  /**
   * @param locked the old booking after the lock
   */
  public SellTickets sale(BookingRecord locked) {
    var exchange = Exchanges.find(locked, newBooking()).orElseThrow();
    var sale =
        terms.toBuilder()
            .setBookingId(newBooking().getBookingId())
            .setUserId(locked.getUserId())
            .setNoCustomer(locked.getCounter().getNoCustomer())
            .setOrderDigest(exchange.getOrderDigest());
    sale.getExchangeBuilder()
        .setOldBooking(oldBooking())
        .addAllLines(Exchanges.lines(locked, exchange))
        .setCurrency(locked.getCurrency())
        .setReason(exchange.getReason());
    if (exchange.getTraced()) {
      sale.getExchangeBuilder()
          .setPayLater(true)
          .setUnpaidMinor(exchange.getUnpaidMinor())
          .setInvoiceDueMillis(exchange.getUnpaidMinor() > 0 ? Invoices.dueMs(locked) : 0);
    }
    if (terms.getExchange().getKeepTerms()) {
      sale.getExchangeBuilder().setPromoSpelling(locked.getPromoSpelling());
      keepKinds(sale.getSeatsBuilder(), sale.getExchange().getLinesList());
    }
    return sale.build();
  }

  /**
   * Gives the new places the kinds of the old tickets, in order. Further places have the full
   * price. A hold keeps its own kinds, since its request names no places.
   */
  private static void keepKinds(CreateHold.Builder seats, List<TicketLine> old) {
    int places =
        seats.getSeatIdsCount()
            + seats.getBest().getCount()
            + seats.getStandingList().stream().mapToInt(StandingRequest::getCount).sum();
    for (int i = seats.getKindIdsCount(); i < places; i++) {
      seats.addKindIds(i < old.size() ? old.get(i).getKindId() : "");
    }
  }
}
