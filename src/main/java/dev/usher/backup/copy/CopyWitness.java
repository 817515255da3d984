package dev.usher.backup.copy;

import dev.usher.backup.RestoreMarker;
import dev.usher.backup.SalesClosure;
import dev.usher.backup.SalesClosure.State;
import dev.usher.backup.proto.CopyEntry;
import dev.usher.backup.proto.WitnessNote;
import dev.usher.backup.proto.WitnessNote.Verdict;
import dev.usher.environment.BackgroundLoop;
import dev.usher.environment.Environment;
import dev.usher.environment.Waiting;
import dev.usher.error.FailureText;
import dev.usher.replica.Replica;
import dev.usher.seats.proto.LedgerRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the node with the copy's target before it sells, and then each minute. It closes the
 * node for good if the target has an entry that the cluster's log lacks, or if another history has
 * replaced this one. A healthy cluster meets neither: nodes copy only committed entries, and only
 * an operator's opening replaces a history. Safe for any thread.
 */
final class CopyWitness implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(CopyWitness.class);

  /** The file of the {@link WitnessNote} in the data directory. */
  private static final String NOTE = "witness";

  /** A starting node waits this long for a target that does not answer, and then sells. */
  private static final Duration MAX_FIRST_WAIT = Duration.ofSeconds(20);

  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Duration RETRY = Duration.ofSeconds(3);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * How many of each node's newest generations are compared. One is not enough: a clock that was
   * behind can make the newest generation look like the one before.
   */
  private static final int WATCHED_PER_NODE = 2;

  /**
   * The last log object of a generation that has been read.
   *
   * @param entries the last entry that has been read of each group, without its command
   */
  private record Tail(int number, Map<String, CopyEntry> entries) {}

  private final ContinuousCopy.Original original;
  private final SalesClosure closure;
  private final OwnPast past;
  private final CopyStore store;
  private final Environment environment;
  private final BackgroundLoop loop;
  private final Map<Generation, Tail> tails = new ConcurrentHashMap<>();
  private WitnessNote note;
  private volatile boolean hasAnswered;
  private volatile boolean agrees;
  private volatile String failure = "";

  // The following times are on the monotonic clock.
  private volatile long failingSinceMs = Long.MAX_VALUE;
  private long nextRoundMs = Long.MIN_VALUE;

  CopyWitness(ContinuousCopy.Original original, CopyStore store, Environment environment) {
    this.original = original;
    this.closure = original.closure();
    this.past = original.queue().past();
    this.store = store;
    this.environment = environment;
    this.loop = new BackgroundLoop(environment, "copy-witness");
    try {
      this.note = WitnessNote.parseFrom(original.dataDir().get(NOTE).orElse(new byte[0]));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the file " + NOTE + " in the data directory", e);
    }
    note.getTermStartsList().forEach(past::addTermStart);
    closure.beginComparison();
    if (closure.awaitsOpening()) {
      change(changed -> changed.setSuccessionDue(true));
    }
  }

  void start() {
    if (note().getVerdict() != Verdict.VERDICT_UNSPECIFIED) {
      closeNode(note().getVerdict());
      return;
    }
    var unused =
        environment
            .timer(MAX_FIRST_WAIT)
            .thenRunAsync(this::giveUpWaiting, environment.virtualThreads());
    loop.start(this::step);
  }

  private void giveUpWaiting() {
    if (!hasAnswered) {
      fail(failure.isEmpty() ? "it does not answer" : failure);
      closure.endComparison();
    }
  }

  /**
   * Whether the node may store a base: its last comparison has passed, and the list of the
   * histories that it replaces is not waiting to be written.
   */
  boolean agrees() {
    return agrees;
  }

  /** Why the last comparison could not be made; empty if it could. */
  String failure() {
    return failure;
  }

  boolean hasFailedFor(Duration time) {
    return failingSinceMs < environment.monotonicMillis() - time.toMillis();
  }

  private Duration step() {
    long nowMs = environment.monotonicMillis();
    boolean isSuccessionDue = note().getSuccessionDue() && !closure.awaitsOpening();
    if (!closure.state().isFinal()
        && (nowMs >= nextRoundMs || (isSuccessionDue && failure.isEmpty()))) {
      saveTermStarts();
      try {
        compare();
        if (!closure.state().isFinal() && !closure.awaitsOpening()) {
          recordSuccession();
        }
        agrees = !closure.state().isFinal() && !note().getSuccessionDue();
        failure = "";
        failingSinceMs = Long.MAX_VALUE;
        nextRoundMs = nowMs + INTERVAL.toMillis();
      } catch (IOException | RuntimeException e) {
        fail(FailureText.describe(e));
        nextRoundMs = environment.monotonicMillis() + RETRY.toMillis();
      }
    }
    return POLL_INTERVAL;
  }

  private void fail(String cause) {
    agrees = false;
    failure = cause;
    failingSinceMs = Math.min(failingSinceMs, environment.monotonicMillis());
  }

  /** Closes the node if the target says so. Writes nothing to the target. Blocks. */
  void compare() throws IOException {
    var history = original.history().get().value();
    var successions = store.successions();
    if (successions.values().stream().anyMatch(replaced -> replaced.contains(history))) {
      closeNode(Verdict.VERDICT_REPLACED);
      return;
    }
    boolean isUnchecked = original.dataDir().get(RestoreMarker.UNCHECKED_FILE).isPresent();
    var watched = new ArrayList<Generation>();
    var copied = new ArrayList<CopyEntry>();
    for (var each : isUnchecked ? store.latestHistories() : List.of(history)) {
      watched.addAll(newestOfEachNode(each));
      copied.addAll(store.moveOf(each).getEntriesList());
    }
    tails.keySet().retainAll(Set.copyOf(watched));
    for (var generation : watched) {
      copied.addAll(readTail(generation).entries().values());
    }
    hasAnswered = true;
    // The groups are read after the target, so they have all that any node had copied by then.
    for (var group : original.groups()) {
      var entries =
          copied.stream().filter(e -> e.getGroup().equals(group.group().value())).toList();
      if (!entries.isEmpty()
          && lastEntry(group).filter(last -> lacksAny(entries, last)).isPresent()) {
        long sales = past.forkTimeMs(copied).stream().map(this::salesSince).sum();
        change(changed -> changed.setSalesOnOldData(sales));
        closeNode(Verdict.VERDICT_BEHIND);
        return;
      }
    }
    if (!loop.isClosed()) {
      closure.endComparison();
      if (isUnchecked) {
        original.dataDir().delete(RestoreMarker.UNCHECKED_FILE);
      }
    }
  }

  private long salesSince(long timeMs) {
    return original.seats().stream()
        .map(
            group ->
                group.readStale(
                    view ->
                        view.ledger()
                            .range(
                                view.ledger().firstNumberAt(timeMs), view.ledger().lastNumber())))
        .flatMap(Waiting::await)
        .filter(record -> record.getType() == LedgerRecord.Type.TYPE_SALE)
        .count();
  }

  /** How many sales the node had made on old data when the target closed it. */
  long salesOnOldData() {
    return note().getSalesOnOldData();
  }

  private boolean lacksAny(List<CopyEntry> entries, CopyEntry last) {
    return entries.stream().anyMatch(entry -> past.lacks(entry, last));
  }

  /** Waits for the group as long as it takes. Returns empty only if the node stops meanwhile. */
  private Optional<CopyEntry> lastEntry(Replica<?> group) {
    while (!loop.isClosed()) {
      var read = group.read(view -> Optional.of(original.queue().lastEntry(group.group())), RETRY);
      var last = Waiting.awaitOrElse(read, Optional.<CopyEntry>empty());
      if (last.isPresent()) {
        return last;
      }
      environment.timer(POLL_INTERVAL).join();
    }
    return Optional.empty();
  }

  /**
   * Returns the newest generations of each node. A generation that a wrong clock has dated in the
   * future is returned too, and does not count towards its node's limit.
   */
  private List<Generation> newestOfEachNode(String history) throws IOException {
    var counts = new HashMap<String, Integer>();
    var newest = new ArrayList<Generation>();
    for (var each : store.generationsOf(history).reversed()) {
      if (each.began().isAfter(environment.instant())
          || counts.merge(each.node(), 1, Integer::sum) <= WATCHED_PER_NODE) {
        newest.add(each);
      }
    }
    return newest;
  }

  /**
   * Finds the last object in steps that double and then halve. Listing a day's objects each minute
   * would take dozens of requests, and this takes one while the generation is idle.
   */
  private Tail readTail(Generation generation) throws IOException {
    var tail = tails.getOrDefault(generation, new Tail(0, Map.of()));
    boolean isBounded = false;
    for (int step = 1; step > 0; step = isBounded ? step / 2 : step * 2) {
      var batch = store.readableBatch(generation, tail.number() + step);
      if (batch.isEmpty()) {
        isBounded = true;
      } else {
        var last = new HashMap<>(tail.entries());
        for (var entry : batch.get().getEntriesList()) {
          last.put(entry.getGroup(), entry.toBuilder().clearContent().build());
        }
        tail = new Tail(tail.number() + step, last);
        tails.put(generation, tail);
      }
    }
    return tail;
  }

  /**
   * Writes to the target which earlier histories this one replaces. It does so after an opening,
   * and again if the target has lost that list.
   */
  private void recordSuccession() throws IOException {
    var history = original.history().get();
    if (!history.isKnown() || (!note().getSuccessionDue() && note().getReplacedCount() == 0)) {
      return;
    }
    var stored = store.successions().get(history.value());
    var replaced =
        stored != null
            ? stored
            : note().getSuccessionDue()
                ? store.otherHistories(history.value())
                : note().getReplacedList();
    if (stored == null && !replaced.isEmpty()) {
      store.putSuccession(history.value(), replaced);
    }
    change(changed -> changed.clearSuccessionDue().clearReplaced().addAllReplaced(replaced));
  }

  private void closeNode(Verdict verdict) {
    var state = verdict == Verdict.VERDICT_REPLACED ? State.REPLACED : State.BEHIND;
    log.warn(
        "sales=closed reason={}; this node's data is out of date, and would sell seats twice:"
            + " run usher doctor",
        state);
    agrees = false;
    hasAnswered = true;
    change(changed -> changed.setVerdict(verdict));
    closure.closeForGood(state);
  }

  /**
   * Saves the first entry of each term, since a snapshot may remove those from the log before the
   * target answers again.
   */
  private void saveTermStarts() {
    change(changed -> changed.clearTermStarts().addAllTermStarts(past.termStarts()));
  }

  private synchronized WitnessNote note() {
    return note;
  }

  /**
   * Changes the note and saves it. If it cannot be saved, as on a full disk, the change holds only
   * until the node stops.
   */
  private synchronized void change(Consumer<WitnessNote.Builder> edit) {
    var changed = note.toBuilder();
    edit.accept(changed);
    if (!changed.build().equals(note)) {
      note = changed.build();
      try {
        original.dataDir().put(NOTE, note.toByteArray());
      } catch (IOException e) {
        log.warn("cannot write the file {}: cause={}", NOTE, FailureText.describe(e));
      }
    }
  }

  @Override
  public void close() {
    loop.close();
    saveTermStarts();
  }
}
