package dev.usher.raft.core;

import dev.usher.raft.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * What the leader knows about one follower's log, and what it has in flight to it.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>match &lt; next
 *   <li>match never decreases, whatever late responses say. The exception is a follower that has
 *       lost entries to a damaged disk: after it has rejected acknowledged entries {@link
 *       #MAX_CONTRADICTIONS} times in a row, it gets them again. Committed entries stay committed.
 * </ul>
 */
final class FollowerProgress {
  enum Mode {
    /** Searches for the index where the logs agree, with one request at a time. */
    PROBE,
    /**
     * Sends full requests without waiting for responses, within a window of messages and bytes. The
     * remaining entries wait for a response.
     */
    REPLICATE,
    /** Sends a snapshot, because the leader no longer has the entries that the follower needs. */
    SNAPSHOT
  }

  private static final int MAX_CONTRADICTIONS = 3;

  final NodeId peer;
  private final InFlightWindow inFlight;
  private Mode mode = Mode.PROBE;

  /** The follower's log is known to equal the leader's up to this index. */
  private long match;

  /** Index of the next entry to send. */
  private long next;

  /** In PROBE mode: a request is unanswered, so only heartbeats are sent. */
  private boolean probeSent;

  /** Consecutive rejections of entries that the follower had acknowledged. */
  private int contradictions;

  private Snapshotter.@Nullable ChunkSender sender;

  /** When the follower last responded, on the timeout clock. */
  long heardMs;

  /** The latest read round that the follower confirmed. */
  long readRound;

  /** The commit index that was sent last. */
  long commitSent;

  FollowerProgress(NodeId peer, long next, int maxMessages, long maxBytes, long nowMs) {
    this.peer = peer;
    this.next = next;
    inFlight = new InFlightWindow(maxMessages, maxBytes);
    heardMs = nowMs;
  }

  long match() {
    return match;
  }

  long next() {
    return next;
  }

  Mode mode() {
    return mode;
  }

  boolean isIdle() {
    return inFlight.isEmpty();
  }

  boolean canSend() {
    return switch (mode) {
      case PROBE -> !probeSent;
      case SNAPSHOT -> false;
      case REPLICATE -> !inFlight.isFull();
    };
  }

  /** The snapshot transfer in SNAPSHOT mode, otherwise null. */
  Snapshotter.@Nullable ChunkSender sender() {
    return sender;
  }

  void becomeSnapshot(Snapshotter.ChunkSender newSender) {
    become(Mode.SNAPSHOT, newSender.snapshot().lastIndex() + 1);
    sender = newSender;
  }

  private void become(Mode newMode, long newNext) {
    mode = newMode;
    next = newNext;
    probeSent = false;
    sender = null;
    inFlight.clear();
  }

  /** A request with entries up to {@code lastIndex} was sent. */
  void onSent(long lastIndex, long bytes) {
    if (mode == Mode.PROBE) {
      probeSent = true;
      return;
    }
    inFlight.add(lastIndex, bytes);
    next = lastIndex + 1;
  }

  /**
   * The follower's log equals the leader's up to {@code index}. Ends a snapshot transfer when the
   * snapshot is installed, or when the leader's log has the entries that the follower needs next.
   *
   * @param baseIndex the leader's log begins after it
   * @return whether match advanced
   */
  boolean onAcknowledged(long index, long baseIndex) {
    boolean advanced = index > match;
    contradictions = 0;
    match = Math.max(match, index);
    if (sender != null && match < Math.min(sender.snapshot().lastIndex(), baseIndex)) {
      return advanced;
    }
    if (mode != Mode.REPLICATE) {
      become(Mode.REPLICATE, match + 1);
    }
    next = Math.max(next, match + 1);
    inFlight.freeUpTo(match);
    return advanced;
  }

  /**
   * The follower rejected a request, since it does not have the entry at {@code prevIndex}.
   *
   * @param matchHint the last index at which the logs can match
   * @return whether to send another probe now; false if the response was late or says nothing new
   */
  boolean onRejected(long prevIndex, long matchHint) {
    if (mode == Mode.SNAPSHOT) {
      return false;
    }
    if (prevIndex == match && matchHint < match) {
      return onContradiction(matchHint);
    }
    boolean isLate = mode == Mode.PROBE ? prevIndex != next - 1 : prevIndex <= match;
    if (isLate) {
      return false;
    }
    long newNext = Math.max(match, Math.min(matchHint, prevIndex - 1)) + 1;
    // Repeating the same probe immediately would be a tight loop.
    boolean isSameProbe = mode == Mode.PROBE && newNext == next;
    become(Mode.PROBE, newNext);
    probeSent = isSameProbe;
    return !isSameProbe;
  }

  /** The follower rejects an entry that it acknowledged: a very late response, or disk damage. */
  private boolean onContradiction(long matchHint) {
    if (++contradictions < MAX_CONTRADICTIONS) {
      return false;
    }
    contradictions = 0;
    match = matchHint;
    become(Mode.PROBE, match + 1);
    return true;
  }

  /** The unacknowledged requests with entries, oldest first, in a ring buffer. */
  private static final class InFlightWindow {
    private final long[] lastIndexes;
    private final long[] sizes;
    private final long maxBytes;
    private int head;
    private int count;
    private long bytes;

    InFlightWindow(int maxMessages, long maxBytes) {
      this.lastIndexes = new long[maxMessages];
      this.sizes = new long[maxMessages];
      this.maxBytes = maxBytes;
    }

    boolean isEmpty() {
      return count == 0;
    }

    /** An empty window accepts a request of any size. */
    boolean isFull() {
      return count == lastIndexes.length || (count > 0 && bytes >= maxBytes);
    }

    void add(long lastIndex, long size) {
      int slot = (head + count) % lastIndexes.length;
      lastIndexes[slot] = lastIndex;
      sizes[slot] = size;
      count++;
      bytes += size;
    }

    void freeUpTo(long index) {
      while (count > 0 && lastIndexes[head] <= index) {
        bytes -= sizes[head];
        head = (head + 1) % lastIndexes.length;
        count--;
      }
    }

    void clear() {
      count = 0;
      bytes = 0;
    }
  }
}
