package dev.usher.seats.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.error.ErrorReason;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.PublishEvent;
import dev.usher.seats.proto.RecordAttempt;
import dev.usher.seats.proto.RecordReversals;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.RefusalDetail;
import dev.usher.seats.proto.RefuseBooking;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.StaffAction;
import dev.usher.seats.proto.WriteOffSettlement;
import dev.usher.seats.storage.ScratchFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A {@link SeatGroupState} with short methods to apply log entries to it. {@link #withEvent} has
 * the event "show" on sale: seats a-1 to a-5 for 2500 and b-1 to b-5 for 1000 minor units of EUR.
 */
public final class SeatGroupStateFixture {
  public static final String EVENT = "show";
  static final String EUR = "EUR";
  static final long STALLS_PRICE = 2500;
  static final long BALCONY_PRICE = 1000;
  static final long START_MS = 1_767_225_600_000L;
  static final long EVENT_START_MS = START_MS + Duration.ofDays(30).toMillis();

  final SeatGroupState model;
  private final int clusterVersion;
  private final int maxSettledBookings;
  private long index;
  private long timeMs = START_MS;

  SeatGroupStateFixture() {
    this(ClusterVersion.NEWEST);
  }

  SeatGroupStateFixture(int clusterVersion) {
    this(
        clusterVersion,
        ScratchFile.Factory.inTemporaryDirectory(),
        SeatLimits.MAX_SETTLED_BOOKINGS);
  }

  SeatGroupStateFixture(int clusterVersion, ScratchFile.Factory files, int maxSettledBookings) {
    this.model = new SeatGroupState(files, maxSettledBookings);
    this.clusterVersion = clusterVersion;
    this.maxSettledBookings = maxSettledBookings;
    model.clusterVersion(clusterVersion);
  }

  static SeatGroupStateFixture withEvent() {
    return withEvent(event(EVENT));
  }

  static SeatGroupStateFixture withEvent(SeatCommand.Builder event) {
    return new SeatGroupStateFixture().with(event);
  }

  SeatGroupStateFixture with(SeatCommand.Builder event) {
    done(event);
    done(publish(event.getCreateEvent().getEventId()));
    return this;
  }

  /** A new model restored from a snapshot, with this fixture's log index and time. */
  SeatGroupStateFixture restored(Iterator<Bytes> pieces) {
    var restored =
        new SeatGroupStateFixture(
            clusterVersion, ScratchFile.Factory.inTemporaryDirectory(), maxSettledBookings);
    restored.model.restore(pieces);
    restored.index = index;
    restored.timeMs = timeMs;
    return restored;
  }

  /** Takes over the state, log index and time of another fixture. */
  void resetTo(SeatGroupStateFixture other) {
    model.restore(other.model.snapshot());
    index = other.index;
    timeMs = other.timeMs;
  }

  /** Replaces the state by its own snapshot. */
  void restart() {
    var pieces = new ArrayList<Bytes>();
    model.snapshot().forEachRemaining(pieces::add);
    model.restore(pieces.iterator());
  }

  SeatGroupView view() {
    return model.view();
  }

  long index() {
    return index;
  }

  long timeMs() {
    return timeMs;
  }

  /** Applies an entry without a command. */
  void advanceTime(Duration time) {
    timeMs += time.toMillis();
    model.advance(++index, timeMs);
    model.publishChanges();
  }

  /** Lets the event pass and applies entries until its settled bookings are archived. */
  void archive() {
    advanceTime(Duration.ofDays(61));
    for (int i = 0; i < 5; i++) {
      advanceTime(Duration.ZERO);
    }
  }

  /** Applies entries without a command while a deadline is due, as an idle leader does. */
  void idle() {
    while (model.nextDeadlineMs().orElse(Long.MAX_VALUE) <= timeMs) {
      advanceTime(Duration.ZERO);
    }
  }

  /** Moves the log time of the next entry. */
  SeatGroupStateFixture after(Duration time) {
    timeMs += time.toMillis();
    return this;
  }

  SeatResult raw(Bytes bytes) {
    model.advance(++index, timeMs);
    var answer = model.apply(index, timeMs, bytes);
    model.publishChanges();
    try {
      return SeatResult.parseFrom(answer.unsafeArray());
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError("unreadable result", e);
    }
  }

  SeatResult propose(SeatCommand.Builder command) {
    return raw(Bytes.wrap(command.build().toByteArray()));
  }

  SeatResult play(RandomLogEntry entry) {
    var command = entry.command(this);
    return after(entry.delay()).propose(command.toBuilder());
  }

  /** Plays the entry here and on a replica with the same state, which must give the same result. */
  SeatResult play(RandomLogEntry entry, SeatGroupStateFixture replica) {
    var command = entry.command(this).toBuilder();
    var result = after(entry.delay()).propose(command);
    assertThat(replica.after(entry.delay()).propose(command)).isEqualTo(result);
    return result;
  }

  Done done(SeatCommand.Builder command) {
    var result = propose(command);
    assertThat(result.hasDone()).as("%s", result).isTrue();
    return result.getDone();
  }

  Refusal refused(ErrorReason reason, SeatCommand.Builder command) {
    var result = propose(command);
    assertThat(result.getRefusal().getReason()).as("%s", result).isEqualTo(reason.name());
    assertThat(result.getRefusal().getMessage()).isNotBlank();
    return result.getRefusal();
  }

  static Map<String, String> details(Refusal refusal) {
    var details = new TreeMap<String, String>();
    for (RefusalDetail detail : refusal.getDetailsList()) {
      details.put(detail.getKey(), detail.getValue());
    }
    return details;
  }

  /** Commits a booking. Its capture is pending. */
  BookingRecord committed(String bookingId, String userId, String... seatIds) {
    return done(commit(bookingId, userId, total(seatIds), seatIds)).getBooking();
  }

  BookingRecord confirmed(String bookingId, String userId, String... seatIds) {
    committed(bookingId, userId, seatIds);
    return done(captured(bookingId, total(seatIds))).getBooking();
  }

  BookingRecord booking(String bookingId) {
    return view().booking(EVENT, bookingId).orElseThrow();
  }

  SeatGroupView.SeatState state(String seatId) {
    return view().seat(EVENT, seatId).orElseThrow().state();
  }

  int free() {
    return view().event(EVENT).orElseThrow().freeSeatCount();
  }

  static long total(String... seatIds) {
    return List.of(seatIds).stream()
        .mapToLong(id -> id.startsWith("a") ? STALLS_PRICE : BALCONY_PRICE)
        .sum();
  }

  static Plan plan() {
    var plan = Plan.newBuilder().addCategories("Stalls").addCategories("Balcony");
    IntStream.rangeClosed(1, 5).forEach(n -> plan.addSeats(seat("a", n, "Stalls")));
    IntStream.rangeClosed(1, 5).forEach(n -> plan.addSeats(seat("b", n, "Balcony")));
    return plan.build();
  }

  private static PlanSeat seat(String row, int number, String category) {
    return PlanSeat.newBuilder()
        .setSeatId(row + "-" + number)
        .setSection("Hall")
        .setRow(row)
        .setNumber(Integer.toString(number))
        .setCategory(category)
        .setX(number)
        .build();
  }

  static CreateEvent.Builder eventOf(String eventId) {
    return CreateEvent.newBuilder()
        .setEventId(eventId)
        .setDisplayName("The Show")
        .setVenueId("plan")
        .setVenueDisplayName("The Hall")
        .setCity("Delft")
        .setStartTimeMillis(START_MS + Duration.ofDays(30).toMillis())
        .setCurrency(EUR)
        .addPrices(PriceRecord.newBuilder().setCategory("Stalls").setPriceMinor(STALLS_PRICE))
        .addPrices(PriceRecord.newBuilder().setCategory("Balcony").setPriceMinor(BALCONY_PRICE))
        .setPlan(plan());
  }

  public static SeatCommand.Builder event(String eventId) {
    return SeatCommand.newBuilder().setCreateEvent(eventOf(eventId));
  }

  public static SeatCommand.Builder publish(String eventId) {
    return SeatCommand.newBuilder().setPublishEvent(PublishEvent.newBuilder().setEventId(eventId));
  }

  static SeatCommand.Builder hold(String holdId, String userId, String... seatIds) {
    return hold(holdId, userId, Duration.ZERO, seatIds);
  }

  static SeatCommand.Builder hold(String holdId, String userId, Duration ttl, String... seatIds) {
    return SeatCommand.newBuilder()
        .setCreateHold(
            CreateHold.newBuilder()
                .setEventId(EVENT)
                .setHoldId(holdId)
                .setUserId(userId)
                .addAllSeatIds(List.of(seatIds))
                .setTtlMillis(ttl.toMillis()));
  }

  static SeatCommand.Builder extendHold(String holdId, String userId, Duration ttl) {
    var command = SeatCommand.newBuilder();
    command
        .getExtendHoldBuilder()
        .setEventId(EVENT)
        .setHoldId(holdId)
        .setUserId(userId)
        .setTtlMillis(ttl.toMillis());
    return command;
  }

  static SeatCommand.Builder shortenHold(String holdId, String userId, long expireMs) {
    var command = SeatCommand.newBuilder();
    command
        .getShortenHoldBuilder()
        .setEventId(EVENT)
        .setHoldId(holdId)
        .setUserId(userId)
        .setExpireTimeMillis(expireMs);
    return command;
  }

  static SeatCommand.Builder best(String holdId, String userId, BestSeats.Builder request) {
    return SeatCommand.newBuilder()
        .setCreateHold(
            CreateHold.newBuilder()
                .setEventId(EVENT)
                .setHoldId(holdId)
                .setUserId(userId)
                .setBest(request));
  }

  static SeatCommand.Builder deleteHold(String holdId, String userId) {
    var command = SeatCommand.newBuilder();
    command.getDeleteHoldBuilder().setEventId(EVENT).setHoldId(holdId).setUserId(userId);
    return command;
  }

  /** With the payment "pay-" + booking id, unless the total is 0. */
  public static SeatCommand.Builder commit(
      String bookingId, String userId, long totalMinor, String... seatIds) {
    return commitOf(
        bookingId, userId, totalMinor, booking -> booking.addAllSeatIds(List.of(seatIds)));
  }

  static SeatCommand.Builder commitHold(
      String bookingId, String userId, long totalMinor, String holdId) {
    return commitOf(bookingId, userId, totalMinor, booking -> booking.setHoldId(holdId));
  }

  public static SeatCommand.Builder commitOf(
      String bookingId, String userId, long totalMinor, Consumer<CommitBooking.Builder> rest) {
    var booking =
        CommitBooking.newBuilder()
            .setEventId(EVENT)
            .setBookingId(bookingId)
            .setUserId(userId)
            .setTotalMinor(totalMinor)
            .setCurrency(EUR)
            .setPaymentId(totalMinor == 0 ? "" : "pay-" + bookingId);
    rest.accept(booking);
    return SeatCommand.newBuilder().setCommitBooking(booking);
  }

  public static SeatCommand.Builder captured(String bookingId, long capturedMinor) {
    var command = SeatCommand.newBuilder();
    command
        .getRecordCaptureBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setCapturedMinor(capturedMinor);
    return command;
  }

  static SeatCommand.Builder voided(String bookingId) {
    return voided(bookingId, "pay-" + bookingId);
  }

  static SeatCommand.Builder voided(String bookingId, String paymentId) {
    var command = SeatCommand.newBuilder();
    command
        .getRecordVoidBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setPaymentId(paymentId);
    return command;
  }

  static SeatCommand.Builder cancel(String bookingId, String userId) {
    var command = SeatCommand.newBuilder();
    command.getCancelBookingBuilder().setEventId(EVENT).setBookingId(bookingId).setUserId(userId);
    return command;
  }

  public static SeatCommand.Builder cancelEvent(String eventId) {
    var command = SeatCommand.newBuilder();
    command.getCancelEventBuilder().setEventId(eventId).setStaffUserId("olga").setReason("Storm");
    return command;
  }

  static SeatCommand.Builder redeem(String bookingId, String seatId, String redemptionId) {
    var command = SeatCommand.newBuilder();
    command
        .getRedeemTicketBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setSeatId(seatId)
        .setRedemptionId(redemptionId);
    return command;
  }

  static SeatCommand.Builder refunded(String bookingId, long refundedMinor) {
    var command = SeatCommand.newBuilder();
    command
        .getRecordRefundBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setRefundedMinor(refundedMinor);
    return command;
  }

  /** The payment of a commit's order waits for its buyer. */
  public static SeatCommand.Builder attempt(SeatCommand.Builder commit, Duration ttl) {
    return SeatCommand.newBuilder()
        .setRecordAttempt(
            RecordAttempt.newBuilder()
                .setOrder(commit.getCommitBooking())
                .setNextActionUri("https://issuer.example/3ds")
                .setTtlMillis(ttl.toMillis()));
  }

  static SeatCommand.Builder refuse(SeatCommand.Builder commit, String reason) {
    return SeatCommand.newBuilder()
        .setRefuseBooking(
            RefuseBooking.newBuilder()
                .setOrder(commit.getCommitBooking())
                .setRefusal(Refusal.newBuilder().setReason(reason).setMessage("No.")));
  }

  static SeatCommand.Builder cancelUnfinished(String bookingId, String userId) {
    var command = cancel(bookingId, userId);
    command.getCancelBookingBuilder().setUnfinishedOnly(true);
    return command;
  }

  static ReversalRecord reversal(String id, ReversalRecord.State state, long amountMinor) {
    return ReversalRecord.newBuilder()
        .setId(id)
        .setState(state)
        .setAmountMinor(amountMinor)
        .build();
  }

  static SeatCommand.Builder reversed(String bookingId, ReversalRecord... reversals) {
    return SeatCommand.newBuilder()
        .setRecordReversals(
            RecordReversals.newBuilder()
                .setEventId(EVENT)
                .setBookingId(bookingId)
                .setPaymentId(voided(bookingId).getRecordVoid().getPaymentId())
                .addAllReversals(List.of(reversals)));
  }

  static SeatCommand.Builder writtenOff(String bookingId) {
    return SeatCommand.newBuilder()
        .setWriteOffSettlement(
            WriteOffSettlement.newBuilder()
                .setEventId(EVENT)
                .setBookingId(bookingId)
                .setStaff(
                    StaffAction.newBuilder()
                        .setUserId("finance")
                        .setReason("settled with the buyer")));
  }

  static SeatCommand.Builder fence(String bookingId) {
    var command = SeatCommand.newBuilder();
    command.getFenceBuilder().setEventId(EVENT).setBookingId(bookingId);
    return command;
  }

  static SeatCommand.Builder release(String bookingId) {
    var command = SeatCommand.newBuilder();
    command.getReleaseUnpaidBuilder().setEventId(EVENT).setBookingId(bookingId);
    return command;
  }

  /** One that nodes propose at this cluster version, for a group with {@link #EVENT}. */
  public static SeatCommand.Builder randomCommand(
      SeatGroupView view, int clusterVersion, Random random) {
    var kinds =
        clusterVersion < ClusterVersion.V5
            ? RandomLogEntry.BEFORE_VERSION_5
            : List.of(SeatCommand.CommandCase.values());
    return new RandomCommands(view, random).next(kinds, List.of()).toBuilder();
  }
}
