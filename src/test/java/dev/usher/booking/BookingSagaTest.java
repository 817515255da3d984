package dev.usher.booking;

import static dev.usher.booking.BookingFixture.OTHER_GROUPS_EVENT;
import static dev.usher.booking.BookingFixture.PRICE;
import static dev.usher.booking.BookingFixture.at;
import static dev.usher.booking.BookingFixture.order;
import static dev.usher.booking.BookingFixture.paying;
import static dev.usher.booking.BookingFixture.reasonOf;
import static dev.usher.booking.BookingFixture.stateOf;
import static dev.usher.booking.BookingFixture.withExpectedTotal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.BookingCoordinator.Booked;
import dev.usher.booking.BookingCoordinator.Refused;
import dev.usher.booking.FakePaymentProvider.ProviderOperation;
import dev.usher.error.ErrorReason;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.RefusalDetail;
import dev.usher.seats.proto.SeatCommand.CommandCase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Bookings without faults. */
public class BookingSagaTest {
  @RegisterExtension static final BookingFixtureExtension fixtures = new BookingFixtureExtension();

  private final BookingFixture fixture = fixtures.open().buyer("ann").buyer("bob");
  private final BookingTestNode node = fixture.node();

  @Test
  void moneyIsReservedBeforeTheSeatsAreCommittedAndMovedAfterwards() {
    int before = fixture.commands().size();

    var result = node.book(order("ann", "r1", "a-1", "a-2"));

    assertThat(stateOf(result)).isEqualTo(State.STATE_CONFIRMED);
    var id = ResourceIds.bookingId("ann", "r1");
    assertThat(fixture.fakeProvider.calls())
        .containsExactly(
            new FakePaymentProvider.Call(ProviderOperation.AUTHORIZE, id, before),
            new FakePaymentProvider.Call(ProviderOperation.CAPTURE, id, before + 1));
    assertThat(fixture.commands().subList(before, before + 2))
        .containsExactly(CommandCase.COMMIT_BOOKING, CommandCase.RECORD_CAPTURE);
    assertThat(fixture.fakeProvider.payments().getFirst().capturedMinor()).isEqualTo(2 * PRICE);
  }

  @Test
  void aCallerMayBeAnsweredAtTheCommitWhileTheCaptureGoesOn() {
    var request = order("ann", "r1", "a-1");

    var early = node.book(BookingFixture.waitingFor(State.STATE_COMMITTED, request));

    assertThat(stateOf(early)).isEqualTo(State.STATE_COMMITTED);
    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_CONFIRMED);
    assertThat(stateOf(node.book(request))).isEqualTo(State.STATE_CONFIRMED);
    assertThat(fixture.fakeProvider.payments()).hasSize(1);
  }

  @Test
  void aDeclinedCardPutsNoSeatCommandIntoTheLog() {
    int before = fixture.commands().size();
    fixture.card("ann", FakePaymentProvider.DECLINED_CARD);

    var result = node.book(paying("ann", "r1", FakePaymentProvider.DECLINED_CARD, "", "a-1"));

    assertThat(reasonOf(result)).isEqualTo("PAYMENT_DECLINED");
    assertThat(((Refused) result).refusal().getDetails(0).getValue())
        .isEqualTo("insufficient_funds");
    assertThat(fixture.commands()).hasSize(before);
  }

  @Test
  void aDeclineThatIsAnsweredAtOnceWritesNothingAndIsRepeatedByTheProvider() {
    fixture.card("ann", FakePaymentProvider.DECLINED_CARD);
    int before = fixture.directoryLog.applied().size();
    var request = paying("ann", "r1", FakePaymentProvider.DECLINED_CARD, "", "a-1");

    var declined = node.book(request);

    assertThat(fixture.node().book(request)).isEqualTo(declined);
    assertThat(fixture.directoryLog.applied()).hasSize(before);
    assertThat(fixture.fakeProvider.payments()).hasSize(1);
  }

  @Test
  void afterTenDeclinesAnAccountWaitsAnHourAndKeepsItsBookings() {
    fixture.card("ann", FakePaymentProvider.DECLINED_CARD);
    var booked = node.book(order("ann", "good", "a-1"));
    for (int i = 0; i < 10; i++) {
      var declined = paying("ann", "r" + i, FakePaymentProvider.DECLINED_CARD, "", "a-2");
      assertThat(reasonOf(node.book(declined))).isEqualTo("PAYMENT_DECLINED");
    }
    int calls = fixture.fakeProvider.calls().size();

    assertThat(reasonOf(node.book(order("ann", "next", "a-2")))).isEqualTo("PAYMENT_THROTTLED");

    assertThat(node.book(order("ann", "good", "a-1"))).isEqualTo(booked);
    assertThat(fixture.fakeProvider.calls()).hasSize(calls);
    assertThat(stateOf(node.book(order("bob", "r1", "a-3")))).isEqualTo(State.STATE_CONFIRMED);
    fixture.nowMs.addAndGet(Duration.ofHours(1).toMillis());
    assertThat(stateOf(node.book(order("ann", "next", "a-2")))).isEqualTo(State.STATE_CONFIRMED);
  }

  @Test
  void anotherCardAfterADeclineNeedsAnotherRequestIdAndGetsTheSameHold() {
    fixture.card("ann", FakePaymentProvider.DECLINED_CARD).hold("ann", "h1", "a-1");

    var declined = node.book(paying("ann", "r1", FakePaymentProvider.DECLINED_CARD, "h1"));
    var reused = node.book(paying("ann", "r1", "pm-ann", "h1"));
    var booked = node.book(paying("ann", "r2", "pm-ann", "h1"));

    assertThat(reasonOf(declined)).isEqualTo("PAYMENT_DECLINED");
    assertThat(reasonOf(reused)).isEqualTo("REQUEST_ID_REUSED");
    assertThat(stateOf(booked)).isEqualTo(State.STATE_CONFIRMED);
  }

  @Test
  void anotherCardUnderADeclinedRequestIdIsAnotherOrderOnEveryNode() {
    fixture.card("ann", FakePaymentProvider.DECLINED_CARD);
    node.book(paying("ann", "r1", FakePaymentProvider.DECLINED_CARD, "", "a-1"));

    var elsewhere = fixture.node().book(paying("ann", "r1", "pm-ann", "", "a-1"));

    assertThat(reasonOf(elsewhere)).isEqualTo("REQUEST_ID_REUSED");
    assertThat(fixture.fakeProvider.count(PaymentState.AUTHORIZED)).isZero();
  }

  @Test
  void whatCostsNothingNeedsNoPayment() {
    var result = node.book(paying("ann", "r1", "", "", "f-1"));

    assertThat(stateOf(result)).isEqualTo(State.STATE_CONFIRMED);
    assertThat(fixture.fakeProvider.calls()).isEmpty();
  }

  @Test
  void aSeatKnownToBeTakenNeverReachesTheProvider() {
    node.book(order("ann", "r1", "a-1"));
    int calls = fixture.fakeProvider.calls().size();

    var result = node.book(order("bob", "r1", "a-1", "a-2"));

    assertThat(reasonOf(result)).isEqualTo("SEAT_UNAVAILABLE");
    assertThat(((Refused) result).refusal().getDetailsList())
        .as("a race report that does not claim to be from the log")
        .contains(RefusalDetail.newBuilder().setKey("preflight").setValue("true").build())
        .anyMatch(detail -> detail.getKey().equals("winnerRevision"));
    assertThat(fixture.fakeProvider.calls()).hasSize(calls);
  }

  @Test
  void refusalsOfThePreflightCheckNeverReachTheProvider() {
    fixture.hold("bob", "h-bob", "a-5");

    assertThat(reasonOf(node.book(order("ann", "r1", "z-9")))).isEqualTo("RESOURCE_NOT_FOUND");
    assertThat(reasonOf(node.book(paying("ann", "r2", "pm-bob", "", "a-1"))))
        .isEqualTo("RESOURCE_NOT_FOUND");
    assertThat(reasonOf(node.book(paying("ann", "r3", "pm-ann", "h-none"))))
        .isEqualTo("HOLD_EXPIRED");
    assertThat(reasonOf(node.book(paying("ann", "r4", "pm-ann", "h-bob"))))
        .isEqualTo("RESOURCE_NOT_FOUND");
    assertThat(reasonOf(node.book(paying("ann", "r5", "", "", "a-1"))))
        .isEqualTo(ErrorReason.MALFORMED_COMMAND.name());
    assertThat(reasonOf(node.book(order("ann", "r6", "a-1", "a-2", "a-3", "a-4", "a-5"))))
        .isEqualTo("SEAT_LIMIT_PER_BOOKING");
    assertThat(reasonOf(node.book(withExpectedTotal(order("ann", "r7", "a-1"), 1, "EUR"))))
        .isEqualTo("PRICE_CHANGED");
    assertThat(reasonOf(node.book(withExpectedTotal(order("ann", "r8", "a-1"), PRICE, "USD"))))
        .isEqualTo("PRICE_CHANGED");
    assertThat(fixture.fakeProvider.calls()).isEmpty();
  }

  /** The journal is in the system group. */
  @Test
  void aCardThatAnswersAtOnceNeedsNoJournal() {
    int before = fixture.directoryLog.applied().size();
    fixture.directoryLog.setAvailable(false);

    assertThat(stateOf(node.book(order("ann", "r1", "a-1")))).isEqualTo(State.STATE_CONFIRMED);

    assertThat(fixture.directoryLog.applied()).hasSize(before);
  }

  @Test
  void theSameRequestIdGivesTheSameBooking() {
    var first = (Booked) node.book(order("ann", "r1", "a-1"));

    assertThat(node.book(order("ann", "r1", "a-1"))).isEqualTo(first);
    assertThat(fixture.node().book(order("ann", "r1", "a-1"))).isEqualTo(first);
    assertThat(fixture.fakeProvider.count(ProviderOperation.AUTHORIZE)).isOne();
    assertThat(fixture.fakeProvider.count(ProviderOperation.CAPTURE)).isOne();
  }

  @Test
  void theSameRequestIdForAnotherOrderIsRefusedOnEveryNode() {
    node.book(order("ann", "r1", "a-1"));

    assertThat(reasonOf(node.book(order("ann", "r1", "a-2")))).isEqualTo("REQUEST_ID_REUSED");
    assertThat(reasonOf(fixture.node().book(order("ann", "r1", "a-2"))))
        .isEqualTo("REQUEST_ID_REUSED");
    assertThat(fixture.fakeProvider.payments()).hasSize(1);
  }

  /** The seat groups do not know each other's bookings; only the provider knows the payment. */
  @Test
  void thePaymentOfACancelledBookingDoesNotPayForAnEventOfAnotherSeatGroup() {
    BookingTestData.openSale(fixture.seats, OTHER_GROUPS_EVENT);
    node.book(order("ann", "r1", "a-1"));
    node.cancel("ann", "r1");

    var result = fixture.node().book(at(OTHER_GROUPS_EVENT, order("ann", "r1", "a-1")));

    assertThat(reasonOf(result)).isEqualTo("REQUEST_ID_REUSED");
    assertThat(stateOf(node.book(at(OTHER_GROUPS_EVENT, order("bob", "r1", "a-1")))))
        .isEqualTo(State.STATE_CONFIRMED);
  }

  @Test
  void theSameRequestAtTwoNodesAtOnceIsOneBookingAndOneCharge() {
    fixture.fakeProvider.answerAuthorizationsTogether(2);
    var other = fixture.node();

    var here = node.book(order("ann", "r1", "a-1"), BookingFixture.TIMEOUT);
    var there = other.book(order("ann", "r1", "a-1"), BookingFixture.TIMEOUT);

    assertThat(stateOf(BookingFixture.await(here))).isEqualTo(State.STATE_CONFIRMED);
    assertThat(stateOf(BookingFixture.await(there))).isEqualTo(State.STATE_CONFIRMED);
    assertThat(fixture.fakeProvider.count(PaymentState.CAPTURED)).isOne();
    assertThat(fixture.fakeProvider.payments()).hasSize(1);
  }

  @Test
  void everybodyWhoAsksForTheSameBookingGetsIt() {
    var same = order("ann", "r1", "a-1");

    var results = node.bookAll(List.of(same, same, same, same, same, same));

    assertThat(results).hasSize(6).containsOnly(results.getFirst());
    assertThat(stateOf(results.getFirst())).isEqualTo(State.STATE_CONFIRMED);
    assertThat(fixture.fakeProvider.count(ProviderOperation.CAPTURE)).isOne();
  }

  @Test
  void aRefusedBookingIsRefusedForTheSameReasonLater() {
    fixture.fakeProvider.answerAuthorizationsTogether(2);
    node.bookAll(List.of(order("ann", "r1", "a-1"), order("bob", "r1", "a-1")));
    var loser =
        fixture.record("ann", "r1").orElseThrow().getState() == State.STATE_REJECTED
            ? "ann"
            : "bob";

    var again = fixture.node().book(order(loser, "r1", "a-1"));

    assertThat(reasonOf(again)).isEqualTo("SEAT_UNAVAILABLE");
    assertThat(fixture.fakeProvider.count(PaymentState.AUTHORIZED)).isZero();
  }
}
