package dev.usher.backup.copy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.usher.backup.proto.CopyEntry;
import dev.usher.raft.Configuration;
import dev.usher.raft.GroupId;
import dev.usher.raft.LogEntry;
import dev.usher.raft.NodeId;
import dev.usher.raft.RaftStatus;
import dev.usher.replica.statemachine.StateExport;
import dev.usher.replica.statemachine.StateMachineHost;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The entries of all groups that wait for the target, in the order in which this node applied them.
 * So every prefix is a state that a crash could leave. Safe for any thread.
 *
 * <p>If it overflows, or a group installs a snapshot, it drops everything and takes nothing until
 * the next generation begins.
 */
public final class EntryQueue {
  static final long MAX_BYTES = 64L << 20;

  /** A batch ends with the entry that takes it past this size. */
  private static final int BATCH_BYTES = 1 << 20;

  /** The estimated memory of the Java objects that hold one queued entry. */
  private static final int ENTRY_OVERHEAD_BYTES = 160;

  /** Entries of one generation, up to a {@link #position}. */
  record Batch(Generation generation, List<CopyEntry> entries, long end) {}

  private record Queued(Generation generation, CopyEntry entry, long position, long sinceMs) {
    int bytes() {
      return ENTRY_OVERHEAD_BYTES + entry.getCommand().size();
    }
  }

  private final LongSupplier monotonicMs;
  private final Map<GroupId, Source> sources = new ConcurrentHashMap<>();
  private final ArrayDeque<Queued> queue = new ArrayDeque<>();
  private final OwnPast past = new OwnPast();
  private @Nullable Generation generation;
  private boolean hasBase;
  private long position;
  private long bytes;

  public EntryQueue(LongSupplier monotonicMs) {
    this.monotonicMs = monotonicMs;
  }

  /**
   * Queues the entries that a group applies. Call it on the thread of the group's state machine,
   * before the state machine applies an entry.
   */
  public void follow(GroupId group, StateMachineHost<?> host) {
    var source = new Source(group, host);
    sources.put(group, source);
    host.observe(source);
  }

  OwnPast past() {
    return past;
  }

  /** Returns the last applied entry without its command. Call it inside a query of the group. */
  CopyEntry lastEntry(GroupId group) {
    return Objects.requireNonNull(sources.get(group)).lastEntry().build();
  }

  /** Begins a generation. Entries that are applied from now on belong to it. */
  synchronized void begin(Generation next) {
    generation = next;
  }

  /**
   * Notes that the generation's base is at the target. This has no effect if entries were dropped
   * since the generation began.
   */
  synchronized void baseIsStored(Generation of) {
    hasBase |= of.equals(generation);
  }

  /** Whether a stored base, the stored entries and the queue together give the node's state. */
  synchronized boolean hasBase() {
    return hasBase;
  }

  synchronized boolean isCurrent(Generation which) {
    return which.equals(generation);
  }

  /**
   * Returns the number of the entry that was queued last. Entries are numbered in sequence, and a
   * gap in the numbers means that entries were dropped.
   */
  synchronized long position() {
    return position;
  }

  synchronized Duration longestWait() {
    return Duration.ofMillis(
        queue.isEmpty() ? 0 : monotonicMs.getAsLong() - queue.getFirst().sinceMs());
  }

  /**
   * Returns the oldest entries as one batch. They stay in the queue until they are {@linkplain
   * #remove removed}.
   */
  synchronized Optional<Batch> peek() {
    var first = queue.peek();
    if (first == null) {
      return Optional.empty();
    }
    var entries = new ArrayList<CopyEntry>();
    int size = 0;
    for (var each : queue) {
      if (size >= BATCH_BYTES || !each.generation().equals(first.generation())) {
        break;
      }
      entries.add(each.entry());
      size += each.bytes();
    }
    return Optional.of(
        new Batch(first.generation(), entries, first.position() + entries.size() - 1));
  }

  synchronized void remove(Batch stored) {
    while (!queue.isEmpty() && queue.getFirst().position() <= stored.end()) {
      bytes -= queue.removeFirst().bytes();
    }
  }

  private synchronized void add(CopyEntry.Builder entry) {
    if (generation != null) {
      queue.add(new Queued(generation, entry.build(), ++position, monotonicMs.getAsLong()));
      bytes += queue.getLast().bytes();
      if (bytes > MAX_BYTES) {
        drop();
      }
    }
  }

  /** Empties the queue, which takes nothing until the next generation begins. */
  synchronized void drop() {
    queue.clear();
    bytes = 0;
    position++;
    generation = null;
    hasBase = false;
  }

  /**
   * Returns the group's state, and queues its digest. Call it inside a query of the group.
   *
   * @return empty if no entry was applied since the last snapshot was read, so that the term is
   *     unknown
   */
  Optional<StateExport> export(GroupId group, NodeId self) {
    var source = Objects.requireNonNull(sources.get(group));
    if (source.term == 0) {
      return Optional.empty();
    }
    var host = source.host;
    add(source.lastEntry().setDigest(ByteString.copyFrom(host.digest().unsafeArray())));
    var point =
        new RaftStatus.AppliedPosition(
            host.appliedIndex(), source.term, Configuration.of(new TreeSet<>(Set.of(self))));
    return Optional.of(new StateExport(group, point, host.timeMs(), host.snapshot()));
  }

  /** Queues the entries of one group. Only the thread of that group's state machine may use it. */
  private final class Source implements StateMachineHost.Observer {
    private final GroupId group;
    private final StateMachineHost<?> host;
    private long term;

    Source(GroupId group, StateMachineHost<?> host) {
      this.group = group;
      this.host = host;
    }

    @Override
    public void applied(LogEntry entry) {
      if (term != entry.term()) {
        term = entry.term();
        past.addTermStart(lastEntry().build());
      }
      add(
          entry.kind() == LogEntry.Kind.COMMAND
              ? lastEntry()
                  .setCommand(UnsafeByteOperations.unsafeWrap(entry.payload().unsafeArray()))
              : lastEntry());
    }

    @Override
    public void restored() {
      term = 0;
      drop();
    }

    CopyEntry.Builder lastEntry() {
      return CopyEntry.newBuilder()
          .setGroup(group.value())
          .setIndex(host.appliedIndex())
          .setTerm(term)
          .setTimeMillis(host.timeMs());
    }
  }
}
