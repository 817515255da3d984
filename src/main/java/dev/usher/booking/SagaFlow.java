package dev.usher.booking;

import dev.usher.booking.BookingCoordinator.Authorizing;
import dev.usher.booking.BookingCoordinator.Booked;
import dev.usher.booking.BookingCoordinator.PaymentUnknown;
import dev.usher.booking.BookingCoordinator.Refused;
import dev.usher.booking.BookingCoordinator.Result;
import dev.usher.booking.BookingCoordinator.Unavailable;
import dev.usher.booking.BookingSaga.SagaSettings;
import dev.usher.booking.BookingTerms.BookingIntent;
import dev.usher.booking.BookingTerms.Price;
import dev.usher.booking.PreflightCheck.KnownBooking;
import dev.usher.booking.PreflightCheck.Passed;
import dev.usher.booking.PreflightCheck.PreflightFailed;
import dev.usher.booking.PreflightCheck.PreflightResult;
import dev.usher.booking.PreflightCheck.PreflightUnavailable;
import dev.usher.booking.PreflightCheck.SavedSagaExists;
import dev.usher.booking.RefusalSteps.Reserved;
import dev.usher.booking.SagaStep.StepKind;
import dev.usher.booking.SagaStore.SavedSaga;
import dev.usher.booking.tender.CardTender;
import dev.usher.environment.Environment;
import dev.usher.payment.DeclineLimiter;
import dev.usher.payment.PaymentProvider.AuthorizationRequest;
import dev.usher.payment.PaymentProvider.AuthorizeOutcome;
import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.payment.PaymentProvider.Declined;
import dev.usher.payment.PaymentProvider.NotSent;
import dev.usher.payment.PaymentProvider.OutcomeUnknown;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.payment.PaymentProvider.RequestRejected;
import dev.usher.payment.PaymentProvider.RequiresAction;
import dev.usher.payment.PaymentProvider.Voided;
import dev.usher.replica.ClusterFeature;
import dev.usher.replica.ProposalOutcome.Reason;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.SeatOutcome.Applied;
import dev.usher.seats.SeatOutcome.Rejected;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.Refusal;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The steps of a saga and their order (docs/internals/bookings.md). Each step returns the next one;
 * {@link BookingSaga} executes them. Money is captured only after the seats are committed or, by a
 * way that pays first, locked. A declined card never leads to a commit. An unknown outcome is
 * queried.
 *
 * <pre>
 * check ─→ authorize ─→ commit ─→ capture ─→ end       a card that answers promptly
 *   │          │           └────→ void ─────→ end      the seats were taken meanwhile
 *   │          ├────────────────────────────→ end      declined
 *   │          ├─→ save ─→ recordAttempt               a caller's deadline is near
 *   │          │             └─→ awaitProvider         goes on as after authorize
 *   │          └─→ save ─→ recordAttempt               no answer, or 3-D Secure
 *   │                        └─→ query ⇄ awaitBuyer ─→ commit
 *   ├─→ capture, end                                   the booking is in the log
 *   └─→ load ─→ recheck ─→ recordAttempt               a saved saga, here or from another node
 * </pre>
 *
 * Any step before the commit can lead to {@link RefusalSteps}.
 *
 * <p>A saga is saved in the journal only before a step that may take long. If the node dies
 * earlier, a repeated request finds the payment by its key; without one, recovery voids the
 * authorization. So a caller gets the booking's name only after the attempt is recorded.
 *
 * <p>A saved saga records its payment attempt in the seat log, which shows it to the buyer, extends
 * the hold, and ends both at a deadline. An authorization is sent again only after the log has said
 * that the order can still be booked. Keys are derived from the booking, so a repeated step has no
 * further effect. Safe for any thread.
 */
public final class SagaFlow {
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

  /** The provider's rejections that a new request id or another card overcomes. */
  private static final Set<String> FAILED_ATTEMPTS =
      Set.of("attempt_failed", RequestRejected.TOO_OLD, RequestRejected.CARD_UNUSABLE);

  /**
   * The age up to which an authorization may be sent again: a quarter of the time for which the
   * provider keeps idempotency keys. It is measured in log time, which may run at half speed.
   */
  private static final Duration MAX_ATTEMPT_AGE = Duration.ofHours(6);

  /** A hold that ends sooner is extended before the payment: a card payment can take this long. */
  private static final Duration MIN_HOLD_TIME = Duration.ofMinutes(1);

  private final BookingDependencies backend;
  private final CardTender card;
  private final PreflightCheck preflight;
  private final SavedCards cards;
  private final SagaStore store;
  private final DeclineLimiter declines;
  private final SagaSettings settings;
  private final LongSupplier wallClock;
  private volatile SagaStep.Listener listener = SagaStep.Listener.NONE;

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
    this.card = settlements.card();
    this.preflight = new PreflightCheck(backend, wallClock);
    this.cards = new SavedCards(backend);
    this.store = store;
    this.declines = declines;
    this.settings = settings;
    this.wallClock = wallClock;
  }

  Environment environment() {
    return backend.environment();
  }

  SagaStep.Listener listener() {
    return listener;
  }

  void setListener(SagaStep.Listener listener) {
    this.listener = listener;
  }

  SagaSettings settings() {
    return settings;
  }

  /**
   * The first step of a request.
   *
   * @param deadlineNear completes when a caller has just enough time left for the saga to record
   *     its attempt
   */
  SagaStep check(
      BookingTerms order,
      boolean interactive,
      CardUse cardUse,
      Duration timeout,
      CompletableFuture<?> deadlineNear) {
    return new Saga(order, deadlineNear).check(interactive, cardUse, timeout);
  }

  /** The first step of a saved saga. */
  SagaStep resume(BookingIntent intent) {
    return new Saga(intent.order(), new CompletableFuture<>()).resume(intent);
  }

  /** Forgets a saga that has ended. */
  void forget(BookingTerms order) {
    store.delete(order.bookingId());
  }

  static AuthorizationRequest authorizationRequest(BookingIntent intent) {
    return authorizationRequest(intent, intent.firstRequestedMs());
  }

  private static AuthorizationRequest authorizationRequest(BookingIntent intent, long sinceMs) {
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
        sinceMs,
        HexFormat.of().formatHex(order.digest(intent.price()).toByteArray()),
        intent.cardUse(),
        intent.label());
  }

  CompletionStage<SeatOutcome> commitSeats(BookingIntent intent) {
    var order = intent.order();
    return new BookingSteps(order, backend).propose("commit/", order.commitCommand(intent));
  }

  /** How long a payment can stay unfinished. */
  private Duration attemptTtl() {
    return settings.authenticationTimeout().plus(COMMIT_MARGIN);
  }

  /** The steps of one booking. */
  private final class Saga {
    private final BookingTerms order;
    private final BookingSteps steps;
    private final RefusalSteps refusals;
    private final CompletableFuture<?> deadlineNear;

    /** The interim result once the attempt is recorded. It names the booking. */
    private final Result paymentUnknown;

    /** The interim result until the attempt is recorded. */
    private final Result unrecorded;

    Saga(BookingTerms order, CompletableFuture<?> deadlineNear) {
      this.deadlineNear = deadlineNear;
      this.order = order;
      this.steps = new BookingSteps(order, backend);
      this.refusals = new RefusalSteps(steps, card, settings.backoff(), this::repeat);
      this.paymentUnknown = new PaymentUnknown(order.eventId(), order.bookingId());
      // OrderSaga opens a basket's order in the log before its payment begins.
      this.unrecorded = Orders.isOrder(order.eventId()) ? paymentUnknown : OUTCOME_UNKNOWN;
    }

    private SagaStep refuseUnpaid(Refusal refusal) {
      return refusals.refuse(new BookingIntent(order, Price.NONE), refusal, Reserved.NOTHING);
    }

    private SagaStep requestIdReused() {
      return steps.end(new Refused(BookingRefusals.requestIdReused()));
    }

    SagaStep check(boolean interactive, CardUse cardUse, Duration timeout) {
      return steps.step(
          StepKind.CHECK,
          NO_LEADER,
          Duration.ZERO,
          () -> preflight.check(order, cardUse, timeout),
          result ->
              switch (result) {
                case Passed(var price, var holdExpireMs, var hasTurn, var label, var logMs) ->
                    pay(
                        new BookingIntent(
                            order,
                            price,
                            wallClock.getAsLong(),
                            interactive,
                            "",
                            "",
                            holdExpireMs,
                            false,
                            cardUse,
                            hasTurn,
                            label,
                            logMs));
                case SavedSagaExists saved -> load(() -> check(interactive, cardUse, timeout));
                case KnownBooking(var booking, var refusal) ->
                    refusal
                        .map(kept -> repeatRefusal(booking, kept))
                        .orElseGet(() -> repeat(booking));
                case PreflightFailed(var refusal) -> refuseUnpaid(refusal);
                case PreflightUnavailable unavailable -> steps.suspend(NO_LEADER);
              });
    }

    private SagaStep pay(BookingIntent intent) {
      if (intent.isFree()) {
        return commit(intent);
      }
      var unavailable =
          backend
              .ways()
              .whyNot(order.way(), intent.price().totalMinor(), intent.price().currency());
      if (unavailable.isPresent()) {
        return refuseUnpaid(BookingRefusals.wayUnavailable(unavailable.get()));
      }
      var waitingTime = declines.waitingTime(order.userId());
      if (waitingTime.isPresent()) {
        return refuseUnpaid(BookingRefusals.tooManyDeclines(waitingTime.get()));
      }
      return intent.holdExpireMs() - intent.firstRequestedMs() < MIN_HOLD_TIME.toMillis()
          ? keepHoldAndAuthorize(intent.withHoldExtended())
          : authorize(intent, Reserved.NOTHING, settings.backoff().first());
    }

    private SagaStep keepHoldAndAuthorize(BookingIntent intent) {
      var authorize = authorize(intent, Reserved.NOTHING, settings.backoff().first());
      return steps.step(
          StepKind.KEEP_HOLD,
          unrecorded,
          Duration.ZERO,
          () -> steps.propose("extend/", order.extendHoldCommand(attemptTtl())),
          outcome ->
              outcome instanceof Applied
                  ? authorize
                  : recheck(intent, Reserved.NOTHING, Duration.ZERO, authorize));
    }

    /**
     * @param ifEnded the step if the saga ended meanwhile
     */
    private SagaStep load(Supplier<SagaStep> ifEnded) {
      return journalStep(
          StepKind.LOAD,
          OUTCOME_UNKNOWN,
          Duration.ZERO,
          () -> store.load(order.bookingId()),
          stored -> stored.map(saga -> afterStored(saga, resume(saga.intent()))).orElseGet(ifEnded),
          () -> steps.suspend(OUTCOME_UNKNOWN));
    }

    /** Saves the saga before a step that may take long. */
    private SagaStep saveBefore(BookingIntent intent, SagaStep slowStep, Duration pause) {
      return saveBefore(
          intent,
          slowStep,
          pause,
          () -> saveBefore(intent, slowStep, settings.backoff().next(pause)));
    }

    private SagaStep saveBefore(
        BookingIntent intent, SagaStep slowStep, Duration pause, Supplier<SagaStep> ifUnavailable) {
      return journalStep(
          StepKind.SAVE,
          slowStep.interim(),
          pause,
          () -> store.save(SavedSaga.pending(intent)),
          stored -> afterStored(stored, slowStep),
          ifUnavailable);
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
      return steps.step(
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
                        steps.logUnknown(kind, "the journal did not answer");
                        return ifUnavailable.get();
                      }),
          Function.identity());
    }

    /** Continues unless the journal has a decline, or the saga of another order. */
    private SagaStep afterStored(SavedSaga stored, SagaStep then) {
      if (!stored.intent().order().equals(order)) {
        return steps.suspend(new Refused(BookingRefusals.requestIdReused()));
      }
      return stored.declined() ? steps.suspend(stored.refusal()) : then;
    }

    /** The first step of a saved saga, which may have authorized the payment already. */
    SagaStep resume(BookingIntent intent) {
      var open = intent.withHoldExtended();
      var then = intent.isFree() ? commit(intent) : recordAttempt(open, query(open, Duration.ZERO));
      return recheck(intent, Reserved.MAYBE, Duration.ZERO, then);
    }

    /** Continues with {@code then} only if the order can still be booked. */
    private SagaStep recheck(
        BookingIntent intent, Reserved reserved, Duration pause, SagaStep then) {
      return steps.step(
          StepKind.RECHECK,
          then.interim(),
          pause,
          () -> preflight.recheck(order, intent.hasTurn()),
          result ->
              switch (result) {
                case Passed passed -> then;
                case KnownBooking(var booking, var refusal) ->
                    refusal
                        .map(kept -> refusals.refuse(intent, kept, reserved))
                        .orElseGet(() -> repeat(booking));
                case PreflightFailed(var refusal) -> refusals.refuse(intent, refusal, reserved);
                case PreflightResult unavailable ->
                    recheck(intent, reserved, settings.backoff().next(pause), then);
              });
    }

    /**
     * Returns the step that authorizes the payment (T3). A card that is declined immediately puts
     * nothing into the seat log (G5).
     *
     * @param before what earlier requests of this saga may have reserved; MAYBE only after the
     *     attempt is recorded
     */
    private SagaStep authorize(BookingIntent intent, Reserved before, Duration backoff) {
      return authorize(intent, intent.firstRequestedMs(), before, backoff);
    }

    private SagaStep authorize(
        BookingIntent intent, long sinceMs, Reserved before, Duration backoff) {
      return steps.step(
          StepKind.AUTHORIZE,
          before == Reserved.NOTHING ? unrecorded : paymentUnknown,
          Duration.ZERO,
          () -> {
            var answer = card.reserve(authorizationRequest(intent, sinceMs)).toCompletableFuture();
            var wait =
                before == Reserved.NOTHING ? CompletableFuture.anyOf(answer, deadlineNear) : answer;
            return wait.thenApply(
                over ->
                    answer.isDone()
                        ? afterAuthorization(intent, answer.join(), before, backoff)
                        : openWhileAuthorizing(intent, answer, backoff, Duration.ZERO));
          },
          Function.identity());
    }

    /**
     * Saves the saga and records its attempt, and then waits for the provider's answer again. It
     * also waits if the log refuses the order, so that the payment is voided. Once the answer has
     * come, the saga can do without a journal that fails.
     */
    private SagaStep openWhileAuthorizing(
        BookingIntent intent,
        CompletableFuture<AuthorizeOutcome> answer,
        Duration backoff,
        Duration pause) {
      var open = intent.withHoldExtended();
      var record =
          recordAttempt(
              open,
              awaitAuthorization(open, answer, paymentUnknown, Reserved.MAYBE, backoff),
              refusal ->
                  awaitAuthorization(
                      intent, answer, new Refused(refusal), Reserved.NOTHING, backoff),
              Duration.ZERO);
      return saveBefore(
          open,
          record,
          pause,
          () ->
              answer.isDone()
                  ? afterAuthorization(intent, answer.join(), Reserved.NOTHING, backoff)
                  : openWhileAuthorizing(intent, answer, backoff, settings.backoff().next(pause)));
    }

    private SagaStep awaitAuthorization(
        BookingIntent intent,
        CompletionStage<AuthorizeOutcome> answer,
        Result interim,
        Reserved before,
        Duration backoff) {
      return steps.step(
          StepKind.AWAIT_PROVIDER,
          interim,
          Duration.ZERO,
          () -> answer,
          outcome -> afterAuthorization(intent, outcome, before, backoff));
    }

    private SagaStep afterAuthorization(
        BookingIntent intent, AuthorizeOutcome outcome, Reserved before, Duration backoff) {
      return switch (outcome) {
        case Authorized(var paymentId) -> commit(intent.withPayment(paymentId, ""));
        case Declined(var code, var message) -> {
          declines.recordDecline(order.userId(), order.bookingId());
          var refusal = BookingRefusals.declined(order.way(), code, message);
          // The provider repeats the decline to every attempt for 24 hours.
          yield before == Reserved.NOTHING
              ? refusals.restoreHoldBefore(intent, steps.end(new Refused(refusal)))
              : refusals.refuse(intent, refusal, Reserved.NOTHING);
        }
        // Another node has run this order. The reason that it left in the log wins over this one.
        case Voided voided ->
            refusals.refuse(
                intent,
                BookingRefusals.declined(order.way(), "payment_voided", "the payment was voided"),
                Reserved.NOTHING);
        case RequestRejected(var code, var message)
            when code.equals(OTHER_ORDERS_PAYMENT) && before == Reserved.NOTHING ->
            findEarlierPrice(intent, Duration.ZERO);
        case RequestRejected(var code, var message)
            when code.equals(RequestRejected.TOO_OLD)
                && ClusterFeature.FINAL_REFUSALS.isOn(steps.clusterVersion()) -> {
          var open = intent.withHoldExtended();
          yield openBefore(open, checkAge(open, refusalOf(code, message), backoff));
        }
        case RequestRejected(var code, var message) ->
            refusals.refuse(intent, refusalOf(code, message), before);
        case RequiresAction(var paymentId, var uri) -> {
          var waiting = intent.withPayment(paymentId, uri).withHoldExtended();
          yield openBefore(waiting, awaitBuyer(waiting, authenticationEndMs()));
        }
        case NotSent(var retryAfter) ->
            recheck(intent, before, retryAfter, authorize(intent, before, backoff));
        case OutcomeUnknown(var message) -> {
          steps.logUnknown(StepKind.AUTHORIZE, message);
          var open = intent.withHoldExtended();
          yield before == Reserved.NOTHING
              ? openBefore(open, query(open, backoff))
              : query(open, backoff);
        }
      };
    }

    /**
     * Returns the step that authorizes again, unless the attempt is really too old. A node cannot
     * tell a jump of its clock from a suspension, so log time decides whether an attempt is too
     * old. The attempt is open in the log, so the last entry is recent.
     */
    private SagaStep checkAge(BookingIntent intent, Refusal tooOld, Duration pause) {
      // Taken before the read, so that a suspension after the read adds to the age.
      long nowMs = wallClock.getAsLong();
      var next = settings.backoff().next(pause);
      return steps.step(
          StepKind.RECHECK,
          paymentUnknown,
          pause,
          () -> preflight.recheck(order, intent.hasTurn()),
          result ->
              switch (result) {
                case Passed passed
                    when passed.logMs() - intent.checkedLogMs() < MAX_ATTEMPT_AGE.toMillis() ->
                    authorize(
                        intent,
                        nowMs - (passed.logMs() - intent.checkedLogMs()),
                        Reserved.MAYBE,
                        next);
                case PreflightUnavailable unavailable -> checkAge(intent, tooOld, next);
                case PreflightResult other -> refusals.refuse(intent, tooOld, Reserved.MAYBE);
              });
    }

    /**
     * A node that has died may have paid this same order before its price changed. Asked again with
     * that amount, the provider says whether the payment is this order's, and the commit decides as
     * it would have without the crash.
     */
    private SagaStep findEarlierPrice(BookingIntent intent, Duration pause) {
      return steps.step(
          StepKind.QUERY,
          unrecorded,
          pause,
          () -> steps.findPayments(StepKind.QUERY, intent),
          found -> {
            if (found.isEmpty()) {
              return findEarlierPrice(intent, settings.backoff().next(pause));
            }
            return found.get().stream()
                .findFirst()
                .filter(
                    payment ->
                        payment.bookingName().equals(order.name()) && !intent.isPaidBy(payment))
                .map(
                    payment ->
                        intent.withPrice(new Price(payment.amountMinor(), payment.currency())))
                .map(earlier -> authorize(earlier, Reserved.NOTHING, settings.backoff().first()))
                .orElseGet(this::requestIdReused);
          });
    }

    private Refusal refusalOf(String code, String message) {
      if (code.equals(OTHER_ORDERS_PAYMENT)) {
        return BookingRefusals.requestIdReused();
      }
      return FAILED_ATTEMPTS.contains(code)
          ? BookingRefusals.declined(order.way(), code, message)
          : BookingRefusals.rejectedByProvider(code, message);
    }

    /**
     * Saves the saga and records its payment attempt before a slow step. Buyers are sent to their
     * card's issuer only after the journal and the log know the payment.
     */
    private SagaStep openBefore(BookingIntent intent, SagaStep slowStep) {
      return saveBefore(intent, recordAttempt(intent, slowStep), Duration.ZERO);
    }

    /**
     * Returns the step that records the unfinished payment in the seat log. Before cluster version
     * 5 the log knows no attempts, and the step only extends the hold.
     */
    private SagaStep recordAttempt(BookingIntent intent, SagaStep then) {
      return recordAttempt(
          intent, then, refusal -> refusals.refuse(intent, refusal, Reserved.MAYBE), Duration.ZERO);
    }

    private SagaStep recordAttempt(
        BookingIntent intent,
        SagaStep then,
        Function<Refusal, SagaStep> ifRefused,
        Duration pause) {
      boolean hasAttempts = ClusterFeature.FINAL_REFUSALS.isOn(steps.clusterVersion());
      if (!hasAttempts && order.holdId().isEmpty()) {
        return then;
      }
      var command =
          hasAttempts
              ? order.attemptCommand(intent, attemptTtl())
              : order.extendHoldCommand(attemptTtl());
      return steps.step(
          StepKind.RECORD_ATTEMPT,
          unrecorded,
          pause,
          () -> steps.propose("extend/", command),
          outcome ->
              switch (outcome) {
                case Applied(var revision, var done) when done.hasRefusal() ->
                    ifRefused.apply(done.getRefusal());
                case Applied(var revision, var done) ->
                    done.hasBooking() ? repeat(done.getBooking()) : then;
                case SeatOutcome.Refused refused -> ifRefused.apply(refused.refusal());
                case Rejected(var reason) when reason == Reason.REQUEST_ID_REUSED -> then;
                case SeatOutcome undecided ->
                    recordAttempt(intent, then, ifRefused, settings.backoff().next(pause));
              });
    }

    private SagaStep query(BookingIntent intent, Duration pause) {
      return steps.step(
          StepKind.QUERY,
          paymentUnknown,
          pause,
          () -> steps.findPayments(StepKind.QUERY, intent),
          found ->
              found
                  .map(payments -> afterQuery(intent, payments, pause, authenticationEndMs()))
                  .orElseGet(
                      () ->
                          recheck(
                              intent,
                              Reserved.MAYBE,
                              Duration.ZERO,
                              query(intent, settings.backoff().next(pause)))));
    }

    /**
     * Returns the step that polls the payment while the buyer authenticates. A failed poll does not
     * make the next one come sooner; only a read that the provider's event asked for is repeated
     * soon.
     *
     * @param endMs when the buyer's time is up, by this node's monotonic clock
     */
    private SagaStep awaitBuyer(BookingIntent intent, long endMs) {
      return awaitBuyer(intent, endMs, settings.authenticationPollInterval(), false);
    }

    private SagaStep awaitBuyer(
        BookingIntent intent, long endMs, Duration pause, boolean wasChanged) {
      return new SagaStep(
          StepKind.AWAIT_BUYER,
          order,
          intent.nextActionUri().isEmpty()
              ? paymentUnknown
              : new Authorizing(order.eventId(), order.bookingId(), intent.nextActionUri()),
          pause,
          changed -> {
            boolean isUrgent = changed || wasChanged;
            var found =
                isUrgent
                    ? steps.findPayments(StepKind.AWAIT_BUYER, intent)
                    : steps.pollPayment(intent);
            return found.thenApply(
                answer ->
                    answer
                        .map(payments -> afterQuery(intent, payments, pause, endMs))
                        .orElseGet(
                            () ->
                                isUrgent
                                    ? awaitBuyer(
                                        intent,
                                        endMs,
                                        settings.backoff().next(wasChanged ? pause : Duration.ZERO),
                                        true)
                                    : awaitBuyer(intent, endMs)));
          });
    }

    /**
     * Returns the end of a wait that begins now, by this node's monotonic clock. The clocks of two
     * nodes are never compared.
     */
    private long authenticationEndMs() {
      return environment().monotonicMillis() + settings.authenticationTimeout().toMillis();
    }

    /**
     * Continues with the payment that the provider has for the order. If it has none, the saga
     * authorizes again with the same key. A payment of another order with the same booking id never
     * pays for this one: the provider refuses a second payment with its key, so the saga ends.
     */
    private SagaStep afterQuery(
        BookingIntent intent, List<Payment> found, Duration pause, long authenticationEndMs) {
      if (found.isEmpty()) {
        return recheck(
            intent,
            Reserved.MAYBE,
            Duration.ZERO,
            authorize(intent, Reserved.MAYBE, settings.backoff().next(pause)));
      }
      var own = found.stream().filter(intent::isPaidBy).toList();
      if (own.isEmpty()) {
        return requestIdReused();
      }
      var payment =
          own.stream()
              .filter(candidate -> candidate.state() != PaymentState.DECLINED)
              .findFirst()
              .orElseGet(own::getFirst);
      return switch (payment.state()) {
        case REQUIRES_ACTION -> {
          var waiting = intent.withPayment(payment.paymentId(), payment.nextActionUri().orElse(""));
          if (environment().monotonicMillis() > authenticationEndMs) {
            yield order.way().paysFirst()
                ? giveUp(waiting, Duration.ZERO)
                : refusals.refuse(
                    waiting, BookingRefusals.notAuthenticated(order.way()), Reserved.MAYBE);
          }
          var wait = awaitBuyer(waiting, authenticationEndMs);
          yield intent.paymentId().equals(payment.paymentId()) ? wait : openBefore(waiting, wait);
        }
        case DECLINED -> {
          declines.recordDecline(order.userId(), order.bookingId());
          var code = payment.declineCode().orElse("generic_decline");
          yield refusals.refuse(
              intent,
              BookingRefusals.declined(order.way(), code, BookingRefusals.declinedMessage(code)),
              Reserved.NOTHING);
        }
        // A reason that the log has wins over this one. CancelOrder may not have given its own yet.
        case VOIDED ->
            refusals.refuse(
                intent,
                order.way().paysFirst()
                    ? BookingRefusals.orderCancelled(order.name())
                    : BookingRefusals.notAuthenticated(order.way()),
                Reserved.NOTHING);
        case AUTHORIZED, CAPTURED, REFUNDED -> commit(intent.withPayment(payment.paymentId(), ""));
      };
    }

    /**
     * Returns the step that cancels a payment that pays first, once the buyer's time is up. The
     * buyer may still pay at any moment, so the provider decides before the log does. The step is
     * repeated until the order's deadline.
     */
    private SagaStep giveUp(BookingIntent intent, Duration pause) {
      return steps.step(
          StepKind.VOID,
          paymentUnknown,
          pause,
          () -> card.stop(intent.paymentId(), order.bookingId()),
          stop ->
              switch (stop) {
                case PAID -> commit(intent);
                case CANCELLED ->
                    refusals.refuse(
                        intent, BookingRefusals.timedOut(order.name()), Reserved.NOTHING);
                case UNDECIDED ->
                    recheck(
                        intent,
                        Reserved.MAYBE,
                        Duration.ZERO,
                        giveUp(intent, settings.backoff().next(pause)));
              });
    }

    private SagaStep commit(BookingIntent intent) {
      return commit(intent, Duration.ZERO, settings.backoff().first());
    }

    /** Returns the step that commits the seats (T4). It is repeated until its outcome is known. */
    private SagaStep commit(BookingIntent intent, Duration pause, Duration backoff) {
      return steps.step(
          StepKind.COMMIT,
          OUTCOME_UNKNOWN,
          pause,
          () -> commitSeats(intent),
          outcome ->
              switch (outcome) {
                case Applied(var revision, var done) -> {
                  declines.recordPaid(order.bookingId());
                  yield keepCardAfter(intent, afterBooked(done.getBooking()));
                }
                case SeatOutcome.Refused(var revision, var refusal) ->
                    intent.paymentId().isEmpty()
                        ? steps.end(new Refused(refusal))
                        : keepCardAfter(intent, refusals.voidPayment(intent.paymentId(), refusal));
                case Rejected(var reason) when reason == Reason.REQUEST_ID_REUSED ->
                    requestIdReused();
                case SeatOutcome undecided ->
                    saveBefore(
                        intent,
                        commit(intent, backoff, settings.backoff().next(backoff)),
                        Duration.ZERO);
              });
    }

    /**
     * Adds a step after the settlement that saves the new card, if the buyer asked for that. The
     * provider keeps a card that its bank has accepted, whatever becomes of the seats.
     */
    private SagaStep keepCardAfter(BookingIntent intent, SagaStep settlement) {
      if (intent.cardUse() != CardUse.SAVE || intent.isFree()) {
        return settlement;
      }
      if (settlement.isLast()) {
        return steps.step(
            StepKind.KEEP_CARD,
            settlement.interim(),
            Duration.ZERO,
            () -> cards.keep(order),
            kept -> settlement);
      }
      return new SagaStep(
          settlement.kind(),
          order,
          settlement.interim(),
          settlement.pause(),
          changed ->
              settlement.action().run(changed).thenApply(next -> keepCardAfter(intent, next)));
    }

    /** The log has refused this request id. */
    private SagaStep repeatRefusal(BookingRecord booking, Refusal refusal) {
      return steps.end(new Refused(PreflightCheck.findMismatch(booking, order).orElse(refusal)));
    }

    /** The booking was committed: the request is a repetition, or for another order (G7). */
    private SagaStep repeat(BookingRecord booking) {
      return PreflightCheck.findMismatch(booking, order).isPresent()
          ? requestIdReused()
          : afterBooked(booking);
    }

    private SagaStep afterBooked(BookingRecord booking) {
      return switch (booking.getState()) {
        case STATE_COMMITTED -> capture(booking);
        case STATE_CONFIRMED, STATE_CANCELLED -> steps.end(new Booked(booking));
        case STATE_RELEASED -> steps.end(new Refused(BookingRefusals.captureFailed(order.way())));
        case STATE_FENCED, STATE_REJECTED, STATE_RESERVED, STATE_UNSPECIFIED, UNRECOGNIZED ->
            throw new IllegalStateException(
                "the commit of "
                    + order.name()
                    + " succeeded, but its state is "
                    + booking.getState());
      };
    }

    /**
     * Returns the step that tries once to capture the payment and record it (T5, T6). If that
     * fails, the capture stays pending in the log, and recovery makes it.
     */
    private SagaStep capture(BookingRecord booking) {
      return steps.step(
          StepKind.CAPTURE,
          new Booked(booking),
          Duration.ZERO,
          () -> card.take(booking),
          settled ->
              settled.map(this::afterBooked).orElseGet(() -> steps.end(new Booked(booking))));
    }
  }
}
