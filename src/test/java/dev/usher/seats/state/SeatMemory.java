package dev.usher.seats.state;

import dev.usher.raft.Bytes;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.PublishEvent;
import dev.usher.seats.proto.RecordCapture;
import dev.usher.seats.proto.SeatCommand;

/**
 * Heap of events at the same venue, and of their bookings: two seats each, every buyer books twice.
 *
 * @param perSeat bytes for a free seat
 * @param perBooking bytes more for a paid booking
 */
record SeatMemory(long perSeat, long perBooking) {
  private static final int SEATS = 1_500;

  /** Prints the figures for the given number of events. */
  public static void main(String[] args) {
    int events = Integer.parseInt(args[0]);
    var memory = of(events);
    System.out.printf(
        "%,d events of %,d seats: %,d bytes a seat, %,d bytes a booking%n",
        events, SEATS, memory.perSeat(), memory.perBooking());
  }

  static SeatMemory of(int events) {
    var model = new SeatGroupState();
    long index = 0;
    long before = usedHeap();
    for (int e = 0; e < events; e++) {
      index = apply(model, index, SeatCommand.newBuilder().setCreateEvent(event(e)));
      index =
          apply(
              model,
              index,
              SeatCommand.newBuilder()
                  .setPublishEvent(PublishEvent.newBuilder().setEventId(id(e))));
    }
    long created = usedHeap();
    int bookings = 0;
    for (int e = 0; e < events; e++) {
      for (int seat = 0; seat < SEATS; seat += 2) {
        var bookingId = "0123456789abcdef0123%012d".formatted(++bookings);
        var commit =
            CommitBooking.newBuilder()
                .setEventId(id(e))
                .setBookingId(bookingId)
                .setUserId("u-0123456789%06d".formatted(bookings / 2))
                .addSeatIds("stalls-" + seat)
                .addSeatIds("stalls-" + (seat + 1))
                .setTotalMinor(9_000)
                .setCurrency("EUR")
                .setPaymentId("pi_3OqZ0123456789ab%08d".formatted(bookings));
        index = apply(model, index, SeatCommand.newBuilder().setCommitBooking(commit));
        var capture =
            RecordCapture.newBuilder()
                .setEventId(id(e))
                .setBookingId(bookingId)
                .setCapturedMinor(9_000);
        index = apply(model, index, SeatCommand.newBuilder().setRecordCapture(capture));
      }
    }
    long sold = usedHeap();
    if (model.view().bookingsOf(UserBookingsQuery.oldest("u-0123456789000001", 1_000)).size()
        != 2) {
      throw new IllegalStateException("not booked");
    }
    return new SeatMemory((created - before) / events / SEATS, (sold - created) / bookings);
  }

  private static String id(int event) {
    return "hamlet-2027-%05d".formatted(event);
  }

  private static CreateEvent event(int number) {
    var plan = Plan.newBuilder().addCategories("Stalls");
    for (int i = 0; i < SEATS; i++) {
      int row = i / 50;
      plan.addSeats(
          PlanSeat.newBuilder()
              .setSeatId("stalls-" + i)
              .setSection("Stalls")
              .setRow("Row " + row)
              .setNumber(Integer.toString(i % 50))
              .setCategory("Stalls")
              .setX(i % 50)
              .setY(row));
    }
    return CreateEvent.newBuilder()
        .setEventId(id(number))
        .setDisplayName("Hamlet")
        .setVenueId("hall")
        .setVenueDisplayName("The Hall")
        .setCity("Delft")
        .setStartTimeMillis(Long.MAX_VALUE)
        .setCurrency("EUR")
        .addPrices(PriceRecord.newBuilder().setCategory("Stalls").setPriceMinor(4_500))
        .setPlan(plan)
        .build();
  }

  private static long apply(SeatGroupState model, long index, SeatCommand.Builder command) {
    model.advance(index + 1, index + 1);
    model.apply(index + 1, index + 1, Bytes.wrap(command.build().toByteArray()));
    return index + 1;
  }

  static long usedHeap() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
