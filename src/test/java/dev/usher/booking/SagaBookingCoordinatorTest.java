package dev.usher.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.BookingCoordinator.Authorizing;
import dev.usher.booking.BookingCoordinator.BookingRequest;
import dev.usher.booking.BookingCoordinator.Unavailable;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class SagaBookingCoordinatorTest {
  private static final ActorTestKit kit = ActorTestKit.create();
  private static final BookingFixture fixture =
      new BookingFixture(kit, BookingFixture.FAST_SETTINGS)
          .buyer("ann")
          .card("ann", FakePaymentProvider.THREE_D_SECURE_CARD);

  @AfterAll
  static void shutdown() {
    fixture.close();
    kit.shutdownTestKit();
  }

  private static BookingRequest interactive(String requestId, String seatId) {
    return BookingFixture.interactive(
        BookingFixture.paying(
            "ann", requestId, FakePaymentProvider.THREE_D_SECURE_CARD, "", seatId));
  }

  @Test
  void aFullNodeRefusesNewBookingsAndAnswersThoseInProgress() {
    var node = new BookingTestNode(fixture, 1);
    assertThat(node.book(interactive("r1", "a-1"))).isInstanceOf(Authorizing.class);

    assertThat(node.book(interactive("r2", "a-2")))
        .isInstanceOfSatisfying(
            Unavailable.class,
            unavailable -> assertThat(unavailable.reason()).isEqualTo("OVERLOADED"));
    assertThat(node.book(interactive("r1", "a-1"))).isInstanceOf(Authorizing.class);
  }
}
