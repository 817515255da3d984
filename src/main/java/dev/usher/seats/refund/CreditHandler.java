package dev.usher.seats.refund;

import dev.usher.error.ErrorReason;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.CancelledNights;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.ReturnRight;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.core.BookingTable;
import dev.usher.seats.core.Bookkeeper;
import dev.usher.seats.core.EventTable;
import dev.usher.seats.core.PaymentRules;
import dev.usher.seats.core.RefundRules;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatResourceName;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.hold.CompanionRule;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.outbox.MailRules;
import dev.usher.seats.outbox.MailTables;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.CancelBooking;
import dev.usher.seats.proto.CreditSummary;
import dev.usher.seats.proto.CreditTickets;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.LedgerRecord.Actor;
import dev.usher.seats.proto.LedgerRecord.Type;
import dev.usher.seats.proto.LedgerRefund;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.ReturnTickets;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.StaffAction;
import dev.usher.seats.proto.TakeCredit;
import dev.usher.seats.proto.TicketLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Gives money back for tickets: cancellations, returns, credits, and the bookings of a cancelled
 * event. Each only decides what becomes of the lines. {@link #plan} derives the rest without
 * changing anything, and {@link #execute} frees the seats and stores booking, refund and record.
 *
 * <p>While the capture is pending, the provider may already have made it. So a void becomes
 * pending, and a capture that is reported later turns it into a refund.
 */
public final class CreditHandler {
  /**
   * A change that has not been made yet.
   *
   * @param freed the seats of the tickets that are given up
   * @param record without lines if the booking was never paid, or does not change
   */
  private record Plan(
      BookingRecord before,
      BookingRecord after,
      List<String> freed,
      LedgerRecord record,
      CreditSummary summary) {}

  private final EventTable events;
  private final Bookkeeper books;
  private final MailTables mail;
  private final CompanionRule companions;

  CreditHandler(EventTable events, Bookkeeper books, CompanionRule companions, MailTables mail) {
    this.mail = mail;
    this.companions = companions;
    this.events = events;
    this.books = books;
  }

  /**
   * Returns all tickets that are left. Refused once one of them was redeemed
   * (docs/internals/bookings.md, row 22), and to customers when it is too late for a refund.
   */
  SeatResult cancel(long index, long timeMs, CancelBooking command) {
    var all =
        ReturnTickets.newBuilder()
            .setEventId(command.getEventId())
            .setBookingId(command.getBookingId())
            .setUserId(command.getUserId());
    if (command.hasStaff()) {
      all.setStaff(command.getStaff());
    }
    return decideReturn(
        timeMs, all.build(), false, plan -> SeatResults.done(execute(index, timeMs, plan)));
  }

  /** Executes a {@code ReturnTickets} or a {@code CreditTickets}. */
  SeatResult apply(long index, long timeMs, SeatCommand command) {
    return decide(
        timeMs,
        command,
        plan -> {
          var booking = execute(index, timeMs, plan);
          if (command.getReturnTickets().getReleases() && !Reservations.isOpen(booking)) {
            mail.tellBuyer(timeMs, booking, MailRules::release);
          }
          var summary = plan.summary().toBuilder();
          if (booking.getReceiptsCount() > plan.before().getReceiptsCount()) {
            summary.setCreditNote(booking.getReceiptsList().getLast().getNumber());
          }
          return done(booking, summary.build());
        });
  }

  SeatResult takeCredit(long index, long timeMs, TakeCredit command) {
    var key =
        new ResourceKey(command.getBooking().getEventId(), command.getBooking().getBookingId());
    return books.withBookingOrOrder(
        key,
        booking -> {
          if (!command.getUserId().isEmpty() && !command.getUserId().equals(booking.getUserId())) {
            return Bookkeeper.notFound(key);
          }
          if (BookingMoney.creditable(booking).isEmpty()) {
            return SeatResults.refused(noCredit(booking));
          }
          var changed = booking.toBuilder();
          RefundRules.takeCredit(changed, timeMs);
          // An order's refund at the provider may have covered what is owed.
          if (changed.getRefundsCount() == booking.getRefundsCount() && books.keepsRefunds()) {
            return SeatResults.refused(noCredit(booking));
          }
          return SeatResults.done(books.put(index, timeMs, booking, changed, List.of()));
        });
  }

  private static Refusal noCredit(BookingRecord booking) {
    return refusal(
        ErrorReason.NO_PAYOUT_DUE, nameOf(booking), " is owed nothing that can become a voucher.");
  }

  /** What {@link #apply} would answer, without a credit note. */
  public SeatResult preview(long timeMs, SeatCommand command) {
    return decide(timeMs, command, plan -> done(plan.after(), plan.summary()));
  }

  /**
   * For a cancelled event: credits all that is left of a booking in any state, with fees and
   * redeemed tickets. Never refused. Changes nothing if nothing is left.
   *
   * @param staff who cancelled the event, and why
   */
  CreditSummary creditAll(long index, long timeMs, BookingRecord booking, StaffAction staff) {
    var plan = planAll(timeMs, booking, staff);
    execute(index, timeMs, plan);
    return plan.summary();
  }

  /**
   * Returns tickets with their fees. Refunds what the booking has not carried into their exchange.
   *
   * @param record says who acts, and has the value that is carried
   */
  public BookingRecord returnExchanged(
      long index,
      long timeMs,
      BookingRecord booking,
      List<String> seatIds,
      LedgerRecord.Builder record,
      boolean asCredit) {
    var plan = plan(timeMs, booking, returning(seatIds, false), record, asCredit);
    var after = plan.after().toBuilder();
    if (asCredit && booking.getNoReturn() && books.marksCredit()) {
      RefundRules.forbidPayout(after, booking.getRefundsCount());
    }
    return execute(
        index,
        timeMs,
        new Plan(booking, after.build(), plan.freed(), plan.record(), plan.summary()));
  }

  /** What keeps the buyer, but not staff, from exchanging tickets. */
  public Optional<Refusal> checkExchange(long timeMs, BookingRecord booking, List<String> seatIds) {
    var event = events.get(booking.getEventId());
    return BookingStatus.isInReturnPeriod(booking, event.row(), timeMs)
        ? companions.checkReturn(event, booking, seatIds)
        : Optional.of(
            refusal(
                ErrorReason.REFUND_WINDOW_CLOSED,
                nameOf(booking),
                " can no longer be exchanged online; ask the box office."));
  }

  private static UnaryOperator<TicketLine> returning(List<String> seatIds, boolean keepsFee) {
    return line -> seatIds.contains(line.getSeatId()) ? TicketLines.returned(line, keepsFee) : line;
  }

  /** What {@link #creditAll} would make of the booking, and would give back. */
  Done previewAll(long timeMs, BookingRecord booking) {
    var plan = planAll(timeMs, booking, StaffAction.getDefaultInstance());
    return Done.newBuilder().setBooking(plan.after()).setCredit(plan.summary()).build();
  }

  private Plan planAll(long timeMs, BookingRecord booking, StaffAction staff) {
    var event = events.get(booking.getEventId()).row();
    return plan(
        timeMs,
        books.upgraded(booking),
        line ->
            TicketLines.returned(
                books.marksCalledOff() ? CancelledNights.withRight(line, booking, event) : line,
                false),
        byStaff(staff).setActor(Actor.ACTOR_EVENT_CANCELLATION),
        false);
  }

  private static SeatResult done(BookingRecord booking, CreditSummary summary) {
    return SeatResult.newBuilder()
        .setDone(Done.newBuilder().setBooking(booking).setCredit(summary))
        .build();
  }

  private SeatResult decide(long timeMs, SeatCommand command, Function<Plan, SeatResult> then) {
    if (!books.hasLedger()) {
      return Bookkeeper.noLedger();
    }
    return command.hasReturnTickets()
        ? decideReturn(
            timeMs, command.getReturnTickets(), command.getReturnTickets().hasStaff(), then)
        : decideCredit(timeMs, command.getCreditTickets(), then);
  }

  private SeatResult decideReturn(
      long timeMs, ReturnTickets command, boolean takesRedeemed, Function<Plan, SeatResult> then) {
    var key = new ResourceKey(command.getEventId(), command.getBookingId());
    return books.withBooking(
        key,
        booking -> {
          if (!BookingTable.isSold(booking)
              || (!command.hasStaff() && !booking.getUserId().equals(command.getUserId()))) {
            return Bookkeeper.notFound(key);
          }
          var cause = command.hasStaff() ? byStaff(command.getStaff()) : Bookkeeper.byBuyer();
          cause.setPayoutId(command.getPayoutId());
          if (command.hasAct()) {
            cause.setAct(command.getAct());
          }
          if (command.getReleases() && !Reservations.isOpen(booking)) {
            return SeatResults.refused(Reservations.checkOpen(booking).orElseThrow());
          }
          if (command.getSeatIdsCount() == 0 && !BookingStatus.hasSeats(booking)) {
            return then.apply(plan(timeMs, booking, line -> line, cause, false));
          }
          List<String> seatIds =
              command.getSeatIdsCount() == 0 ? booking.getSeatIdsList() : command.getSeatIdsList();
          var refusal =
              checkSeats(booking, command.getSeatIdsList())
                  .or(() -> Reservations.checkUnlocked(booking))
                  .or(() -> checkNotReturned(booking, seatIds))
                  .or(() -> SeatResults.ticketLocked(booking, seatIds))
                  .or(() -> command.hasStaff() ? Optional.empty() : checkNotSent(booking, seatIds))
                  .or(() -> takesRedeemed ? Optional.empty() : checkNotRedeemed(booking, seatIds))
                  .or(() -> checkInTime(timeMs, booking, command.hasStaff()))
                  .or(() -> checkPartial(booking, seatIds))
                  .or(() ->
                      command.hasStaff()
                          ? Optional.empty()
                          : checkCompanions(booking, seatIds, command.getOtherSeatIdsList()));
          if (refusal.isPresent()) {
            return SeatResults.refused(refusal.get());
          }
          boolean keepsFee =
              booking.getState() == State.STATE_CONFIRMED
                  && (command.hasStaff() ? command.getKeepFee() : buyerLosesFee(timeMs, booking));
          return then.apply(
              plan(timeMs, booking, returning(seatIds, keepsFee), cause, command.getAsCredit()));
        });
  }

  private Optional<Refusal> checkCompanions(
      BookingRecord booking, List<String> seatIds, List<String> otherSeatIds) {
    var event = events.get(booking.getEventId());
    var returned = new ArrayList<>(seatIds);
    otherSeatIds.stream().filter(id -> event.plan().position(id) != null).forEach(returned::add);
    return companions.checkReturn(event, booking, returned);
  }

  private boolean buyerLosesFee(long timeMs, BookingRecord booking) {
    return ReturnRight.of(booking, events.get(booking.getEventId()).row(), timeMs).losesFee();
  }

  private static LedgerRecord.Builder byStaff(StaffAction staff) {
    return Bookkeeper.byStaff(LedgerRecord.newBuilder(), staff);
  }

  /** No seats are valid: they stand for all. */
  private static Optional<Refusal> checkSeats(BookingRecord booking, List<String> seatIds) {
    if (seatIds.isEmpty()) {
      return Optional.empty();
    }
    var sold = soldSeats(booking.getLinesList());
    return SeatCommandChecks.seatIds(seatIds)
        .or(() ->
            seatIds.stream()
                .filter(seatId -> !sold.contains(seatId))
                .findFirst()
                .map(seatId -> SeatResults.notFound(ticketName(booking, seatId))));
  }

  private static List<String> soldSeats(List<TicketLine> lines) {
    return lines.stream().map(TicketLine::getSeatId).toList();
  }

  private static Optional<Refusal> checkNotReturned(BookingRecord booking, List<String> seatIds) {
    return booking.getLinesList().stream()
        .filter(line -> line.getReturned() && seatIds.contains(line.getSeatId()))
        .findFirst()
        .map(line -> ticketName(booking, line.getSeatId()))
        .map(name -> refusal(ErrorReason.TICKET_CANCELLED, name, " was already returned."));
  }

  public static Optional<Refusal> checkNotSent(BookingRecord booking, List<String> seatIds) {
    return seatIds.stream()
        .filter(seatId -> TicketHolders.isTransferred(booking, seatId))
        .findFirst()
        .map(seatId ->
            refusal(
                ErrorReason.TICKET_TRANSFERRED,
                ticketName(booking, seatId),
                " was sent to somebody else, and only the box office can take it back or undo"
                    + " that."));
  }

  private static Optional<Refusal> checkNotRedeemed(BookingRecord booking, List<String> seatIds) {
    var redeemed =
        booking.getRedemptionsList().stream()
            .filter(redemption -> seatIds.contains(redemption.getSeatId()))
            .toList();
    if (redeemed.isEmpty()) {
      return Optional.empty();
    }
    var first = redeemed.getFirst();
    return Optional.of(
        seatIds.size() < booking.getSeatIdsCount()
            ? SeatResults.ticketRedeemed(ticketName(booking, first.getSeatId()), first)
            : SeatResults.ticketsRedeemed(
                booking.toBuilder().clearRedemptions().addAllRedemptions(redeemed).build()));
  }

  private Optional<Refusal> checkInTime(long timeMs, BookingRecord booking, boolean isStaff) {
    var event = events.get(booking.getEventId());
    if (!isStaff) {
      return booking.getNoReturn()
          ? Optional.of(
              refusal(
                  ErrorReason.EXCHANGE_ONLY,
                  nameOf(booking),
                  " belongs to a subscription; exchange its tickets for others."))
          : event.checkRefundable(booking, timeMs);
    }
    return !event.isArchived()
        ? Optional.empty()
        : Optional.of(
            refusal(
                ErrorReason.REFUND_WINDOW_CLOSED,
                nameOf(booking),
                " can no longer be cancelled: its event is archived. "
                    + (books.hasLedger()
                        ? "Credit its tickets instead."
                        : "Refund the payment at the payment provider.")));
  }

  private Optional<Refusal> checkPartial(BookingRecord booking, List<String> seatIds) {
    if (seatIds.size() == booking.getSeatIdsCount()) {
      return Optional.empty();
    }
    return booking.getState() == State.STATE_RESERVED
        ? Optional.empty()
        : checkPaid(booking).or(() -> checkLimit(booking));
  }

  private static Optional<Refusal> checkPaid(BookingRecord booking) {
    return !BookingStatus.isUnpaid(booking)
        ? Optional.empty()
        : Optional.of(
            refusal(
                ErrorReason.TICKET_UNPAID,
                nameOf(booking),
                " is not paid yet; try again when it is confirmed, or cancel it."));
  }

  private static Optional<Refusal> checkLimit(BookingRecord booking) {
    int limit = BookingStatus.MAX_PARTIAL_REFUNDS;
    return BookingStatus.hasRoomForRefund(booking)
        ? Optional.empty()
        : Optional.of(
            SeatResults.refusal(
                ErrorReason.REFUND_LIMIT,
                nameOf(booking) + " has had " + limit + " refunds; it can only be cancelled.",
                "name",
                nameOf(booking),
                "limit",
                Integer.toString(limit)));
  }

  private SeatResult decideCredit(
      long timeMs, CreditTickets command, Function<Plan, SeatResult> then) {
    var key = new ResourceKey(command.getEventId(), command.getBookingId());
    return books.withBooking(
        key,
        booking -> {
          if (!BookingTable.isSold(booking)) {
            return Bookkeeper.notFound(key);
          }
          List<String> seatIds =
              command.getSeatIdsCount() == 0 ? booking.getSeatIdsList() : command.getSeatIdsList();
          var refusal =
              checkSeats(booking, command.getSeatIdsList())
                  .or(() -> checkPaid(booking))
                  .or(() -> SeatResults.ticketLocked(booking, seatIds))
                  .or(() ->
                      SeatCommandChecks.revision(
                          nameOf(booking), command.getRevision(), booking.getRevision()))
                  .or(() -> checkAmount(booking, seatIds, command))
                  .or(() -> checkLimit(booking));
          if (refusal.isPresent()) {
            return SeatResults.refused(refusal.get());
          }
          var cause = byStaff(command.getStaff());
          if (command.hasAct()) {
            cause.setAct(command.getAct());
          }
          var shares = TicketLines.divide(command.getTotalMinor(), linesOf(booking, seatIds));
          var plan =
              plan(
                  timeMs,
                  booking,
                  line ->
                      command.getTotalMinor() > 0
                          ? TicketLines.credited(line, shares.getOrDefault(line, 0L))
                          : seatIds.contains(line.getSeatId()) ? credited(line, command) : line,
                  cause,
                  false);
          return then.apply(command.getExplains() ? explaining(plan) : plan);
        });
  }

  private static List<TicketLine> linesOf(BookingRecord booking, List<String> seatIds) {
    return booking.getLinesList().stream()
        .filter(line -> seatIds.contains(line.getSeatId()))
        .toList();
  }

  private static TicketLine credited(TicketLine line, CreditTickets command) {
    long each = command.getAmountMinor();
    return command.getFeeOnly()
        ? TicketLines.feeCredited(line)
        : TicketLines.credited(line, each > 0 ? each : TicketLines.left(line));
  }

  /** Lets the new refund tell the order that its unexplained refund was for this credit. */
  private static Plan explaining(Plan plan) {
    var after = plan.after().toBuilder();
    after.getRefundsBuilderList().stream()
        .skip(plan.before().getRefundsCount())
        .filter(refund -> refund.getMethod() == MoneyMovement.Method.METHOD_ORDER)
        .forEach(refund -> refund.setExplains(true));
    return new Plan(plan.before(), after.build(), plan.freed(), plan.record(), plan.summary());
  }

  private static Optional<Refusal> checkAmount(
      BookingRecord booking, List<String> seatIds, CreditTickets command) {
    long each = command.getAmountMinor();
    long total = command.getTotalMinor();
    if (each < 0
        || total < 0
        || (each > 0 && !command.getCurrency().equals(booking.getCurrency()))) {
      return SeatCommandChecks.malformed("amount", "must be above 0, in " + booking.getCurrency());
    }
    var lines = linesOf(booking, seatIds);
    if (total > 0 && total > TicketLines.left(lines)) {
      return Optional.of(exceedsPrice(nameOf(booking), TicketLines.left(lines), booking));
    }
    if (lines.stream()
        .allMatch(line ->
            (command.getFeeOnly() ? TicketLines.feeLeft(line) : TicketLines.left(line)) == 0)) {
      return Optional.of(exceedsPrice(nameOf(booking), 0, booking));
    }
    return lines.stream()
        .filter(line -> TicketLines.left(line) < each)
        .findFirst()
        .map(line ->
            exceedsPrice(ticketName(booking, line.getSeatId()), TicketLines.left(line), booking));
  }

  private static Refusal exceedsPrice(String name, long leftMinor, BookingRecord booking) {
    return SeatResults.refusal(
        ErrorReason.CREDIT_EXCEEDS_PRICE,
        leftMinor == 0
            ? "Nothing is left to credit for these tickets of " + nameOf(booking) + "."
            : "The amount is more than is left of the price of " + name + ".",
        "name",
        name,
        "left",
        Long.toString(leftMinor),
        "currency",
        booking.getCurrency());
  }

  /**
   * @param change what becomes of each line
   * @param record says who acts, and why
   */
  private Plan plan(
      long timeMs,
      BookingRecord before,
      UnaryOperator<TicketLine> change,
      LedgerRecord.Builder record,
      boolean asCredit) {
    var after = before.toBuilder();
    var summary = CreditSummary.newBuilder();
    var freed = new ArrayList<String>();
    for (int i = 0; i < before.getLinesCount(); i++) {
      var line = before.getLines(i);
      var changed = change.apply(line);
      if (changed.equals(line)) {
        continue;
      }
      after.setLines(i, changed);
      summary.addSeatIds(line.getSeatId());
      if (changed.getReturned() && !line.getReturned()) {
        freed.add(line.getSeatId());
        if (Reservations.isOpen(before) && books.marksGivenUp()) {
          after.setLines(i, changed.toBuilder().setGivenUp(true));
        }
        summary.setKeptFeeMinor(summary.getKeptFeeMinor() + TicketLines.left(changed));
      }
      if (!BookingStatus.isUnpaid(before)) {
        var category =
            events.get(before.getEventId()).categoryOf(line.getSeatId(), before.getPriceList());
        record.addLines(TicketLines.change(line, changed, category));
      }
    }
    if (!books.hasLedger() && BookingStatus.hasSeats(before)) {
      // There are no lines yet, and the only change is a cancellation.
      freed.addAll(before.getSeatIdsList());
    }
    giveUp(timeMs, after, freed, record);
    if (summary.getSeatIdsCount() > 0) {
      RefundRules.balance(after, timeMs, 0);
    }
    if (after.getRefundsCount() > before.getRefundsCount()) {
      if (asCredit) {
        RefundRules.asCredit(after, timeMs, before.getRefundsCount());
      }

      // There may be one for each way to pay.
      var last = after.getRefundsList().getLast();
      long minor =
          BookingPayments.taken(before) > BookingPayments.takenAtProvider(before)
              ? books.newlyDue(before, after)
              : last.getAmountMinor();
      record.setRefund(LedgerRefund.newBuilder().setNumber(last.getNumber()).setAmountMinor(minor));
      record
          .getRefundBuilder()
          .setPayoutMinor(CounterMoney.payoutDue(after) - CounterMoney.payoutDue(before));
    }
    summary
        .setPayoutMinor(record.getRefund().getPayoutMinor())
        .setAmountMinor(BookingMoney.value(before) - BookingMoney.value(after))
        .setRefundMinor(record.getRefund().getAmountMinor());
    record.setType(freed.isEmpty() ? Type.TYPE_CREDIT : Type.TYPE_RETURN);
    return new Plan(before, after.build(), freed, record.build(), summary.build());
  }

  /** Takes seats from a booking. It is cancelled with the last, and then lists all that it had. */
  private static void giveUp(
      long timeMs, BookingRecord.Builder booking, List<String> freed, LedgerRecord.Builder cause) {
    if (freed.isEmpty()) {
      return;
    }
    var left = booking.getSeatIdsList().stream().filter(id -> !freed.contains(id)).toList();
    if (booking.getLinesCount() > 0) {
      booking
          .clearSeatIds()
          .addAllSeatIds(left.isEmpty() ? soldSeats(booking.getLinesList()) : left);
    }
    if (!left.isEmpty()) {
      return;
    }
    PaymentRules.release(booking.setState(State.STATE_CANCELLED));
    if (cause.getActor() != Actor.ACTOR_BUYER) {
      booking.addStaffActions(
          StaffAction.newBuilder()
              .setUserId(cause.getStaffUserId())
              .setReason(cause.getReason())
              .setTimeMillis(timeMs));
    }
  }

  private BookingRecord execute(long index, long timeMs, Plan plan) {
    var before = plan.before();
    if (plan.after().equals(before)) {
      return before;
    }
    var event = events.get(before.getEventId());
    event.seats().free(plan.freed(), before.getBookingId(), index);
    if (event.isArchived()) {
      event.seats().compactIfIdle();
    }
    var after =
        books.put(
            index,
            timeMs,
            before,
            plan.after().toBuilder(),
            plan.record().getLinesCount() == 0 ? List.of() : List.of(plan.record().toBuilder()));
    if (Reservations.isOpen(after) && books.marksGivenUp()) {
      mail.tellBuyer(timeMs, after, MailRules::confirmation);
    }
    return after;
  }

  private static Refusal refusal(ErrorReason reason, String name, String predicate) {
    return SeatResults.refusal(reason, name + predicate, "name", name);
  }

  private static String nameOf(BookingRecord booking) {
    return SeatResourceName.booking(BookingTable.keyOf(booking));
  }

  private static String ticketName(BookingRecord booking, String seatId) {
    return SeatResourceName.ticket(BookingTable.keyOf(booking), seatId);
  }
}
