package dev.usher.payment;

import static java.util.Objects.requireNonNull;

import dev.usher.environment.Environment;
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
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;

/**
 * Limits a node's calls to the payment provider: concurrency, rate and queue length. A call that
 * cannot be sent in time is answered with {@code NotSent} if it is an authorization. All others,
 * and calls without a response in time, get {@code OutcomeUnknown} or {@code LookupFailed}. A call
 * stays in flight until the provider's stage completes, so that a hanging provider does not get
 * more calls. Used through {@link PaymentClient}.
 *
 * <p>When calls have to wait, those that a buyer waits for go first, but other work gets at least
 * every fourth turn. Polls come next, and fail after a short wait. Refunds come last, since a
 * cancelled event has thousands; they get about every twentieth turn at least.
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

  record Poll(String paymentId, Duration timeout, ActorRef<Lookup<Optional<Payment>>> replyTo)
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

  record ListReversals(
      Reversal.Query query, Duration timeout, ActorRef<Lookup<Reversal.Listing>> replyTo)
      implements Request {}

  /**
   * The provider's stage completed.
   *
   * @param reply sends the outcome to the caller
   */
  private record ProviderResponded(long callId, Runnable reply) implements Command {}

  private record CallTimedOut(long callId) implements Command {}

  private record PollWaitEnded(long callId) implements Command {}

  private record RateAllowsNext(long dueNanos) implements Command {}

  /**
   * Limits of one node.
   *
   * @param maxInFlight calls to the provider, and so connections to it
   * @param maxQueued calls that wait until they can be sent
   * @param requestsPerSecond to each of the provider's endpoints; 0 for no limit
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

  private enum Priority {
    URGENT,
    NORMAL,
    SPARE,
    BACKGROUND
  }

  /**
   * The kinds of call, each with its own queue. Each kind has the rate limit of one of the
   * provider's endpoints to itself, with two exceptions: polls share the limit of reads, and a
   * refund also reads its payment twice and lists its refunds.
   */
  private enum Endpoint {
    AUTHORIZATIONS(Priority.URGENT),
    READS(Priority.URGENT),
    SETTLEMENTS(Priority.NORMAL),
    REFUNDS(Priority.BACKGROUND),
    REFUND_LISTS(Priority.BACKGROUND),
    PAYMENT_METHODS(Priority.NORMAL),
    QUERIES(Priority.NORMAL),
    POLLS(Priority.SPARE);

    final Priority priority;

    Endpoint(Priority priority) {
      this.priority = priority;
    }
  }

  private static final class Lane {
    final Priority priority;

    /** The rate limits that apply. A call takes one slot of each. */
    final List<RequestBudget> rates;

    /** Ids of calls, oldest first. */
    final Queue<Long> waiting = new ArrayDeque<>();

    long lastTurn;

    Lane(Priority priority, List<RequestBudget> rates) {
      this.priority = priority;
      this.rates = rates;
    }
  }

  /**
   * The provider call for a request.
   *
   * @param failure makes the outcome from the reason when the provider gave none
   * @param notSent makes the outcome from the reason when the call was not sent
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

  /** These counts outlive a restart, since responses and timers of earlier calls still arrive. */
  private static final class CallCounts {
    long lastId;
    int inFlight;
  }

  private record PendingCall(Call<?> call, Cancellable timer, long arrivalNanos) {}

  private static final String OVERLOADED = "too many payment requests are queued";
  private static final String RESTARTED = "the payment request was interrupted";
  private static final String TIMED_OUT = "the payment provider did not answer in time";
  private static final Duration NOT_SENT_PAUSE = Duration.ofSeconds(1);
  private static final String NO_SPARE_SLOT = "other payment requests go first";

  /**
   * How long a poll may wait for its turn. It is short, because a saga cannot act on a webhook
   * while its poll waits.
   */
  private static final Duration MAX_POLL_WAIT = Duration.ofMillis(500);

  private static final int MAX_QUEUED_POLLS = 256;
  private static final int MAX_URGENT_IN_A_ROW = 3;
  private static final int MAX_TURNS_WITHOUT_BACKGROUND = 20;

  private final PaymentProvider provider;
  private final Limits limits;
  private final RequestBudget budget;
  private final Environment environment;

  /** Calls in flight or waiting whose callers have no reply yet. */
  private final Map<Long, PendingCall> pending = new HashMap<>();

  private final Map<Endpoint, Lane> lanes = new EnumMap<>(Endpoint.class);
  private final CallCounts calls;
  private long turns;
  private int urgentInARow;
  private OptionalLong timerDueNanos = OptionalLong.empty();

  private PaymentActor(
      ActorContext<Command> context,
      PaymentProvider provider,
      Limits limits,
      RequestBudget budget,
      Environment environment,
      CallCounts calls) {
    super(context);
    this.calls = calls;
    this.provider = provider;
    this.limits = limits;
    this.budget = budget;
    this.environment = environment;
    Supplier<RequestBudget> newRate =
        () -> new RequestBudget(limits.requestsPerSecond(), environment::nanoTime);
    var reads = newRate.get();
    var refundLists = newRate.get();
    for (var endpoint : Endpoint.values()) {
      var rates =
          switch (endpoint) {
            case READS, POLLS -> List.of(reads);
            case REFUNDS -> List.of(reads, reads, refundLists);
            case REFUND_LISTS -> List.of(refundLists);
            case AUTHORIZATIONS, SETTLEMENTS, PAYMENT_METHODS, QUERIES -> List.of(newRate.get());
          };
      lanes.put(endpoint, new Lane(endpoint.priority, rates));
    }
  }

  public static Behavior<Request> create(PaymentProvider provider) {
    return create(provider, Limits.DEFAULT);
  }

  public static Behavior<Request> create(PaymentProvider provider, Limits limits) {
    return create(provider, limits, RequestBudget.unlimited(), Environment.system());
  }

  /**
   * @param budget for all endpoints together; the provider's client must use the same
   */
  public static Behavior<Request> create(
      PaymentProvider provider, Limits limits, RequestBudget budget, Environment environment) {
    var calls = new CallCounts();
    return Behaviors.<Command>setup(
            context -> new PaymentActor(context, provider, limits, budget, environment, calls))
        .narrow();
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Request.class, request -> onCall(toCall(request)))
        .onMessage(ProviderResponded.class, this::onProviderResponded)
        .onMessage(CallTimedOut.class, this::onCallTimedOut)
        .onMessage(PollWaitEnded.class, this::onPollWaitEnded)
        .onMessage(RateAllowsNext.class, this::onRateAllowsNext)
        .onSignal(PreRestart.class, restart -> onRestart())
        .build();
  }

  /** Tells all callers that their outcome is unknown, so that they need not wait to try again. */
  private Behavior<Command> onRestart() {
    pending.values().forEach(each -> each.call().fail(RESTARTED));
    lanes.values().forEach(lane -> lane.waiting.clear());
    reportAuthorizationWait();
    return this;
  }

  private Behavior<Command> onCall(Call<?> call) {
    var lane = laneOf(call);
    if (isQueueFull(call.endpoint(), lane) && !(lane.waiting.isEmpty() && canSend(lane))) {
      call.failNotSent(OVERLOADED);
      return this;
    }
    long id = ++calls.lastId;
    var self = getContext().getSelf();
    var timer = getContext().scheduleOnce(call.timeout(), self, new CallTimedOut(id));
    pending.put(id, new PendingCall(call, timer, environment.nanoTime()));
    lane.waiting.add(id);
    sendWaiting();
    if (lane.priority == Priority.SPARE && !lane.waiting.isEmpty()) {
      // The slots that a refund has taken before do not count against it.
      var wait = MAX_POLL_WAIT.plusNanos(Math.max(0, waitNanos(lane)));
      getContext().scheduleOnce(wait, self, new PollWaitEnded(id));
    }
    return this;
  }

  /** Half of the queue is kept for calls that move money. Polls take none of it. */
  private boolean isQueueFull(Endpoint endpoint, Lane lane) {
    int waiting = 0;
    for (var each : lanes.values()) {
      waiting += each.priority == Priority.SPARE ? 0 : each.waiting.size();
    }
    return switch (endpoint) {
      case AUTHORIZATIONS, SETTLEMENTS, REFUNDS -> waiting >= limits.maxQueued();
      case READS, QUERIES, REFUND_LISTS, PAYMENT_METHODS -> waiting >= limits.maxQueued() / 2;
      case POLLS -> lane.waiting.size() >= MAX_QUEUED_POLLS;
    };
  }

  private Lane laneOf(Call<?> call) {
    return requireNonNull(lanes.get(call.endpoint()));
  }

  private boolean canSend(Lane lane) {
    return hasConnection(lane) && waitNanos(lane) <= 0;
  }

  /**
   * Whether a connection is free for this lane. Polls get at most half, so that slow polls cannot
   * use up the connections.
   */
  private boolean hasConnection(Lane lane) {
    int max = limits.maxInFlight();
    return calls.inFlight < (lane.priority == Priority.SPARE ? Math.ceilDiv(max, 2) : max);
  }

  private long waitNanos(Lane lane) {
    long nanos = budget.waitNanos(lane.priority != Priority.BACKGROUND || isOverdue(lane));
    for (var rate : lane.rates) {
      nanos = Math.max(nanos, rate.waitNanos(false));
    }
    return nanos;
  }

  private boolean isOverdue(Lane lane) {
    return lane.priority == Priority.BACKGROUND
        && turns - lane.lastTurn >= MAX_TURNS_WITHOUT_BACKGROUND;
  }

  private void sendWaiting() {
    for (var lane = nextLane(); lane != null; lane = nextLane()) {
      lane.lastTurn = ++turns;
      lane.rates.forEach(RequestBudget::startCall);
      budget.startCall();
      send(lane.waiting.remove());
    }
    // If no connection is free, the next response resumes sending.
    lanes.values().stream()
        .filter(lane -> !lane.waiting.isEmpty() && hasConnection(lane))
        .mapToLong(this::waitNanos)
        .min()
        .ifPresent(this::wakeAfter);
    reportAuthorizationWait();
  }

  private void reportAuthorizationWait() {
    var lane = requireNonNull(lanes.get(Endpoint.AUTHORIZATIONS));
    var oldest = lane.waiting.peek();
    budget.authorizationsWait(
        oldest == null
            ? OptionalLong.empty()
            : OptionalLong.of(requireNonNull(pending.get(oldest)).arrivalNanos()),
        lane.waiting.size(),
        lane.rates.getFirst());
  }

  /** Gives the next turn to a lane; null if none can send now. */
  private @Nullable Lane nextLane() {
    var urgent = readyLane(Priority.URGENT);
    var normal = readyLane(Priority.NORMAL);
    if (urgent != null && (normal == null || urgentInARow < MAX_URGENT_IN_A_ROW)) {
      urgentInARow += normal == null ? 0 : 1;
      return urgent;
    }
    if (normal != null) {
      urgentInARow = 0;
      return normal;
    }
    // The shared endpoint may have become free since the reads were considered.
    boolean readsWait = !requireNonNull(lanes.get(Endpoint.READS)).waiting.isEmpty();
    var poll = readsWait ? null : readyLane(Priority.SPARE);
    return poll != null ? poll : readyLane(Priority.BACKGROUND);
  }

  /**
   * Returns the lane of this priority that can send and has waited longest; null if there is none.
   * The lanes take turns, so that a long queue does not delay the others.
   */
  private @Nullable Lane readyLane(Priority priority) {
    Lane oldest = null;
    for (var lane : lanes.values()) {
      if ((isOverdue(lane) ? Priority.NORMAL : lane.priority) == priority
          && !lane.waiting.isEmpty()
          && canSend(lane)
          && (oldest == null || lane.lastTurn < oldest.lastTurn)) {
        oldest = lane;
      }
    }
    return oldest;
  }

  private void wakeAfter(long waitNanos) {
    long dueNanos = environment.nanoTime() + waitNanos;
    // Timers are not more precise than a millisecond.
    if (timerDueNanos.isEmpty() || timerDueNanos.getAsLong() - dueNanos > 1_000_000) {
      timerDueNanos = OptionalLong.of(dueNanos);
      getContext()
          .scheduleOnce(
              Duration.ofNanos(Math.max(0, waitNanos)),
              getContext().getSelf(),
              new RateAllowsNext(dueNanos));
    }
  }

  private void send(long id) {
    var call = requireNonNull(pending.get(id)).call();
    var response = call.start();
    calls.inFlight++;
    getContext()
        .pipeToSelf(
            response,
            (reply, failure) -> {
              if (failure == null) {
                return new ProviderResponded(id, reply);
              }
              var reason = "the payment provider failed: " + failure.getClass().getSimpleName();
              return new ProviderResponded(id, () -> call.fail(reason));
            });
  }

  private Behavior<Command> onProviderResponded(ProviderResponded response) {
    calls.inFlight--;
    var answered = pending.remove(response.callId());
    if (answered != null) {
      answered.timer().cancel();
      response.reply().run();
    }
    sendWaiting();
    return this;
  }

  private Behavior<Command> onRateAllowsNext(RateAllowsNext timer) {
    if (timerDueNanos.equals(OptionalLong.of(timer.dueNanos()))) {
      timerDueNanos = OptionalLong.empty();
      sendWaiting();
    }
    return this;
  }

  private Behavior<Command> onPollWaitEnded(PollWaitEnded ended) {
    var poll = pending.get(ended.callId());
    if (poll != null && laneOf(poll.call()).waiting.remove(ended.callId())) {
      pending.remove(ended.callId());
      poll.timer().cancel();
      poll.call().failNotSent(NO_SPARE_SLOT);
    }
    return this;
  }

  private Behavior<Command> onCallTimedOut(CallTimedOut timeout) {
    var late = pending.remove(timeout.callId());
    if (late == null) {
      return this;
    }
    if (laneOf(late.call()).waiting.remove(timeout.callId())) {
      late.call().failNotSent(TIMED_OUT);
      reportAuthorizationWait();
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
              reason -> new NotSent(environment.jitter(NOT_SENT_PAUSE)));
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
              Endpoint.REFUNDS,
              r.timeout(),
              r.replyTo(),
              () -> provider.refund(r.paymentId(), r.bookingId(), r.amountMinor(), r.sequence()),
              OutcomeUnknown::new);
      case Poll r ->
          new Call<>(
              Endpoint.POLLS,
              r.timeout(),
              r.replyTo(),
              () -> provider.poll(r.paymentId()),
              LookupFailed::new);
      case Find r ->
          new Call<>(
              Endpoint.READS,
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
      case ListReversals r ->
          new Call<>(
              r.query().kind() == Reversal.Kind.REFUND ? Endpoint.REFUND_LISTS : Endpoint.QUERIES,
              r.timeout(),
              r.replyTo(),
              () -> provider.reversals(r.query()),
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
