package dev.usher.tools.statebench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.BookingRecord;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WorkloadTest {
  private final BenchReplica replica = new BenchReplica();

  @Test
  @Tag("release-long")
  void aSaleAtFullSpeedStaysWithinTheLimitOfTheHeap() {
    IntStream.range(0, 3).forEach(event -> new Workload.FullSpeed().sell(event, replica));

    var sizes = replica.host().view().tableSizes();
    assertThat(replica.bookings()).isGreaterThan(SeatLimits.MAX_SETTLED_BOOKINGS);
    assertThat(sizes.get("bookings")).isLessThanOrEqualTo(SeatLimits.MAX_SETTLED_BOOKINGS);
  }

  @Test
  void betweenTwoEventsBuyersBookForManyAndThenTheNextAudienceEnters() {
    new Workload.VenueHistory().sell(0, replica);

    var view = replica.host().view();
    assertThat(view.tableSizes()).containsEntry("bookings", 800);
    assertThat(view.bookingsAfter("", "", 800))
        .filteredOn(booking -> booking.getEventId().equals("hamlet-00000"))
        .isNotEmpty()
        .allMatch(booking -> booking.getRedemptionsCount() == booking.getSeatIdsCount())
        .extracting(BookingRecord::getState)
        .containsOnly(BookingRecord.State.STATE_CONFIRMED);
  }

  @Test
  @Tag("slow")
  void everyTimedCallIsAnsweredWithWhatTheSaleHasLeft() throws IOException {
    new Workload.VenueHistory().sell(0, replica);

    assertThat(new ReportBench(replica).measure(0))
        .filteredOn(timing -> timing.rows() == 0)
        .extracting(ReportBench.Timing::what)
        .containsExactly(
            "search: a number that no booking has",
            "an event's seat report",
            "an event's seat map",
            "open: reservations",
            "open: invoices",
            "open: payouts");
  }
}
