package dev.usher.payment;

import static java.util.Objects.requireNonNull;

import dev.usher.payment.PaymentProvider.AuthorizationRequest;
import dev.usher.payment.PaymentProvider.AuthorizeOutcome;
import dev.usher.payment.PaymentProvider.CardSource;
import dev.usher.payment.PaymentProvider.DeleteOutcome;
import dev.usher.payment.PaymentProvider.Lookup;
import dev.usher.payment.PaymentProvider.LookupFailed;
import dev.usher.payment.PaymentProvider.MethodOutcome;
import dev.usher.payment.PaymentProvider.NotSent;
import dev.usher.payment.PaymentProvider.OutcomeUnknown;
import dev.usher.payment.PaymentProvider.Page;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.SettlementOutcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Limits a node's calls to the payment provider: concurrency, rate and queue length. A call that
 * cannot be sent in time is answered with {@code NotSent} if it is an authorization. All others,
 * and calls without a response in time, get {@code OutcomeUnknown} or {@code LookupFailed}. A call
 * stays in flight until the provider's stage completes, so that a hanging provider does not get
 * more calls. Used through {@link PaymentClient}.
 */
public final class PaymentActor extends AbstractBehavior<PaymentActor.Command> {
  public sealed interface Command {}

  /** A call of the provider's method with the same name. */
  public sealed interface Request extends Command {}

  record CreatePaymentMethod(
      CardSource card,
      String userId,
      String idempotencyKey,
      Duration timeout,
      ActorRef<MethodOutcome> replyTo)
      implements Request {}

  record DeletePaymentMethod(
      String paymentMethodId, Duration timeout, ActorRef<DeleteOutcome> replyTo)
      implements Request {}

  record Authorize(
      AuthorizationRequest authorization, Duration timeout, ActorRef<AuthorizeOutcome> replyTo)
      implements Request {}

  record Capture(
      String paymentId,
      String bookingId,
      OptionalLong amountMinor,
      Duration timeout,
      ActorRef<SettlementOutcome> replyTo)
      implements Request {}

  record VoidAuthorization(
      String paymentId, String bookingId, Duration timeout, ActorRef<SettlementOutcome> replyTo)
      implements Request {}

  record Refund(
      String paymentId,
      String bookingId,
      long amountMinor,
      int sequence,
      Duration timeout,
      ActorRef<SettlementOutcome> replyTo)
      implements Request {}

  record Find(String paymentId, Duration timeout, ActorRef<Lookup<Optional<Payment>>> replyTo)
      implements Request {}

  record FindByBooking(String bookingId, Duration timeout, ActorRef<Lookup<List<Payment>>> replyTo)
      implements Request {}

  record FindByRequest(
      AuthorizationRequest authorization, Duration timeout, ActorRef<Lookup<List<Payment>>> replyTo)
      implements Request {}

  record ListPayments(
      Optional<String> userId,
      int limit,
      String startingAfter,
      Duration timeout,
      ActorRef<Lookup<Page>> replyTo)
      implements Request {}

  record ListUncapturedAuthorizations(
      long createdBeforeMs, Duration timeout, ActorRef<Lookup<List<Payment>>> replyTo)
      implements Request {}

  record ListFailedRefunds(
      long createdAfterMs, Duration timeout, ActorRef<Lookup<Set<String>>> replyTo)
      implements Request {}

  /**
   * The provider's stage completed.
   *
   * @param reply sends the outcome to the caller
   */
  private record ProviderResponded(long callId, Runnable reply) implements Command {}

  private record CallTimedOut(long callId) implements Command {}

  private record RateAllowsNext() implements Command {}

  /**
   * Limits of one node.
   *
   * @param maxInFlight calls to the provider, and so connections to it
   * @param maxQueued calls that wait until they can be sent
   * @param requestsPerSecond to each {@link Endpoint}; 0 for no limit
   */
  public record Limits(int maxInFlight, int maxQueued, int requestsPerSecond) {
    public static final Limits DEFAULT = ofRate(0);

    public Limits {
      if (maxInFlight < 1 || maxQueued < 0 || requestsPerSecond < 0) {
        throw new IllegalArgumentException(
            "maxInFlight must be positive, maxQueued and requestsPerSecond not negative: "
                + List.of(maxInFlight, maxQueued, requestsPerSecond));
      }
    }

    public static Limits ofRate(int requestsPerSecond) {
      return new Limits(256, 4_096, requestsPerSecond);
    }
  }

  /**
   * Calls that share a rate limit at the provider. Queued calls are sent in this order: buyers wait
   * for authorizations, but settlements may be made later.
   */
  private enum Endpoint {
    AUTHORIZATIONS,
    QUERIES,
    PAYMENT_METHODS,
    SETTLEMENTS
  }

  /** The queued calls to one endpoint, and when the next may be sent. */
  private static final class Lane {
    final Queue<Long> waiting = new ArrayDeque<>();
    long nextNanos = System.nanoTime();

    /** Spaces calls evenly, but compensates for late timers. */
    void sent(long nowNanos, long intervalNanos) {
      nextNanos = Math.max(nextNanos, nowNanos - MAX_TIMER_DELAY_NANOS) + intervalNanos;
    }
  }

  /**
   * The provider call for a request.
   *
   * @param failure makes the outcome from the reason when the provider gave none
   * @param notSent the same for a call that was not sent
   */
  private record Call<R>(
      Endpoint endpoint,
      Duration timeout,
      ActorRef<R> replyTo,
      Supplier<CompletionStage<R>> send,
      Function<String, R> failure,
      Function<String, R> notSent) {
    Call(
        Endpoint endpoint,
        Duration timeout,
        ActorRef<R> replyTo,
        Supplier<CompletionStage<R>> send,
        Function<String, R> failure) {
      this(endpoint, timeout, replyTo, send, failure, failure);
    }

    CompletionStage<Runnable> start() {
      return send.get().thenApply(outcome -> () -> replyTo.tell(outcome));
    }

    void fail(String reason) {
      replyTo.tell(failure.apply(reason));
    }

    void failNotSent(String reason) {
      replyTo.tell(notSent.apply(reason));
    }
  }

  private record PendingCall(Call<?> call, Cancellable timer) {}

  private static final String OVERLOADED = "too many payment requests are queued";
  private static final String TIMED_OUT = "the payment provider did not answer in time";
  private static final Duration NOT_SENT_PAUSE = Duration.ofSeconds(1);
  private static final long MAX_TIMER_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final PaymentProvider provider;
  private final Limits limits;
  private final long intervalNanos;

  /** Calls in flight or waiting whose callers have no reply yet. */
  private final Map<Long, PendingCall> pending = new HashMap<>();

  private final Map<Endpoint, Lane> lanes = new EnumMap<>(Endpoint.class);
  private long lastCallId;
  private int waiting;
  private int inFlight;
  private boolean timerRuns;

  private PaymentActor(ActorContext<Command> context, PaymentProvider provider, Limits limits) {
    super(context);
    this.provider = provider;
    this.limits = limits;
    this.intervalNanos =
        limits.requestsPerSecond() == 0
            ? 0
            : TimeUnit.SECONDS.toNanos(1) / limits.requestsPerSecond();
    for (var endpoint : Endpoint.values()) {
      lanes.put(endpoint, new Lane());
    }
  }

  public static Behavior<Request> create(PaymentProvider provider) {
    return create(provider, Limits.DEFAULT);
  }

  public static Behavior<Request> create(PaymentProvider provider, Limits limits) {
    return Behaviors.<Command>setup(context -> new PaymentActor(context, provider, limits))
        .narrow();
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Request.class, request -> onCall(toCall(request)))
        .onMessage(ProviderResponded.class, this::onProviderResponded)
        .onMessage(CallTimedOut.class, this::onCallTimedOut)
        .onMessage(RateAllowsNext.class, next -> onRateAllowsNext())
        .build();
  }

  private Behavior<Command> onCall(Call<?> call) {
    var lane = laneOf(call);
    if (waiting >= maxQueued(call.endpoint()) && !(lane.waiting.isEmpty() && canSend(lane))) {
      call.failNotSent(OVERLOADED);
      return this;
    }
    long id = ++lastCallId;
    var self = getContext().getSelf();
    var timer = getContext().scheduleOnce(call.timeout(), self, new CallTimedOut(id));
    pending.put(id, new PendingCall(call, timer));
    lane.waiting.add(id);
    waiting++;
    sendWaiting();
    return this;
  }

  /** Half of the queue is kept for calls that move money. */
  private int maxQueued(Endpoint endpoint) {
    return switch (endpoint) {
      case AUTHORIZATIONS, SETTLEMENTS -> limits.maxQueued();
      case QUERIES, PAYMENT_METHODS -> limits.maxQueued() / 2;
    };
  }

  private Lane laneOf(Call<?> call) {
    return requireNonNull(lanes.get(call.endpoint()));
  }

  private boolean canSend(Lane lane) {
    return inFlight < limits.maxInFlight() && waitNanos(lane) <= 0;
  }

  private long waitNanos(Lane lane) {
    return intervalNanos == 0 ? 0 : lane.nextNanos - System.nanoTime();
  }

  private void sendWaiting() {
    long shortestWait = Long.MAX_VALUE;
    for (var lane : lanes.values()) {
      while (!lane.waiting.isEmpty() && canSend(lane)) {
        waiting--;
        send(lane.waiting.remove());
        lane.sent(System.nanoTime(), intervalNanos);
      }
      if (!lane.waiting.isEmpty()) {
        shortestWait = Math.min(shortestWait, waitNanos(lane));
      }
    }
    // If no slot is free, the next response resumes sending.
    if (shortestWait != Long.MAX_VALUE && !timerRuns && inFlight < limits.maxInFlight()) {
      timerRuns = true;
      getContext()
          .scheduleOnce(
              Duration.ofNanos(Math.max(0, shortestWait)),
              getContext().getSelf(),
              new RateAllowsNext());
    }
  }

  private void send(long id) {
    var call = requireNonNull(pending.get(id)).call();
    inFlight++;
    getContext()
        .pipeToSelf(
            call.start(),
            (reply, failure) -> {
              if (failure == null) {
                return new ProviderResponded(id, reply);
              }
              var reason = "the payment provider failed: " + failure.getClass().getSimpleName();
              return new ProviderResponded(id, () -> call.fail(reason));
            });
  }

  private Behavior<Command> onProviderResponded(ProviderResponded response) {
    inFlight--;
    var answered = pending.remove(response.callId());
    if (answered != null) {
      answered.timer().cancel();
      response.reply().run();
    }
    sendWaiting();
    return this;
  }

  private Behavior<Command> onRateAllowsNext() {
    timerRuns = false;
    sendWaiting();
    return this;
  }

  private Behavior<Command> onCallTimedOut(CallTimedOut timeout) {
    var late = pending.remove(timeout.callId());
    if (late == null) {
      return this;
    }
    if (laneOf(late.call()).waiting.remove(timeout.callId())) {
      waiting--;
      late.call().failNotSent(TIMED_OUT);
    } else {
      late.call().fail(TIMED_OUT);
    }
    return this;
  }

  private Call<?> toCall(Request request) {
    return switch (request) {
      case CreatePaymentMethod r ->
          new Call<>(
              Endpoint.PAYMENT_METHODS,
              r.timeout(),
              r.replyTo(),
              () -> provider.createPaymentMethod(r.card(), r.userId(), r.idempotencyKey()),
              OutcomeUnknown::new);
      case DeletePaymentMethod r ->
          new Call<>(
              Endpoint.PAYMENT_METHODS,
              r.timeout(),
              r.replyTo(),
              () -> provider.deletePaymentMethod(r.paymentMethodId()),
              OutcomeUnknown::new);
      case Authorize r ->
          new Call<>(
              Endpoint.AUTHORIZATIONS,
              r.timeout(),
              r.replyTo(),
              () -> provider.authorize(r.authorization()),
              OutcomeUnknown::new,
              reason -> NotSent.retryAfterAbout(NOT_SENT_PAUSE));
      case Capture r ->
          new Call<>(
              Endpoint.SETTLEMENTS,
              r.timeout(),
              r.replyTo(),
              () -> provider.capture(r.paymentId(), r.bookingId(), r.amountMinor()),
              OutcomeUnknown::new);
      case VoidAuthorization r ->
          new Call<>(
              Endpoint.SETTLEMENTS,
              r.timeout(),
              r.replyTo(),
              () -> provider.voidAuthorization(r.paymentId(), r.bookingId()),
              OutcomeUnknown::new);
      case Refund r ->
          new Call<>(
              Endpoint.SETTLEMENTS,
              r.timeout(),
              r.replyTo(),
              () -> provider.refund(r.paymentId(), r.bookingId(), r.amountMinor(), r.sequence()),
              OutcomeUnknown::new);
      case Find r ->
          new Call<>(
              Endpoint.QUERIES,
              r.timeout(),
              r.replyTo(),
              () -> provider.find(r.paymentId()),
              LookupFailed::new);
      case FindByBooking r ->
          new Call<>(
              Endpoint.QUERIES,
              r.timeout(),
              r.replyTo(),
              () -> provider.findByBooking(r.bookingId()),
              LookupFailed::new);
      case FindByRequest r ->
          new Call<>(
              Endpoint.QUERIES,
              r.timeout(),
              r.replyTo(),
              () -> provider.findByBooking(r.authorization()),
              LookupFailed::new);
      case ListPayments r ->
          new Call<>(
              Endpoint.QUERIES,
              r.timeout(),
              r.replyTo(),
              () -> provider.list(r.userId(), r.limit(), r.startingAfter()),
              LookupFailed::new);
      case ListFailedRefunds r ->
          new Call<>(
              Endpoint.QUERIES,
              r.timeout(),
              r.replyTo(),
              () -> provider.failedRefunds(r.createdAfterMs()),
              LookupFailed::new);
      case ListUncapturedAuthorizations r ->
          new Call<>(
              Endpoint.QUERIES,
              r.timeout(),
              r.replyTo(),
              () -> provider.uncapturedAuthorizations(r.createdBeforeMs()),
              LookupFailed::new);
    };
  }
}
