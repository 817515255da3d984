package dev.usher.booking.exchange;

import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.proto.AcceptHandBack;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.EndLock;
import dev.usher.seats.proto.ExchangeCommand;
import dev.usher.seats.proto.Fence;
import dev.usher.seats.proto.RecordHandBack;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SellTickets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The steps of an exchange (G16, docs/exchanges.md): lock the old tickets, sell the new ones, end
 * the lock. It keeps nothing between them: each step finds its earlier result in a booking, so any
 * node can repeat any of them. A stage fails with a {@link StepException} at the first step that is
 * not applied. Safe for any thread.
 *
 * @param timeout of one step
 */
public record ExchangeSaga(SeatGroups seats, Duration timeout) {
  /** Both bookings after an exchange. */
  public record Exchanged(BookingRecord oldBooking, BookingRecord newBooking) {}

  /** A step that was refused, not made, or has no known outcome. */
  public static final class StepException extends RuntimeException {
    private final transient SeatOutcome outcome;
    private final String eventId;

    StepException(SeatOutcome outcome, String eventId) {
      super("step of an exchange at events/" + eventId + ": " + outcome, null, false, false);
      this.outcome = outcome;
      this.eventId = eventId;
    }

    public SeatOutcome outcome() {
      return outcome;
    }

    /** Of the group that had the step. */
    public String eventId() {
      return eventId;
    }
  }

  /**
   * Runs all steps. If the sale is refused, the old tickets are valid again before it fails. Once
   * the sale is made it succeeds, even if the end of the lock is left to recovery.
   */
  public CompletionStage<Exchanged> run(ExchangeOrder order) {
    return propose(order.lock())
        .thenCompose(
            locked ->
                sell(order, order.sale(locked)).thenApply(sold -> new Exchanged(locked, sold)))
        .thenCompose(
            sold ->
                endLock(order.oldBooking(), sold.newBooking())
                    .thenApply(old -> new Exchanged(old, sold.newBooking()))
                    .exceptionally(failure -> sold));
  }

  private CompletionStage<BookingRecord> sell(ExchangeOrder order, SellTickets sale) {
    var eventId = order.newBooking().getEventId();
    return seats
        .propose("", SeatCommand.newBuilder().setSellTickets(sale).build(), timeout)
        .thenCompose(
            outcome ->
                outcome instanceof SeatOutcome.Refused
                    ? decide(order.oldBooking(), order.newBooking()).thenApply(old -> outcome)
                    : CompletableFuture.completedStage(outcome))
        .thenApply(outcome -> bookingOf(outcome, eventId));
  }

  /**
   * Ends a lock whose sale may or may not have been made. Whichever of sale and fence comes first
   * in the new booking's log wins.
   *
   * @return the old booking
   */
  public CompletionStage<BookingRecord> decide(BookingRef oldBooking, BookingRef newBooking) {
    var fence =
        Fence.newBuilder()
            .setEventId(newBooking.getEventId())
            .setBookingId(newBooking.getBookingId());
    return propose(SeatCommand.newBuilder().setFence(fence), newBooking.getEventId())
        .thenCompose(decided -> endLock(oldBooking, decided));
  }

  private CompletionStage<BookingRecord> endLock(BookingRef oldBooking, BookingRecord decided) {
    var end = EndLock.newBuilder().setNewBooking(Exchanges.refOf(decided));
    if (decided.getCounter().getOrigin().getOldBooking().equals(oldBooking)) {
      end.setCarriedMinor(Exchanges.carriedIn(decided));
    }
    return propose(ExchangeCommand.newBuilder().setBooking(oldBooking).setEndLock(end).build());
  }

  /**
   * Gives the refunds that a new booking has due back to its old booking, which then owes them to
   * the buyer. Ends the lock first, in case the exchange stopped after its sale.
   */
  public CompletionStage<Exchanged> handBack(BookingRecord newBooking) {
    var oldBooking = newBooking.getCounter().getOrigin().getOldBooking();
    var both = endLock(oldBooking, newBooking).thenApply(old -> new Exchanged(old, newBooking));
    for (var refund : Exchanges.handBacks(newBooking, RefundRecord.State.STATE_DUE)) {
      both = both.thenCompose(before -> handBack(oldBooking, Exchanges.refOf(newBooking), refund));
    }
    return both;
  }

  private CompletionStage<Exchanged> handBack(
      BookingRef oldBooking, BookingRef newBooking, RefundRecord refund) {
    var accept =
        AcceptHandBack.newBuilder()
            .setNewBooking(newBooking)
            .setRefundNumber(refund.getNumber())
            .setAmountMinor(refund.getAmountMinor());
    var made = RecordHandBack.newBuilder().setRefundNumber(refund.getNumber());
    return propose(
            ExchangeCommand.newBuilder().setBooking(oldBooking).setAcceptHandBack(accept).build())
        .thenCompose(
            old ->
                propose(
                        ExchangeCommand.newBuilder()
                            .setBooking(newBooking)
                            .setRecordHandBack(made)
                            .build())
                    .thenApply(recorded -> new Exchanged(old, recorded)));
  }

  private CompletionStage<BookingRecord> propose(ExchangeCommand command) {
    return propose(
        SeatCommand.newBuilder().setExchange(command), command.getBooking().getEventId());
  }

  private CompletionStage<BookingRecord> propose(SeatCommand.Builder command, String eventId) {
    return seats
        .propose("", command.build(), timeout)
        .thenApply(outcome -> bookingOf(outcome, eventId));
  }

  private static BookingRecord bookingOf(SeatOutcome outcome, String eventId) {
    if (outcome instanceof SeatOutcome.Applied applied) {
      return applied.done().getBooking();
    }
    throw new StepException(outcome, eventId);
  }
}
