package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.KindRecord;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.storage.ScratchFile;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;

/** G14: no edit changes the price of a live hold or a booking. */
@Tag("slow")
class PriceProperties {
  @Provide
  Arbitrary<List<RandomLogEntry>> logs() {
    return RandomLogEntry.logs();
  }

  @Property(tries = 250, edgeCases = EdgeCasesMode.NONE)
  void holdsAndBookingsKeepTheirPricesThroughEditsArchiveAndRestart(
      @ForAll("logs") List<RandomLogEntry> log) {
    var run = new Run();
    log.forEach(run::play);
    Statistics.collect(run.bookedAtAnOldPrice);
    Statistics.coverage(booked -> booked.check(true).count(count -> count >= 10));
  }

  private static final class Run {
    private final SeatGroupStateFixture group =
        new SeatGroupStateFixture(
                ClusterVersion.NEWEST, ScratchFile.Factory.inTemporaryDirectory(), 1)
            .with(TestPrices.event());

    /** By live hold: the event's prices when it was made. */
    private final Map<String, PriceList> promised = new HashMap<>();

    private final Map<String, List<TicketLine>> sold = new HashMap<>();
    private boolean bookedAtAnOldPrice;

    /** Starts with two holds from before an edit, which random entries seldom make. */
    Run() {
      for (var id : List.of("0", "1")) {
        var hold =
            SeatGroupStateFixture.hold(
                "h" + id, "user-" + id, Duration.ofHours(1), id.equals("0") ? "a-4" : "a-5");
        check(group.done(hold).getHold());
      }
      group.done(
          TestPrices.reprice(
              2500, PriceList.newBuilder().addKinds(TestPrices.kind("reduced", 1250))));
    }

    void play(RandomLogEntry step) {
      group.advanceTime(step.delay());
      promised.keySet().removeIf(id -> group.view().hold(EVENT, id).isEmpty());
      var command = step.command();
      var toPay = group.view().hold(EVENT, command.getCommitBooking().getHoldId());
      if (toPay.isPresent() && group.view().booking(EVENT, bookingId(command)).isEmpty()) {
        pay(toPay.get(), bookingId(command));
      } else {
        group.propose(command.toBuilder());
      }
      if (step.delay().toSeconds() % 8 == 1) {
        group.restart();
      }
      IntStream.range(0, 4).forEach(i -> group.view().hold(EVENT, "h" + i).ifPresent(this::check));
      IntStream.range(0, 5).forEach(i -> checkBooking("b" + i));
    }

    private static String bookingId(SeatCommand command) {
      return command.getCommitBooking().getBookingId();
    }

    private PriceList current() {
      return group.view().event(EVENT).orElseThrow().priceList();
    }

    /** Random entries seldom name a hold's owner and total. */
    private void pay(HoldRecord hold, String bookingId) {
      long total = hold.getTotalMinor();
      var commit =
          SeatGroupStateFixture.commitHold(bookingId, hold.getUserId(), total, hold.getHoldId());
      assertThat(group.done(commit).getBooking().getLinesList()).isEqualTo(hold.getLinesList());
      group.propose(SeatGroupStateFixture.captured(bookingId, total));
      bookedAtAnOldPrice |= hold.getPriceList() < current().getNumber();
    }

    private void check(HoldRecord hold) {
      var list = promised.computeIfAbsent(hold.getHoldId(), id -> current());
      long total =
          IntStream.range(0, hold.getSeatIdsCount())
              .mapToLong(i -> inStalls(list, hold.getKindIdsCount() == 0 ? "" : hold.getKindIds(i)))
              .sum();
      var order = SeatGroupStateFixture.commitHold("new", hold.getUserId(), 0, hold.getHoldId());

      assertThat(hold.getTotalMinor()).isEqualTo(total);
      assertThat(group.view().quote(order.getCommitBooking()))
          .isEqualTo(new SeatGroupView.Offer(total, "EUR", hold.getExpireTimeMillis()));
    }

    private static long inStalls(PriceList list, String kindId) {
      return list.getKindsList().stream()
          .filter(kind -> kind.getKindId().equals(kindId))
          .map(KindRecord::getPricesList)
          .findFirst()
          .orElse(list.getPricesList())
          .getFirst()
          .getPriceMinor();
    }

    private void checkBooking(String bookingId) {
      var booking = group.view().booking(EVENT, bookingId).filter(BookingTable::isSold);
      if (booking.isEmpty()) {
        assertThat(sold).doesNotContainKey(bookingId);
        return;
      }
      var lines =
          booking.get().getLinesList().stream()
              .map(line -> line.toBuilder().clearCreditedMinor().clearReturned().build())
              .toList();
      assertThat(lines).isEqualTo(sold.computeIfAbsent(bookingId, id -> lines));
      assertThat(booking.get().getTotalMinor())
          .isEqualTo(lines.stream().mapToLong(TicketLine::getPriceMinor).sum());
    }
  }
}
