package dev.usher.tools.statebench;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.tools.statebench.BenchPurchases.Seats;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A theatre that plays 250 events a year. Subscribers have 15 % of each event's bookings, and take
 * the same seats every year. The other bookings are made evenly over the {@link #EVENTS_ON_SALE}
 * events before it, by the purchases of {@link Kind}. All tickets are redeemed.
 */
final class VenueHistory implements Workload {
  /** These bookings of one or two seats fill a hall of 1,500. */
  static final int MAX_BOOKINGS_AN_EVENT = 800;

  private static final int EVENTS_A_YEAR = 250;
  private static final int EVENTS_ON_SALE = 60;
  private static final long EVENT_INTERVAL_MS = Duration.ofDays(365).toMillis() / EVENTS_A_YEAR;

  /** The series of a block of events take turns, and are sold shortly before its first date. */
  private static final int SERIES_A_BLOCK = 5;

  private static final int DATES_A_SERIES = 10;
  private static final int EVENTS_A_BLOCK = SERIES_A_BLOCK * DATES_A_SERIES;
  private static final int SERIES_A_YEAR = EVENTS_A_YEAR / DATES_A_SERIES;

  /** A house has at most 500 series, so it deletes those of more than twelve years ago. */
  private static final int KEPT_SERIES = 12 * SERIES_A_YEAR;

  /** Reservations, invoices and refunds stay open for this many events. */
  private static final int EVENTS_OPEN = 5;

  /** What people buy besides subscriptions, with its share in percent. */
  private enum Kind {
    ONLINE(48),
    /** Two events. One order in three has a donation, and one in six spends a voucher. */
    ORDER(14),
    /** Nobody ever spends one voucher in five. */
    GIFT(3),
    COUNTER(20),
    RESERVATION(8),
    LAPSING_RESERVATION(2),
    INVOICE(3),
    /** A sale at the counter, which is exchanged for one seat. The rest is paid out later. */
    EXCHANGE(2);

    private static final List<Kind> HUNDRED =
        Arrays.stream(values())
            .flatMap(kind -> Collections.nCopies(kind.percent, kind).stream())
            .toList();

    private final int percent;

    Kind(int percent) {
      this.percent = percent;
    }

    /** 37 has no divisor in common with 100, so any 100 purchases in a row have the exact mix. */
    static Kind of(long purchase) {
      return HUNDRED.get((int) (purchase * 37 % 100));
    }
  }

  private final BenchReplica replica;
  private final BenchPurchases purchases;
  private final int bookingsAnEvent;
  private final int subscribersASeries;
  private final Plan plan = BenchReplica.plan(1_500);

  /** The number of each event's next booking. Those of the subscribers come first. */
  private final List<Integer> nextBookings = new ArrayList<>();

  /** What is paid just before each event. */
  private final ListMultimap<Integer, Runnable> payments = ArrayListMultimap.create();

  private final Deque<String> vouchers = new ArrayDeque<>();
  private long purchaseCount;
  private long orderCount;
  private long giftCount;
  private int seriesCount;

  /** The bookings that were made since the last event, without subscriptions. */
  private int sold;

  VenueHistory(BenchReplica replica, int bookingsAnEvent) {
    this.replica = replica;
    this.purchases = new BenchPurchases(replica);
    this.bookingsAnEvent = bookingsAnEvent;
    this.subscribersASeries = bookingsAnEvent * 15 / 100;
  }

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
  public void sell(int event) {
    for (int next = nextBookings.size(); next < event + EVENTS_ON_SALE; next++) {
      replica.open(next, plan, startMs(next));
      nextBookings.add(subscribersASeries);
    }
    while (datesOf(seriesCount).getLast() < nextBookings.size()) {
      sellSeries(seriesCount++);
    }
    int count = bookingsAnEvent - subscribersASeries;
    for (sold = 0; sold < count; ) {
      replica.setTime(startMs(event - 1) + (sold + 1) * (EVENT_INTERVAL_MS / (count + 1)));
      var kind = Kind.of(purchaseCount);
      boolean needsTwo = kind == Kind.ORDER || kind == Kind.EXCHANGE;
      buy(needsTwo && sold == count - 1 ? Kind.ONLINE : kind, event);
    }
    payments.removeAll(event).forEach(Runnable::run);
    purchases.closeShift();
    replica.setTime(startMs(event));
    replica.admit(event);
  }

  private static List<Integer> datesOf(int series) {
    int first = series / SERIES_A_BLOCK * EVENTS_A_BLOCK + series % SERIES_A_BLOCK;
    return IntStream.range(0, DATES_A_SERIES).mapToObj(i -> first + i * SERIES_A_BLOCK).toList();
  }

  private static String seriesId(int series) {
    return "fridays-%04d".formatted(series);
  }

  private void sellSeries(int series) {
    if (series >= KEPT_SERIES) {
      purchases.deleteSeries(seriesId(series - KEPT_SERIES));
    }
    var dates = datesOf(series);
    var renewedId = series < SERIES_A_YEAR ? "" : seriesId(series - SERIES_A_YEAR);
    purchases.saveSeries(seriesId(series), renewedId, dates);
    for (int number = 0; number < subscribersASeries; number++) {
      var seatIds = seatIds(number);
      purchases.subscribe(
          replica.buyer(series % SERIES_A_YEAR * subscribersASeries + number),
          seriesId(series),
          dates.stream().map(date -> new Seats(date, seatIds)).toList());
    }
  }

  private void buy(Kind kind, int event) {
    long number = purchaseCount++;
    var userId = replica.buyer(number % ((long) bookingsAnEvent * EVENTS_A_YEAR));
    switch (kind) {
      case ONLINE -> {
        var seats = nextSeats(event);
        replica.book(seats.event(), number, userId, seats.ids());
      }
      case ORDER -> {
        boolean spends = ++orderCount % 6 == 0 && !vouchers.isEmpty();
        purchases.order(
            userId,
            List.of(nextSeats(event), nextSeats(event)),
            orderCount % 3 == 1 ? 500 : 0,
            spends ? List.of(vouchers.remove()) : List.of());
      }
      case GIFT -> {
        var voucherId = purchases.buyGift(userId);
        if (++giftCount % 5 != 0) {
          vouchers.add(voucherId);
        }
      }
      case COUNTER -> purchases.sell(userId, nextSeats(event));
      case RESERVATION, LAPSING_RESERVATION -> {
        var seats = nextSeats(event);
        int due = Math.min(event + EVENTS_OPEN, seats.event());
        var booking = purchases.reserve(userId, seats, startMs(due));
        if (kind == Kind.RESERVATION) {
          payments.put(due, () -> purchases.payReservation(booking));
        }
      }
      case INVOICE -> {
        var booking = purchases.invoice(userId, nextSeats(event));
        payments.put(event + EVENTS_OPEN, () -> purchases.payInvoice(booking));
      }
      case EXCHANGE -> {
        var old = nextSeats(event);
        var booking = purchases.sell(userId, old);
        var other = nextSeats(event);
        purchases.exchange(booking, new Seats(other.event(), other.ids().subList(0, 1)));
        if (old.ids().size() > 1) {
          payments.put(event + EVENTS_OPEN, () -> purchases.payOut(booking));
        }
      }
    }
  }

  /** Takes the events on sale in turn. */
  private Seats nextSeats(int nextToPlay) {
    int event = nextToPlay + sold++ % EVENTS_ON_SALE;
    int number = nextBookings.set(event, nextBookings.get(event) + 1);
    return new Seats(event, seatIds(number));
  }

  private static long startMs(int event) {
    return BenchReplica.START_MS + (event + 1) * EVENT_INTERVAL_MS;
  }

  /** Of eight bookings, seven have two seats and one has one: 1,500 seats in 800 bookings. */
  private List<String> seatIds(int number) {
    int first = number / 8 * 15 + number % 8 * 2;
    return plan.getSeatsList().subList(first, first + (number % 8 == 7 ? 1 : 2)).stream()
        .map(PlanSeat::getSeatId)
        .toList();
  }
}
