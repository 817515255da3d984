package dev.usher.tools.demo;

import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.ListSeatsRequest;
import dev.usher.api.booking.v1.SeatMap;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.GetSeatingPlanRequest;
import dev.usher.api.catalog.v1.SeatingPlan;
import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.client.UsherClient;
import java.util.BitSet;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** The seats of the event on sale, as the nodes report them. Thread-safe. */
final class LiveSeats {
  /** Buyers look at this many free seats and take the one nearest to the stage. */
  private static final int SEATS_CONSIDERED = 3;

  private final UsherClient client;
  private final String event;
  private final SeatingPlan plan;
  private final double stageX;
  private volatile Seats seats;

  /**
   * The states of all seats at one moment.
   *
   * @param node the node that was asked
   */
  record Seats(SeatMap map, BitSet taken, int booked, NodeAddress node) {}

  private LiveSeats(UsherClient client, String event, SeatingPlan plan, Seats seats) {
    this.client = client;
    this.event = event;
    this.plan = plan;
    this.seats = seats;
    this.stageX =
        plan.getSeatsList().stream().mapToDouble(SeatingPlan.Seat::getX).average().orElse(0);
  }

  static LiveSeats open(UsherClient client, String event) {
    var seats = read(client, event);
    var plan =
        client.call(
            CatalogServiceGrpc.getGetSeatingPlanMethod(),
            GetSeatingPlanRequest.newBuilder().setName(seats.map().getSeatingPlan()).build());
    return new LiveSeats(client, event, plan, seats);
  }

  /**
   * Asks a node for the current states; it first confirms with a majority that they are current.
   */
  Seats refresh() {
    seats = read(client, event);
    return seats;
  }

  private static Seats read(UsherClient client, String event) {
    var map =
        client
            .call(
                BookingServiceGrpc.getListSeatsMethod(),
                ListSeatsRequest.newBuilder().setParent(event).setMapOnly(true).build())
            .getMap();
    var booked = BitSet.valueOf(map.getBooked().toByteArray());
    var taken = BitSet.valueOf(map.getHeld().toByteArray());
    taken.or(booked);
    return new Seats(map, taken, booked.cardinality(), client.lastNode());
  }

  Seats seats() {
    return seats;
  }

  SeatingPlan plan() {
    return plan;
  }

  int size() {
    return plan.getSeatsCount();
  }

  String event() {
    return event;
  }

  /** The seat's full name. */
  String name(int seat) {
    return event + "/seats/" + plan.getSeats(seat).getSeatId();
  }

  /** For example {@code Stalls C 12}. */
  String label(int seat) {
    var s = plan.getSeats(seat);
    return s.getSection() + " " + s.getRow() + " " + s.getNumber();
  }

  int index(String seatName) {
    String id = seatName.substring(seatName.lastIndexOf('/') + 1);
    for (int i = 0; i < size(); i++) {
      if (plan.getSeats(i).getSeatId().equals(id)) {
        return i;
      }
    }
    throw new IllegalArgumentException("unknown seat " + seatName);
  }

  /** A free seat, more likely a good one; empty if there is none. */
  OptionalInt anyFree(RandomGenerator random) {
    var taken = notForOneBuyer();
    int free = size() - taken.cardinality();
    return free == 0
        ? OptionalInt.empty()
        : random
            .ints(SEATS_CONSIDERED, 0, free)
            .map(nth -> nthFree(taken, nth))
            .reduce((a, b) -> distance(a) <= distance(b) ? a : b);
  }

  private static int nthFree(BitSet taken, int nth) {
    int seat = taken.nextClearBit(0);
    for (int i = 0; i < nth; i++) {
      seat = taken.nextClearBit(seat + 1);
    }
    return seat;
  }

  /** A free seat in the middle of the hall; empty if there is none. */
  OptionalInt middleFree() {
    double depth = IntStream.range(0, size()).mapToDouble(this::distance).average().orElse(0);
    return free().reduce((a, b) -> fromMiddle(a, depth) <= fromMiddle(b, depth) ? a : b);
  }

  private double fromMiddle(int seat, double depth) {
    return Math.hypot(plan.getSeats(seat).getX() - stageX, plan.getSeats(seat).getY() - depth);
  }

  private IntStream free() {
    var taken = notForOneBuyer();
    return IntStream.range(0, size()).filter(seat -> !taken.get(seat));
  }

  /** Buyers take one seat each, and a companion seat is not sold alone. */
  private BitSet notForOneBuyer() {
    var taken = (BitSet) seats.taken().clone();
    IntStream.range(0, size())
        .filter(seat -> !plan.getSeats(seat).getCompanionOf().isEmpty())
        .forEach(taken::set);
    return taken;
  }

  /** Distance from the middle of the plan's upper edge. */
  private double distance(int seat) {
    return Math.hypot(plan.getSeats(seat).getX() - stageX, plan.getSeats(seat).getY());
  }
}
