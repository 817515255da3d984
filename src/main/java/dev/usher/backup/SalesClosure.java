package dev.usher.backup;

import dev.usher.environment.BackgroundLoop;
import dev.usher.environment.Environment;
import dev.usher.environment.Waiting;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroupView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Whether this node is closed after a restore. It is until each seat group has an opening after its
 * {@link RestoreMarker}. Safe for any thread.
 */
public final class SalesClosure implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final Optional<RestoreMarker> marker;
  private final List<Replica<SeatGroupView>> seats;
  private final BackgroundLoop loop;
  private final CompletableFuture<Boolean> opened = new CompletableFuture<>();

  /**
   * @param marker empty for a node that is open
   */
  public SalesClosure(
      Optional<RestoreMarker> marker, List<Replica<SeatGroupView>> seats, Environment environment) {
    this.marker = marker;
    this.seats = seats;
    this.loop = new BackgroundLoop(environment, "closure");
    if (marker.isEmpty()) {
      opened.complete(true);
    } else {
      loop.start(
          () -> {
            while (!refresh() && !loop.isClosed()) {
              loop.pause(POLL_INTERVAL);
            }
            return Duration.ofDays(1);
          });
    }
  }

  public boolean isClosed() {
    return !opened.isDone();
  }

  /** Empty once the node is open. */
  public Optional<RestoreMarker> marker() {
    return marker.filter(any -> isClosed());
  }

  /** Runs the action now, or when the node opens. */
  public void whenOpen(Runnable action) {
    if (isClosed()) {
      var unused = opened.thenRun(action);
    } else {
      action.run();
    }
  }

  /** Looks at this node's replicas, and returns whether it is open. Blocks. */
  public boolean refresh() {
    if (isClosed() && seats.stream().allMatch(this::isOpened)) {
      opened.complete(true);
    }
    return !isClosed();
  }

  private boolean isOpened(Replica<SeatGroupView> group) {
    long revision =
        Waiting.awaitOrElse(group.readStale(view -> view.restores().openedRevision()), 0L);
    return revision > marker.orElseThrow().revisionOf(group.group());
  }

  @Override
  public void close() {
    loop.close();
  }
}
