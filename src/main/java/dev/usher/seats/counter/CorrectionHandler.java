package dev.usher.seats.counter;

import dev.usher.error.ErrorReason;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.Corrections;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.core.Bookkeeper;
import dev.usher.seats.core.EventTable;
import dev.usher.seats.core.OrderPrice;
import dev.usher.seats.core.PaymentRules;
import dev.usher.seats.core.RefundRules;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CorrectKind;
import dev.usher.seats.proto.CorrectMethod;
import dev.usher.seats.proto.Correction;
import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.ShiftRef;
import dev.usher.seats.proto.StaffAction;
import dev.usher.seats.proto.TicketLine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Corrects a wrong method or a wrong kind of ticket. The booking then says what is right, and the
 * ledger gets a record with the counter-entries.
 */
record CorrectionHandler(EventTable events, Bookkeeper books, ShiftTotalsTable shifts) {
  SeatResult correctMethod(long index, long timeMs, CorrectMethod command) {
    return once(
        command.getCorrection(),
        command.getPaymentsList(),
        booking -> correctMethod(index, timeMs, booking, command));
  }

  private SeatResult correctMethod(
      long index, long timeMs, BookingRecord booking, CorrectMethod command) {
    var rows = command.getPayout() ? CounterMoney.payouts(booking) : BookingPayments.of(booking);
    var what = command.getPayout() ? "payout" : "payment";
    int[] meant =
        IntStream.range(0, rows.size())
            .filter(i -> CounterMoney.isAtTill(rows.get(i).getMethod()))
            .filter(i -> command.getNumber() == 0 || command.getNumber() == i + 1)
            .toArray();
    if (meant.length != 1) {
      return refused(
          booking,
          meant.length == 0
              ? " has no such " + what + " at a till."
              : " has several; give the number of the " + what + ".");
    }
    var wrong = rows.get(meant[0]);
    var right = inPlaceOf(wrong, command.getPaymentsList());
    if (CounterMoney.sum(right) != wrong.getAmountMinor()
        || !(command.getCurrency().isEmpty()
            || command.getCurrency().equals(booking.getCurrency()))) {
      return refused(booking, ": the cash part does not fit the " + what + ".");
    }
    if (right.equals(List.of(wrong))) {
      return refused(booking, " has this " + what + " recorded that way already.");
    }
    var corrected = booking.toBuilder();
    if (command.getPayout()) {
      RefundRules.replacePayout(corrected, meant[0], right);
    } else {
      PaymentRules.replace(corrected, meant[0], right);
    }
    return store(
        index, timeMs, booking, corrected, counterEntries(wrong, right), command.getCorrection());
  }

  /** The payments with the sign and the shift of the entry that they replace. */
  private static List<MoneyMovement> inPlaceOf(MoneyMovement wrong, List<MoneyMovement> payments) {
    long minor = wrong.getAmountMinor();
    return CounterMoney.completed(payments, Math.abs(minor)).stream()
        .map(
            each ->
                each.toBuilder()
                    .setAmountMinor(Long.signum(minor) * each.getAmountMinor())
                    .setTillId(wrong.getTillId())
                    .setShiftNumber(wrong.getShiftNumber())
                    .build())
        .toList();
  }

  /** No money moves now, so no other shift may count them: its drawer would be wrong. */
  private LedgerRecord.Builder counterEntries(MoneyMovement wrong, List<MoneyMovement> right) {
    var record =
        Bookkeeper.record(LedgerRecord.Type.TYPE_METHOD_CORRECTION)
            .addMoney(
                wrong.toBuilder().setAmountMinor(-wrong.getAmountMinor()).setCounterEntry(true))
            .addAllMoney(right);
    var shift =
        ShiftRef.newBuilder()
            .setTillId(wrong.getTillId())
            .setNumber(wrong.getShiftNumber())
            .build();
    if (!shifts.isOpen(shift)) {
      return record.setAfterClose(true);
    }
    shifts.count(shift, record.getMoneyList());
    return record;
  }

  SeatResult preview(CorrectKind command) {
    return books.withBooking(keyOf(command.getCorrection()), booking -> repriced(booking, command));
  }

  SeatResult correctKind(long index, long timeMs, CorrectKind command) {
    return once(
        command.getCorrection(),
        command.getPaymentsList(),
        booking -> {
          var repriced = repriced(booking, command);
          return repriced.hasRefusal()
              ? repriced
              : settle(
                  index, timeMs, booking, repriced.getDone().getBooking().toBuilder(), command);
        });
  }

  /** Changes nothing. */
  private SeatResult repriced(BookingRecord booking, CorrectKind command) {
    var seatIds = command.getSeatIdsList();
    var refusal =
        SeatCommandChecks.seatIds(seatIds)
            .or(() -> SeatCommandChecks.text("kind_id", command.getKindId()));
    if (refusal.isPresent()) {
      return SeatResults.refused(refusal.get());
    }
    if (!seatIds.stream().allMatch(id -> Corrections.allowsKind(booking, id))) {
      return refused(
          booking,
          ": a kind can be corrected only for valid tickets that the counter has sold, without a"
              + " credit or an exchange.");
    }
    var event = events.get(booking.getEventId());
    var cancelled = event.checkNotCancelled();
    if (cancelled.isPresent()) {
      return SeatResults.refused(cancelled.get());
    }
    var kindIds = Collections.nCopies(seatIds.size(), command.getKindId());
    return switch (OrderPrice.of(
        event,
        event.priceList(booking.getPriceList()),
        seatIds,
        kindIds,
        true,
        booking.getCounter().getPromo())) {
      case OrderPrice.NotSold(var notSold) -> SeatResults.refused(notSold);
      case OrderPrice.Priced right -> withLines(booking, right);
    };
  }

  private static SeatResult withLines(BookingRecord booking, OrderPrice.Priced right) {
    var lines = new ArrayList<>(booking.getLinesList());
    for (var line : right.lines()) {
      lines.replaceAll(
          old ->
              old.getSeatId().equals(line.getSeatId()) && !old.getKindId().equals(line.getKindId())
                  ? CounterMoney.withoutFee(line)
                  : old);
    }
    if (lines.equals(booking.getLinesList())) {
      return refused(booking, ": these tickets have this kind already.");
    }
    var all = new OrderPrice.Priced(right.list(), lines, right.promo());
    return SeatResults.done(
        booking.toBuilder()
            .clearLines()
            .addAllLines(lines)
            .clearKindIds()
            .addAllKindIds(all.kindIds())
            .setTotalMinor(all.totalMinor())
            .build());
  }

  /** Takes the difference, makes it due, or leaves it to an open invoice. */
  private SeatResult settle(
      long index,
      long timeMs,
      BookingRecord booking,
      BookingRecord.Builder corrected,
      CorrectKind command) {
    long more = Math.max(0, BookingMoney.value(corrected) - BookingMoney.value(booking));
    long due = Invoices.open(booking) > 0 ? 0 : more;
    if (due > 0 && command.getPaymentsCount() == 0) {
      return refused(
          booking, ": this kind costs more; take the difference in cash or by terminal.");
    }
    var refusal =
        MoneyChecks.expected(command.getExpected(), due, booking.getCurrency())
            .or(
                () ->
                    new MoneyChecks(shifts)
                        .paid(
                            due,
                            booking.getCurrency(),
                            command.getPaymentsList(),
                            command.getShift()));
    if (refusal.isPresent()) {
      return SeatResults.refused(refusal.get());
    }
    var money =
        shifts.count(command.getShift(), CounterMoney.completed(command.getPaymentsList(), due));
    money.forEach(payment -> PaymentRules.takeLater(corrected, payment));
    var record =
        Bookkeeper.record(LedgerRecord.Type.TYPE_KIND_CORRECTION)
            .addAllLines(outAndIn(booking, corrected.getLinesList()))
            .addAllMoney(money)
            .setInvoiceDueMillis(more > due ? Invoices.dueMs(booking) : 0);
    RefundRules.balanceAtCounter(corrected, timeMs, record);
    return store(index, timeMs, booking, corrected, record, command.getCorrection());
  }

  private List<LedgerLine> outAndIn(BookingRecord booking, List<TicketLine> corrected) {
    var lines = new ArrayList<LedgerLine>();
    for (int i = 0; i < corrected.size(); i++) {
      var wrong = booking.getLines(i);
      var right = corrected.get(i);
      if (!wrong.equals(right)) {
        var category =
            events.get(booking.getEventId()).categoryOf(wrong.getSeatId(), booking.getPriceList());
        lines.add(TicketLines.change(wrong, TicketLines.returned(wrong, false), category));
        lines.add(TicketLines.change(TicketLines.returned(right, false), right, category));
      }
    }
    return lines;
  }

  private SeatResult once(
      Correction correction,
      List<MoneyMovement> payments,
      Function<BookingRecord, SeatResult> correct) {
    var malformed =
        MoneyChecks.request(correction.getStaffUserId(), correction.getRequestId())
            .or(() -> SeatCommandChecks.text("reason", correction.getReason()))
            .or(() -> MoneyChecks.payments(payments));
    if (malformed.isPresent()) {
      return SeatResults.refused(malformed.get());
    }
    return books.withBookingOrOrder(
        keyOf(correction),
        booking -> {
          if (booking.getCounter().getCorrectionIdsList().contains(correction.getRequestId())) {
            return SeatResults.done(booking);
          }
          return Corrections.hasRoom(booking)
              ? correct.apply(booking)
              : refused(booking, " has had " + Corrections.MAX_CORRECTIONS + " corrections.");
        });
  }

  private SeatResult store(
      long index,
      long timeMs,
      BookingRecord booking,
      BookingRecord.Builder corrected,
      LedgerRecord.Builder record,
      Correction correction) {
    corrected.getCounterBuilder().addCorrectionIds(correction.getRequestId());
    var staff =
        StaffAction.newBuilder()
            .setUserId(correction.getStaffUserId())
            .setReason(correction.getReason())
            .build();
    return SeatResults.done(
        books.put(index, timeMs, booking, corrected, List.of(Bookkeeper.byStaff(record, staff))));
  }

  private static ResourceKey keyOf(Correction correction) {
    return new ResourceKey(correction.getEventId(), correction.getBookingId());
  }

  private static SeatResult refused(BookingRecord booking, String why) {
    var name = CounterHandler.nameOf(booking);
    return SeatResults.refused(ErrorReason.CORRECTION_REFUSED, name, name + why);
  }
}
