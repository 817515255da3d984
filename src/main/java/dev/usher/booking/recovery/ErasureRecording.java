package dev.usher.booking.recovery;

import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryOutcome;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.environment.Backoff;
import dev.usher.raft.Bytes;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Writes the buyers that the system group has erased into the first group's ledger, where webhooks
 * find them. It runs on the leader of the system group. An item is a batch of user ids. If a node
 * dies between the two entries, the ledger gets those buyers twice.
 */
public record ErasureRecording(AccountDirectoryClient directory, SeatGroups seats)
    implements RecoveryTask<List<String>> {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Timing TIMING =
      new Timing(
          Duration.ofSeconds(2),
          Duration.ZERO,
          new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(1)),
          1);

  @Override
  public Timing timing() {
    return TIMING;
  }

  @Override
  public CompletionStage<List<List<String>>> find(Set<String> waiting) {
    if (!directory.replica().isLeader() || !waiting.isEmpty()) {
      return CompletableFuture.completedStage(List.of());
    }
    return directory
        .replica()
        .readStale(view -> view.erasedBuyers(SeatLimits.MAX_ERASED_PER_ENTRY))
        .thenApply(ids -> ids.isEmpty() ? List.of() : List.of(ids));
  }

  @Override
  public String key(List<String> userIds) {
    return "users/" + userIds.getFirst();
  }

  @Override
  public CompletionStage<Boolean> complete(List<String> userIds) {
    var record = SeatCommand.newBuilder();
    record.getRecordErasedBuyersBuilder().addAllUserIds(userIds);
    var forget = DirectoryCommand.newBuilder();
    forget.getForgetErasedBuyersBuilder().addAllUserIds(userIds);
    return SeatGroups.propose(seats.all().getFirst(), "", record.build(), TIMEOUT)
        .thenCompose(recorded ->
            recorded instanceof SeatOutcome.Applied
                ? directory
                    .propose("", Bytes.EMPTY, forget.build(), TIMEOUT)
                    .thenApply(AccountDirectoryOutcome.Applied.class::isInstance)
                : CompletableFuture.completedStage(false));
  }
}
