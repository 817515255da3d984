package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EUR;
import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;

import com.google.protobuf.ByteString;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.Correction;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SellTickets;
import dev.usher.seats.proto.ShiftRef;
import java.util.List;
import java.util.function.Consumer;

/** Commands of the counter: the clerk "clara" at the till "main", in its first shift. */
public final class TestCounter {
  static final String CLERK = "clara";
  static final String TILL = "main";

  private TestCounter() {}

  static ShiftRef shift(long number) {
    return ShiftRef.newBuilder().setTillId(TILL).setNumber(number).setCurrency(EUR).build();
  }

  /** An amount of 0 pays the rest. */
  static MoneyMovement money(Method method, long minor) {
    return MoneyMovement.newBuilder().setMethod(method).setAmountMinor(minor).build();
  }

  static CreateHold.Builder seats(String... seatIds) {
    return CreateHold.newBuilder()
        .setEventId(EVENT)
        .setUserId(CLERK)
        .addAllSeatIds(List.of(seatIds));
  }

  static SeatCommand.Builder hold(String holdId, String... seatIds) {
    return SeatCommand.newBuilder().setHoldAtCounter(seats(seatIds).setHoldId(holdId));
  }

  /** To the user "customer", without a payment. */
  static SeatCommand.Builder sale(
      String bookingId, Consumer<SellTickets.Builder> rest, String... seatIds) {
    var sale =
        SellTickets.newBuilder()
            .setSeats(seats(seatIds))
            .setBookingId(bookingId)
            .setUserId("customer")
            .setOrderDigest(ByteString.copyFromUtf8(String.join("", seatIds)))
            .setShift(shift(1));
    rest.accept(sale);
    return SeatCommand.newBuilder().setSellTickets(sale);
  }

  public static SeatCommand.Builder cash(String bookingId, String... seatIds) {
    return sale(bookingId, sale -> sale.addPayments(money(Method.METHOD_CASH, 0)), seatIds);
  }

  public static SeatCommand.Builder reserve(String bookingId, long payByMs, String... seatIds) {
    return sale(bookingId, sale -> sale.setPayByMillis(payByMs), seatIds);
  }

  static SeatCommand.Builder change(String bookingId, String... seatIds) {
    var command = SeatCommand.newBuilder();
    command
        .getChangeReservationBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setSeats(seats(seatIds))
        .setConfirm(true);
    return command;
  }

  static SeatCommand.Builder replace(String bookingId) {
    var command = SeatCommand.newBuilder();
    command
        .getReplaceReservationBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .getSuccessorBuilder()
        .setEventId("other")
        .setBookingId("moved");
    return command;
  }

  static SeatCommand.Builder payOnline(String bookingId, BookingRecord reservation) {
    var command = SeatCommand.newBuilder();
    command
        .getCommitBookingBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setUserId(reservation.getUserId())
        .setReservationId(reservation.getBookingId())
        .setTotalMinor(CounterMoney.paymentDue(reservation))
        .setCurrency(EUR)
        .setPaymentId("pay-" + bookingId);
    return command;
  }

  static SeatCommand.Builder pay(String bookingId, String requestId, long shift) {
    var command = SeatCommand.newBuilder();
    command
        .getPayBookingBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setStaffUserId(CLERK)
        .setRequestId(requestId)
        .addPayments(money(Method.METHOD_CASH, 0))
        .setShift(shift(shift));
    return command;
  }

  static SeatCommand.Builder payOut(String bookingId, String requestId, long shift) {
    var command = SeatCommand.newBuilder();
    command
        .getRecordPayoutBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setStaffUserId(CLERK)
        .setRequestId(requestId)
        .setMoney(money(Method.METHOD_CASH, 0))
        .setShift(shift(shift));
    return command;
  }

  static SeatCommand.Builder fence(long shift) {
    var command = SeatCommand.newBuilder();
    command.getFenceShiftBuilder().setShift(shift(shift));
    return command;
  }

  static SeatCommand.Builder invoice(String bookingId, String... seatIds) {
    return sale(bookingId, sale -> sale.setInvoiceDays(14), seatIds);
  }

  static SeatCommand.Builder bankTransfer(String bookingId, String requestId, long minor) {
    var command = SeatCommand.newBuilder();
    command
        .getRecordBankTransferBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setStaffUserId(CLERK)
        .setRequestId(requestId)
        .setAmountMinor(minor)
        .setCurrency(EUR);
    return command;
  }

  static SeatCommand.Builder correctMethod(
      String bookingId, String requestId, boolean isPayout, int number, MoneyMovement... right) {
    var command = SeatCommand.newBuilder();
    command
        .getCorrectMethodBuilder()
        .setCorrection(correction(bookingId, requestId))
        .setPayout(isPayout)
        .setNumber(number)
        .addAllPayments(List.of(right));
    return command;
  }

  /** Lets a correction of a method take bank transfers too. */
  static SeatCommand.Builder byFinance(SeatCommand.Builder correction) {
    correction.getCorrectMethodBuilder().setWithTransfers(true).setShift(shift(1));
    return correction;
  }

  /** Cash pays what it costs more. */
  static SeatCommand.Builder correctKind(
      String bookingId, String requestId, long shift, String kindId, String... seatIds) {
    var command = SeatCommand.newBuilder();
    command
        .getCorrectKindBuilder()
        .setCorrection(correction(bookingId, requestId))
        .setKindId(kindId)
        .addAllSeatIds(List.of(seatIds))
        .addPayments(money(Method.METHOD_CASH, 0))
        .setShift(shift(shift));
    return command;
  }

  private static Correction.Builder correction(String bookingId, String requestId) {
    return Correction.newBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setStaffUserId(CLERK)
        .setRequestId(requestId)
        .setReason("Wrong key");
  }
}
