package dev.usher.tools.statebench;

import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Sales, event by event. */
sealed interface Workload {
  /** The time for which figures are reported, such as "year". */
  String period();

  int eventsPerPeriod();

  /** Sells the next event; they are numbered from 0. */
  void sell(int event, BenchReplica replica);

  /** 650 bookings per second, of one seat each, in the largest halls. No event is past. */
  final class FullSpeed implements Workload {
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
    public void sell(int event, BenchReplica replica) {
      replica.open(event, PLAN, BenchReplica.START_MS + Duration.ofDays(365).toMillis());
      for (var seat : PLAN.getSeatsList()) {
        replica.setTime(BenchReplica.START_MS + replica.bookings() * 1_000 / BOOKINGS_A_SECOND);
        replica.book(event, replica.bookings(), List.of(seat.getSeatId()));
      }
    }
  }

  /**
   * A venue that plays 250 events a year. An event has 1,500 seats and is sold out: 800 bookings of
   * one or two seats, made evenly over the {@link #EVENTS_ON_SALE} events before it. All bookings
   * are paid, and all tickets redeemed.
   */
  final class VenueHistory implements Workload {
    private static final int EVENTS_A_YEAR = 250;
    private static final int BOOKINGS_AN_EVENT = 800;
    private static final int EVENTS_ON_SALE = 60;
    private static final long EVENT_INTERVAL_MS = Duration.ofDays(365).toMillis() / EVENTS_A_YEAR;
    private static final Plan PLAN = BenchReplica.plan(1_500);

    /** By event, in the order of their start. */
    private final List<Integer> bookingsByEvent = new ArrayList<>();

    @Override
    public String period() {
      return "year";
    }

    @Override
    public int eventsPerPeriod() {
      return EVENTS_A_YEAR;
    }

    /** Sells the seats bought since the previous event, then admits the audience of this one. */
    @Override
    public void sell(int event, BenchReplica replica) {
      for (int next = bookingsByEvent.size(); next < event + EVENTS_ON_SALE; next++) {
        replica.open(next, PLAN, startMs(next));
        bookingsByEvent.add(0);
      }
      for (int i = 0; i < BOOKINGS_AN_EVENT; i++) {
        replica.setTime(
            startMs(event - 1) + (i + 1) * (EVENT_INTERVAL_MS / (BOOKINGS_AN_EVENT + 1)));
        int booked = event + i % EVENTS_ON_SALE;
        int number = bookingsByEvent.get(booked);
        replica.book(booked, (long) booked * BOOKINGS_AN_EVENT + number, seatIds(number));
        bookingsByEvent.set(booked, number + 1);
      }
      replica.setTime(startMs(event));
      for (int number = 0; number < bookingsByEvent.get(event); number++) {
        replica.redeem(event, (long) event * BOOKINGS_AN_EVENT + number, seatIds(number));
      }
    }

    private static long startMs(int event) {
      return BenchReplica.START_MS + (event + 1) * EVENT_INTERVAL_MS;
    }

    /** Of eight bookings, seven have two seats and one has one: 1,500 seats in 800 bookings. */
    private static List<String> seatIds(int number) {
      int first = number / 8 * 15 + number % 8 * 2;
      return PLAN.getSeatsList().subList(first, first + (number % 8 == 7 ? 1 : 2)).stream()
          .map(PlanSeat::getSeatId)
          .toList();
    }
  }
}
