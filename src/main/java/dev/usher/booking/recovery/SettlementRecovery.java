package dev.usher.booking.recovery;

import dev.usher.booking.BookingRefusals;
import dev.usher.booking.PendingSettlementExecutor;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.BookingRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** Makes the settlements that are pending in the log of a seat group, on the group's leader. */
public final class SettlementRecovery implements RecoveryTask<BookingRecord> {
  /** Further pending settlements of a group wait for a later search. */
  private static final int MAX_SETTLEMENTS_PER_READ = 500;

  private final SeatGroups seats;
  private final PendingSettlementExecutor settlements;
  private final Timing timing;

  public SettlementRecovery(
      SeatGroups seats, PendingSettlementExecutor settlements, Timing timing) {
    this.seats = seats;
    this.settlements = settlements;
    this.timing = timing;
  }

  @Override
  public Timing timing() {
    return timing;
  }

  /** Captures and voids come first, so that they do not wait for a cancelled event's refunds. */
  @Override
  public CompletionStage<List<BookingRecord>> find(Set<String> waiting) {
    return readLed(seats, view -> view.pendingCapturesAndVoids(waiting, MAX_SETTLEMENTS_PER_READ))
        .thenCombine(
            readLed(seats, view -> view.pendingSettlements(waiting, MAX_SETTLEMENTS_PER_READ)),
            (urgent, oldest) -> {
              var byKey = new LinkedHashMap<String, BookingRecord>();
              Stream.concat(urgent.stream(), oldest.stream())
                  .forEach(booking -> byKey.put(key(booking), booking));
              return List.copyOf(byKey.values());
            });
  }

  /** Reads the groups that this node leads. */
  static <T> CompletionStage<List<T>> readLed(
      SeatGroups seats, Function<SeatGroupView, List<T>> query) {
    CompletionStage<List<T>> all = CompletableFuture.completedFuture(List.of());
    for (var group : seats.all()) {
      if (group.isLeader()) {
        all =
            all.thenCombine(
                group.readStale(query),
                (before, found) -> Stream.concat(before.stream(), found.stream()).toList());
      }
    }
    return all;
  }

  @Override
  public String key(BookingRecord booking) {
    return BookingRefusals.bookingName(booking.getEventId(), booking.getBookingId());
  }

  @Override
  public CompletionStage<Boolean> complete(BookingRecord booking) {
    return settlements.settle(booking).thenApply(Optional::isPresent);
  }
}
