package dev.usher.booking;

import static dev.usher.booking.BookingFixture.EVENT;
import static dev.usher.booking.BookingFixture.OTHER_GROUPS_EVENT;
import static dev.usher.booking.BookingFixture.PRICE;
import static dev.usher.booking.BookingFixture.TIMEOUT;
import static dev.usher.booking.BookingFixture.await;
import static dev.usher.ticket.BookingName.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.audit.BookingInvariantChecker.Difference;
import dev.usher.booking.audit.BookingInvariantChecker.Promise;
import dev.usher.booking.audit.PaymentReconciliation;
import dev.usher.booking.exchange.HeldProposals;
import dev.usher.booking.order.Basket;
import dev.usher.booking.order.OrderQuote;
import dev.usher.booking.order.OrderSaga;
import dev.usher.booking.recovery.OrderRecovery;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.CancelEvent;
import dev.usher.seats.proto.ExpectedAmount;
import dev.usher.seats.proto.OpenOrder;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.VoucherRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ann orders a seat in each of two groups, with a voucher for one and a half and her card. A node
 * stops after some steps. Its next proposal is lost, or arrives when everything else is over. The
 * steps of the payment are those of {@code CrashMatrixTest}.
 */
class OrderCrashMatrixTest {
  private static final String ID = ResourceIds.bookingId("ann", "r1");
  private static final List<String> EVENTS = List.of(EVENT, OTHER_GROUPS_EVENT);
  private static final long VOUCHER = PRICE * 3 / 2;
  private static final int STEPS_BEFORE_PAYMENT = 3;
  private static final int STEPS = 6;

  @RegisterExtension static final BookingFixtureExtension fixtures = new BookingFixtureExtension();

  private final BookingFixture fixture = fixtures.open().buyer("ann");
  private final HeldProposals stopping = new HeldProposals(fixture.seats);
  private final OrderSaga otherNode = new OrderSaga(fixture.backend.steps());
  private OpenOrder order;
  @TempDir private Path directory;

  @BeforeEach
  void fillBasket() {
    BookingTestData.openSale(fixture.seats, OTHER_GROUPS_EVENT);
    var wanted = OrderTerms.newBuilder();
    for (var eventId : EVENTS) {
      var hold = BookingFixture.holdCommand("ann", "h1", "a-1").toBuilder();
      hold.getCreateHoldBuilder().setEventId(eventId);
      BookingTestData.propose(fixture.seats, "hold", hold.build());
      wanted
          .addPartsBuilder()
          .setHoldId("h1")
          .setBooking(BookingRefs.of(eventId, ResourceIds.partId(ID, eventId)));
    }
    var issue = SeatCommand.newBuilder();
    issue
        .getIssueVouchersBuilder()
        .addVouchersBuilder()
        .setVoucherId("v1")
        .setOrigin(VoucherRecord.Origin.ORIGIN_ISSUED)
        .setInitialMinor(VOUCHER)
        .setCurrency(read(EVENT, view -> view.event(EVENT).orElseThrow().currency()));
    await(otherNode.log().propose(issue, ORDERS));
    order =
        await(
            OrderQuote.of(
                new Basket(
                    ID,
                    "ann",
                    wanted.build(),
                    "",
                    List.of("v1"),
                    ExpectedAmount.getDefaultInstance(),
                    Duration.ofMinutes(16),
                    false),
                otherNode.log()));
  }

  static Stream<Arguments> stops() {
    return IntStream.rangeClosed(1, STEPS)
        .boxed()
        .flatMap(steps -> Stream.of(Arguments.of(steps, false), Arguments.of(steps, true)));
  }

  @ParameterizedTest
  @MethodSource("stops")
  void row31ARepeatedCallBuysEverythingOnce(int steps, boolean wakesUp) {
    stopAfter(steps);
    await(run(otherNode));
    recover(wakesUp);

    assertOutcome(List.of(State.STATE_CONFIRMED, State.STATE_CONFIRMED), 2 * PRICE - VOUCHER, 0);
  }

  @ParameterizedTest
  @MethodSource("stops")
  void row32WithoutACallAPaidOrderIsDeliveredAndAnyOtherBuysNothing(int steps, boolean wakesUp) {
    stopAfter(steps);
    fixture.seatLog.advanceTime(Duration.ofMinutes(16));
    recover(wakesUp);

    if (steps < STEPS_BEFORE_PAYMENT) {
      assertOutcome(List.of(), 0, VOUCHER);
    } else {
      assertOutcome(List.of(State.STATE_CONFIRMED, State.STATE_CONFIRMED), 2 * PRICE - VOUCHER, 0);
    }
  }

  @ParameterizedTest
  @MethodSource("stops")
  void row33ACancelledEventEndsTheOrderOrIsRefunded(int steps, boolean wakesUp) {
    stopAfter(steps);
    BookingTestData.propose(
        fixture.seats,
        "cancel",
        SeatCommand.newBuilder()
            .setCancelEvent(CancelEvent.newBuilder().setEventId(EVENT))
            .build());
    fixture.seatLog.advanceTime(Duration.ofSeconds(1));
    recover(wakesUp);
    boolean isComplete =
        read(EVENT, view -> view.event(EVENT).orElseThrow().row().getCancellation().getComplete());
    await(run(otherNode));

    assertThat(isComplete).isTrue();
    if (steps < STEPS_BEFORE_PAYMENT) {
      assertOutcome(List.of(), 0, VOUCHER);
    } else {
      assertOutcome(List.of(State.STATE_CANCELLED, State.STATE_CONFIRMED), 0, VOUCHER - PRICE);
    }
  }

  @Test
  void aPartWhoseLockARestoreHasLostIsNamedAndThenRefunded() {
    stopAfter(2);
    pay();
    assertThat(differences())
        .singleElement()
        .extracting(Difference::promise)
        .isEqualTo(Promise.ALL_PARTS_OR_NONE);

    recover(true);

    assertOutcome(List.of(State.STATE_CONFIRMED, State.STATE_FENCED), 0, VOUCHER - PRICE);
  }

  @Test
  void aLockWhoseOrderARestoreHasLostIsEndedForGood() {
    var lock = SeatCommand.newBuilder();
    lock.getOrderBuilder()
        .setEventId(EVENT)
        .setOrderId(ID)
        .getLockBuilder()
        .setOrderId(ID)
        .setUserId("ann")
        .setCurrency(order.getCurrency())
        .setPart(order.getTerms().getParts(0));
    await(otherNode.log().propose(lock, EVENT));

    recover(false);

    assertThat(await(run(otherNode)).refusal()).map(Refusal::getReason).contains("BOOKING_FENCED");
    assertOutcome(List.of(), 0, VOUCHER);
  }

  private CompletionStage<StoredOrder> run(OrderSaga node) {
    return node.begin(ID, order)
        .thenApply(begun -> begun.isOpen() ? pay() : begun)
        .thenCompose(node::finish);
  }

  private StoredOrder pay() {
    fixture.node().book(BookingFixture.at(ORDERS, BookingFixture.order("ann", "r1")));
    return await(otherNode.read(ID)).orElseThrow();
  }

  private void stopAfter(int steps) {
    var run = run(new OrderSaga(new SeatSteps(stopping.seats, TIMEOUT))).toCompletableFuture();
    for (int i = 0; i < steps; i++) {
      stopping.deliver(0);
    }
    assertThat(run.isDone()).isEqualTo(steps == STEPS);
    assertThat(differences()).isEmpty();
  }

  private void recover(boolean wakesUp) {
    var recovery = new OrderRecovery(fixture.seats);
    await(recovery.find(Set.of())).forEach(item -> await(recovery.complete(item)));
    read(ORDERS, view -> view.pendingSettlements(name -> false, 10))
        .forEach(booking -> await(fixture.settlements.settle(booking)));
    if (wakesUp) {
      stopping.deliverAll();
      recover(false);
    }
  }

  private void assertOutcome(List<State> parts, long chargedMinor, long voucherMinor) {
    assertThat(
            EVENTS.stream()
                .flatMap(
                    id -> read(id, view -> view.booking(id, ResourceIds.partId(ID, id))).stream())
                .map(BookingRecord::getState))
        .isEqualTo(parts);
    assertThat(EVENTS.stream().flatMap(id -> read(id, view -> view.orders().locks()).stream()))
        .isEmpty();
    assertThat(await(new OrderRecovery(fixture.seats).find(Set.of()))).isEmpty();
    assertThat(
            fixture.fakeProvider.payments().stream()
                .mapToLong(each -> each.capturedMinor() - each.refundedMinor())
                .sum())
        .isEqualTo(chargedMinor);
    assertThat(read(ORDERS, view -> view.orders().voucher("v1")).orElseThrow().availableMinor())
        .isEqualTo(voucherMinor);
    assertThat(differences()).isEmpty();
  }

  private <T> T read(String eventId, Function<SeatGroupView, T> query) {
    return await(fixture.seats.groupOf(eventId).readStale(query));
  }

  private List<Difference> differences() {
    return await(
            new PaymentReconciliation(
                    fixture.backend, fixture.pendingSagas, fixture.orphans, directory)
                .run(false, 0, () -> false))
        .differences();
  }
}
