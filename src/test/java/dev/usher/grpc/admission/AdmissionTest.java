package dev.usher.grpc.admission;

import static dev.usher.grpc.admission.Admission.LineName.ARRIVAL;
import static dev.usher.grpc.admission.Admission.LineName.ENTRY;
import static dev.usher.grpc.admission.Admission.LineName.PASSWORD;
import static dev.usher.grpc.admission.Admission.LineName.PAYMENT;
import static org.assertj.core.api.Assertions.assertThat;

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
    var running = fill(PASSWORD, Admission.PASSWORD_CALLS_PER_THREAD);
    visits.numberOf(address("early"));
    var late = enter(PASSWORD, "late");
    var early = enter(PASSWORD, "early");

    end(running.getFirst());

    assertThat(early.getNow(null)).isInstanceOf(Admitted.class);
    assertThat(late).isNotDone();
    end(early);
    assertThat(late.getNow(null)).isInstanceOf(Admitted.class);
  }

  @Test
  void aCallThatWaitedTooLongNeverStartsAndItsRepetitionKeepsThePlace() {
    var running = fill(PASSWORD, Admission.PASSWORD_CALLS_PER_THREAD);
    var first =
        admission.enter(
            PASSWORD, address("first"), PATIENCE.multipliedBy(5), new CompletableFuture<>());
    var second = enter(PASSWORD, "second");
    pass(PATIENCE.plusMillis(1));
    assertThat(second.getNow(null)).isEqualTo(new StillWaiting(2));

    var third = enter(PASSWORD, "third");
    var repeated = enter(PASSWORD, "second");
    end(running.get(0));
    end(running.get(1));

    assertThat(first.toCompletableFuture()).isDone();
    assertThat(repeated.getNow(null)).isInstanceOf(Admitted.class);
    assertThat(third).isNotDone();
  }

  @Test
  void buyersWaitAsLongAsTheOldestHoldAndTheOldestPayment() {
    fill(PAYMENT, PROVIDER_RATE);
    fill(ENTRY, CORES);
    fill(PASSWORD, Admission.PASSWORD_CALLS_PER_THREAD);
    fill(ARRIVAL, 1);
    List.of(PASSWORD, ARRIVAL).forEach(line -> waitLong(line, "newcomer"));
    IntStream.range(0, 40).forEach(n -> waitLong(ARRIVAL, "newcomer " + n));
    visits.numberOf(address("early"));
    pass(Duration.ofMillis(100));
    assertThat(admission.buyersWait()).isZero();

    waitLong(PAYMENT, "payer");
    pass(Duration.ofMillis(300));
    waitLong(PAYMENT, "early");
    waitLong(ENTRY, "chooser");
    pass(Duration.ofMillis(500));

    assertThat(admission.buyersWait()).hasMillis(800 + 500);
  }

  @Test
  void thoseWhoHaveJustArrivedGetOneCallAtATimeWhileBuyersWait() {
    var arrivals = fill(ARRIVAL, CORES * Admission.ARRIVAL_CALLS_PER_CORE);
    var choosing = fill(ENTRY, ENTRY_CALLS);
    var chooser = enter(ENTRY, "chooser");
    var next = enter(ARRIVAL, "next");
    var last = enter(ARRIVAL, "last");

    arrivals.forEach(AdmissionTest::end);
    assertThat(next).isDone();
    assertThat(last).isNotDone();

    end(choosing.getFirst());
    assertThat(chooser).isDone();
    assertThat(last).as("there is room again").isDone();
  }

  @Test
  void thoseWithATurnStartInTheOrderOfTheirTurns() {
    var running = fill(ENTRY, ENTRY_CALLS);
    List.of("entered first", "entered last").forEach(name -> visits.numberOf(address(name)));
    // The third is a reload.
    List.of("entered last", "entered first", "entered last")
        .forEach(name -> visits.hasTurn(address(name)));
    var secondTurn = enter(ENTRY, "entered first");
    var firstTurn = enter(ENTRY, "entered last");

    end(running.getFirst());

    assertThat(firstTurn).isDone();
    assertThat(secondTurn).isNotDone();
  }

  @Test
  void paymentsTakeTheRoomOfNewcomersButForAFew() {
    var payments = fill(PAYMENT, PROVIDER_RATE);
    assertThat(enter(PAYMENT, "one more")).isNotDone();
    fill(ENTRY, CORES);
    var newcomer = enter(ENTRY, "newcomer");
    assertThat(newcomer).isNotDone();

    payments.subList(0, 4).forEach(AdmissionTest::end);

    assertThat(newcomer).isDone();
  }

  @Test
  void aNodeThatKeepsUpStartsMoreHoldsUntilOneIsSlow() {
    endQuickly(Admission.QUICK_STREAK);
    var running = fill(ENTRY, CORES * Admission.QUICK_ENTRY_CALLS_PER_CORE);
    var next = enter(ENTRY, "next");
    assertThat(next).isNotDone();

    pass(Admission.QUICK_CALL.plusMillis(1));
    running.subList(ENTRY_CALLS, running.size()).forEach(AdmissionTest::end);
    assertThat(next).isNotDone();

    end(running.getFirst());
    assertThat(next).isDone();
  }

  @Test
  void aFewQuickCallsMakeNoMoreRoom() {
    endQuickly(Admission.QUICK_STREAK - 1);
    fill(ENTRY, ENTRY_CALLS);

    assertThat(enter(ENTRY, "one more")).isNotDone();
  }

  @Test
  void aPaymentEndsTheRoomOfANodeThatKeepsUp() {
    endQuickly(Admission.QUICK_STREAK);
    fill(PAYMENT, 1);
    fill(ENTRY, ENTRY_CALLS - 1);

    assertThat(enter(ENTRY, "one more")).isNotDone();
  }

  @Test
  void newcomersDoNotHoldUpAPayment() {
    fill(ENTRY, ENTRY_CALLS);
    assertThat(enter(ENTRY, "newcomer")).isNotDone();

    assertThat(enter(PAYMENT, "buyer")).isDone();
  }

  @Test
  void staffGoAheadOfEveryVisitor() {
    var running = fill(ENTRY, ENTRY_CALLS);
    var visitor = enter(ENTRY, "visitor");
    visits.staffCalled(address("counter"), "Bearer clerk");
    var counter = enter(ENTRY, "counter");

    end(running.getFirst());

    assertThat(counter).isDone();
    assertThat(visitor).isNotDone();
  }

  @Test
  void anEarlyAddressCannotStayInFront() {
    var running = fill(ENTRY, ENTRY_CALLS).getFirst();
    visits.numberOf(address("greedy"));
    var patient = enter(ENTRY, "patient");

    int overtakes = 0;
    while (!patient.isDone()) {
      var next = enter(ENTRY, "greedy");
      end(running);
      running = next;
      overtakes += next.isDone() ? 1 : 0;
    }

    assertThat(overtakes).isEqualTo(Visits.TURNS);
  }

  @Test
  void callsThatHangGiveUpTheirRoomOnce() {
    var hanging = fill(ENTRY, ENTRY_CALLS);
    pass(Duration.ofSeconds(3));
    hanging.forEach(AdmissionTest::end);

    fill(ENTRY, ENTRY_CALLS);
    assertThat(enter(ENTRY, "one more")).isNotDone();
  }

  @Test
  void aFullLineAnswersItsLastAtOnce() {
    fill(ENTRY, ENTRY_CALLS);
    visits.numberOf(address("early"));
    var waiting = IntStream.range(0, Line.MAX_WAITING).mapToObj(n -> enter(ENTRY, "w" + n));
    var last = waiting.toList().getLast();
    var full = new StillWaiting(Line.MAX_WAITING + 1);

    assertThat(enter(ENTRY, "late").getNow(null)).isEqualTo(full);
    assertThat(last).isNotDone();
    assertThat(enter(ENTRY, "early")).isNotDone();
    assertThat(last.getNow(null)).isEqualTo(full);
  }

  @Test
  void aRushLastsWhileCallsWait() {
    var running = fill(PASSWORD, Admission.PASSWORD_CALLS_PER_THREAD);
    assertThat(admission.isRush()).isFalse();

    assertThat(enter(PASSWORD, "waiting")).isNotDone();
    end(running.getFirst());
    assertThat(admission.isRush()).isTrue();

    pass(Admission.CALM_AFTER);
    assertThat(admission.isRush()).isFalse();
  }

  private void endQuickly(int entryCalls) {
    IntStream.range(0, entryCalls).forEach(n -> end(enter(ENTRY, "quick " + n)));
  }

  private List<CompletableFuture<Answer>> fill(Admission.LineName line, int calls) {
    var running = IntStream.range(0, calls).mapToObj(n -> enter(line, "running " + n)).toList();
    assertThat(running).allMatch(call -> call.getNow(null) instanceof Admitted);
    return running;
  }

  private CompletableFuture<Answer> enter(Admission.LineName line, String caller) {
    return admission
        .enter(line, address(caller), PATIENCE, new CompletableFuture<>())
        .toCompletableFuture();
  }

  private void waitLong(Admission.LineName line, String caller) {
    var unused =
        admission.enter(line, address(caller), Duration.ofHours(1), new CompletableFuture<>());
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
