package dev.usher.booking.recovery;

import dev.usher.directory.AccountDirectoryClient;
import dev.usher.environment.Backoff;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.EditSubscriptions;
import dev.usher.seats.proto.SubscriptionRow;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Removes the subscriptions of erased users, on the leader of the first seat group. Each search
 * looks at the next page of rows. An item is the id of a user.
 */
public final class SubscriptionErasure implements RecoveryTask<String> {
  private static final int ROWS_PER_SEARCH = 5_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Timing TIMING =
      new Timing(
          Duration.ofSeconds(30),
          Duration.ZERO,
          new Backoff(Duration.ofMinutes(1), Duration.ofHours(1)),
          4);

  private final AccountDirectoryClient directory;
  private final SeatGroups seats;
  private volatile SubscriptionRow after = SubscriptionRow.getDefaultInstance();

  public SubscriptionErasure(AccountDirectoryClient directory, SeatGroups seats) {
    this.directory = directory;
    this.seats = seats;
  }

  @Override
  public Timing timing() {
    return TIMING;
  }

  @Override
  public String key(String userId) {
    return "users/" + userId;
  }

  @Override
  public CompletionStage<List<String>> find(Set<String> waiting) {
    var first = seats.groupOf(BookingName.ORDERS);
    return !first.isLeader()
        ? CompletableFuture.completedStage(List.of())
        : first
            .readStale(view -> view.orders().subscriptions().pageAfter(after, ROWS_PER_SEARCH))
            .thenCompose(page -> erasedAmong(page, waiting));
  }

  /** The read is linearizable, because a replica that lags may not know a new customer. */
  private CompletionStage<List<String>> erasedAmong(
      List<SubscriptionRow> page, Set<String> waiting) {
    after = page.size() < ROWS_PER_SEARCH ? SubscriptionRow.getDefaultInstance() : page.getLast();
    var userIds =
        page.stream()
            .filter(row -> !row.getNoCustomer())
            .map(SubscriptionRow::getUserId)
            .filter(id -> !waiting.contains(key(id)))
            .distinct()
            .toList();
    return userIds.isEmpty()
        ? CompletableFuture.completedStage(userIds)
        : directory.read(
            view -> userIds.stream().filter(id -> view.user(id).isEmpty()).toList(), TIMEOUT);
  }

  @Override
  public CompletionStage<Boolean> complete(String userId) {
    return SubscriptionUpgrade.propose(
        seats, EditSubscriptions.newBuilder().setErasedUserId(userId));
  }
}
