package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.replica.ClusterVersion;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.storage.ScratchFile;
import java.util.List;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/**
 * G15. The event is cancelled somewhere in a random log, which goes on during the walk while
 * bookings move between heap and archive. One replica restarts from its snapshot at random points.
 */
@Tag("slow")
class EventCancellationProperties {
  /** Enough for several steps. Their ids are before, between and after those of random entries. */
  private static final int EXTRA_BOOKINGS = 70;

  @Provide
  Arbitrary<List<RandomLogEntry>> logs() {
    return RandomLogEntry.logs();
  }

  @Property(tries = 100, edgeCases = EdgeCasesMode.NONE)
  void afterTheWalkNoTicketIsValidAndNothingIsKept(
      @ForAll("logs") List<RandomLogEntry> log,
      @ForAll int position,
      @ForAll @IntRange(min = 1, max = 80) int inHeap) {
    var restarting = withBookings(inHeap);
    var steady = withBookings(inHeap);
    var both = List.of(restarting, steady);
    for (int i = 0; i < log.size(); i++) {
      if (i == Math.floorMod(position, log.size())) {
        both.forEach(group -> group.done(SeatGroupStateFixture.cancelEvent(EVENT)));
      }
      var entry = log.get(i);
      steady.play(entry, restarting);
      if (entry.delay().toSeconds() % 4 == 1) {
        restarting.restart();
      }
    }
    for (var lock : steady.view().exchanges().locks()) {
      var unlock = RandomCommands.endLock(steady.view(), lock);
      both.forEach(group -> group.done(unlock));
    }
    RandomOrders.endAll(steady.view())
        .forEach(command -> both.forEach(group -> group.done(command)));
    both.forEach(SeatGroupStateFixture::idle);

    assertThat(restarting.model.digest()).isEqualTo(steady.model.digest());
    var view = restarting.view();
    var event = view.event(EVENT).orElseThrow();
    assertThat(event.row().getCancellation().getComplete()).isTrue();
    int blocked = view.blocks(EVENT).stream().mapToInt(block -> block.blocked()).sum();
    assertThat(event.freeSeatCount() + blocked).isEqualTo(event.seatCount());
    var releases = view.blocks(EVENT).stream().mapToLong(block -> block.releaseMs());
    var starts =
        view.events().stream()
            .filter(other -> !other.row().hasCancellation() && other.startTimeMs() > view.timeMs())
            .mapToLong(other -> other.startTimeMs());
    assertThat(restarting.model.nextDeadlineMs())
        .as("only blocks and other events are left to wait for")
        .isEqualTo(LongStream.concat(releases.filter(releaseMs -> releaseMs > 0), starts).min());
    assertThat(RandomChoices.bookings(view))
        .noneMatch(BookingStatus::hasSeats)
        .allMatch(booking -> BookingMoney.value(booking) == 0)
        .allMatch(booking -> BookingMoney.surplus(booking) <= 0);
    var records = view.ledger().range(1, Long.MAX_VALUE).toList();
    assertThat(TicketLines.gross(records.stream().flatMap(r -> r.getLinesList().stream()).toList()))
        .isZero();
    assertThat(
            records.stream()
                .map(LedgerRecord::getType)
                .dropWhile(type -> type != LedgerRecord.Type.TYPE_EVENT_CANCELLED))
        .isNotEmpty()
        .doesNotContain(LedgerRecord.Type.TYPE_REDEMPTION);
  }

  private static SeatGroupStateFixture withBookings(int inHeap) {
    var event = TestPrices.event();
    var plan = event.getCreateEventBuilder().getPlanBuilder();
    for (int i = 0; i < EXTRA_BOOKINGS; i++) {
      plan.addSeats(PlanSeat.newBuilder().setSeatId("x-" + i).setRow("x").setCategory("Balcony"));
    }
    var files = ScratchFile.Factory.inTemporaryDirectory();
    var group = new SeatGroupStateFixture(ClusterVersion.NEWEST, files, inHeap).with(event);
    group.done(TestCredits.keepingFees());
    group.confirmed("b0", "user-0", "a-1", "a-2");
    group.confirmed("b3", "user-1", "a-3");
    for (int i = 0; i < EXTRA_BOOKINGS; i++) {
      var id = "abc".charAt(i % 3) + "1-" + i;
      group.confirmed(id, "buyer", "x-" + i);
      if (i % 5 == 0) {
        // Settled, with its fee kept.
        long due = BookingMoney.due(group.done(TestCredits.giveBack(id, "buyer")).getBooking());
        group.done(SeatGroupStateFixture.refunded(id, due));
      }
    }
    return group;
  }
}
