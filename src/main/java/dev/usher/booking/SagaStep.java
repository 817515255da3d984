package dev.usher.booking;

import dev.usher.booking.BookingCoordinator.Result;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * One action of a saga. Every step can be repeated.
 *
 * @param order that the saga books
 * @param interim the result for callers that time out before the step is completed; the saga's
 *     result if this is its end
 * @param pause how long to wait before the step
 * @param action executes the step and returns the next one; its stage never fails
 */
record SagaStep(
    StepKind kind,
    BookingOrder order,
    Result interim,
    Duration pause,
    Supplier<CompletionStage<SagaStep>> action) {
  /** The steps by name, for logs and for the crash matrix (docs/booking.md §2). */
  enum StepKind {
    /** Reads seats, price and payment method before anything is paid (T2). */
    CHECK,
    /** Loads this booking's saga from the journal. */
    LOAD,
    /** Saves the saga in the journal: from here on it continues when this node dies. */
    SAVE,
    /** Reads whether the booking is in the log, when a saga is resumed. */
    RECHECK,
    /** Authorizes the payment (T3). */
    AUTHORIZE,
    /** Extends the hold before a step that may take long. */
    KEEP_HOLD,
    /** Restores the deadline the hold had, after a decline. */
    RESTORE_HOLD,
    /** Looks the payment up after an unknown outcome. */
    QUERY,
    /** Looks up whether the buyer has authenticated. */
    AWAIT_BUYER,
    /** Voids a payment whose buyer did not authenticate in time. */
    STOP_WAITING,
    /** Saves in the journal that the payment was declined, so that a repeated request fails too. */
    DECLINE,
    /** Commits the seats (T4). */
    COMMIT,
    /** Captures the payment and records it (T5, T6). */
    CAPTURE,
    /** Voids the authorization after the commit was refused. */
    VOID,
    /** The saga has ended, and the journal can forget it (T7). */
    END,
    /** The saga has ended here, but not in the journal: it is declined, or continues later. */
    SUSPEND
  }

  private static final Set<StepKind> JOURNAL_STEPS =
      EnumSet.of(StepKind.LOAD, StepKind.SAVE, StepKind.RECHECK, StepKind.DECLINE);

  /** The last step of a saga. */
  static SagaStep last(StepKind kind, BookingOrder order, Result result) {
    return new SagaStep(
        kind,
        order,
        result,
        Duration.ZERO,
        () -> CompletableFuture.failedStage(new IllegalStateException("no step follows " + kind)));
  }

  boolean isLast() {
    return kind == StepKind.END || kind == StepKind.SUSPEND;
  }

  boolean awaitsBuyer() {
    return kind == StepKind.AWAIT_BUYER;
  }

  /** Whether the journal has the saga after this step. */
  boolean usesJournal() {
    return JOURNAL_STEPS.contains(kind);
  }
}
