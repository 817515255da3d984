package dev.usher.backup.copy;

import com.google.protobuf.ByteString;
import dev.usher.backup.copy.CopyStore.DamagedCopyException;
import dev.usher.backup.proto.CopyHead;
import dev.usher.error.FailureText;
import dev.usher.seats.proto.LedgerRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Makes a backup from a copy, or proves that it could. Writes nothing to the target.
 *
 * @param threads fetch objects side by side
 * @param scratch a directory with room for about three backups
 * @param progress is told what is being read, many times a second
 */
public record CopyReader(
    CopyStore store, Executor threads, Path scratch, Consumer<String> progress) {
  /**
   * Describes the backup that {@link #fetch} has made.
   *
   * @param time the time of the latest change in the backup
   * @param files the files of the node that stored the base, by absolute path
   * @param damage the faults found in the copy; if there are any, the backup may lack later changes
   */
  public record Fetched(Instant time, Map<String, ByteString> files, List<String> damage) {}

  /**
   * What a restore to an earlier time leaves out.
   *
   * @param time the time of the latest change in the copy
   * @param records how many ledger records of each type are left out
   */
  public record LaterChanges(Instant time, Map<LedgerRecord.Type, Long> records) {}

  private record Base(Generation generation, CopyHead head) {}

  private interface Result<T> {
    T of(CopyReplay replay, CopyHead head, List<String> damage) throws IOException;
  }

  public CopyReader(CopyStore store, Executor threads, Path scratch) {
    this(store, threads, scratch, any -> {});
  }

  /**
   * Replays from the newest base that is intact, and adds what any node has copied since. If the
   * history has no base that is old enough, the history that it has replaced is used instead.
   *
   * @param untilMs log time of the last change to take
   * @throws IOException if the target fails, or has no such base
   */
  public Fetched fetch(String history, long untilMs, Path backup) throws IOException {
    return replay(
        history,
        untilMs,
        (replay, head, damage) -> {
          replay.save(backup);
          return new Fetched(replay.time(), head.getFilesMap(), damage);
        });
  }

  /**
   * Returns what changed after this log time. It replays the whole copy, as {@link #fetch} does.
   */
  public LaterChanges changesAfter(String history, long timeMs) throws IOException {
    return replay(
        history,
        Long.MAX_VALUE,
        (replay, head, damage) -> new LaterChanges(replay.time(), replay.recordsAfter(timeMs)));
  }

  /** Returns the heads of the intact bases of a history and of those before it, newest first. */
  public List<CopyHead> heads(String history) throws IOException {
    var heads = new ArrayList<CopyHead>();
    for (var each : store.lineage(history)) {
      bases(store.foldersOf(each), new HashSet<>())
          .forEach(base -> heads.add(base.head().toBuilder().clearFiles().build()));
    }
    return heads;
  }

  private <T> T replay(String history, long untilMs, Result<T> result) throws IOException {
    var damage = new LinkedHashSet<String>();
    for (var each : store.lineage(history)) {
      var generations = store.foldersOf(each);
      var bases =
          bases(generations, damage).stream()
              .filter(base -> base.head().getTimeMillis() <= untilMs)
              .toList();
      if (!each.equals(history) && untilMs == Long.MAX_VALUE && !bases.isEmpty()) {
        damage.add(
            "the cluster that was opened last has stored no complete copy, so this copy is from the"
                + " one before it");
      }
      for (int i = 0; i < bases.size(); i++) {
        var found =
            replayFrom(bases.subList(i, bases.size()), generations, untilMs, damage, result);
        if (found.isPresent()) {
          return found.get();
        }
      }
      if (!damage.isEmpty()) {
        break;
      }
    }
    throw noBase(damage, untilMs == Long.MAX_VALUE ? "" : " from before that time");
  }

  /**
   * Replays from the first of the bases, and returns empty if that base is damaged. A generation
   * from a disk that was set back or cloned may be recognized only after some of its entries were
   * applied. The replay then begins again without that generation.
   */
  private <T> Optional<T> replayFrom(
      List<Base> bases,
      List<Generation> generations,
      long untilMs,
      Set<String> damage,
      Result<T> result)
      throws IOException {
    var base = bases.getFirst();
    var later = laterGenerations(bases, generations, untilMs);
    while (true) {
      try (var replay = new CopyReplay(store, threads, scratch, untilMs, progress)) {
        replay.load(base.generation(), base.head());
        var foreign = applyAll(later, base.generation(), replay, damage);
        if (foreign.isEmpty()) {
          return Optional.of(result.of(replay, base.head(), List.copyOf(damage)));
        }
        later.remove(foreign.get());
      } catch (DamagedCopyException e) {
        damage.add(FailureText.describe(e));
        return Optional.empty();
      }
    }
  }

  /**
   * Returns the generations to apply, node by node: the generation with the node's newest base and
   * all later ones. For a node without a base, it returns all of the node's generations.
   */
  private static List<Generation> laterGenerations(
      List<Base> bases, List<Generation> all, long untilMs) {
    var firsts = new LinkedHashMap<String, Generation>();
    bases.forEach(base -> firsts.putIfAbsent(base.generation().node(), base.generation()));
    all.stream()
        .filter(each -> each.began().toEpochMilli() <= untilMs)
        .forEach(each -> firsts.putIfAbsent(each.node(), each));
    var later = new ArrayList<Generation>();
    for (var first : firsts.values()) {
      later.add(first);
      all.subList(all.indexOf(first) + 1, all.size()).stream()
          .filter(
              each -> each.node().equals(first.node()) && each.began().toEpochMilli() <= untilMs)
          .forEach(later::add);
    }
    return later;
  }

  /**
   * Applies the entries of the generations. After a damaged generation, the later ones of the same
   * node are skipped.
   *
   * @return the first generation that contradicts the replayed log; empty if there is none
   */
  private Optional<Generation> applyAll(
      List<Generation> generations, Generation loaded, CopyReplay replay, Set<String> damage)
      throws IOException {
    var ended = new HashSet<String>();
    for (var each : generations) {
      try {
        if (!ended.contains(each.node())) {
          replay.apply(each, 1, store.lastLogNumber(each));
        }
      } catch (DamagedCopyException e) {
        damage.add(FailureText.describe(e));
        if (e instanceof CopyReplay.OtherPastException && !each.equals(loaded)) {
          return Optional.of(each);
        }
        ended.add(each.node());
      }
    }
    return Optional.empty();
  }

  /** The generation from which {@link #fetch} would start. Fails if any head is damaged. */
  public Generation newest(String history) throws IOException {
    var damage = new LinkedHashSet<String>();
    var bases = bases(store.foldersOf(history), damage);
    if (bases.isEmpty() || !damage.isEmpty()) {
      throw noBase(damage, "");
    }
    return bases.getFirst().generation();
  }

  /**
   * Restores a generation into a scratch directory. Also replays its predecessor, whose entries
   * must lead to the digests with which this one begins.
   *
   * @return the time of the latest change
   * @throws IOException that names the first fault
   */
  public Instant check(Generation generation) throws IOException {
    var head = CopyHead.parseFrom(store.get(generation.head()));
    var previous = Generation.parse(store.batch(generation, 1).getFollows());
    var before = previous.isPresent() ? base(previous.get()) : Optional.<Base>empty();
    if (before.isPresent()) {
      try (var replay = new CopyReplay(store, threads, scratch, Long.MAX_VALUE, progress)) {
        loadWhole(before.get(), replay);
        replay.apply(generation, 1, head.getLogObjects());
      }
    }
    try (var replay = new CopyReplay(store, threads, scratch, Long.MAX_VALUE, progress)) {
      loadWhole(new Base(generation, head), replay);
      var time = replay.time();
      replay.tryRestore();
      return time;
    }
  }

  private void loadWhole(Base base, CopyReplay replay) throws IOException {
    replay.load(base.generation(), base.head());
    replay.apply(
        base.generation(), base.head().getLogObjects() + 1, store.lastLogNumber(base.generation()));
  }

  /**
   * Returns the intact bases of these generations, newest first, and adds the faults of the others
   * to {@code damage}.
   */
  private List<Base> bases(List<Generation> generations, Set<String> damage) throws IOException {
    var bases = new ArrayList<Base>();
    for (var generation : generations) {
      try {
        base(generation).ifPresent(bases::add);
      } catch (DamagedCopyException e) {
        damage.add(FailureText.describe(e));
      }
    }
    bases.sort(Comparator.comparingLong(base -> base.head().getIndexSum()));
    return bases.reversed();
  }

  private Optional<Base> base(Generation generation) throws IOException {
    var head = store.find(generation.head());
    return head.isEmpty()
        ? Optional.empty()
        : Optional.of(new Base(generation, CopyHead.parseFrom(head.get())));
  }

  private static IOException noBase(SequencedSet<String> damage, String when) {
    return new IOException(
        damage.isEmpty() ? "the target has no complete copy" + when : damage.getFirst());
  }
}
