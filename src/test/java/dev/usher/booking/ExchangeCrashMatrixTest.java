package dev.usher.booking;

import static dev.usher.booking.BookingFixture.EVENT;
import static dev.usher.booking.BookingFixture.OTHER_GROUPS_EVENT;
import static dev.usher.booking.BookingFixture.PRICE;
import static dev.usher.booking.BookingFixture.TIMEOUT;
import static dev.usher.booking.BookingFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.audit.PaymentReconciliation;
import dev.usher.booking.exchange.ExchangeOrder;
import dev.usher.booking.exchange.ExchangeSaga;
import dev.usher.booking.exchange.HeldProposals;
import dev.usher.booking.exchange.TestExchanges;
import dev.usher.booking.recovery.ExchangeRecovery;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.booking.tender.TicketTender;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.SeatCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Ann has paid two tickets by card, and exchanges them for three in another seat group. A node
 * stops after some steps. Its next proposal is lost, or arrives when everything else is over.
 */
class ExchangeCrashMatrixTest {
  private static final BookingRef OLD = BookingRefs.of(EVENT, ResourceIds.bookingId("ann", "r1"));
  private static final BookingRef NEW = BookingRefs.of(OTHER_GROUPS_EVENT, "new");
  private static final ExchangeOrder ORDER =
      TestExchanges.order(OLD, List.of(), NEW, List.of("a-1", "a-2", "a-3"));

  // The proposals of each plot, in order.
  private static final List<String> EXCHANGE =
      List.of("exchange.lock", "sell_tickets", "exchange.end_lock");
  private static final List<String> REFUSED_SALE =
      List.of("exchange.lock", "sell_tickets", "fence", "exchange.end_lock");
  private static final List<String> HAND_BACK =
      List.of("exchange.end_lock", "exchange.accept_hand_back", "exchange.record_hand_back");

  @RegisterExtension static final BookingFixtureExtension fixtures = new BookingFixtureExtension();

  private final BookingFixture fixture = fixtures.open().buyer("ann").buyer("bob");
  private final HeldProposals stopping = new HeldProposals(fixture.seats);
  private final ExchangeSaga stoppingNode = new ExchangeSaga(stopping.seats, TIMEOUT);
  private final ExchangeSaga otherNode = new ExchangeSaga(fixture.seats, TIMEOUT);
  @TempDir private Path directory;

  @BeforeEach
  void book() {
    BookingTestData.openSale(fixture.seats, OTHER_GROUPS_EVENT);
    fixture.node().book(BookingFixture.order("ann", "r1", "a-1", "a-2"));
  }

  static Stream<Arguments> stops() {
    return IntStream.rangeClosed(0, 3)
        .boxed()
        .flatMap(steps -> Stream.of(Arguments.of(steps, false), Arguments.of(steps, true)));
  }

  @ParameterizedTest
  @MethodSource("stops")
  void row27ARepeatedCallMakesTheExchangeOnce(int steps, boolean wakesUp) {
    stoppingNode.run(ORDER);
    stopAfter(steps, EXCHANGE);

    await(otherNode.run(ORDER));
    wake(wakesUp);

    assertExchanged();
  }

  @ParameterizedTest
  @MethodSource("stops")
  void row28RecoveryEndsALockAsItsSaleHasEnded(int steps, boolean wakesUp) {
    stoppingNode.run(ORDER);
    stopAfter(steps, EXCHANGE);

    recover();
    wake(wakesUp);

    // A node that stopped before its first step makes the whole exchange when it wakes up.
    if (steps >= 2 || (steps == 0 && wakesUp)) {
      assertExchanged();
    } else {
      assertNotExchanged();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void row28ARefusedSaleLeavesTheOldTicketsValid(int steps) {
    fixture
        .node()
        .book(BookingFixture.at(OTHER_GROUPS_EVENT, BookingFixture.order("bob", "r1", "a-3")));
    stoppingNode.run(ORDER);
    stopAfter(steps, REFUSED_SALE);

    recover();

    assertNotExchanged();
    assertThat(otherNode.run(ORDER)).isCompletedExceptionally();
    assertNotExchanged();
  }

  @ParameterizedTest
  @MethodSource("stops")
  void row29ValueIsHandedBackOnce(int steps, boolean wakesUp) {
    await(otherNode.run(ORDER));
    returnNewTickets();
    new TicketTender(new SeatSteps(stopping.seats, TIMEOUT)).refund(booking(NEW));
    stopAfter(steps, HAND_BACK);

    settle(NEW);
    settle(OLD);
    wake(wakesUp);

    assertRefunded();
  }

  @Test
  void row29ARefundOvertakesTheEndOfTheLock() {
    stoppingNode.run(ORDER);
    stopAfter(2, EXCHANGE);
    returnNewTickets();

    settle(NEW);

    assertRefunded();
  }

  @Test
  void aLockIsLeftAloneForAMinuteOfLogTime() {
    stoppingNode.run(ORDER);
    stopAfter(1, EXCHANGE);
    var recovery = new ExchangeRecovery(fixture.seats);
    Supplier<ExchangeRecovery.Item> lock = () -> await(recovery.find(Set.of())).getFirst();

    assertThat(recovery.grace(lock.get())).isEqualTo(Duration.ofSeconds(60));
    fixture.seatLog.advanceTime(Duration.ofSeconds(45));
    fixture.hold("bob", "h1", "a-3");
    assertThat(recovery.grace(lock.get())).isEqualTo(Duration.ofSeconds(15));
    fixture.seatLog.advanceTime(Duration.ofSeconds(16));
    fixture.hold("bob", "h2", "a-4");
    assertThat(recovery.grace(lock.get())).isZero();
    assertThat(await(recovery.find(Set.of(recovery.key(lock.get()))))).isEmpty();
  }

  /** Fails unless the node has made the plot's first steps, and waits at its next one. */
  private void stopAfter(int steps, List<String> plot) {
    for (var step : plot.subList(0, steps)) {
      assertThat(stopping.kinds()).containsExactly(step);
      stopping.deliver(0);
    }
    assertThat(stopping.kinds()).isEqualTo(plot.stream().skip(steps).limit(1).toList());
    assertAddsUp();
  }

  private void wake(boolean wakesUp) {
    if (wakesUp) {
      stopping.deliverAll();
    }
  }

  private void recover() {
    var recovery = new ExchangeRecovery(fixture.seats);
    await(recovery.find(Set.of())).forEach(lock -> await(recovery.complete(lock)));
    assertThat(await(recovery.find(Set.of()))).isEmpty();
  }

  private void returnNewTickets() {
    var command = SeatCommand.newBuilder();
    command
        .getReturnTicketsBuilder()
        .setEventId(NEW.getEventId())
        .setBookingId(NEW.getBookingId())
        .setUserId("ann");
    BookingTestData.propose(fixture.seats, "return", command.build());
  }

  private void settle(BookingRef ref) {
    assertThat(await(fixture.settlements.settle(booking(ref)))).isPresent();
  }

  private BookingRecord booking(BookingRef ref) {
    return await(
            fixture
                .seats
                .groupOf(ref.getEventId())
                .readStale(view -> view.booking(ref.getEventId(), ref.getBookingId())))
        .orElse(BookingRecord.getDefaultInstance());
  }

  private long cashTaken() {
    return await(
            fixture
                .seats
                .groupOf(OTHER_GROUPS_EVENT)
                .readStale(view -> view.counter().shift("main", 1)))
        .getCashInMinor();
  }

  private void assertExchanged() {
    assertThat(booking(OLD).getState()).isEqualTo(State.STATE_CANCELLED);
    assertThat(booking(OLD).getRefundsList()).isEmpty();
    assertThat(booking(NEW).getState()).isEqualTo(State.STATE_CONFIRMED);
    assertThat(cashTaken()).isEqualTo(PRICE);
    assertAddsUp();
  }

  private void assertNotExchanged() {
    assertThat(booking(OLD).getState()).isEqualTo(State.STATE_CONFIRMED);
    assertThat(booking(OLD).getExchangesList()).isEmpty();
    assertThat(booking(NEW).getLinesList()).isEmpty();
    assertThat(cashTaken()).isZero();
    assertAddsUp();
  }

  private void assertRefunded() {
    assertThat(fixture.fakeProvider.payments().getFirst().refundedMinor()).isEqualTo(2 * PRICE);
    assertThat(fixture.fakeProvider.count(FakePaymentProvider.ProviderOperation.REFUND)).isOne();
    assertThat(booking(OLD).getExchanges(0).getHandedBackMinor()).isEqualTo(2 * PRICE);
    assertThat(booking(NEW).getRefundPending()).isFalse();
    assertThat(booking(NEW).getRefundedMinor()).isEqualTo(2 * PRICE);
    assertAddsUp();
  }

  private void assertAddsUp() {
    var reconciliation =
        new PaymentReconciliation(
            fixture.backend, fixture.pendingSagas, fixture.orphans, directory);
    assertThat(await(reconciliation.run(false, 0, () -> false)).differences()).isEmpty();
  }
}
