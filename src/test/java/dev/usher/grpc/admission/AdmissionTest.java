package dev.usher.grpc.admission;

import static dev.usher.api.policy.v1.Policy.Line.LINE_ENTRY;
import static dev.usher.api.policy.v1.Policy.Line.LINE_PASSWORD;
import static dev.usher.api.policy.v1.Policy.Line.LINE_PAYMENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.policy.v1.Policy;
import dev.usher.grpc.admission.Admission.Admitted;
import dev.usher.grpc.admission.Admission.Answer;
import dev.usher.grpc.admission.Admission.StillWaiting;
import dev.usher.grpc.limit.ClientAddress;
import dev.usher.grpc.limit.Visits;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AdmissionTest {
  private static final Duration PATIENCE = Duration.ofSeconds(1);
  private static final int PROVIDER_RATE = 10;
  private static final int CORES = 4;
  private static final int ENTRY_CALLS = CORES * Admission.ENTRY_CALLS_PER_CORE;

  private long nanos;
  private long alarmCount;
  private final TreeMap<Long, Runnable> alarms = new TreeMap<>();
  private final Visits visits = new Visits(() -> nanos);
  private final Admission admission =
      new Admission(CORES, 1, PROVIDER_RATE, visits, this::setAlarm, Runnable::run, () -> nanos);

  @Test
  void waitingCallsStartInTheOrderInWhichTheirVisitsBegan() {
    var running = fill(LINE_PASSWORD, Admission.PASSWORD_CALLS_PER_THREAD);
    visits.numberOf(address("early"));
    var late = enter(LINE_PASSWORD, "late");
    var early = enter(LINE_PASSWORD, "early");

    end(running.getFirst());

    assertThat(early.getNow(null)).isInstanceOf(Admitted.class);
    assertThat(late).isNotDone();
    end(early);
    assertThat(late.getNow(null)).isInstanceOf(Admitted.class);
  }

  @Test
  void aCallThatWaitedTooLongNeverStartsAndItsRepetitionKeepsThePlace() {
    var running = fill(LINE_PASSWORD, Admission.PASSWORD_CALLS_PER_THREAD);
    var first =
        admission.enter(
            LINE_PASSWORD, address("first"), PATIENCE.multipliedBy(5), new CompletableFuture<>());
    var second = enter(LINE_PASSWORD, "second");
    pass(PATIENCE.plusMillis(1));
    assertThat(second.getNow(null)).isEqualTo(new StillWaiting(2));

    var third = enter(LINE_PASSWORD, "third");
    var repeated = enter(LINE_PASSWORD, "second");
    end(running.get(0));
    end(running.get(1));

    assertThat(first.toCompletableFuture()).isDone();
    assertThat(repeated.getNow(null)).isInstanceOf(Admitted.class);
    assertThat(third).isNotDone();
  }

  @Test
  void paymentsInLineWaitAsLongAsTheProviderNeedsForThem() {
    fill(LINE_PAYMENT, PROVIDER_RATE);
    assertThat(admission.paymentWait()).isZero();

    for (int i = 0; i < 20; i++) {
      assertThat(enter(LINE_PAYMENT, "buyer " + i)).isNotDone();
    }

    assertThat(admission.paymentWait()).hasSeconds(8);
  }

  @Test
  void paymentsTakeTheRoomOfNewcomersButForAFew() {
    var payments = fill(LINE_PAYMENT, PROVIDER_RATE);
    assertThat(enter(LINE_PAYMENT, "one more")).isNotDone();
    fill(LINE_ENTRY, CORES);
    var newcomer = enter(LINE_ENTRY, "newcomer");
    assertThat(newcomer).isNotDone();

    payments.subList(0, 4).forEach(AdmissionTest::end);

    assertThat(newcomer).isDone();
  }

  @Test
  void newcomersDoNotHoldUpAPayment() {
    fill(LINE_ENTRY, ENTRY_CALLS);
    assertThat(enter(LINE_ENTRY, "newcomer")).isNotDone();

    assertThat(enter(LINE_PAYMENT, "buyer")).isDone();
  }

  @Test
  void staffGoAheadOfEveryVisitor() {
    var running = fill(LINE_ENTRY, ENTRY_CALLS);
    var visitor = enter(LINE_ENTRY, "visitor");
    visits.staffCalled(address("counter"));
    var counter = enter(LINE_ENTRY, "counter");

    end(running.getFirst());

    assertThat(counter).isDone();
    assertThat(visitor).isNotDone();
  }

  @Test
  void anEarlyAddressCannotStayInFront() {
    var running = fill(LINE_ENTRY, ENTRY_CALLS).getFirst();
    visits.numberOf(address("greedy"));
    var patient = enter(LINE_ENTRY, "patient");

    int overtakes = 0;
    while (!patient.isDone()) {
      var next = enter(LINE_ENTRY, "greedy");
      end(running);
      running = next;
      overtakes += next.isDone() ? 1 : 0;
    }

    assertThat(overtakes).isEqualTo(Visits.TURNS);
  }

  @Test
  void callsThatHangGiveUpTheirRoomOnce() {
    var hanging = fill(LINE_ENTRY, ENTRY_CALLS);
    pass(Duration.ofSeconds(3));
    hanging.forEach(AdmissionTest::end);

    fill(LINE_ENTRY, ENTRY_CALLS);
    assertThat(enter(LINE_ENTRY, "one more")).isNotDone();
  }

  @Test
  void aFullLineAnswersItsLastAtOnce() {
    fill(LINE_ENTRY, ENTRY_CALLS);
    visits.numberOf(address("early"));
    var waiting = IntStream.range(0, Line.MAX_WAITING).mapToObj(n -> enter(LINE_ENTRY, "w" + n));
    var last = waiting.toList().getLast();
    var full = new StillWaiting(Line.MAX_WAITING + 1);

    assertThat(enter(LINE_ENTRY, "late").getNow(null)).isEqualTo(full);
    assertThat(last).isNotDone();
    assertThat(enter(LINE_ENTRY, "early")).isNotDone();
    assertThat(last.getNow(null)).isEqualTo(full);
  }

  @Test
  void aRushLastsWhileCallsWait() {
    var running = fill(LINE_PASSWORD, Admission.PASSWORD_CALLS_PER_THREAD);
    assertThat(admission.isRush()).isFalse();

    assertThat(enter(LINE_PASSWORD, "waiting")).isNotDone();
    end(running.getFirst());
    assertThat(admission.isRush()).isTrue();

    pass(Admission.CALM_AFTER);
    assertThat(admission.isRush()).isFalse();
  }

  private List<CompletableFuture<Answer>> fill(Policy.Line line, int calls) {
    var running = IntStream.range(0, calls).mapToObj(n -> enter(line, "running " + n)).toList();
    assertThat(running).allMatch(call -> call.getNow(null) instanceof Admitted);
    return running;
  }

  private CompletableFuture<Answer> enter(Policy.Line line, String caller) {
    return admission
        .enter(line, address(caller), PATIENCE, new CompletableFuture<>())
        .toCompletableFuture();
  }

  private static void end(CompletableFuture<Answer> call) {
    ((Admitted) call.getNow(null)).end().run();
  }

  private static ClientAddress address(String name) {
    return new ClientAddress(name, true);
  }

  /** A nanosecond apart, so that each has a key of its own. */
  private Runnable setAlarm(Duration delay, Runnable task) {
    long due = nanos + delay.toNanos() + alarmCount++;
    alarms.put(due, task);
    return () -> alarms.remove(due);
  }

  private void pass(Duration time) {
    nanos += time.toNanos();
    while (!alarms.isEmpty() && alarms.firstKey() <= nanos) {
      alarms.pollFirstEntry().getValue().run();
    }
  }
}
