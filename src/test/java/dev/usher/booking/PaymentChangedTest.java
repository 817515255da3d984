package dev.usher.booking;

import static dev.usher.booking.BookingFixture.paying;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.BookingCoordinator.BookingRequest;
import dev.usher.seats.proto.BookingRecord.State;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** A webhook event makes the saga that waits for its buyer query the payment at once. */
class PaymentChangedTest {
  private static final ActorTestKit kit = ActorTestKit.create();

  /** A polling interval longer than any test. */
  private static final Duration HOURLY = Duration.ofHours(1);

  private static final BookingFixture fixture = fixture(HOURLY);

  private static BookingFixture fixture(Duration maxActiveDuration) {
    return new BookingFixture(
            kit,
            new BookingSaga.SagaSettings(
                BookingFixture.FAST_SETTINGS.backoff(), maxActiveDuration, HOURLY, HOURLY))
        .buyer("ann")
        .card("ann", FakePaymentProvider.THREE_D_SECURE_CARD);
  }

  private final BookingTestNode node = fixture.node();

  @AfterAll
  static void shutdown() {
    fixture.close();
    kit.shutdownTestKit();
  }

  private static BookingRequest interactive(String requestId, String seatId) {
    return BookingFixture.interactive(
        paying("ann", requestId, FakePaymentProvider.THREE_D_SECURE_CARD, "", seatId));
  }

  @Test
  void anEventMakesTheSagaContinueAtOnce() {
    assertThat(node.book(interactive("r1", "a-1")))
        .isInstanceOf(BookingCoordinator.Authorizing.class);
    fixture.fakeProvider.authenticate(true);

    node.paymentChanged(ResourceIds.bookingId("ann", "r1"));

    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_CONFIRMED);
  }

  /** Stripe's search lags behind by up to a minute. */
  @Test
  void theSagaLooksItsPaymentUpAndDoesNotSearchForIt() {
    fixture.fakeProvider.freezeSearch();
    assertThat(node.book(interactive("r2", "a-2")))
        .isInstanceOf(BookingCoordinator.Authorizing.class);
    fixture.fakeProvider.authenticate(true);

    node.paymentChanged(ResourceIds.bookingId("ann", "r2"));

    fixture.awaitRecord("ann", "r2", booking -> booking.getState() == State.STATE_CONFIRMED);
  }

  @Test
  void aSagaThatWaitsForItsBuyerIsNotSuspended() {
    var other = fixture(Duration.ofMillis(300));
    var otherNode = other.node();
    // On a busy machine the saga may be suspended before it waits for the buyer.
    kit.createTestProbe()
        .awaitAssert(
            BookingFixture.TIMEOUT,
            () -> {
              assertThat(otherNode.book(interactive("r1", "a-1")))
                  .isInstanceOf(BookingCoordinator.Authorizing.class);
              return true;
            });
    kit.createTestProbe().expectNoMessage(Duration.ofMillis(600));
    other.fakeProvider.authenticate(true);

    otherNode.paymentChanged(ResourceIds.bookingId("ann", "r1"));

    other.awaitRecord("ann", "r1", booking -> !booking.getSeatIdsList().isEmpty());
    other.close();
  }

  @Test
  void anEventOfAPaymentThatNoSagaWaitsForChangesNothing() {
    int commands = fixture.seatLog.applied().size();

    node.paymentChanged(ResourceIds.bookingId("ann", "unknown"));

    assertThat(fixture.seatLog.applied()).hasSize(commands);
  }

  @Test
  void afterAnEventThatCameTooEarlyTheSagaStillWaits() {
    assertThat(node.book(interactive("r3", "a-3")))
        .isInstanceOf(BookingCoordinator.Authorizing.class);
    var bookingId = ResourceIds.bookingId("ann", "r3");
    node.paymentChanged(bookingId);
    assertThat(node.book(interactive("r3", "a-3")))
        .isInstanceOf(BookingCoordinator.Authorizing.class);

    fixture.fakeProvider.authenticate(true);
    node.paymentChanged(bookingId);

    fixture.awaitRecord("ann", "r3", booking -> booking.getState() == State.STATE_CONFIRMED);
  }

  /** The result of the query in flight is older than the event. */
  @Test
  void anEventDuringAQueryLeadsToAnotherQuery() {
    assertThat(node.book(interactive("r4", "a-4")))
        .isInstanceOf(BookingCoordinator.Authorizing.class);
    var bookingId = ResourceIds.bookingId("ann", "r4");
    fixture.fakeProvider.holdBackLookups(true);
    node.paymentChanged(bookingId);
    kit.createTestProbe()
        .awaitAssert(
            BookingFixture.TIMEOUT,
            () -> {
              assertThat(fixture.fakeProvider.heldLookups()).isEqualTo(1);
              return true;
            });

    fixture.fakeProvider.authenticate(true);
    node.paymentChanged(bookingId);
    fixture.fakeProvider.holdBackLookups(false);

    fixture.awaitRecord("ann", "r4", booking -> booking.getState() == State.STATE_CONFIRMED);
  }
}
