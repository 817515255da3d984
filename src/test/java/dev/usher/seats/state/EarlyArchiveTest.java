package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.event;
import static dev.usher.seats.state.SeatGroupStateFixture.eventOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.RecordFailedRefund;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.storage.FaultyFiles;
import dev.usher.ticket.BookingName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bookings leave the heap before their event when there are too many. */
class EarlyArchiveTest {
  /** Their hashes are equal, so the indexes cannot tell them apart. */
  private static final List<String> EVENTS = List.of("Aa", "BB");

  private static final List<String> USERS = List.of("Aa", "BB", "u" + "0a".repeat(16));

  private final FaultyFiles files = new FaultyFiles();

  private SeatGroupStateFixture keepingAtMost(int settledBookings) {
    return new SeatGroupStateFixture(ClusterVersion.V4, files, settledBookings).with(event(EVENT));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 5, 8})
  @Tag("slow")
  void noCommandAndNoReadSeesADifference(int limit) {
    var keeping = withTwoEvents(keepingAtMost(Integer.MAX_VALUE));
    var archiving = withTwoEvents(keepingAtMost(limit));
    var restarting = withTwoEvents(keepingAtMost(limit));
    var random = new Random(limit);
    for (int step = 0; step < 1_500; step++) {
      var command = randomCommand(random, step);
      var delay = Duration.ofSeconds(random.nextInt(60));
      var expected = keeping.after(delay).propose(command);
      assertThat(archiving.after(delay).propose(command)).as("%s", command).isEqualTo(expected);
      assertThat(restarting.after(delay).propose(command)).as("%s", command).isEqualTo(expected);
      if (step % 20 == 0) {
        restarting.restart();
        assertThat(restarting.model.digest()).isEqualTo(archiving.model.digest());
        assertThat(read(archiving.view())).isEqualTo(read(keeping.view()));
        assertThat(read(restarting.view())).isEqualTo(read(keeping.view()));
      }
    }
    assertThat(archiving.view().tableSizes().get("archived_bookings")).isGreaterThan(20);

    archiving.archive();
    restarting.archive();
    restarting.restart();
    assertThat(restarting.model.digest()).isEqualTo(archiving.model.digest());
  }

  private static SeatGroupStateFixture withTwoEvents(SeatGroupStateFixture group) {
    var plan = SeatGroupStateFixture.plan().toBuilder();
    IntStream.range(0, 60)
        .forEach(i -> plan.addSeats(plan.getSeats(0).toBuilder().setSeatId("s" + i)));
    for (var id : EVENTS) {
      group.with(event(id).setCreateEvent(eventOf(id).setPlan(plan).setSeatLimitPerUser(8)));
    }
    return group;
  }

  /** For one of a few recent bookings, each of which shares a seat with its neighbours. */
  private static SeatCommand.Builder randomCommand(Random random, int step) {
    int number = step / 30 + random.nextInt(3);
    var id = "b" + number;
    var user = USERS.get(number % USERS.size());
    String[] seats = {"s" + number, "s" + (number + 1)};
    long total = seats.length * STALLS_PRICE;
    var command =
        switch (random.nextInt(12)) {
          case 0, 1 ->
              SeatGroupStateFixture.commitOf(
                  id,
                  user,
                  total,
                  commit ->
                      commit
                          .addAllSeatIds(List.of(seats))
                          .setOrderDigest(ByteString.copyFromUtf8("order " + random.nextInt(2))));
          case 2, 3, 4 -> SeatGroupStateFixture.captured(id, total);
          case 5, 6 -> SeatGroupStateFixture.cancel(id, user);
          case 7 -> SeatGroupStateFixture.refunded(id, total);
          case 8 ->
              SeatGroupStateFixture.redeem(id, seats[random.nextInt(2)], "r" + random.nextInt(2));
          case 9 -> SeatGroupStateFixture.hold("h" + step, user, Duration.ofMinutes(1), seats);
          case 10 ->
              random.nextBoolean()
                  ? SeatGroupStateFixture.voided(id)
                  : SeatGroupStateFixture.release(id);
          default ->
              SeatCommand.newBuilder()
                  .setRecordFailedRefund(RecordFailedRefund.newBuilder().setBookingId(id));
        };
    var content = command.getFieldBuilder(command.getAllFields().keySet().iterator().next());
    content.setField(
        content.getDescriptorForType().findFieldByName("event_id"), EVENTS.get(random.nextInt(2)));
    return command;
  }

  private static List<Object> read(SeatGroupView view) {
    return List.of(
        USERS.stream().map(user -> view.bookingsOf(UserBookingsQuery.oldest(user, 1_000))).toList(),
        EVENTS.stream().map(view::seats).toList(),
        view.bookingsAfter("", "", 1_000),
        view.bookingsAfter(EVENTS.getFirst(), "b2", 3),
        view.pendingSettlements(1_000),
        view.events());
  }

  @Test
  void onlySettledBookingsAboveTheLimitLeaveTheHeap() {
    var group = keepingAtMost(1);
    group.committed("b1", "ann", "a-1");
    group.confirmed("b2", "ann", "a-2");
    group.confirmed("b3", "ann", "a-3");
    assertThat(group.view().tableSizes()).containsEntry("bookings", 3);

    group.advanceTime(Duration.ZERO);

    assertThat(group.view().tableSizes())
        .containsEntry("bookings", 1)
        .containsEntry("archived_bookings", 2);
  }

  @Test
  void eachOrderIsListedOnceInItsLastState() {
    var group = new SeatGroupStateFixture(ClusterVersion.V6, files, 0);
    for (var id : List.of("o1", "o2")) {
      var command = SeatCommand.newBuilder();
      var step = command.getOrderBuilder().setEventId(BookingName.ORDERS).setOrderId(id);
      step.getOpenBuilder()
          .setUserId("ann")
          .setCurrency("EUR")
          .setTtlMillis(60_000)
          .getTermsBuilder()
          .setStaffUserId("clerk")
          .setDonationMinor(100);
      group.done(command);
      step.getPayBuilder()
          .setStaffUserId("clerk")
          .setRequestId(id)
          .addPaymentsBuilder()
          .setMethod(MoneyMovement.Method.METHOD_BANK_TRANSFER);
      group.done(command);
      group.advanceTime(Duration.ZERO);
      step.getRecordDeliveryBuilder();
      group.done(command);
    }
    var closed = group.view().orders().closed();
    group.advanceTime(Duration.ZERO);

    assertThat(group.view().tableSizes()).containsEntry("archived_bookings", 4);
    var seen = new HashSet<String>();
    assertThat(closed.filter(order -> seen.add(order.getBookingId())))
        .hasSize(2)
        .hasSameElementsAs(group.view().bookingsAfter("", "", 9));
  }

  @Test
  void olderNodesInTheClusterKeepBookingsInTheHeap() {
    var group =
        withArchivedBooking(
            new SeatGroupStateFixture(ClusterVersion.V3, files, 0).with(event(EVENT)));

    assertThat(group.view().tableSizes()).containsEntry("archived_bookings", 0);
  }

  private static SeatGroupStateFixture withArchivedBooking(SeatGroupStateFixture group) {
    group.confirmed("b1", "ann", "a-1");
    group.advanceTime(Duration.ZERO);
    return group;
  }

  @Test
  void anIdleEventKeepsTwoBitsASeatAndAWatchMissesNothing() {
    var group = keepingAtMost(0);
    long before = group.index();
    withArchivedBooking(group);
    assertThat(group.view().tableBytes()).containsEntry("seats", 10L / 4);

    var behind = new ArrayList<SeatGroupView.Seat>();
    var upToDate = new ArrayList<SeatGroupView.Seat>();
    var view = group.view();
    assertThat(view.watch(EVENT, before, changes -> behind.addAll(changes.seats()))).isPresent();
    assertThat(view.watch(EVENT, group.index(), changes -> upToDate.addAll(changes.seats())))
        .isPresent();
    group.committed("b2", "bob", "a-2");

    assertThat(behind).contains(group.view().seat(EVENT, "a-1").orElseThrow());
    assertThat(upToDate).extracting(SeatGroupView.Seat::seatId).containsExactly("a-2");
  }

  @Test
  void aFullDiskStopsNothing() {
    files.setFull(true);
    var group = withArchivedBooking(keepingAtMost(0));

    group.restart();

    group.done(SeatGroupStateFixture.redeem("b1", "a-1", "r1"));
  }

  /** Otherwise no snapshot could be taken any more, and the log would grow without end. */
  @Test
  void damageThatASnapshotMeetsStopsTheReplica() throws IOException {
    var group = withArchivedBooking(keepingAtMost(0));
    files.overwrite(new byte[16]);

    assertThatThrownBy(() -> group.model.snapshot().forEachRemaining(piece -> {}))
        .hasMessageContaining("check the disk");
    assertThatThrownBy(() -> group.advanceTime(Duration.ZERO))
        .hasMessageContaining("check the disk");
  }

  @Test
  void installingASnapshotFreesTheOldFiles() {
    var group = withArchivedBooking(keepingAtMost(0));

    group.restart();

    assertThat(files.openCount()).isEqualTo(2);
  }
}
