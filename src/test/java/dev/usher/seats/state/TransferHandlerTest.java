package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.TestCredits.giveBack;
import static dev.usher.seats.state.TestCredits.takeBack;
import static dev.usher.seats.state.TestTransfers.reissue;
import static dev.usher.seats.state.TestTransfers.scan;
import static dev.usher.seats.state.TestTransfers.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.TicketIssue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ann has booked a-1 and a-2. */
class TransferHandlerTest {
  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  @BeforeEach
  void book() {
    group.confirmed("b", "ann", "a-1", "a-2");
  }

  @Test
  void onlyTheNewestCodeAdmitsAndOtherTicketsKeepTheirs() {
    group.done(transfer("b", "ann", "sam", "a-1"));
    group.done(transfer("b", "sam", "kim", "a-1"));

    for (int issue : new int[] {0, 1, 3}) {
      group.refused(ErrorReason.TICKET_REPLACED, scan("b", "a-1", issue));
    }
    group.done(scan("b", "a-1", 2));
    group.refused(ErrorReason.TICKET_REPLACED, scan("b", "a-1", 0));
    group.done(scan("b", "a-2", 0));
  }

  @Test
  void aRepeatedTransferChangesNothingEvenAfterItWasUndone() {
    group.done(transfer("b", "ann", "sam", "a-1"));
    var undone = group.done(reissue("b", true, "a-1")).getBooking();
    long records = group.view().ledger().lastNumber();

    group.done(transfer("b", "ann", "sam", "a-1"));
    group.refused(ErrorReason.REQUEST_ID_REUSED, transfer("b", "ann", "sam", "a-2"));

    assertThat(group.booking("b")).isEqualTo(undone);
    assertThat(group.view().ledger().lastNumber()).isEqualTo(records);
    group.done(cancel("b", "ann"));
  }

  @Test
  void onlyTheHolderSendsATicket() {
    group.done(transfer("b", "ann", "sam", "a-1"));

    group.refused(ErrorReason.TICKET_TRANSFERRED, transfer("b", "ann", "kim", "a-1", "a-2"));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, transfer("b", "sam", "kim", "a-2"));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, transfer("b", "bob", "kim", "a-2"));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, transfer("b", "ann", "kim", "a-3"));
    group.refused(ErrorReason.MALFORMED_COMMAND, transfer("b", "sam", "ann", "a-1"));
    group.refused(ErrorReason.MALFORMED_COMMAND, transfer("b", "ann", "kim"));
  }

  @Test
  void onlyStaffReturnASentTicketAndItsMoneyGoesToThePayment() {
    group.done(transfer("b", "ann", "sam", "a-1"));

    assertThat(details(group.refused(ErrorReason.TICKET_TRANSFERRED, cancel("b", "ann"))))
        .containsEntry("name", "events/show/bookings/b/tickets/a-1");
    group.refused(ErrorReason.TICKET_TRANSFERRED, giveBack("b", "ann", "a-1"));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, giveBack("b", "sam", "a-1"));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, cancel("b", "sam"));
    group.done(giveBack("b", "ann", "a-2"));

    var returned = group.done(takeBack("b", false, "a-1"));
    assertThat(returned.getCredit().getRefundMinor()).isEqualTo(STALLS_PRICE);
    assertThat(returned.getBooking().getUserId()).isEqualTo("ann");
    group.refused(ErrorReason.TICKET_CANCELLED, scan("b", "a-1", 1));
  }

  @Test
  void aTicketThatDoesNotAdmitIsNeitherSentNorReissued() {
    group.done(scan("b", "a-1", 0));
    group.done(giveBack("b", "ann", "a-2"));
    group.committed("unpaid", "ann", "a-3");

    group.refused(ErrorReason.TICKET_ALREADY_REDEEMED, transfer("b", "ann", "sam", "a-1"));
    group.refused(ErrorReason.TICKET_ALREADY_REDEEMED, reissue("b", false, "a-1"));
    group.refused(ErrorReason.TICKET_CANCELLED, transfer("b", "ann", "sam", "a-2"));
    group.refused(ErrorReason.TICKET_UNPAID, transfer("unpaid", "ann", "sam", "a-3"));
  }

  @Test
  void theTicketsOfADisputedBookingOrACancelledEventAreNotSent() {
    var dispute =
        SeatGroupStateFixture.reversal("du_1", ReversalRecord.State.STATE_DISPUTE_OPEN, 100);
    group.done(SeatGroupStateFixture.reversed("b", dispute));
    group.refused(ErrorReason.TICKET_DISPUTED, transfer("b", "ann", "sam", "a-1"));

    group.done(SeatGroupStateFixture.cancelEvent(EVENT));
    group.refused(ErrorReason.EVENT_CANCELLED, transfer("b", "ann", "sam", "a-1"));
  }

  @Test
  void aReissueKeepsEachHolder() {
    group.done(transfer("b", "ann", "sam", "a-1"));

    var booking = group.done(reissue("b", false, "a-1", "a-2")).getBooking();

    assertThat(booking.getIssuesList())
        .map(TicketIssue::getHolderId)
        .containsExactly("sam", "sam", "ann");
    group.refused(ErrorReason.TICKET_REPLACED, scan("b", "a-2", 0));
    group.done(scan("b", "a-2", 3));
  }

  @Test
  void aTicketIsSentFiveTimesAndReissuedTenTimes() {
    for (int i = 0; i < 5; i++) {
      group.done(transfer("b", i == 0 ? "ann" : "f" + i, "f" + (i + 1), "a-1"));
    }
    group.refused(ErrorReason.TRANSFER_LIMIT, transfer("b", "f5", "f6", "a-1"));
    IntStream.range(0, 10).forEach(i -> group.done(reissue("b", true, "a-1")));

    group.refused(ErrorReason.TRANSFER_LIMIT, reissue("b", false, "a-1"));
    group.refused(ErrorReason.TRANSFER_LIMIT, transfer("b", "ann", "f6", "a-1"));
    group.done(transfer("b", "ann", "f6", "a-2"));
  }

  @Test
  void theIssuesOfALargeBookingAreLimited() {
    var event = SeatGroupStateFixture.event(EVENT);
    var seats = IntStream.range(0, 100).mapToObj(i -> "b-x" + i).toArray(String[]::new);
    for (var id : seats) {
      var seat = PlanSeat.newBuilder().setSeatId(id).setRow("x").setCategory("Balcony");
      event.getCreateEventBuilder().setSeatLimitPerBooking(100).getPlanBuilder().addSeats(seat);
    }
    var large = SeatGroupStateFixture.withEvent(event);
    large.confirmed("b", "ann", seats);
    for (var seat : seats) {
      large.done(transfer("b", "ann", "f-" + seat, seat));
      large.done(transfer("b", "f-" + seat, "g-" + seat, seat));
    }

    large.refused(ErrorReason.TRANSFER_LIMIT, transfer("b", "g-" + seats[0], "h", seats[0]));
    var full = large.done(reissue("b", false, seats)).getBooking();
    assertThat(full.getIssuesCount()).isEqualTo(TicketHolders.MAX_ISSUES);
    large.refused(ErrorReason.TRANSFER_LIMIT, reissue("b", true, seats[0]));
  }

  @Test
  void aHolderIsFoundInTheArchiveAndAfterARestart() {
    group.done(transfer("b", "ann", "sam", "a-1"));
    var issues = group.booking("b").getIssuesList();

    group.archive();
    group.restart();

    assertThat(group.view().tableSizes()).containsEntry("bookings", 0);
    assertThat(group.view().bookingsSentTo("sam"))
        .map(BookingRecord::getIssuesList)
        .containsExactly(issues);
    assertThat(group.view().bookingsSentTo("ann")).isEmpty();
    group.refused(ErrorReason.EVENT_CLOSED, transfer("b", "sam", "kim", "a-1"));
  }

  @Test
  void nothingIsSentBeforeClusterVersion5() {
    var old = new SeatGroupStateFixture(ClusterVersion.V4).with(SeatGroupStateFixture.event(EVENT));
    old.confirmed("b", "ann", "a-1");

    old.refused(ErrorReason.NOT_READY, transfer("b", "ann", "sam", "a-1"));
    old.refused(ErrorReason.NOT_READY, reissue("b", false, "a-1"));
  }
}
