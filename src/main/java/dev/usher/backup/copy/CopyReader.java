package dev.usher.backup.copy;

import com.google.protobuf.ByteString;
import dev.usher.backup.copy.CopyStore.DamagedCopyException;
import dev.usher.backup.proto.CopyHead;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Makes a backup from a copy, or proves that it could. Writes nothing to the target.
 *
 * @param threads fetch objects side by side
 * @param scratch a directory with room for about three backups
 */
public record CopyReader(CopyStore store, Executor threads, Path scratch) {
  /**
   * @param time of the latest change in the backup
   * @param files by absolute path, from the node that stored the base
   * @param damage if there is any, the copy may have had later changes
   */
  public record Fetched(Instant time, Map<String, ByteString> files, List<String> damage) {}

  private record Base(Generation generation, CopyHead head) {}

  /**
   * Replays from the newest base that is intact, and adds what any node has copied since.
   *
   * @param untilMs log time of the last change to take
   * @throws IOException if the target fails, or has no such base
   */
  public Fetched fetch(String history, long untilMs, Path backup) throws IOException {
    var generations = generationsOf(history);
    var damage = new LinkedHashSet<String>();
    var bases =
        bases(generations, damage).stream()
            .filter(base -> base.head().getTimeMillis() <= untilMs)
            .toList();
    for (var base : bases) {
      try (var replay = new CopyReplay(store, threads, scratch, untilMs)) {
        replay.load(base.generation(), base.head());
        var nodes = new HashSet<String>();
        for (var each : bases.subList(bases.indexOf(base), bases.size())) {
          if (nodes.add(each.generation().node())) {
            applyFrom(each.generation(), generations, untilMs, replay).ifPresent(damage::add);
          }
        }
        replay.save(backup);
        return new Fetched(replay.time(), base.head().getFilesMap(), List.copyOf(damage));
      } catch (DamagedCopyException e) {
        damage.add(CopyStore.describe(e));
      }
    }
    throw noBase(damage, untilMs == Long.MAX_VALUE ? "" : " from before that time");
  }

  /** Applies a generation and the later ones of its node. Returns why it has ended early. */
  private Optional<String> applyFrom(
      Generation first, List<Generation> all, long untilMs, CopyReplay replay) throws IOException {
    try {
      for (var each : all.subList(all.indexOf(first), all.size())) {
        if (each.equals(first)
            || (each.node().equals(first.node()) && each.began().toEpochMilli() <= untilMs)) {
          replay.apply(each, 1, store.lastLogNumber(each));
        }
      }
      return Optional.empty();
    } catch (DamagedCopyException e) {
      return Optional.of(CopyStore.describe(e));
    }
  }

  /** The generation from which {@link #fetch} would start. Fails if any head is damaged. */
  public Generation newest(String history) throws IOException {
    var damage = new LinkedHashSet<String>();
    var bases = bases(generationsOf(history), damage);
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
      try (var replay = new CopyReplay(store, threads, scratch, Long.MAX_VALUE)) {
        loadWhole(before.get(), replay);
        replay.apply(generation, 1, head.getLogObjects());
      }
    }
    try (var replay = new CopyReplay(store, threads, scratch, Long.MAX_VALUE)) {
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

  private List<Generation> generationsOf(String history) throws IOException {
    return store.generations().stream().filter(each -> each.history().equals(history)).toList();
  }

  /** Newest first. */
  private List<Base> bases(List<Generation> generations, Set<String> damage) throws IOException {
    var bases = new ArrayList<Base>();
    for (var generation : generations) {
      try {
        base(generation).ifPresent(bases::add);
      } catch (DamagedCopyException e) {
        damage.add(CopyStore.describe(e));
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
