package dev.usher.tools.statebench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.CounterView;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.LedgerRecord.Type;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WorkloadTest {
  private final BenchReplica replica = new BenchReplica();

  @Test
  @Tag("release-long")
  void aSaleAtFullSpeedStaysWithinTheLimitOfTheHeap() {
    IntStream.range(0, 3).forEach(event -> new Workload.FullSpeed(replica).sell(event));

    var sizes = replica.host().view().tableSizes();
    assertThat(replica.bookings()).isGreaterThan(SeatLimits.MAX_SETTLED_BOOKINGS);
    assertThat(sizes.get("bookings")).isLessThanOrEqualTo(SeatLimits.MAX_SETTLED_BOOKINGS);
  }

  private SeatGroupView play(int events) {
    IntStream.range(0, events).forEach(new VenueHistory(replica, 80)::sell);
    return replica.host().view();
  }

  @Test
  void everyKindOfPurchaseTakesEffect() {
    var view = play(8);

    var bookings = view.bookingsAfter("", "", 10_000);
    var records = view.ledger().range(1, view.ledger().lastNumber()).toList();
    var page = new CounterView.Page("", "", 100);
    assertThat(bookings.stream().filter(each -> !each.hasOrder()))
        .hasSize((int) replica.bookings());
    assertThat(view.orders().undelivered()).isEmpty();
    assertThat(view.orders().closed())
        .allMatch(Orders::isPaid)
        .anyMatch(order -> order.getOrder().getPartsCount() == 2 && !order.getPaymentId().isEmpty())
        .anyMatch(order -> order.getOrder().getDonationMinor() > 0);
    assertThat(view.orders().vouchersBelow(Integer.MAX_VALUE, 100))
        .extracting(VoucherStatus::availableMinor)
        .contains(0L, 5_000L);
    assertThat(view.orders().subscriptions().ofSeries("fridays-0000"))
        .hasSize(12)
        .allMatch(row -> row.getEventIdsCount() == 10);
    assertThat(bookings)
        .anyMatch(each -> each.getCounter().getLapsed())
        .anyMatch(each -> each.getCounter().getPayByMillis() > 0 && BookingStatus.hasTickets(each))
        .anyMatch(each -> each.getCounter().hasInvoice() && Invoices.open(each) == 0)
        .anyMatch(each -> each.getCounter().hasOrigin() && BookingStatus.hasTickets(each));
    assertThat(view.counter().reservations(page)).isNotEmpty();
    assertThat(view.counter().openInvoices(page)).isNotEmpty();
    assertThat(view.counter().payoutsDue(page)).isNotEmpty();
    assertThat(records).extracting(LedgerRecord::getType).contains(Type.TYPE_REFUND_MADE);
    assertThat(bookings)
        .filteredOn(each -> each.getEventId().equals("hamlet-00007"))
        .filteredOn(BookingStatus::hasTickets)
        .isNotEmpty()
        .allMatch(each -> each.getRedemptionsCount() == each.getSeatIdsCount());
  }

  @Test
  @Tag("slow")
  void everyTimedCallIsAnsweredWithWhatTheSaleHasLeft() throws IOException {
    play(8);

    var bench = new ReportBench(replica);
    var timings = bench.measure(7);
    int events = replica.host().view().events().size();
    var changes = bench.measureChanges(OrganizerChanges.Size.USUAL);

    assertThat(changes)
        .filteredOn(timing -> List.of("create a run", "rename the row").contains(timing.what()))
        .extracting(ReportBench.Timing::rows)
        .containsExactly(30, 30);
    assertThat(replica.host().view().events()).hasSize(events);
    assertThat(timings).extracting(ReportBench.Timing::what).contains("a subscription");
    assertThat(timings)
        .filteredOn(timing -> timing.rows() == 0)
        .extracting(ReportBench.Timing::what)
        .containsExactly(
            "search: a number that no booking has",
            "an event's seat report",
            "an event's seat map",
            "open: orders",
            "a buyer's own vouchers",
            "a series' seats");
  }
}
