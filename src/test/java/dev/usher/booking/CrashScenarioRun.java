package dev.usher.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.BookingCoordinator.Booked;
import dev.usher.booking.BookingCoordinator.Refused;
import dev.usher.booking.BookingCoordinator.Result;
import dev.usher.booking.CrashScenario.FailingPart;
import dev.usher.booking.CrashScenario.Plot;
import dev.usher.booking.SimulatedBookingNode.When;
import dev.usher.payment.PaymentProvider.PaymentState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Runs one {@link CrashScenario} with one seed and checks the result. */
final class CrashScenarioRun {
  private static final Duration HOLD = Duration.ofMinutes(2);

  /** When a client asks again. */
  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(10);

  private final CrashScenario scenario;
  private final Duration outage;
  private final SimulatedBookingSystem system;
  private final List<SimulatedBookingNode> nodes = new ArrayList<>();
  private final List<String> trace = new ArrayList<>();
  private boolean hasFailed;
  private boolean isReinstalling;
  private SagaStep.@Nullable StepKind reinstalledAt;
  private boolean isPrepared;

  CrashScenarioRun(CrashScenario scenario, long seed) {
    this(scenario, seed, Duration.ofSeconds(30));
  }

  /**
   * @param outage how long a provider that fails is down
   */
  CrashScenarioRun(CrashScenario scenario, long seed, Duration outage) {
    this.scenario = scenario;
    this.outage = outage;
    this.system = new SimulatedBookingSystem(seed);
    for (int i = 0; i < 4; i++) {
      nodes.add(new SimulatedBookingNode(system, this::at));
    }
    system.clock.every(Duration.ofSeconds(1), this::resumeSagas);
  }

  /** Restores all replicated state from a snapshot at every new step (row 19). */
  CrashScenarioRun reinstalling() {
    isReinstalling = true;
    return this;
  }

  /** Whether the scenario's step was reached, so that the failure happened. */
  boolean hasFailed() {
    return hasFailed;
  }

  List<String> trace() {
    return List.copyOf(trace);
  }

  private void at(SimulatedBookingNode node, SagaStep.StepKind step, When when) {
    if (when == When.AFTER && scenario.failingPart() == FailingPart.COORDINATOR && !isPrepared) {
      prepare(node, step);
    }
    trace.add(system.clock.nowMs() + " node-" + nodes.indexOf(node) + " " + step + " " + when);
    if (isReinstalling && step != reinstalledAt) {
      reinstalledAt = step;
      system.seatReplica.reinstall();
      system.directoryReplica.reinstall();
    }
    if (hasFailed || step != scenario.step() || when != scenario.when()) {
      return;
    }
    hasFailed = true;
    switch (scenario.failingPart()) {
      case COORDINATOR -> node.crash();
      case SEAT_LEADER -> system.seatReplica.crashLeader();
      case FOLLOWER -> {
        system.seatReplica.crashFollower();
        system.directoryReplica.crashFollower();
      }
      case PROVIDER -> system.payments.goDown(outage);
    }
  }

  /** Some steps occur only after a crash: makes the node crash at an earlier step first. */
  private void prepare(SimulatedBookingNode node, SagaStep.StepKind step) {
    var before =
        switch (scenario.step()) {
          case RECHECK, QUERY -> SagaStep.StepKind.SAVE;
          case CHECK,
              LOAD,
              SAVE,
              AUTHORIZE,
              KEEP_HOLD,
              RESTORE_HOLD,
              AWAIT_BUYER,
              STOP_WAITING,
              DECLINE,
              COMMIT,
              CAPTURE,
              VOID,
              END,
              SUSPEND ->
              null;
        };
    if (step == before) {
      isPrepared = true;
      node.crash();
    }
  }

  private void resumeSagas() {
    var alive = nodes.stream().filter(SimulatedBookingNode::isAlive).toList();
    for (var bookingId : system.pendingBookingIds()) {
      if (alive.stream().noneMatch(node -> node.runs(bookingId))) {
        alive.get(system.clock.random().nextInt(alive.size())).resume(bookingId);
      }
    }
  }

  void play() {
    var order =
        switch (scenario.plot()) {
          case HELD, ABANDONED -> held();
          case PLAIN, GONE, RIVAL, DECLINED, AUTHENTICATED, TWICE -> order("ann", card(), "a-1");
        };
    ask(0, order);
    if (scenario.plot() != Plot.GONE) {
      system.clock.after(CLIENT_TIMEOUT, () -> askAgain(order));
    }
    switch (scenario.plot()) {
      case RIVAL -> ask(1, order("bob", "pm-bob", "a-1"));
      case TWICE -> ask(1, order);
      case AUTHENTICATED ->
          system.clock.after(Duration.ofSeconds(45), () -> system.fakeProvider.authenticate(true));
      case HELD -> {
        var rival = order("bob", "pm-bob", "a-1");
        system.clock.after(HOLD.multipliedBy(2), () -> ask(1, rival));
        system.clock.after(HOLD.multipliedBy(3), () -> system.fakeProvider.authenticate(true));
      }
      case PLAIN, GONE, DECLINED, ABANDONED -> {}
    }
    // A buyer who has to authenticate gets 15 minutes more from a node that takes over.
    boolean waitsForBuyer = card().equals(FakePaymentProvider.THREE_D_SECURE_CARD);
    system.clock.run(outage.plusMinutes(waitsForBuyer ? 35 : 5));

    var report = system.audit();
    assertThat(report.differences()).as("%s%n%s", scenario, trace).isEmpty();
    assertThat(report.pendingSettlements()).as("pending settlements after %s", scenario).isZero();
    assertThat(report.pendingSagas()).as("pending sagas after %s", scenario).isZero();
    assertThat(system.fakeProvider.count(PaymentState.AUTHORIZED)).isZero();
    checkResult(order);
  }

  private String card() {
    return switch (scenario.plot()) {
      case DECLINED -> FakePaymentProvider.DECLINED_CARD;
      case AUTHENTICATED, ABANDONED, HELD -> FakePaymentProvider.THREE_D_SECURE_CARD;
      case PLAIN, GONE, RIVAL, TWICE -> "pm-ann";
    };
  }

  /** The result is the expected one, and a repetition gets the same (G7). */
  private void checkResult(BookingOrder order) {
    Optional<Result> result = resultOf(order);
    assertThat(result).isPresent();
    assertThat(resultOf(order)).isEqualTo(result);
    switch (scenario.plot()) {
      case PLAIN, TWICE, AUTHENTICATED -> assertThat(stateOf(result.get())).isEqualTo("CONFIRMED");
      case GONE -> assertThat(stateOf(result.get())).isIn("CONFIRMED", voided());
      case HELD ->
          assertThat(stateOf(result.get()))
              .isEqualTo(paymentsOf(order) == 0 ? "HOLD_EXPIRED" : "CONFIRMED");
      case RIVAL ->
          assertThat(stateOf(result.get()))
              .isIn("CONFIRMED", "SEAT_UNAVAILABLE", "HOLD_EXPIRED", voided());
      case DECLINED, ABANDONED -> {
        assertThat(stateOf(result.get())).isEqualTo("PAYMENT_DECLINED");
        assertThat(bookings(order)).as("G5").isZero();
      }
    }
    assertThat(paymentsOf(order)).as("G4").isLessThanOrEqualTo(1);
  }

  /**
   * Row 5: if the coordinator dies between authorization and commit, and nobody asks again or the
   * seats are taken by then, recovery voids the authorization.
   */
  private String voided() {
    return scenario.failingPart() == FailingPart.COORDINATOR ? "BOOKING_FENCED" : "CONFIRMED";
  }

  private long paymentsOf(BookingOrder order) {
    return system.fakeProvider.payments().stream()
        .filter(payment -> payment.bookingId().equals(order.bookingId()))
        .count();
  }

  private long bookings(BookingOrder order) {
    return system
        .seatLog
        .readStale(view -> view.booking(order.eventId(), order.bookingId()))
        .toCompletableFuture()
        .join()
        .stream()
        .count();
  }

  private Optional<Result> resultOf(BookingOrder order) {
    var results = new ArrayList<Result>();
    var node = new SimulatedBookingNode(system, (same, step, when) -> {});
    nodes.add(node);
    node.book(order, results::add);
    system.clock.run(Duration.ofSeconds(30));
    // No request got as far as the payment (row 1), so this is a new one.
    if (results.isEmpty()) {
      system.fakeProvider.authenticate(scenario.plot() == Plot.AUTHENTICATED);
      system.clock.run(Duration.ofMinutes(1));
    }
    return results.stream().findFirst();
  }

  /** The client asks another node that is alive. */
  private void askAgain(BookingOrder order) {
    nodes.stream()
        .skip(1)
        .filter(SimulatedBookingNode::isAlive)
        .findFirst()
        .orElseThrow()
        .book(order, result -> {});
  }

  private void ask(int node, BookingOrder order) {
    system.clock.soon(() -> nodes.get(node).book(order, result -> {}));
  }

  private static String stateOf(Result result) {
    return switch (result) {
      case Booked(var booking) -> booking.getState().name().replace("STATE_", "");
      case Refused(var refusal) -> refusal.getReason();
      case Result other -> other.toString();
    };
  }

  private BookingOrder held() {
    system.hold("ann", "h1", HOLD);
    return paying("ann", card(), List.of(), "h1");
  }

  private static BookingOrder order(String name, String card, String seatId) {
    return paying(name, card, List.of(seatId), "");
  }

  private static BookingOrder paying(
      String name, String card, List<String> seatIds, String holdId) {
    return new BookingOrder(
        name,
        ResourceIds.bookingId(name, "r1"),
        BookingTestData.EVENT,
        seatIds,
        holdId,
        card,
        OptionalLong.empty(),
        "");
  }
}
