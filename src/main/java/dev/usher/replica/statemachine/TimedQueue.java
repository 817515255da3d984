package dev.usher.replica.statemachine;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Keys with a deadline in log time, ordered by time, then by key. The order is the same on every
 * node, so a state machine can use it.
 */
public final class TimedQueue<K extends Comparable<? super K>> {
  /**
   * A queued key.
   *
   * @param timeMs log time, milliseconds since 1970
   */
  public record Due<K>(long timeMs, K key) {}

  private final TreeSet<Due<K>> queue =
      new TreeSet<>(Comparator.<Due<K>>comparingLong(Due::timeMs).thenComparing(Due::key));

  /** Throws if the key is queued at that time already. */
  public void add(long timeMs, K key) {
    if (!queue.add(new Due<>(timeMs, key))) {
      throw new IllegalStateException("queued twice at " + timeMs + ": " + key);
    }
  }

  /** Throws if the key is not queued at that time. */
  public void remove(long timeMs, K key) {
    if (!queue.remove(new Due<>(timeMs, key))) {
      throw new IllegalStateException("not queued at " + timeMs + ": " + key);
    }
  }

  /** Removes every key whose time is at or before {@code timeMs}, in order. */
  public void drainDue(long timeMs, Consumer<K> due) {
    while (firstDue(timeMs).isPresent()) {
      pollFirst().ifPresent(due);
    }
  }

  /** Removes the first key, due or not. */
  public Optional<K> pollFirst() {
    return Optional.ofNullable(queue.pollFirst()).map(Due::key);
  }

  /** The first key, if its time is at or before {@code timeMs}. */
  public Optional<K> firstDue(long timeMs) {
    return queue.isEmpty() || queue.first().timeMs() > timeMs
        ? Optional.empty()
        : Optional.of(queue.first().key());
  }

  public OptionalLong firstTimeMs() {
    return queue.isEmpty() ? OptionalLong.empty() : OptionalLong.of(queue.first().timeMs());
  }

  /** Returns the keys that are due last, from the very last. */
  public List<K> last(int limit) {
    return queue.descendingSet().stream().limit(limit).map(Due::key).toList();
  }

  public int size() {
    return queue.size();
  }

  public void clear() {
    queue.clear();
  }

  /** In order. */
  public void forEach(Consumer<Due<K>> consumer) {
    queue.forEach(consumer);
  }
}
