package dev.usher.tools.demo;

import com.google.type.Money;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.payment.v1.Card;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.local.SandboxClient.LedgerTotals;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ProgressDisplay;
import dev.usher.cli.term.ShortNames;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.CheckList;
import dev.usher.tools.scenario.Poll;
import dev.usher.tools.scenario.SaleClusterFixture;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs the demo's scenes against a new cluster and checks the result of each. */
final class Demo {
  private static final int RACERS = 30;
  private static final int FAILOVER_BUYERS = 4;

  /** Limit for voiding the losers' authorizations, which happens in the background. */
  private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(30);

  private final LocalCluster cluster;
  private final ProgressDisplay progress;
  private final CheckList checks;

  Demo(LocalCluster cluster, ProgressDisplay progress) {
    this.cluster = cluster;
    this.progress = progress;
    this.checks = new CheckList(progress);
  }

  List<CheckList.Check> run(byte[] seatingPlan, Money price, Card card) {
    progress.begin("Putting an event on sale");
    try (var sale = SaleClusterFixture.open(cluster, seatingPlan, price)) {
      progress.done(
          "On sale: %s at %s, %d seats at %s"
              .formatted(
                  sale.event().getDisplayName(),
                  ShortNames.id(sale.event().getVenue()),
                  sale.event().getSeatCount(),
                  Amounts.text(price)));
      progress.begin("Creating " + RACERS + " buyers");
      var emails = IntStream.rangeClosed(1, RACERS).mapToObj("buyer-%d@load.invalid"::formatted);
      List<Buyer> buyers = Buyer.importAll(sale.operator(), emails.toList(), card);
      progress.done("Created " + RACERS + " buyers, each with an account and a card");
      Set<String> sold = new HashSet<>();
      Queue<String> free =
          sale.seats().stream()
              .map(Seat::getName)
              .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
      raceForSeat(sale, buyers, free.remove(), sold);
      new FailoverDemo(sale, checks, progress)
          .run(buyers.subList(0, FAILOVER_BUYERS), buyers.get(FAILOVER_BUYERS), free, sold);
      checkBookedSeats(sale, sold);
    }
    return checks.all();
  }

  private void raceForSeat(
      SaleClusterFixture sale, List<Buyer> buyers, String seat, Set<String> sold) {
    progress.begin(buyers.size() + " buyers try to book seat " + ShortNames.id(seat));
    var result = SeatRace.run(buyers, buyer -> buyer.book(sale.event().getName(), seat));
    sold.add(seat);
    checks.check(
        "one-booking",
        result.booked().size() == 1
            && result.refused().equals(Map.of("SEAT_UNAVAILABLE", RACERS - 1)),
        "%d buyers tried to book seat %s: %s"
            .formatted(buyers.size(), ShortNames.id(seat), result.text()));
    boolean seatBooked =
        sale.seats().stream()
            .anyMatch(s -> s.getName().equals(seat) && s.getState() == Seat.State.STATE_BOOKED);
    checks.check(
        "winner-has-seat",
        seatBooked && result.booked().stream().allMatch(Demo::isCommitted),
        "The winner's booking is committed and the seat is booked");
    checkPayments(sale, 1, "one-payment");
  }

  private static boolean isCommitted(Booking booking) {
    return booking.getState() == Booking.State.STATE_COMMITTED
        || booking.getState() == Booking.State.STATE_CONFIRMED;
  }

  /** One capture per booking, and no open authorization. */
  private void checkPayments(SaleClusterFixture sale, int bookings, String id) {
    progress.begin("Checking the payment provider's ledger");
    long expected = Math.multiplyExact(bookings, Amounts.minor(sale.price()));
    Poll.untilTrue(SETTLE_TIMEOUT, () -> isSettled(sale.ledgerTotals(), bookings, expected));
    LedgerTotals totals = sale.ledgerTotals();
    checks.check(
        id,
        isSettled(totals, bookings, expected),
        "Captured %d × %s, %d open authorizations"
            .formatted(totals.captures(), Amounts.text(sale.price()), totals.openAuthorizations()));
  }

  private static boolean isSettled(LedgerTotals totals, int bookings, long expectedMinor) {
    return totals.openAuthorizations() == 0
        && totals.captures() == bookings
        && totals.capturedMinor() == expectedMinor;
  }

  /** The booked seats are exactly those that buyers got, each paid once. */
  private void checkBookedSeats(SaleClusterFixture sale, Set<String> sold) {
    progress.begin("Comparing bookings, seats and payments");
    Set<String> booked =
        sale.seats().stream()
            .filter(seat -> seat.getState() == Seat.State.STATE_BOOKED)
            .map(Seat::getName)
            .collect(Collectors.toCollection(TreeSet::new));
    checks.check(
        "seats-match",
        booked.equals(sold),
        "%d bookings acknowledged, %d seats booked: %s"
            .formatted(
                sold.size(), booked.size(), booked.equals(sold) ? "the same" : "different ones"));
    checkPayments(sale, sold.size(), "all-paid");
  }
}
