package dev.usher.seats.counter;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.core.Bookkeeper;
import dev.usher.seats.core.GroupVersion;
import dev.usher.seats.core.RefundRules;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.RecordPayout;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.StaffAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Pays what a booking is owed at the counter. */
record PayoutHandler(Bookkeeper books, ShiftTotalsTable shifts, GroupVersion version) {
  SeatResult payOut(long index, long timeMs, RecordPayout command) {
    return books.withBookingOrOrder(
        new ResourceKey(command.getEventId(), command.getBookingId()),
        booking -> {
          var malformed = MoneyChecks.request(command.getStaffUserId(), command.getRequestId());
          if (malformed.isEmpty()
              && booking.getRefundsList().stream()
                  .anyMatch(refund -> refund.getPayoutId().equals(command.getRequestId()))) {
            return SeatResults.done(booking);
          }
          return malformed
              .map(SeatResults::refused)
              .orElseGet(() -> checkAndPayOut(index, timeMs, booking, command));
        });
  }

  SeatResult checkAndPayOut(long index, long timeMs, BookingRecord booking, RecordPayout command) {
    return checkPayout(booking, command)
        .map(SeatResults::refused)
        .orElseGet(() -> SeatResults.done(payOut(index, timeMs, booking, command)));
  }

  private Optional<Refusal> checkPayout(BookingRecord booking, RecordPayout command) {
    long dueMinor = CounterMoney.payoutDue(booking);
    var name = CounterHandler.nameOf(booking);
    if (dueMinor == 0) {
      var message = name + " is owed nothing at the counter; pay nothing out.";
      return Optional.of(SeatResults.refusal(ErrorReason.NO_PAYOUT_DUE, message, "name", name));
    }
    long maxCashMinor = CounterMoney.isAtTill(command.getMoney().getMethod()) ? dueMinor : 0;
    if (command.getCashPartMinor() < 0 || command.getCashPartMinor() > maxCashMinor) {
      return Optional.of(SeatResults.priceChanged(dueMinor, booking.getCurrency()));
    }
    if (command.getMoney().getMethod() == MoneyMovement.Method.METHOD_ELSEWHERE) {
      return booking.getCounter().getImported()
          ? MoneyChecks.expected(command.getExpected(), dueMinor, booking.getCurrency())
          : Optional.of(
              SeatResults.refusal(
                  ErrorReason.FIELD_INVALID,
                  name + " was not imported, so no other system can pay it back.",
                  "field",
                  "tender.method"));
    }
    if (command.getMoney().getMethod() == MoneyMovement.Method.METHOD_BANK_TRANSFER) {
      return SeatCommandChecks.text("reference", command.getMoney().getReference())
          .or(() -> MoneyChecks.expected(command.getExpected(), dueMinor, booking.getCurrency()));
    }
    if (!CounterMoney.isAtTill(command.getMoney().getMethod())) {
      return SeatCommandChecks.malformed("money", "cash or terminal");
    }
    return MoneyChecks.payments(List.of(command.getMoney()))
        .or(() -> MoneyChecks.expected(command.getExpected(), dueMinor, booking.getCurrency()))
        .or(() -> new MoneyChecks(shifts).shift(command.getShift(), booking.getCurrency()));
  }

  private BookingRecord payOut(
      long index, long timeMs, BookingRecord booking, RecordPayout command) {
    var paid = booking.toBuilder();
    var staff = StaffAction.newBuilder().setUserId(command.getStaffUserId()).build();
    var records = new ArrayList<LedgerRecord.Builder>();
    long cashLeft = command.getCashPartMinor();
    for (var refund : paid.getRefundsBuilderList()) {
      if (refund.getState() == RefundRecord.State.STATE_AT_COUNTER) {
        long cash = Math.min(cashLeft, refund.getAmountMinor());
        cashLeft -= cash;
        var money =
            shifts.count(
                command.getShift(),
                split(cash, command.getMoney(), refund.getAmountMinor() - cash));
        refund.setMethod(money.getLast().getMethod()).setPayoutId(command.getRequestId());
        if (version.has(ClusterFeature.TILL) && CounterMoney.isAtTill(refund.getMethod())) {
          refund.addAllPayouts(money);
        }
        records.add(Bookkeeper.byStaff(RefundRules.make(paid, refund), staff).addAllMoney(money));
      }
    }
    return books.put(index, timeMs, booking, paid, records);
  }

  private static List<MoneyMovement> split(long cashMinor, MoneyMovement rest, long restMinor) {
    var cash = MoneyMovement.newBuilder().setMethod(MoneyMovement.Method.METHOD_CASH);
    return Stream.of(
            cash.setAmountMinor(-cashMinor).build(),
            rest.toBuilder().setAmountMinor(-restMinor).build())
        .filter(part -> part.getAmountMinor() != 0)
        .toList();
  }
}
