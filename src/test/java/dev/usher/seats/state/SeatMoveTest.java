package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.TestCredits.giveBack;
import static dev.usher.seats.state.TestCredits.takeBack;
import static dev.usher.seats.state.TestTransfers.move;
import static dev.usher.seats.state.TestTransfers.scan;
import static dev.usher.seats.state.TestTransfers.transfer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.storage.ScratchFile;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ann has booked a-1 to a-3. Settled bookings are archived as soon as there are two. */
class SeatMoveTest {
  private final SeatGroupStateFixture group =
      new SeatGroupStateFixture(
              ClusterVersion.NEWEST, ScratchFile.Factory.inTemporaryDirectory(), 1)
          .with(TestPrices.event());

  @BeforeEach
  void book() {
    group.confirmed("b", "ann", "a-1", "a-2", "a-3");
  }

  @Test
  void aMovedTicketKeepsItsPriceAndOnlyItsNewCodeAdmits() {
    var moved = group.done(move("b", "a-1", "b-1")).getBooking();

    assertThat(moved.getSeatIdsList()).containsExactly("b-1", "a-2", "a-3");
    assertThat(moved.getReceiptsCount()).isOne();
    assertThat(group.state("a-1")).isEqualTo(SeatState.FREE);
    assertThat(group.state("b-1")).isEqualTo(SeatState.BOOKED);
    var record = group.view().ledger().ofBooking(EVENT, "b").getLast();
    assertThat(record.getLinesList())
        .extracting(
            LedgerLine::getSeatId,
            LedgerLine::getCategory,
            LedgerLine::getCount,
            line -> line.getTicket().getGrossMinor())
        .containsExactly(tuple("a-1", "Stalls", -1, -2350L), tuple("b-1", "Balcony", 1, 2350L));
    group.refused(ErrorReason.TICKET_REPLACED, scan("b", "a-1", 0));
    group.done(scan("b", "a-2", 0));
    group.done(scan("b", "b-1", 1));
    assertThat(group.done(takeBack("b", false, "b-1")).getCredit().getRefundMinor())
        .isEqualTo(STALLS_PRICE);
  }

  @Test
  void theFirstCodeStaysDeadWhenTheTicketMovesBack() {
    group.done(move("b", "a-1", "b-1"));
    group.done(move("b", "b-1", "a-1"));

    group.refused(ErrorReason.TICKET_REPLACED, scan("b", "a-1", 0));
    group.refused(ErrorReason.TICKET_REPLACED, scan("b", "b-1", 1));
    group.done(scan("b", "a-1", 2));
  }

  @Test
  void aPartyMovesAlongItsRowAndEachTicketKeepsItsHolder() {
    group.done(transfer("b", "ann", "sam", "a-2"));
    var moved = group.done(move("b", "a-1,a-2,a-3", "a-2,a-3,a-4")).getBooking();

    assertThat(TicketHolders.seatsOf(moved, "sam")).containsExactly("a-3");
    assertThat(TicketHolders.sentBy(moved, "a-3", "ann")).isPresent();
    assertThat(TicketHolders.history(moved, "a-4")).hasSize(1);
    assertThat(group.free()).isEqualTo(7);
  }

  @Test
  void aTicketMovesToASeatThatItsBookingHasReturned() {
    group.done(takeBack("b", true, "a-2"));
    var moved = group.done(move("b", "a-3", "a-2")).getBooking();

    assertThat(moved.getLinesList())
        .extracting(TicketLine::getSeatId, TicketLines::left)
        .containsExactly(tuple("a-1", 2500L), tuple("a-3", 150L), tuple("a-2", 2500L));
    group.refused(ErrorReason.TICKET_REPLACED, scan("b", "a-2", 0));
    group.refused(ErrorReason.TICKET_CANCELLED, scan("b", "a-3", 0));
    group.done(scan("b", "a-2", 1));
  }

  @Test
  void aBlockedSeatIsTakenAndGoesBackToItsBlock() {
    group.done(TestSeats.block("house", TestSeats.named("b-1")));
    group.done(move("b", "a-1", "b-1"));
    group.done(move("b", "b-1", "b-2"));

    assertThat(group.view().seat(EVENT, "b-1").orElseThrow().block()).isEqualTo("house");
  }

  @Test
  void aRefusedMoveChangesNothing() {
    group.done(hold("h", "bob", "b-2"));
    group.done(scan("b", "a-3", 0));
    var before = group.booking("b");

    group.refused(ErrorReason.SEAT_UNAVAILABLE, move("b", "a-1,a-2", "b-1,b-2"));
    group.refused(ErrorReason.SEAT_UNAVAILABLE, move("b", "a-1", "a-2"));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, move("b", "a-1", "z-9"));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, move("b", "a-4", "b-1"));
    group.refused(ErrorReason.MALFORMED_COMMAND, move("b", "a-1,a-2", "b-1"));
    group.refused(ErrorReason.MALFORMED_COMMAND, move("b", "a-1,a-2", "b-1,b-1"));
    group.refused(ErrorReason.TICKET_ALREADY_REDEEMED, move("b", "a-3", "b-1"));
    assertThat(group.booking("b")).isEqualTo(before);
    assertThat(group.state("b-1")).isEqualTo(SeatState.FREE);
  }

  @Test
  void aTicketMovesTenTimes() {
    for (int i = 0; i < TicketHolders.MAX_REISSUES / 2; i++) {
      group.done(move("b", "a-1", "b-1"));
      group.done(move("b", "b-1", "a-1"));
    }
    group.refused(ErrorReason.TRANSFER_LIMIT, move("b", "a-1", "b-1"));
  }

  @Test
  void aCompanionIsLeftAloneOnlyOnRequest() {
    var hall = SeatGroupStateFixture.withEvent(TestSeats.event(TestSeats.accessiblePlan()));
    hall.confirmed("b", "ann", "b-1", "b-2");

    hall.refused(ErrorReason.COMPANION_NEEDS_SPACE, move("b", "b-1", "a-2"));
    hall.done(move("b", "b-1,b-2", "a-1,a-2"));
    var alone = move("b", "a-1", "a-3");
    hall.refused(ErrorReason.COMPANION_NEEDS_SPACE, alone);
    alone.getMoveTicketsBuilder().setAllowCompanionAlone(true);
    hall.done(alone);
  }

  @Test
  void anArchivedBookingMovesAndItsSeatsSurviveARestart() {
    group.confirmed("other", "bob", "a-5");
    group.advanceTime(Duration.ZERO);
    assertThat(group.view().tableSizes()).containsEntry("bookings", 0);

    var moved = group.done(move("b", "a-1", "b-1")).getBooking();
    group.refused(ErrorReason.SEAT_UNAVAILABLE, hold("h", "kim", "b-1"));
    var digest = group.model.digest();
    group.restart();
    assertThat(group.model.digest()).isEqualTo(digest);
    group.confirmed("next", "kim", "a-1");
    group.advanceTime(Duration.ZERO);

    assertThat(group.view().tableSizes()).containsEntry("bookings", 0);
    assertThat(group.booking("b")).isEqualTo(moved);
    group.done(giveBack("b", "ann", "b-1"));
    assertThat(group.state("b-1")).isEqualTo(SeatState.FREE);
  }
}
