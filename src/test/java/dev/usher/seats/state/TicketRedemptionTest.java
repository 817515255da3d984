package dev.usher.seats.state;

import static dev.usher.seats.SeatGroupView.SeatState.BOOKED;
import static dev.usher.seats.proto.BookingRecord.State.STATE_CANCELLED;
import static dev.usher.seats.proto.BookingRecord.State.STATE_CONFIRMED;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.captured;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.redeem;
import static dev.usher.seats.state.SeatGroupStateFixture.release;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.StateMachine;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.TicketRedemption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Redeeming tickets (docs/internals/bookings.md, row 22). */
class TicketRedemptionTest {
  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  @Test
  void aTicketIsRedeemedAtTheTimeOfTheLog() {
    group.confirmed("b1", "ann", "a-1", "a-2");

    var redemption =
        group.after(Duration.ofMinutes(3)).done(redeem("b1", "a-2", "r1")).getRedemption();

    assertThat(redemption)
        .isEqualTo(
            TicketRedemption.newBuilder()
                .setSeatId("a-2")
                .setRedemptionId("r1")
                .setTimeMillis(group.timeMs())
                .setRevision(group.index())
                .build());
    assertThat(group.booking("b1").getRedemptionsList()).containsExactly(redemption);
    assertThat(group.booking("b1").getRevision()).isEqualTo(group.index());
  }

  @Test
  void theSameRedemptionAgainGivesTheFirstAnswer() {
    group.confirmed("b1", "ann", "a-1", "a-2");
    var first = group.done(redeem("b1", "a-1", "r1"));
    group.done(redeem("b1", "a-2", "r2"));

    assertThat(group.after(Duration.ofDays(2)).done(redeem("b1", "a-1", "r1"))).isEqualTo(first);
    assertThat(group.booking("b1").getRedemptionsList()).hasSize(2);
  }

  @Test
  void aSecondRedemptionIsToldWhenTheFirstOneWas() {
    group.confirmed("b1", "ann", "a-1");
    group.done(redeem("b1", "a-1", "r1"));
    var time = Instant.ofEpochMilli(group.timeMs()).toString();

    var refusal =
        group
            .after(Duration.ofMinutes(1))
            .refused(ErrorReason.TICKET_ALREADY_REDEEMED, redeem("b1", "a-1", "r2"));

    assertThat(details(refusal))
        .containsEntry("name", "events/show/bookings/b1/tickets/a-1")
        .containsEntry("redeemTime", time);
    assertThat(refusal.getMessage()).contains(time);
  }

  @Test
  void ticketsOfOtherSeatsAndUnknownBookingsAreNotFound() {
    group.confirmed("b1", "ann", "a-1");
    group.confirmed("b2", "bob", "a-2");

    var refusal = group.refused(ErrorReason.RESOURCE_NOT_FOUND, redeem("b1", "a-2", "r1"));

    assertThat(details(refusal)).containsEntry("name", "events/show/bookings/b1/tickets/a-2");
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, redeem("b3", "a-1", "r1"));
  }

  @Test
  void aTicketIsNotRedeemedWhileTheCaptureIsPending() {
    group.committed("b1", "ann", "a-1");

    group.refused(ErrorReason.TICKET_UNPAID, redeem("b1", "a-1", "r1"));

    group.done(captured("b1", 2500));
    group.done(redeem("b1", "a-1", "r1"));
  }

  @Test
  void aTicketOfACancelledBookingIsNotRedeemed() {
    group.confirmed("b1", "ann", "a-1");
    group.done(cancel("b1", "ann"));

    var refusal = group.refused(ErrorReason.TICKET_CANCELLED, redeem("b1", "a-1", "r1"));

    assertThat(details(refusal)).containsEntry("name", "events/show/bookings/b1/tickets/a-1");
    assertThat(group.booking("b1").getState()).isEqualTo(STATE_CANCELLED);
  }

  @Test
  void whatWasNeverPaidRefusedOrFencedHasNoTickets() {
    group.committed("b1", "ann", "a-1");
    group.done(release("b1"));
    group.committed("b2", "ann", "a-1");
    group.propose(SeatGroupStateFixture.commit("b3", "bob", 2500, "a-1"));
    group.done(SeatGroupStateFixture.fence("b4"));

    for (var bookingId : new String[] {"b1", "b3", "b4"}) {
      group.refused(ErrorReason.RESOURCE_NOT_FOUND, redeem(bookingId, "a-1", "r1"));
    }
  }

  @Test
  void aBookingWithARedeemedTicketIsNotCancelled() {
    group.confirmed("b1", "ann", "a-1", "a-2");
    group.done(redeem("b1", "a-2", "r1"));
    var before = group.booking("b1");

    var refusal = group.refused(ErrorReason.TICKET_ALREADY_REDEEMED, cancel("b1", "ann"));

    assertThat(details(refusal))
        .containsEntry("name", "events/show/bookings/b1")
        .containsEntry("tickets", "a-2")
        .containsEntry("redeemed", "1");
    assertThat(group.booking("b1")).isEqualTo(before);
    assertThat(before.getState()).isEqualTo(STATE_CONFIRMED);
    assertThat(group.view().pendingSettlements(10)).isEmpty();
    assertThat(group.state("a-1")).isEqualTo(BOOKED);
  }

  @Test
  void aRefusalNamesTenTicketsAtMost() {
    redeemTheLargestBooking("wide");

    var command = cancel("b1", "ann");
    command.getCancelBookingBuilder().setEventId("wide");
    var refusal = group.refused(ErrorReason.TICKET_ALREADY_REDEEMED, command);

    assertThat(details(refusal)).containsEntry("redeemed", "100");
    assertThat(details(refusal).getOrDefault("tickets", "").split(",")).hasSize(10);
    // gRPC clients accept 8 KiB of metadata; the details are encoded in base64.
    assertThat(refusal.getSerializedSize() * 4 / 3 + refusal.getMessage().length())
        .isLessThan(8192);
  }

  @Test
  void theLargestBookingWithAllItsTicketsRedeemedFitsIntoAPieceOfASnapshot() {
    redeemTheLargestBooking("wide");

    assertThat(group.model.snapshot())
        .toIterable()
        .extracting(Bytes::size)
        .allMatch(size -> size <= StateMachine.MAX_PIECE_BYTES);
  }

  private void redeemTheLargestBooking(String eventId) {
    var seats =
        IntStream.range(0, SeatLimits.MAX_SEATS_PER_BOOKING)
            .mapToObj(i -> "a".repeat(SeatLimits.MAX_ID_LENGTH - 3) + (100 + i))
            .toList();
    long total = seats.size() * SeatGroupStateFixture.STALLS_PRICE;
    group.done(SeatCommand.newBuilder().setCreateEvent(eventWith(eventId, seats)));
    group.done(SeatGroupStateFixture.publish(eventId));
    group.done(
        SeatGroupStateFixture.commitOf(
            "b1", "ann", total, booking -> booking.setEventId(eventId).addAllSeatIds(seats)));
    var capture = captured("b1", total);
    capture.getRecordCaptureBuilder().setEventId(eventId);
    group.done(capture);
    for (var seat : seats) {
      var command = redeem("b1", seat, "r".repeat(33));
      command.getRedeemTicketBuilder().setEventId(eventId);
      group.done(command);
    }
  }

  private static CreateEvent eventWith(String eventId, List<String> seats) {
    var event = SeatGroupStateFixture.eventOf(eventId).setSeatLimitPerBooking(seats.size());
    var plan = event.getPlanBuilder();
    var template = plan.getSeats(0);
    seats.forEach(seatId -> plan.addSeats(template.toBuilder().setSeatId(seatId)));
    return event.build();
  }
}
