package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.BALCONY_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.attempt;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.captured;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.deleteHold;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.SeatGroupStateFixture.refunded;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.plan.PlanCorrections;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.storage.ScratchFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Settled bookings are archived at once. After each test a restored replica must be the same. */
class PlanCorrectionTest {
  private final SeatGroupStateFixture group =
      new SeatGroupStateFixture(
              ClusterVersion.NEWEST, ScratchFile.Factory.inTemporaryDirectory(), 0)
          .with(TestSeats.withYard(3));

  @AfterEach
  void restore() {
    var restored = group.restored(group.model.snapshot());
    assertThat(restored.model.digest()).isEqualTo(group.model.digest());
    assertThat(restored.view().seats(EVENT)).isEqualTo(group.view().seats(EVENT));
    assertThat(RandomChoices.bookings(restored.view()))
        .isEqualTo(RandomChoices.bookings(group.view()));
    assertThat(group.view().tableSizes()).containsEntry("plans", 1);
  }

  private static PlanSeat.Builder seat(String id) {
    return Objects.requireNonNull(PlanCorrections.byId(SeatGroupStateFixture.plan()).get(id))
        .toBuilder();
  }

  private SeatCommand.Builder put(PlanSeat.Builder... seats) {
    return TestCatalog.correct(group.view(), List.of(seats));
  }

  private SeatCommand.Builder remove(String... ids) {
    return TestCatalog.correct(group.view(), List.of(), ids);
  }

  @Test
  void bookingsHoldsAndBlocksKeepTheirSeatsWhenPositionsShift() {
    var sold = group.confirmed("b", "ann", "b-1", "yard-standing-2");
    group.done(hold("h", "bob", "b-2"));
    group.done(TestSeats.block("press", TestSeats.named("a-1", "b-3")));
    group.done(TestSeats.block("pillar", TestSeats.named("a-2")));

    group.done(
        TestCatalog.correct(
            group.view(),
            List.of(seat("a-5").setSeatId("a-6").setNumber("6"), seat("b-1").setRow("z")),
            "a-1",
            "a-2"));

    assertThat(group.booking("b")).isEqualTo(sold);
    assertThat(group.view().seats(EVENT))
        .filteredOn(seat -> seat.state() != SeatState.FREE)
        .map(Seat::seatId)
        .containsExactly("b-1", "b-2", "b-3", "yard-standing-2");
    assertThat(group.view().blocks(EVENT))
        .containsExactly(new SeatGroupView.SeatBlock("press", 1, 0, 0));
    assertThat(details(group.refused(ErrorReason.SEAT_UNAVAILABLE, hold("late", "cy", "b-1"))))
        .containsEntry("seats", "b-1");
    group.done(SeatGroupStateFixture.redeem("b", "b-1", "r"));
    group.done(commitHold("b2", "bob", BALCONY_PRICE, "h"));
    var added = group.confirmed("b3", "cy", "a-6");
    group.advanceTime(Duration.ZERO);
    assertThat(group.booking("b3")).isEqualTo(added);
  }

  @Test
  void aSeatInUseIsNotRemovedAndNothingElseChanges() {
    group.confirmed("b", "ann", "a-1");
    group.done(hold("h", "bob", "a-2"));
    group.done(TestCounter.reserve("r", 0, "a-3"));
    group.done(attempt(commit("p", "cy", STALLS_PRICE, "a-4"), Duration.ofMinutes(5)));

    var refusal = group.refused(ErrorReason.SEAT_IN_USE, remove("a-1", "a-2", "a-3", "a-4", "a-5"));

    assertThat(details(refusal)).containsEntry("seats", "a-1,a-2,a-3,a-4");
    assertThat(refusal.getMessage()).contains("Hall a 1", "events/show");
    assertThat(group.state("a-5")).isEqualTo(SeatState.FREE);
  }

  @Test
  void whatNamesARemovedSeatIsStillRefundedAndRead() {
    group.confirmed("b", "ann", "a-1");
    group.done(cancel("b", "ann"));
    group.done(hold("h", "bob", "a-1"));
    group.done(deleteHold("h", "bob"));

    group.done(remove("a-1"));

    group.done(refunded("b", STALLS_PRICE));
    group.refused(ErrorReason.HOLD_EXPIRED, commitHold("b2", "bob", STALLS_PRICE, "h"));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, hold("h2", "bob", "a-1"));
    assertThat(group.booking("b").getSeatIdsList()).containsExactly("a-1");
  }

  @Test
  void ticketsAndHoldsKeepPriceAndCategory() {
    var sold = group.confirmed("b", "ann", "a-1");
    group.done(hold("h", "bob", "a-2"));
    var toBoxes =
        put(
            IntStream.rangeClosed(1, 5)
                .mapToObj(n -> seat("a-" + n).setCategory("Box"))
                .toArray(PlanSeat.Builder[]::new));
    group.refused(ErrorReason.CATEGORY_NOT_PRICED, toBoxes);
    toBoxes.getCorrectEventPlanBuilder().addPricesBuilder().setCategory("Box").setPriceMinor(9000);

    group.done(toBoxes);

    assertThat(group.view().event(EVENT).orElseThrow().prices())
        .map(SeatGroupView.Price::category)
        .containsExactly("Balcony", "Box");
    assertThat(group.booking("b")).isEqualTo(sold);
    group.done(commitHold("b2", "bob", STALLS_PRICE, "h"));
    assertThat(group.done(TestCredits.giveBack("b", "ann")).getCredit().getRefundMinor())
        .isEqualTo(STALLS_PRICE);
    group.done(commit("b3", "cy", 9000, "a-1"));
    group.done(captured("b3", 9000));
    assertThat(
            group.view().ledger().range(1, 100).flatMap(record -> record.getLinesList().stream()))
        .map(line -> line.getCategory() + " " + line.getTicket().getGrossMinor())
        .containsExactly("Stalls 2500", "Stalls -2500", "Box 9000");
  }

  @Test
  void aRepetitionDoesNothingAndALateOneUndoesNothing() {
    var first = put(seat("a-1").setNumber("11"));
    group.done(first);
    group.done(first);
    assertThat(group.view().ledger().lastNumber()).isOne();

    group.done(put(seat("a-1").setNumber("21")));
    group.refused(ErrorReason.ETAG_MISMATCH, first);
  }

  @Test
  void anAddedSeatIsOfferedToTheWaitingList() {
    group.confirmed("b", "ann", "a-1", "a-2", "a-3", "a-4", "a-5");
    group.done(TestWishes.join("bob", TestWishes.seats(1).setCategory("Stalls")));

    group.done(put(seat("a-5").setSeatId("a-6").setNumber("6").setX(6)));

    assertThat(group.view().hold(EVENT, "w-bob").orElseThrow().getSeatIdsList())
        .containsExactly("a-6");
  }

  @Test
  void aWatchEndsAlsoIfItsReplicaGetsTheCorrectionInASnapshot() {
    var lagging = group.restored(group.model.snapshot());
    long before = group.index();
    var ends = new ArrayList<SeatGroupView.WatchEnd>();
    lagging.view().watch(EVENT, before, changes -> ends.add(changes.end()));

    group.done(remove("a-1"));
    lagging.resetTo(group);

    assertThat(ends).containsExactly(SeatGroupView.WatchEnd.PLAN_CORRECTED);
    assertThat(group.view().watch(EVENT, before, changes -> {})).isEmpty();
  }

  @Test
  void impossiblePlansAndTooManyCorrectionsAreRefused() {
    for (var wrong :
        List.of(
            seat("a-1").setSeatId("yard-standing-1"),
            seat("a-1").setCategory(""),
            seat("a-1").setX(Double.NaN))) {
      group.refused(ErrorReason.MALFORMED_COMMAND, put(wrong));
    }
    IntStream.range(0, SeatLimits.MAX_PLAN_CORRECTIONS)
        .forEach(i -> group.done(put(seat("a-1").setRow("r" + i))));
    group.refused(ErrorReason.FIELD_INVALID, remove("a-1"));
  }
}
