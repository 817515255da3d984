package dev.usher.booking;

import dev.usher.booking.BookingCoordinator.BookingRequest;
import dev.usher.booking.BookingCoordinator.Refused;
import dev.usher.booking.BookingCoordinator.Result;
import dev.usher.booking.BookingCoordinator.Unavailable;
import dev.usher.booking.BookingOrder.BookingIntent;
import dev.usher.booking.SagaStep.StepKind;
import dev.usher.retry.Backoff;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.trace.TraceContext;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * One booking in progress on this node: executes the steps that {@link SagaFlow} decides on and
 * sends the result to all callers with the same request id. Two nodes may run the same booking at
 * once: every step is idempotent, and the seat log decides.
 */
public final class BookingSaga extends AbstractBehavior<BookingSaga.Command> {
  public sealed interface Command {}

  /**
   * Requests the booking; may be sent by several callers. The reply is the final result, or the
   * interim result of the current step if the buyer must authenticate or the timeout passes.
   *
   * @param timeout until this caller gets a reply; the saga continues afterwards
   */
  record Book(BookingRequest request, Duration timeout, ActorRef<Result> replyTo)
      implements Command {}

  /** Resumes a saga that was saved in the journal. Ignored if this one is already running. */
  record Resume(BookingIntent intent) implements Command {}

  /** The provider reported a change of the payment. */
  record PaymentChanged() implements Command {}

  private record ExecuteStep(SagaStep step) implements Command {}

  private record StepCompleted(SagaStep step, SagaStep next) implements Command {}

  private record CallerTimedOut(ActorRef<Result> caller) implements Command {}

  private record Suspend() implements Command {}

  private record Stop() implements Command {}

  /** A caller's order, and the booking state that it waits for. */
  private record Caller(BookingOrder order, BookingRecord.State waitFor) {
    boolean isAnsweredAt(SagaStep step) {
      return step.isLast()
          || step.kind() == StepKind.AWAIT_BUYER
          || (step.kind() == StepKind.CAPTURE && waitFor == BookingRecord.State.STATE_COMMITTED);
    }
  }

  /**
   * Timeouts of sagas.
   *
   * @param backoff after unknown outcomes
   * @param maxActiveDuration after which a saga is suspended until recovery resumes it, unless it
   *     waits for its buyer
   * @param authenticationPollInterval between queries for the buyer's authentication; the
   *     provider's webhook events trigger a query immediately
   * @param authenticationTimeout how long a buyer may take to authenticate
   */
  public record SagaSettings(
      Backoff backoff,
      Duration maxActiveDuration,
      Duration authenticationPollInterval,
      Duration authenticationTimeout) {
    public static final SagaSettings DEFAULT =
        new SagaSettings(
            new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5)),
            Duration.ofSeconds(60),
            Duration.ofSeconds(20),
            Duration.ofMinutes(15));
  }

  /** Further callers are answered with OVERLOADED. */
  private static final int MAX_CALLERS = 64;

  private final TimerScheduler<Command> timers;
  private final SagaFlow flow;
  private final TraceContext trace;
  private final Consumer<ActorRef<Command>> onEnd;

  /** The callers that wait for the result. */
  private final Map<ActorRef<Result>, Caller> callers = new LinkedHashMap<>();

  private @Nullable SagaStep current;

  /** Whether the current step waits for its pause to end. */
  private boolean pausing;

  /** Whether the journal has this saga. */
  private boolean saved;

  /** Whether the payment changed since the query in flight was sent: its result may be outdated. */
  private boolean paymentChanged;

  private BookingSaga(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      SagaFlow flow,
      TraceContext trace,
      Consumer<ActorRef<Command>> onEnd) {
    super(context);
    this.timers = timers;
    this.flow = flow;
    this.trace = trace;
    this.onEnd = onEnd;
    scheduleSuspend();
  }

  /**
   * @param onEnd called with this actor after the last step. Requests that were sent to it earlier
   *     still get the result
   */
  static Behavior<Command> create(SagaFlow flow, Consumer<ActorRef<Command>> onEnd) {
    // The trace of the call that starts the saga.
    var trace = TraceContext.current();
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(timers -> new BookingSaga(context, timers, flow, trace, onEnd)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Book.class, this::onBook)
        .onMessage(Resume.class, this::onResume)
        .onMessage(StepCompleted.class, this::onStepCompleted)
        .onMessage(ExecuteStep.class, this::onExecuteStep)
        .onMessage(PaymentChanged.class, changed -> onPaymentChanged())
        .onMessage(CallerTimedOut.class, timedOut -> onCallerTimedOut(timedOut.caller()))
        .onMessage(Suspend.class, suspend -> onSuspend())
        .onMessage(Stop.class, stop -> Behaviors.stopped())
        .onSignal(PostStop.class, stopped -> onStopped())
        .build();
  }

  private Behavior<Command> onBook(Book book) {
    var caller = book.replyTo();
    if (callers.size() == MAX_CALLERS) {
      caller.tell(
          new Unavailable(
              "OVERLOADED", "This booking was requested too often at once; try again later."));
      return this;
    }
    var order = BookingOrder.of(book.request());
    callers.put(caller, new Caller(order, book.request().waitFor()));
    if (current == null) {
      enter(flow.check(order, book.request().interactive(), book.timeout()));
    } else {
      replyIfDue(current);
    }
    if (callers.containsKey(caller)) {
      timers.startSingleTimer(caller, new CallerTimedOut(caller), book.timeout());
    }
    return this;
  }

  private Behavior<Command> onResume(Resume resume) {
    if (current == null) {
      saved = true;
      enter(flow.resume(resume.intent()));
    }
    return this;
  }

  /** Compares identity: an earlier step may be equal to this one. */
  @SuppressWarnings("ReferenceEquality")
  private boolean isCurrent(SagaStep step) {
    return step == current;
  }

  private Behavior<Command> onStepCompleted(StepCompleted completed) {
    if (isCurrent(completed.step())) {
      saved |= completed.step().usesJournal();
      enter(completed.next());
    }
    return this;
  }

  private boolean awaitsBuyer() {
    return current != null && current.kind() == StepKind.AWAIT_BUYER;
  }

  private void enter(SagaStep step) {
    boolean awaitedBuyer = awaitsBuyer();
    current = step;
    if (awaitsBuyer() != awaitedBuyer) {
      scheduleSuspend();
    }
    if (step.isLast()) {
      end(step);
      return;
    }
    replyIfDue(step);
    boolean mayHaveAuthenticated = awaitsBuyer() && paymentChanged;
    pausing = !step.pause().isZero() && !mayHaveAuthenticated;
    if (pausing) {
      getContext().scheduleOnce(step.pause(), getContext().getSelf(), new ExecuteStep(step));
    } else {
      execute(step);
    }
  }

  /** Also runs after a failure; the callers then time out. */
  private Behavior<Command> onStopped() {
    onEnd.accept(getContext().getSelf());
    return this;
  }

  private Behavior<Command> onExecuteStep(ExecuteStep due) {
    if (pausing && isCurrent(due.step())) {
      execute(due.step());
    }
    return this;
  }

  private Behavior<Command> onPaymentChanged() {
    if (pausing && current != null && awaitsBuyer()) {
      execute(current);
    } else {
      paymentChanged = true;
    }
    return this;
  }

  private void execute(SagaStep step) {
    pausing = false;
    paymentChanged = false;
    getContext()
        .pipeToSelf(
            trace.step(step.kind().name(), step.order().bookingId(), step.action()),
            (next, failure) -> {
              if (failure != null) {
                throw new IllegalStateException("step " + step.kind() + " must not fail", failure);
              }
              return new StepCompleted(step, next);
            });
  }

  private void end(SagaStep last) {
    // Before the reply, so that a caller who repeats the request then starts a new saga.
    onEnd.accept(getContext().getSelf());
    getContext().getSelf().tell(new Stop());
    replyIfDue(last);
    if (last.kind() == StepKind.END && saved) {
      flow.forget(last.order());
    }
    timers.cancelAll();
  }

  private void scheduleSuspend() {
    timers.startSingleTimer(Suspend.class, new Suspend(), flow.settings().maxActiveDuration());
  }

  /** A saga that waits for its buyer stays: a suspended one would miss the provider's events. */
  private Behavior<Command> onSuspend() {
    if (awaitsBuyer()) {
      scheduleSuspend();
    } else if (current != null) {
      enter(SagaStep.last(StepKind.SUSPEND, current.order(), current.interim()));
    }
    return this;
  }

  private Behavior<Command> onCallerTimedOut(ActorRef<Result> caller) {
    if (current != null) {
      reply(caller, current);
    }
    return this;
  }

  private void replyIfDue(SagaStep step) {
    for (var caller : List.copyOf(callers.entrySet())) {
      if (caller.getValue().isAnsweredAt(step)) {
        reply(caller.getKey(), step);
      }
    }
  }

  /** Replies with the step's interim result if the caller gave the same order. */
  private void reply(ActorRef<Result> caller, SagaStep step) {
    var waiting = callers.remove(caller);
    if (waiting != null) {
      timers.cancel(caller);
      caller.tell(
          waiting.order().equals(step.order())
              ? step.interim()
              : new Refused(BookingRefusals.requestIdReused()));
    }
  }
}
