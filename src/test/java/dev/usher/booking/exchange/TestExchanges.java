package dev.usher.booking.exchange;

import com.google.protobuf.ByteString;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.ExchangeCommand;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.SellTickets;
import java.util.List;

/** Orders of the clerk "clara", who takes a shortfall in cash. */
public final class TestExchanges {
  private TestExchanges() {}

  public static ExchangeOrder order(
      BookingRef oldBooking, List<String> seatIds, BookingRef newBooking, List<String> newSeatIds) {
    var lock = ExchangeCommand.newBuilder().setBooking(oldBooking);
    lock.getLockBuilder()
        .setNewBooking(newBooking)
        .addAllSeatIds(seatIds)
        .setStaffUserId("clara")
        .setOrderDigest(ByteString.copyFromUtf8(String.join("", newSeatIds)));
    var terms = SellTickets.newBuilder();
    terms
        .getSeatsBuilder()
        .setEventId(newBooking.getEventId())
        .setUserId("clara")
        .addAllSeatIds(newSeatIds);
    terms.addPaymentsBuilder().setMethod(MoneyMovement.Method.METHOD_CASH);
    terms.getShiftBuilder().setTillId("main").setNumber(1).setCurrency("EUR");
    return new ExchangeOrder(lock.build(), terms.build());
  }

  public static ExchangeOrder waiving(ExchangeOrder order) {
    var terms = order.terms().toBuilder().clearPayments();
    terms.getExchangeBuilder().setWaive(true);
    return new ExchangeOrder(order.lock(), terms.build());
  }
}
