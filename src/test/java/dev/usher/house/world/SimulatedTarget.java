package dev.usher.house.world;

import dev.usher.backup.copy.ContinuousCopy;
import dev.usher.backup.copy.CopyStore;
import dev.usher.backup.copy.Generation;
import dev.usher.backup.copy.MemoryBucket;
import dev.usher.backup.copy.ObjectStore;
import dev.usher.environment.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The target of the continuous copy, across the network. It fails on demand, and it knows what it
 * was given, which a restore must then find.
 */
public final class SimulatedTarget implements AutoCloseable {
  /** How it fails. */
  public enum Trouble {
    HANGS,
    ERROR,
    /** It does what it is asked, and its answer is lost. */
    SILENT
  }

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** After a failure a node pauses for up to 30 seconds, and no payment waits for the copy. */
  private static final Duration RECOVERY = Duration.ofSeconds(65);

  public final MemoryBucket bucket = new MemoryBucket();
  public final Path scratch;

  /** The numbers of requests that the nodes have made. */
  int lists;

  int reads;

  private final Map<SimulatedProcess, Connection> connections = new HashMap<>();

  /** The last stored index of each group, by generation. */
  private final Map<Generation, Map<String, Long>> stored = new HashMap<>();

  private final Set<Generation> withBase = new HashSet<>();
  private Trouble trouble = Trouble.HANGS;
  private long troubleEndsMs;

  public SimulatedTarget(Path scratch) {
    this.scratch = scratch;
  }

  public static SimulatedTarget inTemporaryDirectory() {
    try {
      return new SimulatedTarget(Files.createTempDirectory("usher-copy-"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Deletes the scratch directory. */
  @Override
  public void close() {
    try {
      Directories.delete(scratch);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void hang(boolean isOn) {
    fail(Trouble.HANGS, isOn ? Long.MAX_VALUE : 0);
  }

  public void fail(Trouble how, long untilMs) {
    trouble = how;
    troubleEndsMs = untilMs;
  }

  /**
   * @param replayed the last index of each group at the node's start. The node must copy no earlier
   *     entry, since that may have an address which has been erased since.
   */
  ContinuousCopy copyOf(
      ContinuousCopy.Original original, SimulatedProcess node, Map<String, Long> replayed) {
    connections.put(node, new Connection(node, replayed));
    var store = new CopyStore(connections.get(node), MemoryBucket.KEY, node.random());
    return new ContinuousCopy(original, store, bucket.reader(scratch)::check, node);
  }

  /** Returns the index up to which a restore must bring the group back; 0 without a base. */
  long restorableIndex(String history, String group) {
    return withBase.stream()
        .filter(generation -> generation.history().equals(history))
        .mapToLong(generation -> stored.get(generation).getOrDefault(group, 0L))
        .max()
        .orElse(0);
  }

  /** Whether the node had a base at that time, and has met no failure lately. */
  boolean worksFor(SimulatedProcess node, long sinceMs) {
    var connection = connections.get(node);
    return connection.baseMs < sinceMs
        && connection.troubledMs < node.loop().millis() - RECOVERY.toMillis();
  }

  boolean hasFrom(SimulatedProcess node, String group, long index) {
    return connections.get(node).sent.getOrDefault(group, 0L) >= index;
  }

  private interface Request<T> {
    T run() throws IOException;
  }

  private final class Connection implements ObjectStore {
    private final SimulatedProcess node;
    private final Map<String, Long> replayed;
    private final Map<String, Long> sent = new HashMap<>();
    private long baseMs = Long.MAX_VALUE;
    private long troubledMs;

    Connection(SimulatedProcess node, Map<String, Long> replayed) {
      this.node = node;
      this.replayed = replayed;
    }

    private <T> T send(Request<T> request) throws IOException {
      var loop = node.loop();
      var latency = loop.between(Duration.ofMillis(10), Duration.ofMillis(80));
      if (loop.millis() >= troubleEndsMs) {
        node.sleep(latency);
        return request.run();
      }
      var how = trouble;
      troubledMs = loop.millis();
      loop.story().count("fault: target " + how);
      node.sleep(how == Trouble.HANGS ? TIMEOUT : latency);
      if (how == Trouble.SILENT) {
        request.run();
      }
      throw new IOException(how == Trouble.ERROR ? "HTTP 503" : "timed out");
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
      send(() -> store(name, content));
      if (name.endsWith("/head")) {
        baseMs = Math.min(baseMs, node.loop().millis());
      }
    }

    private String store(String name, byte[] content) throws IOException {
      bucket.put(name, content);
      if (name.endsWith(".replaces")) {
        return name;
      }
      var generation = Generation.parse(name).orElseThrow();
      if (name.endsWith("/head")) {
        withBase.add(generation);
      } else if (name.contains("/log/")) {
        var indexes = stored.computeIfAbsent(generation, first -> new HashMap<>());
        for (var entry : bucket.batch(name).getEntriesList()) {
          if (entry.getIndex() < replayed.getOrDefault(entry.getGroup(), 0L)) {
            throw new AssertionError(
                name + " has the replayed entry " + entry.getIndex() + " of " + entry.getGroup());
          }
          indexes.put(entry.getGroup(), entry.getIndex());
        }
        sent.putAll(indexes);
      }
      return name;
    }

    @Override
    public Optional<byte[]> get(String name) throws IOException {
      reads++;
      return send(() -> bucket.get(name));
    }

    @Override
    public List<String> list(String folder) throws IOException {
      lists++;
      return send(() -> bucket.list(folder));
    }

    @Override
    public void delete(String name) throws IOException {
      send(() -> bucket.objects().remove(name));
    }
  }
}
