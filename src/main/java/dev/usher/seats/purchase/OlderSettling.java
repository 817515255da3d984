package dev.usher.seats.purchase;

import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.ExpectedAmount;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SettleBooking;
import java.util.List;
import java.util.Optional;

/**
 * Settles with the commands of cluster version 8, so that the counter goes on during an upgrade.
 * These serve only one member, and a till takes only the whole balance.
 */
public final class OlderSettling {
  private OlderSettling() {}

  /** Returns the command that moves this money, if version 8 has one. */
  public static Optional<SeatCommand> commandFor(List<BookingRecord> members, SettleBooking money) {
    var open = members.stream().filter(each -> Balance.shareOf(each).isOpen()).toList();
    if (open.size() != 1) {
      return Optional.empty();
    }
    var member = open.getFirst();
    long unpaid = Invoices.open(member);
    var expected = ExpectedAmount.newBuilder().setMinor(unpaid).setCurrency(member.getCurrency());
    var command = SeatCommand.newBuilder();
    if (money.hasPayout()
        && money.getPayout().getExpected().getMinor() == CounterMoney.payoutDue(member)) {
      command.setRecordPayout(
          money.getPayout().toBuilder()
              .setEventId(member.getEventId())
              .setBookingId(member.getBookingId()));
    } else if (money.hasReceivedMinor()
        && !CounterMoney.isAtTill(money.getPayments(0).getMethod())) {
      command
          .getRecordBankTransferBuilder()
          .setEventId(member.getEventId())
          .setBookingId(member.getBookingId())
          .setStaffUserId(money.getStaffUserId())
          .setRequestId(money.getRequestId())
          .setAmountMinor(money.getReceivedMinor())
          .setCurrency(member.getCurrency())
          .setReference(money.getPayments(0).getReference())
          .setExpected(expected);
    } else if (money.hasReceivedMinor() && money.getReceivedMinor() == unpaid) {
      command
          .getPayBookingBuilder()
          .setEventId(member.getEventId())
          .setBookingId(member.getBookingId())
          .setStaffUserId(money.getStaffUserId())
          .setRequestId(money.getRequestId())
          .addAllPayments(money.getPaymentsList())
          .setShift(money.getShift())
          .setExpected(expected);
    } else {
      return Optional.empty();
    }
    return Optional.of(command.build());
  }

  /** Whether one of those commands has moved money at this member for a request. */
  public static boolean hasRequest(BookingRecord member, String requestId) {
    return member.getCounter().getInvoice().getRequestIdsList().contains(requestId)
        || member.getRefundsList().stream()
            .anyMatch(refund -> refund.getPayoutId().equals(requestId));
  }
}
