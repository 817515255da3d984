package dev.usher.booking;

import dev.usher.booking.BookingCoordinator.Authorizing;
import dev.usher.booking.BookingCoordinator.Booked;
import dev.usher.booking.BookingCoordinator.PaymentUnknown;
import dev.usher.booking.BookingCoordinator.Refused;
import dev.usher.booking.BookingCoordinator.Result;
import dev.usher.booking.BookingCoordinator.Unavailable;
import dev.usher.booking.BookingOrder.BookingIntent;
import dev.usher.booking.BookingOrder.Price;
import dev.usher.booking.BookingSaga.SagaSettings;
import dev.usher.booking.PreflightCheck.KnownBooking;
import dev.usher.booking.PreflightCheck.Passed;
import dev.usher.booking.PreflightCheck.PreflightFailed;
import dev.usher.booking.PreflightCheck.PreflightResult;
import dev.usher.booking.PreflightCheck.PreflightUnavailable;
import dev.usher.booking.PreflightCheck.SavedSagaExists;
import dev.usher.booking.SagaStep.StepKind;
import dev.usher.booking.SagaStore.SavedSaga;
import dev.usher.payment.DeclineLimiter;
import dev.usher.payment.PaymentProvider;
import dev.usher.payment.PaymentProvider.AuthorizationRequest;
import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.Declined;
import dev.usher.payment.PaymentProvider.NotSent;
import dev.usher.payment.PaymentProvider.OutcomeUnknown;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.payment.PaymentProvider.RequestRejected;
import dev.usher.payment.PaymentProvider.RequiresAction;
import dev.usher.payment.PaymentProvider.Settled;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.ProposalOutcome.Reason;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.SeatOutcome.Applied;
import dev.usher.seats.SeatOutcome.Rejected;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps of a saga and their order (docs/booking.md §2). Each step returns the next one; {@link
 * BookingSaga} and the simulation of the crash matrix execute them. Money is captured only after
 * the seats are committed. A declined card never leads to a commit. An unknown outcome is queried.
 *
 * <pre>
 * check ─→ authorize ─→ commit ─→ capture ─→ end       a card that answers promptly
 *   │          │           ├────→ void ─────→ end      the seats were taken meanwhile
 *   │          ├────────── │ ───→ decline ──→ end
 *   │          └─→ save ←──┘                           no answer, or 3-D Secure
 *   │               └─→ query ⇄ awaitBuyer ─→ stopWaiting, commit
 *   ├─→ capture, end                                   the booking is in the log
 *   └─→ load ─→ recheck ─→ query                       a saved saga, here or from another node
 * </pre>
 *
 * A saga is saved in the journal only before a step that may take long. If the node dies earlier, a
 * repeated request finds the payment by its key; without one, recovery voids the authorization.
 *
 * <p>Before it waits for the buyer or queries an unknown outcome, and before it pays a hold that is
 * about to expire, the saga extends the hold, so that it lives as long as the payment can still
 * succeed. Keys are derived from the booking, so a repeated step has no further effect. Safe for
 * any thread.
 */
public final class SagaFlow {
  private static final Logger log = LoggerFactory.getLogger(SagaFlow.class);

  private static final Unavailable NO_LEADER =
      new Unavailable("NO_LEADER", "The seat group has no leader at the moment; try again.");
  static final Unavailable OUTCOME_UNKNOWN =
      new Unavailable(
          "OUTCOME_UNKNOWN",
          "The outcome of the booking is not known yet; repeat the request with the same"
              + " request_id.");

  /** A booking has one authorization (G4), so its idempotency key always has this number. */
  private static final int ATTEMPT = 1;

  /** Time allowed between a payment that succeeds at the last moment and its commit in the log. */
  private static final Duration COMMIT_MARGIN = Duration.ofMinutes(1);

  /** The provider's rejection if the key belongs to the payment of another order. */
  private static final String OTHER_ORDERS_PAYMENT = "request_id_reused";

  /** A hold that ends sooner is extended before the payment: a card payment can take this long. */
  private static final Duration MIN_HOLD_TIME = Duration.ofMinutes(1);

  private final BookingDependencies backend;
  private final PaymentProvider payments;
  private final PreflightCheck preflight;
  private final PendingSettlementExecutor settlements;
  private final SagaStore store;
  private final DeclineLimiter declines;
  private final SagaSettings settings;
  private final LongSupplier wallClock;

  /**
   * @param wallClock milliseconds since 1970
   */
  public SagaFlow(
      BookingDependencies backend,
      PendingSettlementExecutor settlements,
      SagaStore store,
      DeclineLimiter declines,
      SagaSettings settings,
      LongSupplier wallClock) {
    this.backend = backend;
    this.payments = backend.payments();
    this.preflight = new PreflightCheck(backend, wallClock);
    this.settlements = settlements;
    this.store = store;
    this.declines = declines;
    this.settings = settings;
    this.wallClock = wallClock;
  }

  SagaSettings settings() {
    return settings;
  }

  /** The first step of a request. */
  SagaStep check(BookingOrder order, boolean interactive, Duration timeout) {
    return new Saga(order).check(interactive, timeout);
  }

  /** The first step of a saved saga. */
  SagaStep resume(BookingIntent intent) {
    return new Saga(intent.order()).recheck(intent, Duration.ZERO, false);
  }

  /** Forgets a saga that has ended. */
  void forget(BookingOrder order) {
    store.delete(order.bookingId());
  }

  static AuthorizationRequest authorizationRequest(BookingIntent intent) {
    var order = intent.order();
    return new AuthorizationRequest(
        order.name(),
        order.bookingId(),
        order.userId(),
        ATTEMPT,
        intent.price().totalMinor(),
        intent.price().currency(),
        order.paymentMethodId(),
        intent.interactive(),
        intent.firstRequestedMs(),
        HexFormat.of().formatHex(order.digest(intent.price()).toByteArray()));
  }

  CompletionStage<SeatOutcome> commitSeats(BookingOrder order, Price price, String paymentId) {
    return propose("commit/", order, order.commitCommand(price, paymentId));
  }

  private CompletionStage<SeatOutcome> propose(
      String keyPrefix, BookingOrder order, SeatCommand command) {
    return backend
        .seats()
        .propose(order.userId() + "/" + keyPrefix + order.bookingId(), command, backend.timeout())
        .exceptionally(failure -> new SeatOutcome.Unknown());
  }

  /** The steps of one booking. */
  private final class Saga {
    private final BookingOrder order;
    private final Result paymentUnknown;

    Saga(BookingOrder order) {
      this.order = order;
      this.paymentUnknown = new PaymentUnknown(order.eventId(), order.bookingId());
    }

    /**
     * @param action its stage never fails
     */
    private <R> SagaStep step(
        StepKind kind,
        Result interim,
        Duration pause,
        Supplier<CompletionStage<R>> action,
        Function<R, SagaStep> next) {
      return new SagaStep(kind, order, interim, pause, () -> action.get().thenApply(next));
    }

    /** Ends a saga whose remaining work is all recorded in the seat log. */
    private SagaStep end(Result result) {
      return SagaStep.last(StepKind.END, order, result);
    }

    /** Ends without touching the journal: the journal holds a decline or an unfinished saga. */
    private SagaStep suspend(Result result) {
      return SagaStep.last(StepKind.SUSPEND, order, result);
    }

    private SagaStep refuse(Refusal refusal) {
      return end(new Refused(refusal));
    }

    private void logUnknown(StepKind step, String reason) {
      log.warn("booking={} step={} reason={}", order.name(), step, reason);
    }

    SagaStep check(boolean interactive, Duration timeout) {
      return step(
          StepKind.CHECK,
          NO_LEADER,
          Duration.ZERO,
          () -> preflight.check(order, timeout),
          result ->
              switch (result) {
                case Passed passed -> pay(passed, interactive);
                case SavedSagaExists saved -> load(interactive, timeout);
                case KnownBooking(var booking) -> repeat(booking);
                case PreflightFailed(var refusal) -> refuse(refusal);
                case PreflightUnavailable unavailable -> suspend(NO_LEADER);
              });
    }

    private SagaStep pay(Passed passed, boolean interactive) {
      long nowMs = wallClock.getAsLong();
      var intent =
          new BookingIntent(order, passed.price(), nowMs, interactive, passed.holdExpireMs());
      if (intent.isFree()) {
        return commit(intent);
      }
      var waitingTime = declines.waitingTime(order.userId());
      if (waitingTime.isPresent()) {
        return refuse(BookingRefusals.tooManyDeclines(waitingTime.get()));
      }
      return passed.holdExpireMs() - nowMs < MIN_HOLD_TIME.toMillis()
          ? keepHoldBefore(
              authorize(intent.withHoldExtended(), Duration.ZERO, settings.backoff().first()))
          : authorize(intent, Duration.ZERO, settings.backoff().first());
    }

    private SagaStep load(boolean interactive, Duration timeout) {
      return journalStep(
          StepKind.LOAD,
          OUTCOME_UNKNOWN,
          Duration.ZERO,
          () -> store.load(order.bookingId()),
          stored ->
              stored
                  .map(saga -> afterStored(saga, resume(saga.intent())))
                  // The saga ended meanwhile.
                  .orElseGet(() -> check(interactive, timeout)),
          () -> suspend(OUTCOME_UNKNOWN));
    }

    /** Saves the saga before a step that may take long. */
    private SagaStep saveBefore(BookingIntent intent, SagaStep slowStep) {
      return save(StepKind.SAVE, SavedSaga.pending(intent), slowStep, Duration.ZERO);
    }

    /**
     * Saves a decline that the provider would not repeat, so that a repeated request gets it too.
     */
    private SagaStep decline(BookingIntent intent, String code, String message) {
      var declined = new SavedSaga(intent, code, message);
      return restoreHoldBefore(
          intent, save(StepKind.DECLINE, declined, suspend(declined.refusal()), Duration.ZERO));
    }

    private SagaStep save(StepKind kind, SavedSaga saga, SagaStep then, Duration pause) {
      return journalStep(
          kind,
          // Buyers are sent to their card's issuer once the saga is saved.
          then.interim() instanceof Authorizing ? paymentUnknown : then.interim(),
          pause,
          () -> store.save(saga),
          stored -> afterStored(stored, then),
          () -> save(kind, saga, then, settings.backoff().next(pause)));
    }

    /**
     * @param ifUnavailable the step after an action that fails: the journal does not answer
     */
    private <R> SagaStep journalStep(
        StepKind kind,
        Result interim,
        Duration pause,
        Supplier<CompletionStage<R>> action,
        Function<R, SagaStep> next,
        Supplier<SagaStep> ifUnavailable) {
      return step(
          kind,
          interim,
          pause,
          () ->
              action
                  .get()
                  .handle(
                      (result, failure) -> {
                        if (failure == null) {
                          return next.apply(result);
                        }
                        logUnknown(kind, "the journal did not answer");
                        return ifUnavailable.get();
                      }),
          Function.identity());
    }

    /** Continues unless the journal has a decline, or the saga of another order. */
    private SagaStep afterStored(SavedSaga stored, SagaStep then) {
      if (!stored.intent().order().equals(order)) {
        return suspend(new Refused(BookingRefusals.requestIdReused()));
      }
      return stored.declined() ? suspend(stored.refusal()) : then;
    }

    /**
     * The first step of a saved saga.
     *
     * @param voided whether the provider said that the payment is voided: then a booking that is
     *     not in the log is declined
     */
    SagaStep recheck(BookingIntent intent, Duration pause, boolean voided) {
      return step(
          StepKind.RECHECK,
          OUTCOME_UNKNOWN,
          pause,
          () -> preflight.recheck(order),
          result ->
              switch (result) {
                case KnownBooking(var booking) -> repeat(booking);
                case PreflightUnavailable unavailable ->
                    recheck(intent, settings.backoff().next(pause), voided);
                case PreflightResult missing when voided -> declineUnauthenticated(intent);
                case PreflightResult missing when intent.isFree() -> commit(intent);
                // The saga may have authorized the payment already.
                case PreflightResult missing ->
                    keepHoldBefore(query(intent.withHoldExtended(), Duration.ZERO));
              });
    }

    /** A voided payment without a booking in the log means that the buyer did not authenticate. */
    private SagaStep declineUnauthenticated(BookingIntent intent) {
      return decline(
          intent,
          "authentication_required",
          "The card was not authenticated in time; book again with a new request_id.");
    }

    /** T3. After a decline the saga ends without a command in the seat log (G5). */
    private SagaStep authorize(BookingIntent intent, Duration pause, Duration backoff) {
      return step(
          StepKind.AUTHORIZE,
          paymentUnknown,
          pause,
          () -> payments.authorize(authorizationRequest(intent)),
          outcome ->
              switch (outcome) {
                case Authorized(var paymentId) -> commit(intent.withPayment(paymentId, ""));
                // The provider repeats the decline for the same key for 24 hours, so nothing is
                // saved here.
                case Declined(var code, var message) -> {
                  declines.recordDecline(order.userId());
                  yield restoreHoldBefore(intent, refuse(BookingRefusals.declined(code, message)));
                }
                case RequestRejected(var code, var message) ->
                    code.equals(OTHER_ORDERS_PAYMENT)
                        ? refuse(BookingRefusals.requestIdReused())
                        : decline(intent, code, message);
                case RequiresAction(var paymentId, var uri) -> {
                  var waiting = intent.withPayment(paymentId, uri).withHoldExtended();
                  yield saveBefore(waiting, keepHoldBefore(awaitBuyer(waiting)));
                }
                case NotSent(var retryAfter) -> authorize(intent, retryAfter, backoff);
                case OutcomeUnknown(var message) -> {
                  logUnknown(StepKind.AUTHORIZE, message);
                  var open = intent.withHoldExtended();
                  yield saveBefore(open, keepHoldBefore(query(open, backoff)));
                }
              });
    }

    private SagaStep keepHoldBefore(SagaStep slowStep) {
      return order.holdId().isEmpty() ? slowStep : keepHold(slowStep, Duration.ZERO);
    }

    /** The payment continues even if the hold has expired: its seats may still be free (row 14). */
    private SagaStep keepHold(SagaStep then, Duration pause) {
      var extend = order.extendHoldCommand(settings.authenticationTimeout().plus(COMMIT_MARGIN));
      return step(
          StepKind.KEEP_HOLD,
          then.interim(),
          pause,
          () -> propose("extend/", order, extend),
          // Before the payment one attempt is enough: the hold has not expired yet.
          outcome ->
              isDecided(outcome) || then.kind() == StepKind.AUTHORIZE
                  ? then
                  : keepHold(then, settings.backoff().next(pause)));
    }

    private static boolean isDecided(SeatOutcome outcome) {
      return switch (outcome) {
        case Applied applied -> true;
        case SeatOutcome.Refused refused -> true;
        case Rejected(var reason) -> reason == Reason.REQUEST_ID_REUSED;
        case SeatOutcome.Unknown unknown -> false;
      };
    }

    /**
     * After a decline, restores the deadline the hold had, so that its seats are not kept from
     * others. Tried once: if that fails, the hold ends when the payment would have timed out.
     */
    private SagaStep restoreHoldBefore(BookingIntent intent, SagaStep then) {
      boolean canShorten =
          backend.seats().groupOf(order.eventId()).clusterVersion() >= ClusterVersion.V2;
      return intent.holdExtended() && canShorten
          ? step(
              StepKind.RESTORE_HOLD,
              then.interim(),
              Duration.ZERO,
              () -> propose("shorten/", order, order.shortenHoldCommand(intent.holdExpireMs())),
              outcome -> then)
          : then;
    }

    private SagaStep query(BookingIntent intent, Duration pause) {
      return step(
          StepKind.QUERY,
          paymentUnknown,
          pause,
          () -> findPayments(StepKind.QUERY, intent),
          found ->
              found
                  .map(payments -> afterQuery(intent, payments, pause, authenticationEndMs()))
                  .orElseGet(() -> query(intent, settings.backoff().next(pause))));
    }

    private SagaStep awaitBuyer(BookingIntent intent) {
      return awaitBuyer(intent, settings.authenticationPollInterval(), authenticationEndMs());
    }

    /**
     * @param endMs by this node's clock
     */
    private SagaStep awaitBuyer(BookingIntent intent, Duration pause, long endMs) {
      return step(
          StepKind.AWAIT_BUYER,
          new Authorizing(order.eventId(), order.bookingId(), intent.nextActionUri()),
          pause,
          () -> findPayments(StepKind.AWAIT_BUYER, intent),
          found ->
              found
                  .map(payments -> afterQuery(intent, payments, pause, endMs))
                  .orElseGet(() -> awaitBuyer(intent, settings.backoff().next(pause), endMs)));
    }

    /** For a wait that begins now, on this node: the clocks of two nodes are not compared. */
    private long authenticationEndMs() {
      return wallClock.getAsLong() + settings.authenticationTimeout().toMillis();
    }

    /**
     * Reads a known payment by its id: the search by booking lags behind. Empty if the provider
     * does not answer.
     */
    private CompletionStage<Optional<List<Payment>>> findPayments(
        StepKind step, BookingIntent intent) {
      var lookup =
          intent.paymentId().isEmpty()
              ? payments.findByBooking(authorizationRequest(intent))
              : payments
                  .find(intent.paymentId())
                  .thenApply(known -> known.map(payment -> payment.stream().toList()));
      return lookup.thenApply(found -> found.orElse(reason -> logUnknown(step, reason)));
    }

    /**
     * Continues with the payment that the provider has for the order. If it has none, the saga
     * authorizes again with the same key. A payment of another order with the same booking id never
     * pays for this one: the provider refuses a second payment with its key, so the saga ends.
     */
    private SagaStep afterQuery(
        BookingIntent intent, List<Payment> found, Duration pause, long authenticationEndMs) {
      if (found.isEmpty()) {
        return authorize(intent, Duration.ZERO, settings.backoff().next(pause));
      }
      var own = found.stream().filter(intent::isPaidBy).toList();
      if (own.isEmpty()) {
        return refuse(BookingRefusals.requestIdReused());
      }
      var payment =
          own.stream()
              .filter(candidate -> candidate.state() != PaymentState.DECLINED)
              .findFirst()
              .orElseGet(own::getFirst);
      return switch (payment.state()) {
        case REQUIRES_ACTION -> {
          var waiting = intent.withPayment(payment.paymentId(), payment.nextActionUri().orElse(""));
          var wait =
              wallClock.getAsLong() > authenticationEndMs
                  ? stopWaiting(waiting)
                  : awaitBuyer(waiting, settings.authenticationPollInterval(), authenticationEndMs);
          yield intent.paymentId().equals(payment.paymentId()) ? wait : saveBefore(waiting, wait);
        }
        case DECLINED -> {
          declines.recordDecline(order.userId());
          var code = payment.declineCode().orElse("generic_decline");
          yield decline(intent, code, BookingRefusals.declinedMessage(code));
        }
        // Voided after a refused commit, which is in the log, or because the buyer took too long.
        case VOIDED -> recheck(intent, Duration.ZERO, true);
        case AUTHORIZED, CAPTURED, REFUNDED -> commit(intent.withPayment(payment.paymentId(), ""));
      };
    }

    private SagaStep stopWaiting(BookingIntent intent) {
      return step(
          StepKind.STOP_WAITING,
          paymentUnknown,
          Duration.ZERO,
          () -> payments.voidAuthorization(intent.paymentId(), order.bookingId()),
          outcome ->
              outcome instanceof Settled
                  ? declineUnauthenticated(intent)
                  : query(intent, settings.backoff().first()));
    }

    private SagaStep commit(BookingIntent intent) {
      return commit(intent, Duration.ZERO, settings.backoff().first());
    }

    /** T4. Repeated until the outcome is known. */
    private SagaStep commit(BookingIntent intent, Duration pause, Duration backoff) {
      return step(
          StepKind.COMMIT,
          OUTCOME_UNKNOWN,
          pause,
          () -> commitSeats(order, intent.price(), intent.paymentId()),
          outcome ->
              switch (outcome) {
                case Applied(var revision, var done) -> afterBooked(done.getBooking());
                case SeatOutcome.Refused(var revision, var refusal) ->
                    afterRefusedCommit(intent, refusal, revision);
                case Rejected(var reason) when reason == Reason.REQUEST_ID_REUSED ->
                    refuse(BookingRefusals.requestIdReused());
                case Rejected rejected -> retryCommit(intent, backoff);
                case SeatOutcome.Unknown unknown -> retryCommit(intent, backoff);
              });
    }

    private SagaStep retryCommit(BookingIntent intent, Duration backoff) {
      return saveBefore(intent, commit(intent, backoff, settings.backoff().next(backoff)));
    }

    /** As for a capture, recovery makes the void if this attempt fails. */
    private SagaStep afterRefusedCommit(BookingIntent intent, Refusal refusal, long revision) {
      if (intent.paymentId().isEmpty()) {
        return refuse(refusal);
      }
      var booking =
          BookingRecord.newBuilder()
              .setEventId(order.eventId())
              .setBookingId(order.bookingId())
              .setPaymentId(intent.paymentId())
              .setRevision(revision)
              .build();
      return step(
          StepKind.VOID,
          new Refused(refusal),
          Duration.ZERO,
          () -> settlements.voidAuthorization(booking),
          settled -> refuse(refusal));
    }

    /** The booking is in the log: the request is a repetition, or for another order (G7). */
    private SagaStep repeat(BookingRecord booking) {
      var mismatch = PreflightCheck.findMismatch(booking, order);
      if (mismatch.isPresent()) {
        return refuse(mismatch.get());
      }
      return switch (booking.getState()) {
        // The log has the refusal.
        case STATE_REJECTED, STATE_FENCED ->
            commit(
                new BookingIntent(
                    order,
                    new Price(booking.getTotalMinor(), booking.getCurrency()),
                    booking.getVoidPending() ? booking.getPaymentId() : ""));
        case STATE_COMMITTED,
            STATE_CONFIRMED,
            STATE_CANCELLED,
            STATE_RELEASED,
            STATE_UNSPECIFIED,
            UNRECOGNIZED ->
            afterBooked(booking);
      };
    }

    private SagaStep afterBooked(BookingRecord booking) {
      return switch (booking.getState()) {
        case STATE_COMMITTED -> capture(booking);
        case STATE_CONFIRMED, STATE_CANCELLED -> end(new Booked(booking));
        case STATE_RELEASED -> refuse(BookingRefusals.captureFailed());
        case STATE_FENCED, STATE_REJECTED, STATE_UNSPECIFIED, UNRECOGNIZED ->
            throw new IllegalStateException(
                "the commit of "
                    + order.name()
                    + " succeeded, but its state is "
                    + booking.getState());
      };
    }

    /** T5, T6: tried once. A settlement that stays pending is in the log, for recovery. */
    private SagaStep capture(BookingRecord booking) {
      return step(
          StepKind.CAPTURE,
          new Booked(booking),
          Duration.ZERO,
          () -> settlements.capture(booking),
          settled -> settled.map(this::afterBooked).orElseGet(() -> end(new Booked(booking))));
    }
  }
}
