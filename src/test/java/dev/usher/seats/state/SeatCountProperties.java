package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.BALCONY_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.captured;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.TestCredits.giveBack;
import static dev.usher.seats.state.TestSeats.accessiblePlan;
import static dev.usher.seats.state.TestSeats.block;
import static dev.usher.seats.state.TestSeats.byStaff;
import static dev.usher.seats.state.TestSeats.named;
import static dev.usher.seats.state.TestSeats.places;
import static dev.usher.seats.state.TestSeats.standing;
import static dev.usher.seats.state.TestSeats.unblock;
import static dev.usher.seats.state.TestSeats.until;
import static dev.usher.seats.state.TestSeats.yard;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView.SeatBlock;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatSelection;
import dev.usher.seats.storage.ScratchFile;
import java.time.Duration;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** G14 with blocks, standing places and companion seats, through archive and restore. */
class SeatCountProperties {
  private static final int CAPACITY = 16;

  record Step(int action, int user, int seat, int choice, boolean restarts) {}

  @Provide
  Arbitrary<List<Step>> steps() {
    return Combinators.combine(
            Arbitraries.integers().between(0, 11),
            Arbitraries.integers().between(0, 2),
            Arbitraries.integers().between(1, 4),
            Arbitraries.integers().between(0, 59),
            Arbitraries.of(true, false, false, false))
        .as(Step::new)
        .list()
        .ofMinSize(10)
        .ofMaxSize(60);
  }

  private static SeatGroupStateFixture group() {
    return new SeatGroupStateFixture(
            ClusterVersion.NEWEST, ScratchFile.Factory.inTemporaryDirectory(), 1)
        .with(TestSeats.event(yard(accessiblePlan(), CAPACITY - 10)));
  }

  @Property(tries = 100, edgeCases = EdgeCasesMode.NONE)
  void freeHeldBookedAndBlockedSeatsAddUp(@ForAll("steps") List<Step> steps) {
    var group = group();
    var restarted = group();
    for (int i = 0; i < steps.size(); i++) {
      var step = steps.get(i);
      var command = command(step, i, group.timeMs());
      var delay = Duration.ofSeconds(step.choice() * 3L);
      var result = group.after(delay).propose(command);
      assertThat(restarted.after(delay).propose(command)).isEqualTo(result);
      var booking = result.getDone().getBooking();
      if (booking.getCapturePending()) {
        group.done(captured(booking.getBookingId(), booking.getTotalMinor()));
        restarted.done(captured(booking.getBookingId(), booking.getTotalMinor()));
      }
      if (step.restarts()) {
        restarted.restart();
      }
      assertThat(restarted.model.digest()).isEqualTo(group.model.digest());
      assertThat(restarted.view().seats(EVENT)).isEqualTo(group.view().seats(EVENT));
      assertCounts(restarted);
    }
  }

  /** Only user-0 is staff. */
  private static SeatCommand.Builder command(Step step, int number, long timeMs) {
    var user = "user-" + step.user();
    var seat = "a-" + step.seat();
    var label = "block-" + step.choice() % 2;
    var places = places(step.seat()).setBlock(step.choice() % 3 == 0 ? label : "");
    var bookingId = "b" + number;
    var holdId = "h" + step.choice() % 3;
    var earlier = "b" + step.choice() % (number + 1);
    var command =
        switch (step.action()) {
          case 0 -> hold(holdId, user, seat);
          case 1 -> standing(hold(holdId, user), places);
          case 2 -> commit(bookingId, user, STALLS_PRICE, seat);
          case 3 -> standing(commit(bookingId, user, step.seat() * BALCONY_PRICE), places);
          case 4 -> commitHold(bookingId, user, STALLS_PRICE, holdId);
          case 5 -> cancel(earlier, user);
          case 6 -> commit(bookingId, user, 2 * STALLS_PRICE, "a-1", "a-2");
          case 7 -> block(label, named(seat));
          case 8 -> until(block(label, SeatSelection.newBuilder().setRow("a")), timeMs + 600_000);
          case 9 -> block(label, SeatSelection.newBuilder().setStanding(places));
          case 10 -> unblock(label, step.user() == 0 ? named() : named(seat));
          default -> giveBack(earlier, user, seat);
        };
    return step.user() == 0 && step.action() <= 4 ? byStaff(command) : command;
  }

  private static void assertCounts(SeatGroupStateFixture group) {
    var view = group.view();
    var sold =
        view.bookingsAfter(EVENT, "", 1000).stream().filter(BookingStatus::hasSeats).toList();
    var booked = sold.stream().flatMap(booking -> booking.getSeatIdsList().stream()).toList();
    int blocked = view.blocks(EVENT).stream().mapToInt(SeatBlock::blocked).sum();
    assertThat(booked).doesNotHaveDuplicates();
    assertThat(group.free() + view.heldSeatCount(EVENT) + booked.size() + blocked)
        .isEqualTo(CAPACITY);
    assertThat(view.seats(EVENT).stream().filter(each -> !each.block().isEmpty())).hasSize(blocked);
    for (var buyer : List.of("user-1", "user-2")) {
      var owned =
          sold.stream()
              .filter(booking -> booking.getUserId().equals(buyer))
              .flatMap(booking -> booking.getSeatIdsList().stream())
              .toList();
      assertThat(owned.contains("a-2") && !owned.contains("a-1")).as("companion alone").isFalse();
    }
  }
}
