package dev.usher.booking;

import static dev.usher.booking.BookingFixture.EVENT;
import static dev.usher.booking.BookingFixture.order;
import static dev.usher.booking.BookingFixture.paying;
import static dev.usher.booking.BookingFixture.reasonOf;
import static dev.usher.booking.BookingFixture.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.BookingCoordinator.Authorizing;
import dev.usher.directory.room.RoomLimits;
import dev.usher.directory.room.RoomView.Turn;
import dev.usher.room.RoomFixture;
import dev.usher.seats.proto.BookingRecord.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Sagas at an event with a waiting room, in which it is Ann's turn. */
class TurnOrderTest {
  @RegisterExtension static final BookingFixtureExtension fixtures = new BookingFixtureExtension();

  private final BookingFixture fixture =
      fixtures
          .open()
          .buyer("ann")
          .buyer("bob")
          .card("ann", FakePaymentProvider.THREE_D_SECURE_CARD);
  private final BookingTestNode node = fixture.node();
  private final RoomFixture room = fixture.rooms();

  TurnOrderTest() {
    room.announce("room", EVENT);
    room.enter("room", "ann");
    room.pass(RoomFixture.CLOSE);
  }

  @Test
  void withoutATurnTheProviderIsNotAsked() {
    assertThat(reasonOf(node.book(order("bob", "r1", "a-1")))).isEqualTo("QUEUE_TURN_REQUIRED");
    assertThat(reasonOf(node.book(order("bob", "r2", "f-1")))).isEqualTo("QUEUE_TURN_REQUIRED");
    assertThat(fixture.fakeProvider.calls()).isEmpty();
  }

  @Test
  void aBookingIsRepeatedAfterTheTurnButNoNewOneIsMade() {
    assertThat(stateOf(node.book(order("ann", "r1", "a-1")))).isEqualTo(State.STATE_CONFIRMED);

    room.pass(RoomLimits.TURN);

    assertThat(stateOf(node.book(order("ann", "r1", "a-1")))).isEqualTo(State.STATE_CONFIRMED);
    assertThat(reasonOf(node.book(order("ann", "r2", "a-2")))).isEqualTo("QUEUE_TURN_REQUIRED");
  }

  @Test
  void aPaymentThatBeganWithTheTurnIsFinishedAfterItByAnotherNode() {
    var order =
        BookingFixture.interactive(
            paying("ann", "r1", FakePaymentProvider.THREE_D_SECURE_CARD, "", "a-1"));
    assertThat(node.book(order)).isInstanceOf(Authorizing.class);
    node.crash();
    room.pass(RoomLimits.TURN);
    assertThat(room.turn("room", "ann")).isEqualTo(Turn.OVER);

    fixture.fakeProvider.authenticate(true);
    fixture.node().book(order);

    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_CONFIRMED);
  }
}
