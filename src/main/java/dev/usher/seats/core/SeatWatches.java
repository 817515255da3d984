package dev.usher.seats.core;

import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.SeatGroupView.SeatChanges;
import dev.usher.seats.SeatGroupView.Subscription;
import dev.usher.seats.SeatGroupView.WatchEnd;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The seat watches of this node, and the changes that are not published to them yet. Not part of
 * the replicated state.
 */
public final class SeatWatches {
  private static final Logger LOG = LoggerFactory.getLogger(SeatWatches.class);

  private final Map<String, CopyOnWriteArrayList<Watch>> watches = new ConcurrentHashMap<>();
  private final TreeMap<String, TreeSet<Integer>> changedPositions = new TreeMap<>();

  boolean isWatched(String eventId) {
    return watches.containsKey(eventId);
  }

  void recordChange(String eventId, int position) {
    if (isWatched(eventId)) {
      changedPositions.computeIfAbsent(eventId, id -> new TreeSet<>()).add(position);
    }
  }

  Set<String> watchedEvents() {
    return Set.copyOf(watches.keySet());
  }

  /** Tells the watches of an event why they end, and drops them. */
  void end(String eventId, long revision, WatchEnd why) {
    changedPositions.remove(eventId);
    var ended = watches.remove(eventId);
    if (ended != null) {
      ended.forEach(watch -> watch.deliver(new SeatChanges(revision, List.of(), why)));
    }
  }

  /** Publishes all recorded changes, with one call per watch. */
  public void publish(long revision, Function<String, SeatInventory> seatsOf) {
    for (var change : changedPositions.entrySet()) {
      var map = seatsOf.apply(change.getKey());
      List<Seat> seats = change.getValue().stream().map(map::at).toList();
      var changes = new SeatChanges(revision, seats);
      watches
          .getOrDefault(change.getKey(), new CopyOnWriteArrayList<>())
          .forEach(watch -> watch.deliver(changes));
    }
    changedPositions.clear();
  }

  /**
   * Starts a watch.
   *
   * @param afterRevision the last revision that the consumer knows; may be ahead of this replica
   * @param missed changes since then, delivered immediately
   */
  public Subscription subscribe(
      String eventId, long afterRevision, SeatChanges missed, Consumer<SeatChanges> consumer) {
    var watch = new Watch(eventId, afterRevision, consumer);
    watches.compute(
        eventId,
        (id, list) -> {
          var watchesOfEvent = list == null ? new CopyOnWriteArrayList<Watch>() : list;
          watchesOfEvent.add(watch);
          return watchesOfEvent;
        });
    if (!missed.seats().isEmpty()) {
      watch.deliver(missed);
    }
    return watch;
  }

  private final class Watch implements Subscription {
    private final String eventId;
    private final long afterRevision;
    private final Consumer<SeatChanges> consumer;

    Watch(String eventId, long afterRevision, Consumer<SeatChanges> consumer) {
      this.eventId = eventId;
      this.afterRevision = afterRevision;
      this.consumer = consumer;
    }

    /** Cancels the watch if its consumer throws, so that entries continue to be applied. */
    void deliver(SeatChanges changes) {
      if (changes.revision() <= afterRevision) {
        return;
      }
      try {
        consumer.accept(changes);
      } catch (RuntimeException e) {
        LOG.warn("watch cancelled: event={} revision={}", eventId, changes.revision(), e);
        cancel();
      }
    }

    @Override
    public void cancel() {
      watches.computeIfPresent(
          eventId,
          (id, list) -> {
            list.remove(this);
            return list.isEmpty() ? null : list;
          });
    }
  }
}
