package dev.usher.booking;

import dev.usher.booking.SagaStep.StepKind;
import dev.usher.payment.PaymentProvider.CardUse;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A node whose sagas run in a simulation: does what {@link BookingSaga} does, with the real {@link
 * SagaFlow}. An observer can make it crash at any step.
 */
final class SimulatedBookingNode {
  /** Whether something fails before a step, or after it and before its result is known. */
  enum When {
    BEFORE,
    AFTER
  }

  /** Called at every step; may crash the node. */
  interface StepObserver {
    void at(SimulatedBookingNode node, StepKind step, When when);
  }

  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);

  private final SimulatedBookingSystem system;
  private final StepObserver observer;
  private final Set<String> running = new HashSet<>();
  private boolean alive = true;
  private long pausedUntilMs;

  SimulatedBookingNode(SimulatedBookingSystem system, StepObserver observer) {
    this.system = system;
    this.observer = observer;
  }

  void crash() {
    alive = false;
  }

  /** Stops the node between two instructions, as a suspended process is. */
  void pause(Duration time) {
    pausedUntilMs = system.clock.nowMs() + time.toMillis();
  }

  private void whenAwake(Runnable action) {
    long leftMs = pausedUntilMs - system.clock.nowMs();
    if (leftMs > 0) {
      system.clock.after(Duration.ofMillis(leftMs), action);
    } else {
      action.run();
    }
  }

  boolean isAlive() {
    return alive;
  }

  boolean runs(String bookingId) {
    return alive && running.contains(bookingId);
  }

  /** Starts a saga. The caller gets the result only if the node is alive at its end. */
  void book(BookingOrder order, CardUse cardUse, Consumer<BookingCoordinator.Result> caller) {
    running.add(order.bookingId());
    new Run(caller, false).enter(system.flow.check(order, true, cardUse, CHECK_TIMEOUT));
  }

  /** Continues a saved saga. */
  void resume(String bookingId) {
    running.add(bookingId);
    system
        .store
        .load(bookingId)
        .thenAccept(
            loaded ->
                loaded
                    .filter(saga -> !saga.declined())
                    .ifPresentOrElse(
                        saga ->
                            new Run(result -> {}, true).enter(system.flow.resume(saga.intent())),
                        () -> running.remove(bookingId)));
  }

  private final class Run {
    private final Consumer<BookingCoordinator.Result> caller;
    private boolean saved;
    private long activeSinceMs = system.clock.nowMs();

    Run(Consumer<BookingCoordinator.Result> caller, boolean saved) {
      this.caller = caller;
      this.saved = saved;
    }

    void enter(SagaStep step) {
      if (step.awaitsBuyer()) {
        activeSinceMs = system.clock.nowMs() + step.pause().toMillis();
      }
      boolean isOverdue =
          system.clock.nowMs() - activeSinceMs
              > system.flow.settings().maxActiveDuration().toMillis();
      if (isOverdue && !step.isLast()) {
        enter(SagaStep.last(StepKind.SUSPEND, step.order(), step.interim()));
      } else if (alive) {
        system.clock.after(step.pause(), () -> execute(step));
      }
    }

    private void execute(SagaStep step) {
      if (!alive) {
        return;
      }
      observer.at(SimulatedBookingNode.this, step.kind(), When.BEFORE);
      if (!alive) {
        return;
      }
      if (step.isLast()) {
        whenAwake(() -> complete(step));
      } else {
        whenAwake(() -> step.action().run(false).thenAccept(next -> onCompleted(step, next)));
      }
    }

    private void onCompleted(SagaStep step, SagaStep next) {
      if (!alive) {
        return;
      }
      observer.at(SimulatedBookingNode.this, step.kind(), When.AFTER);
      saved |= step.usesJournal();
      whenAwake(() -> enter(next));
    }

    private void complete(SagaStep last) {
      running.remove(last.order().bookingId());
      if (last.kind() == StepKind.END && saved) {
        system.flow.forget(last.order());
      }
      observer.at(SimulatedBookingNode.this, last.kind(), When.AFTER);
      if (alive) {
        caller.accept(last.interim());
      }
    }
  }
}
