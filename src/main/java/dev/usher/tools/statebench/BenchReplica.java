package dev.usher.tools.statebench;

import com.google.protobuf.ByteString;
import dev.usher.raft.Bytes;
import dev.usher.raft.LogEntry;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.statemachine.EnvelopeCodec;
import dev.usher.replica.statemachine.StateMachineHost;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.PublishEvent;
import dev.usher.seats.proto.RecordCapture;
import dev.usher.seats.proto.RedeemTicket;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.state.SeatGroupState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** One replica of a seat group, and the log entries that a sale adds to it. */
final class BenchReplica {
  static final long START_MS = Instant.parse("2017-01-01T19:00:00Z").toEpochMilli();

  static final long PRICE_MINOR = 4_500;

  /** The member of staff who sells and calls is also the first buyer. */
  static final String STAFF = id('u', 0);

  private static final int BUYERS = 200_000;
  private static final int NIGHTS_A_RUN = 5;

  private final StateMachineHost<SeatGroupView> host = new StateMachineHost<>(new SeatGroupState());
  private long index;
  private long timeMs = START_MS;
  private long slowestEntryNanos;
  private long bookings;
  private int buyerCount;

  BenchReplica() {
    apply(EnvelopeCodec.encodeVersion(ClusterVersion.NEWEST));
  }

  StateMachineHost<SeatGroupView> host() {
    return host;
  }

  /** The replica as a node's sagas use it. A refused command throws. */
  SeatGroups groups() {
    return new SeatGroups(List.of(direct()));
  }

  DirectReplica<SeatGroupView> direct() {
    return new DirectReplica<>("seats-0", host.view(), this::apply);
  }

  void countBookings(int count) {
    bookings += count;
  }

  /** Returns the id of a buyer, who counts in {@link #buyerCount} from now on. */
  String buyer(long number) {
    buyerCount = Math.max(buyerCount, (int) (number % BUYERS) + 1);
    return id('u', number % BUYERS);
  }

  long bookings() {
    return bookings;
  }

  /** The buyers' ids are numbered from 0 to below this. */
  int buyerCount() {
    return buyerCount;
  }

  /** Sets the log time of the next entries. */
  void setTime(long timeMs) {
    this.timeMs = timeMs;
  }

  /** Duration of the slowest entry since the last call. */
  Duration resetSlowestEntry() {
    var slowest = Duration.ofNanos(slowestEntryNanos);
    slowestEntryNanos = 0;
    return slowest;
  }

  void open(int event, Plan plan, long startMs) {
    apply(SeatCommand.newBuilder().setCreateEvent(definition(event, plan, startMs)));
    apply(
        SeatCommand.newBuilder()
            .setPublishEvent(PublishEvent.newBuilder().setEventId(eventId(event))));
  }

  private static CreateEvent definition(int event, Plan plan, long startMs) {
    return CreateEvent.newBuilder()
        .setEventId(eventId(event))
        .setDisplayName("Hamlet")
        .setVenueId("hall")
        .setVenueDisplayName("The Hall")
        .setCity("Delft")
        .setStartTimeMillis(startMs)
        .setCurrency("EUR")
        .addPrices(PriceRecord.newBuilder().setCategory("Stalls").setPriceMinor(PRICE_MINOR))
        .setPlan(plan)
        .setOtherFields(EventRecord.newBuilder().setRun("run-" + event / NIGHTS_A_RUN))
        .build();
  }

  static String eventId(int event) {
    return "hamlet-%05d".formatted(event);
  }

  static Plan plan(int seats) {
    var plan = Plan.newBuilder().addCategories("Stalls");
    for (int i = 0; i < seats; i++) {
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
    return plan.build();
  }

  void book(int event, long booking, List<String> seatIds) {
    book(event, booking, buyer(booking), seatIds);
  }

  /** Makes a booking online. */
  void book(int event, long booking, String userId, List<String> seatIds) {
    bookings++;
    payByCard(
        CommitBooking.newBuilder()
            .setEventId(eventId(event))
            .setBookingId(id('b', booking))
            .setUserId(userId)
            .addAllSeatIds(seatIds)
            .setTotalMinor(seatIds.size() * PRICE_MINOR),
        "pi_3OqZ0123456789ab%08d".formatted(booking));
  }

  /** Commits a booking or an order, and records its capture. */
  void payByCard(CommitBooking.Builder commit, String paymentId) {
    commit
        .setCurrency("EUR")
        .setPaymentId(paymentId)
        .setOrderDigest(ByteString.copyFrom(new byte[SeatLimits.MAX_ORDER_DIGEST_BYTES]));
    apply(SeatCommand.newBuilder().setCommitBooking(commit));
    apply(
        SeatCommand.newBuilder()
            .setRecordCapture(
                RecordCapture.newBuilder()
                    .setEventId(commit.getEventId())
                    .setBookingId(commit.getBookingId())
                    .setCapturedMinor(commit.getTotalMinor())));
  }

  /** Redeems all tickets of an event. */
  void admit(int event) {
    var sold =
        host.view()
            .soldBookings(eventId(event))
            .flatMap(each -> host.view().booking(eventId(event), each.bookingId()).stream())
            .filter(BookingStatus::hasTickets)
            .toList();
    for (var booking : sold) {
      for (var seatId : booking.getSeatIdsList()) {
        var redeem =
            RedeemTicket.newBuilder()
                .setEventId(booking.getEventId())
                .setBookingId(booking.getBookingId())
                .setSeatId(seatId)
                .setRedemptionId(id('r', index));
        apply(SeatCommand.newBuilder().setRedeemTicket(redeem));
      }
    }
  }

  /** An id as nodes make them: a letter and 32 hexadecimal digits, which do not repeat. */
  static String id(char kind, long number) {
    return kind
        + "%016x%016x".formatted(number * 0x9E3779B97F4A7C15L, number * 0xC2B2AE3D27D4EB4FL);
  }

  void apply(SeatCommand.Builder command) {
    apply(Proposal.idempotent(Bytes.wrap(command.build().toByteArray())));
  }

  private ProposalOutcome apply(Proposal proposal) {
    var result = apply(EnvelopeCodec.encode(proposal));
    if (host.stateMachine().isRefusal(result)) {
      throw new IllegalStateException("refused: " + SeatOutcome.parse(result).getRefusal());
    }
    return new ProposalOutcome.Done(index, result);
  }

  private Bytes apply(Bytes payload) {
    var entry = new LogEntry(1, ++index, timeMs, LogEntry.Kind.COMMAND, payload);
    long startNanos = System.nanoTime();
    var outcome = host.apply(entry);
    slowestEntryNanos = Math.max(slowestEntryNanos, System.nanoTime() - startNanos);
    if (outcome instanceof ProposalOutcome.Done done) {
      return done.result();
    }
    throw new IllegalStateException("not applied: " + outcome);
  }
}
