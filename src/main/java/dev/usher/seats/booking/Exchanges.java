package dev.usher.seats.booking;

import dev.usher.seats.proto.AcceptHandBack;
import dev.usher.seats.proto.AcceptSetOff;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecordOrBuilder;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.ExchangeRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.TicketLine;
import dev.usher.ticket.BookingName;
import dev.usher.ticket.BookingNumber;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads a booking's part in exchanges. An <em>old</em> booking gives tickets and their value to a
 * <em>new</em> one, and a booking can be both. Amounts are in minor units.
 */
public final class Exchanges {
  private Exchanges() {}

  /** Without ids unless an exchange has made the booking. */
  public static BookingRef oldBooking(BookingRecordOrBuilder booking) {
    return booking.hasOrder() && BookingStatus.hasTickets(booking)
        ? booking.getOrder().getOldTickets().getBooking()
        : booking.getCounter().getOrigin().getOldBooking();
  }

  /**
   * The order or old booking that has paid for a booking, and to which its refunds are handed back.
   */
  public static BookingRef payer(BookingRecordOrBuilder booking) {
    return Orders.isPart(booking) ? Orders.ref(booking.getOrderId()) : oldBooking(booking);
  }

  public static MoneyMovement.Method methodOfPayer(BookingRecordOrBuilder booking) {
    return Orders.isPart(booking)
        ? MoneyMovement.Method.METHOD_ORDER
        : MoneyMovement.Method.METHOD_EXCHANGE;
  }

  /** The numbers of the bookings that these exchanges have made, for a sentence. */
  public static String newNumbers(List<ExchangeRecord> exchanges) {
    return exchanges.stream()
        .map(ExchangeRecord::getNewBooking)
        .map(booking -> BookingNumber.of(booking.getEventId(), booking.getBookingId()))
        .collect(Collectors.joining(", "));
  }

  public static Optional<ExchangeRecord> find(BookingRecordOrBuilder old, BookingRef newBooking) {
    return old.getExchangesList().stream()
        .filter(exchange -> exchange.getNewBooking().equals(newBooking))
        .findFirst();
  }

  /** The old booking's lines of the exchanged tickets. */
  public static List<TicketLine> lines(BookingRecordOrBuilder old, ExchangeRecord exchange) {
    return old.getLinesList().stream()
        .filter(line -> exchange.getSeatIdsList().contains(line.getSeatId()))
        .toList();
  }

  /** Whether the booking has ended because all the tickets that it still had were exchanged. */
  public static boolean isExchanged(BookingRecordOrBuilder booking) {
    int count =
        booking.getExchangesList().stream()
            .filter(exchange -> !exchange.getMakeUp())
            .mapToInt(ExchangeRecord::getSeatIdsCount)
            .sum();
    return (count > 0 && count == booking.getLinesCount() && !hasLock(booking))
        || booking.getExchangesList().stream().anyMatch(ExchangeRecord::getTookTheRest);
  }

  public static boolean hasLock(BookingRecordOrBuilder booking) {
    return booking.getExchangesList().stream().anyMatch(ExchangeRecord::getLocked);
  }

  public static boolean isLocked(BookingRecordOrBuilder booking, String seatId) {
    return booking.getExchangesList().stream()
        .anyMatch(exchange -> exchange.getLocked() && exchange.getSeatIdsList().contains(seatId));
  }

  /** What new bookings have of this one's money, and have not handed back. */
  public static long carriedOut(BookingRecordOrBuilder booking) {
    return booking.getExchangesList().stream()
        .mapToLong(exchange -> exchange.getCarriedMinor() - exchange.getHandedBackMinor())
        .sum();
  }

  /** What old tickets have paid of a booking. */
  public static long carriedIn(BookingRecordOrBuilder booking) {
    return BookingPayments.sum(booking, MoneyMovement.Method.METHOD_EXCHANGE::equals);
  }

  /** The command by which the {@link #payer} takes over a refund. */
  public static AcceptHandBack handBack(BookingRecord booking, RefundRecord refund) {
    return AcceptHandBack.newBuilder()
        .setNewBooking(BookingRefs.of(booking))
        .setRefundNumber(refund.getNumber())
        .setAmountMinor(refund.getAmountMinor())
        .setAsCredit(refund.getAsCredit())
        .setNoPayout(refund.getNoPayout())
        .setExplains(refund.getExplains())
        .build();
  }

  /** A booking's refunds to its {@link #payer} that are in this state. */
  public static List<RefundRecord> handBacks(
      BookingRecordOrBuilder booking, RefundRecord.State state) {
    return BookingPayments.refunds(booking, methodOfPayer(booking), state);
  }

  /** Returns the commands by which other bookings get a booking's set-offs in this state. */
  public static List<AcceptSetOff> setOffs(BookingRecord from, RefundRecord.State state) {
    return BookingPayments.refunds(from, MoneyMovement.Method.METHOD_SET_OFF, state).stream()
        .map(refund -> setOff(from, refund).build())
        .toList();
  }

  /**
   * Returns the commands by which other bookings give back the set-offs that a booking has
   * recalled.
   */
  public static List<AcceptSetOff> recalls(BookingRecord from) {
    return BookingPayments.refunds(
            from, MoneyMovement.Method.METHOD_SET_OFF, RefundRecord.State.STATE_MADE)
        .stream()
        .filter(refund -> refund.getRecalledMinor() > refund.getReturnedMinor())
        .map(refund -> setOff(from, refund).setRecalledMinor(refund.getRecalledMinor()).build())
        .toList();
  }

  private static AcceptSetOff.Builder setOff(BookingRecord from, RefundRecord refund) {
    var to = BookingName.parse(refund.getSetOffTo()).orElseThrow();
    return AcceptSetOff.newBuilder()
        .setBooking(BookingRefs.of(to.eventId(), to.bookingId()))
        .setFrom(BookingRefs.of(from))
        .setRefundNumber(refund.getNumber())
        .setAmountMinor(refund.getAmountMinor())
        .setGivesBack(refund.getGivesBack());
  }

  /** Returns the payment that a set-off is for the booking that gets it. No two are equal. */
  public static MoneyMovement asPayment(AcceptSetOff setOff) {
    return MoneyMovement.newBuilder()
        .setMethod(MoneyMovement.Method.METHOD_SET_OFF)
        .setAmountMinor(setOff.getAmountMinor())
        .setReference(setOff.getFrom().getBookingId() + "/" + setOff.getRefundNumber())
        .build();
  }
}
