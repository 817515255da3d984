package dev.usher.tools.statebench;

import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.Plan;
import java.time.Duration;
import java.util.List;

/** Sales, event by event. */
sealed interface Workload permits Workload.FullSpeed, VenueHistory {
  /** The time for which figures are reported, such as "year". */
  String period();

  int eventsPerPeriod();

  /** Sells the next event; they are numbered from 0. */
  void sell(int event);

  /** 650 bookings per second, of one seat each, in the largest halls. No event is past. */
  record FullSpeed(BenchReplica replica) implements Workload {
    private static final int BOOKINGS_A_SECOND = 650;
    private static final int SEATS = SeatLimits.MAX_SEATS_PER_PLAN;
    private static final Plan PLAN = BenchReplica.plan(SEATS);

    @Override
    public String period() {
      return "hour";
    }

    @Override
    public int eventsPerPeriod() {
      return BOOKINGS_A_SECOND * 3_600 / SEATS;
    }

    @Override
    public void sell(int event) {
      replica.open(event, PLAN, BenchReplica.START_MS + Duration.ofDays(365).toMillis());
      for (var seat : PLAN.getSeatsList()) {
        replica.setTime(BenchReplica.START_MS + replica.bookings() * 1_000 / BOOKINGS_A_SECOND);
        replica.book(event, replica.bookings(), List.of(seat.getSeatId()));
      }
    }
  }
}
