package dev.usher.booking;

import dev.usher.booking.BookingCoordinator.Result;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One action of a saga. Every step can be repeated.
 *
 * @param terms what the saga books
 * @param interim the result for callers that time out before the step is completed; the saga's
 *     result if this is its end
 * @param pause how long to wait before the step
 */
record SagaStep(StepKind kind, BookingTerms terms, Result interim, Duration pause, Action action) {
  /** Executes a step and returns the next one. Its stage never fails. */
  @FunctionalInterface
  interface Action {
    /**
     * @param paymentChanged whether the provider has reported a change, so that a poll is urgent
     */
    CompletionStage<SagaStep> run(boolean paymentChanged);
  }

  /**
   * Is told of the steps of all sagas of a node. The crash matrix, a test, injects its faults at
   * these moments.
   */
  interface Listener {
    Listener NONE = new Listener() {};

    default void before(SagaStep step) {}

    /** The step has taken effect, and the saga has not yet acted on its outcome. */
    default void after(SagaStep step) {}
  }

  /** The steps by name, for logs and for the crash matrix (docs/internals/bookings.md). */
  enum StepKind {
    /** Reads seats, price and payment method before anything is paid (T2). */
    CHECK,
    /** Loads this booking's saga from the journal. */
    LOAD,
    /** Saves the saga in the journal: from here on it continues when this node dies. */
    SAVE,
    /** Reads whether the order can still be booked, before a saga resumes or pays again. */
    RECHECK,
    /** Authorizes the payment (T3). */
    AUTHORIZE,
    /** Waits for an authorization that was sent before the attempt was recorded. */
    AWAIT_PROVIDER,
    /** Extends a hold that is about to end, before the payment. */
    KEEP_HOLD,
    /** Records in the seat log that the payment is unfinished, and extends the hold. */
    RECORD_ATTEMPT,
    /** Restores the deadline the hold had, after a decline. */
    RESTORE_HOLD,
    /** Looks the payment up after an unknown outcome. */
    QUERY,
    /** Looks up whether the buyer has authenticated. */
    AWAIT_BUYER,
    /** Records a refusal in the seat log, so that no other attempt can book the order. */
    REFUSE,
    /** Looks for the payment of a refused order, to void it. */
    FIND_REFUSED,
    /** Commits the seats (T4). */
    COMMIT,
    /** Captures the payment and records it (T5, T6). */
    CAPTURE,
    /** Voids the authorization of a refused order, or cancels a payment whose time is up. */
    VOID,
    /** Stores a new card for the buyer, who asked for that. */
    KEEP_CARD,
    /** The saga has ended, and the journal can forget it (T7). */
    END,
    /** The saga has ended here, but not in the journal: it is declined, or continues later. */
    SUSPEND
  }

  private static final Set<StepKind> JOURNAL_STEPS = EnumSet.of(StepKind.LOAD, StepKind.SAVE);

  /** The last step of a saga. */
  static SagaStep last(StepKind kind, BookingTerms terms, Result result) {
    return new SagaStep(
        kind,
        terms,
        result,
        Duration.ZERO,
        paymentChanged ->
            CompletableFuture.failedStage(new IllegalStateException("no step follows " + kind)));
  }

  boolean isLast() {
    return kind == StepKind.END || kind == StepKind.SUSPEND;
  }

  boolean awaitsBuyer() {
    return kind == StepKind.AWAIT_BUYER;
  }

  /** Whether callers need not wait for this step: it cannot change their result. */
  boolean isAfterResult() {
    return kind == StepKind.FIND_REFUSED || kind == StepKind.KEEP_CARD;
  }

  /** Whether the journal has the saga after this step. */
  boolean usesJournal() {
    return JOURNAL_STEPS.contains(kind);
  }
}
