package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.attempt;
import static dev.usher.seats.state.SeatGroupStateFixture.cancelEvent;
import static dev.usher.seats.state.SeatGroupStateFixture.captured;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.event;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.SeatGroupStateFixture.redeem;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.CancellationSums;
import dev.usher.seats.proto.EventCancellationRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.storage.ScratchFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventCancellationTest {
  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent(TestPrices.event());

  @Test
  void fromItsEntryNothingIsHeldSoldOrAdmitted() {
    group.confirmed("b1", "ann", "a-1");
    group.done(hold("h1", "bob", "a-2"));
    group.done(attempt(commitHold("b2", "bob", STALLS_PRICE, "h1"), Duration.ofMinutes(5)));

    group.done(cancelEvent(EVENT));

    assertThat(group.view().hold(EVENT, "h1")).isEmpty();
    assertThat(group.state("a-2")).isEqualTo(SeatGroupView.SeatState.FREE);
    assertThat(group.booking("b2").getVoidPending()).isTrue();
    assertThat(group.view().refusal(EVENT, "b2").orElseThrow().getReason())
        .isEqualTo("EVENT_CANCELLED");
    group.refused(ErrorReason.EVENT_CANCELLED, redeem("b1", "a-1", "r1"));
    group.refused(ErrorReason.EVENT_CANCELLED, hold("h2", "bob", "a-3"));
    group.refused(ErrorReason.EVENT_CANCELLED, commitHold("b3", "bob", STALLS_PRICE, "h1"));
    group.refused(ErrorReason.EVENT_CANCELLED, commit("b4", "bob", STALLS_PRICE, "a-3"));
    group.refused(ErrorReason.EVENT_CANCELLED, SeatGroupStateFixture.publish(EVENT));
    assertThat(group.booking("b4").getVoidPending()).isTrue();
  }

  @Test
  void keptFeesAndScannedTicketsAreCreditedAsThePreviewSaid() {
    group.done(TestCredits.keepingFees());
    group.confirmed("b1", "ann", "a-1", "a-2");
    group.done(TestCredits.giveBack("b1", "ann", "a-1"));
    group.done(redeem("b1", "a-2", "r1"));
    group.confirmed("b2", "bob", "a-3");
    group.done(SeatGroupStateFixture.cancel("b2", "bob"));
    group.committed("b3", "cem", "a-4");
    var preview = preview(group);

    group.done(cancelEvent(EVENT));
    group.idle();

    assertThat(cancellation(group).getSums())
        .isEqualTo(preview)
        .isEqualTo(
            CancellationSums.newBuilder()
                .setBookingCount(3)
                .setTicketCount(2)
                .setRefundMinor(2800)
                .setVoidedMinor(2500)
                .build());
    assertThat(refunds(group.booking("b1"))).containsExactly(2350L, 2650L);
    assertThat(refunds(group.booking("b2"))).containsExactly(2350L, 150L);
    assertThat(group.booking("b3").getVoidPending()).isTrue();
    assertThat(refunds(group.done(captured("b3", 2500)).getBooking())).containsExactly(2500L);
  }

  @Test
  void aSecondCancellationAndOtherEventsChangeNothing() {
    group.with(event("other"));
    group.confirmed("b1", "ann", "a-1");
    group.done(hold("h1", "bob", "a-2"));
    group.done(attempt(commitHold("b2", "bob", STALLS_PRICE, "h1"), Duration.ofMinutes(5)));

    group.done(cancelEvent("other"));
    group.idle();
    group.done(cancelEvent("other"));

    assertThat(group.booking("b1").getState()).isEqualTo(State.STATE_CONFIRMED);
    assertThat(group.view().hold(EVENT, "h1")).isPresent();
    assertThat(group.view().attempt(EVENT, "b2")).isPresent();
    assertThat(group.view().ledger().range(1, 100))
        .filteredOn(record -> record.getType() == LedgerRecord.Type.TYPE_EVENT_CANCELLED)
        .singleElement()
        .extracting(LedgerRecord::getStaffUserId, LedgerRecord::getReason)
        .containsExactly("olga", "Storm");
  }

  @Test
  void itIsRefusedForUnknownAndArchivedEventsAndBeforeTheUpgrade() {
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, cancelEvent("nothing"));
    group.archive();
    group.refused(ErrorReason.EVENT_CLOSED, cancelEvent(EVENT));
    new SeatGroupStateFixture(ClusterVersion.V4)
        .with(event(EVENT))
        .refused(ErrorReason.NOT_READY, cancelEvent(EVENT));
  }

  @Test
  void theEventIsNotArchivedDuringTheWalk() {
    var big = sold(100, 1, SeatLimits.MAX_SETTLED_BOOKINGS);
    big.done(cancelEvent(EVENT));

    big.after(Duration.ofDays(61)).idle();

    assertThat(cancellation(big).getSums().getBookingCount()).isEqualTo(100);
    assertThat(big.view().tableSizes()).containsEntry("archived_bookings", 0);
  }

  @Test
  void anEventCanBeDeletedWhileItsWalkWaitsForAnother() {
    var big = sold(100, 1, SeatLimits.MAX_SETTLED_BOOKINGS).with(event("unsold"));
    big.done(cancelEvent(EVENT));
    big.done(cancelEvent("unsold"));
    var delete = SeatCommand.newBuilder();
    delete.getDeleteEventBuilder().setEventId("unsold");

    big.done(delete);
    big.idle();

    assertThat(big.view().tableSizes()).containsEntry("cancellation_walks", 0);
  }

  @Test
  void aCaptureOfAnotherEventIsFoundBehindTheRefunds() {
    group.with(event("other")).confirmed("b1", "ann", "a-1");
    group.done(cancelEvent(EVENT));
    group.idle();
    var order = commit("b2", "bob", STALLS_PRICE, "a-1");
    order.getCommitBookingBuilder().setEventId("other");
    var committed = group.done(order).getBooking();

    assertThat(group.view().pendingSettlements(1)).containsExactly(group.booking("b1"));
    assertThat(group.view().pendingCapturesAndVoids(name -> false, 9)).containsExactly(committed);
    group.restart();
    assertThat(group.view().pendingCapturesAndVoids(name -> false, 9)).containsExactly(committed);
  }

  @ParameterizedTest
  @CsvSource({"200, 100, 50", "2000, 10, 700"})
  @Tag("slow")
  void twentyThousandTicketsAreCreditedOnceInSmallSteps(int bookings, int seats, int inHeap) {
    var big = sold(bookings, seats, inHeap);
    assertThat(big.view().tableSizes().get("archived_bookings")).isGreaterThan(bookings / 2);
    var preview = preview(big);
    big.done(cancelEvent(EVENT));

    var steps = new ArrayList<Long>();
    while (big.model.nextDeadlineMs().isPresent()) {
      long before = big.view().ledger().lastNumber();
      big.advanceTime(Duration.ofMillis(250));
      steps.add(big.view().ledger().lastNumber() - before);
      if (steps.size() == 4) {
        big = big.restored(big.model.snapshot());
      }
    }

    assertThat(steps).allMatch(records -> records <= 32).hasSizeLessThan(bookings / 32 + 4);
    assertThat(cancellation(big).getComplete()).isTrue();
    assertThat(cancellation(big).getSums()).isEqualTo(preview);
    assertThat(preview.getRefundMinor()).isEqualTo(20_000 * STALLS_PRICE);
    assertThat(big.free()).isEqualTo(20_000);
    assertThat(big.view().pendingSettlements(bookings + 1))
        .hasSize(bookings)
        .allMatch(booking -> refunds(booking).equals(List.of(seats * STALLS_PRICE)));
  }

  /** A group whose event is sold out. */
  private static SeatGroupStateFixture sold(int bookings, int seats, int inHeap) {
    var event = event(EVENT);
    var plan = event.getCreateEventBuilder().setSeatLimitPerBooking(100).getPlanBuilder();
    plan.clearSeats();
    for (int i = 0; i < bookings * seats; i++) {
      plan.addSeats(
          PlanSeat.newBuilder()
              .setSeatId("a-" + i)
              .setRow("r" + i / 100)
              .setNumber(Integer.toString(i % 100))
              .setX(i % 100)
              .setY(Math.floorDiv(i, 100))
              .setCategory("Stalls"));
    }
    var files = ScratchFile.Factory.inTemporaryDirectory();
    var group = new SeatGroupStateFixture(ClusterVersion.NEWEST, files, inHeap).with(event);
    for (int i = 0; i < bookings; i++) {
      var ids = IntStream.range(i * seats, (i + 1) * seats).mapToObj(seat -> "a-" + seat);
      group.confirmed("b" + i, "user-" + i, ids.toArray(String[]::new));
    }
    return group;
  }

  private static CancellationSums preview(SeatGroupStateFixture group) {
    var sums = CancellationSums.newBuilder();
    var after = "";
    do {
      var page =
          (SeatGroupView.CancellationPage)
              group.view().previewCancellation(cancelEvent(EVENT).getCancelEvent(), after, 0);
      sums.setBookingCount(sums.getBookingCount() + page.sums().getBookingCount())
          .setTicketCount(sums.getTicketCount() + page.sums().getTicketCount())
          .setRefundMinor(sums.getRefundMinor() + page.sums().getRefundMinor())
          .setVoidedMinor(sums.getVoidedMinor() + page.sums().getVoidedMinor());
      after = page.lastBookingId();
    } while (!after.isEmpty());
    return sums.build();
  }

  private static EventCancellationRecord cancellation(SeatGroupStateFixture group) {
    return group.view().event(EVENT).orElseThrow().row().getCancellation();
  }

  private static List<Long> refunds(BookingRecord booking) {
    return booking.getRefundsList().stream().map(RefundRecord::getAmountMinor).toList();
  }
}
