package dev.usher.tools.raftbench;

import static java.util.Comparator.reverseOrder;

import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.local.ProcessSpec;
import dev.usher.cli.term.ProgressDisplay;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Measures how fast and at what cost three {@link RaftBenchNode}s replicate commands. */
final class RaftBench {
  private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_ATTEMPTS = 5;
  private static final int MIN_WARM_UP_IN_FLIGHT = 64;
  private static final int DIGITS = 3;
  private static final long GROWTH_FROM = 1_000;
  private static final String BYTES = "usher_disk_written_bytes_total";
  private static final String FORCES = "usher_disk_force_seconds_count";

  private final LocalCluster cluster;
  private final ProgressDisplay progress;
  private final byte[] command;

  /**
   * @param cluster three running bench nodes
   * @param commandBytes size of each command
   */
  RaftBench(LocalCluster cluster, int commandBytes, ProgressDisplay progress) {
    this.cluster = cluster;
    this.progress = progress;
    this.command = new byte[commandBytes];
  }

  /**
   * Measures each number of commands in flight, from high to low, each after its own warm-up,
   * because the JIT compiler optimizes them differently. Repeats a measurement if the group loses
   * its leader.
   *
   * @param inFlight commands in flight, in the order of the report
   * @param warmUp length of each warm-up
   * @param measured length of each measurement
   * @throws RaftBenchException if the leader is lost too often
   */
  RaftBenchReport run(List<Integer> inFlight, Duration warmUp, Duration measured) {
    List<Integer> descending = inFlight.stream().distinct().sorted(reverseOrder()).toList();
    int warmUpInFlight = Math.max(MIN_WARM_UP_IN_FLIGHT, descending.getFirst());
    progress.begin("Warming up for " + warmUp.toSeconds() + " s");
    withLeader(client -> measure(client, warmUpInFlight, Duration.ZERO, warmUp));
    progress.done("Warmed up");
    try {
      var baseline = RaftBenchReport.HardwareBaseline.measure(cluster.layout().workDir());
      var rows = new HashMap<Integer, RaftBenchReport.Row>();
      for (int level : descending) {
        progress.begin(level + " in flight, for " + warmUp.plus(measured).toSeconds() + " s");
        rows.put(level, withLeader(client -> measure(client, level, warmUp, measured)));
        progress.done(level + " in flight");
      }
      return new RaftBenchReport(
          command.length, baseline, inFlight.stream().map(rows::get).toList());
    } catch (IOException e) {
      throw new RaftBenchException("cannot measure the disk: " + e.getMessage(), e);
    }
  }

  private interface Measurement {
    RaftBenchReport.Row with(CommandClient leader) throws IOException;
  }

  private RaftBenchReport.Row withLeader(Measurement measurement) {
    for (int attempt = 1; ; attempt++) {
      try (var leader = leader()) {
        return measurement.with(leader);
      } catch (IOException lost) {
        if (attempt == MAX_ATTEMPTS) {
          throw new RaftBenchException(
              "benchmark failed: " + lost.getMessage() + "; the machine may be too busy", lost);
        }
        progress.update("lost the leader, measuring again");
      }
    }
  }

  private RaftBenchReport.Row measure(
      CommandClient client, int level, Duration warmUp, Duration measured) throws IOException {
    client.run(level, command, until(warmUp), nanos -> {});
    var histogram = new Histogram(DIGITS);
    Duration cpu = cluster.nodesCpu();
    long bytes = cluster.nodesMetric(BYTES).orElse(0);
    long forces = cluster.nodesMetric(FORCES).orElse(0);
    long begin = System.nanoTime();
    client.run(level, command, until(measured), histogram::recordValue);
    double seconds = (System.nanoTime() - begin) / 1e9;
    double count = histogram.getTotalCount();
    return new RaftBenchReport.Row(
        level,
        count / seconds,
        histogram.getValueAtPercentile(50),
        histogram.getValueAtPercentile(99),
        cluster.nodesCpu().minus(cpu).toNanos() / 1e3 / count,
        (cluster.nodesMetric(BYTES).orElse(0) - bytes) / count,
        (cluster.nodesMetric(FORCES).orElse(0) - forces) / count);
  }

  private static BooleanSupplier until(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    return () -> System.nanoTime() - end < 0;
  }

  /**
   * Measures the cost of a command at every power of ten up to {@code maxCommands}. There is no
   * warm-up, so the first rows are slow.
   *
   * @throws RaftBenchException if the group loses its leader
   */
  LogGrowthReport grow(long maxCommands, int inFlight) {
    try (var leader = leader()) {
      var rows = new ArrayList<LogGrowthReport.Row>();
      long done = 0;
      for (long target = GROWTH_FROM; target <= maxCommands; target *= 10) {
        progress.begin("Up to " + target + " commands");
        rows.add(grow(leader, inFlight, done, target));
        done = target;
        progress.done(target + " commands");
      }
      return new LogGrowthReport(command.length, inFlight, rows);
    } catch (IOException lost) {
      throw new RaftBenchException("benchmark failed: " + lost.getMessage(), lost);
    }
  }

  private LogGrowthReport.Row grow(CommandClient client, int inFlight, long done, long target)
      throws IOException {
    Duration cpu = cluster.nodesCpu();
    long begin = System.nanoTime();
    var left = new AtomicLong(target - done - inFlight);
    client.run(inFlight, command, () -> left.decrementAndGet() >= 0, nanos -> {});
    double seconds = (System.nanoTime() - begin) / 1e9;
    return new LogGrowthReport.Row(
        target,
        (target - done) / seconds,
        cluster.nodesCpu().minus(cpu).toNanos() / 1e3 / (target - done),
        cluster.nodesResidentBytes(),
        cluster.nodesDataBytes());
  }

  /** Connects to the leader, because a follower would forward every command. */
  private CommandClient leader() throws IOException {
    long end = System.nanoTime() + LEADER_TIMEOUT.toNanos();
    while (System.nanoTime() - end < 0) {
      for (ProcessSpec node : cluster.layout().nodes()) {
        var client = CommandClient.open(new NodeAddress(node.host(), node.clientPort()));
        if (client.isLeader()) {
          return client;
        }
        client.close();
      }
    }
    throw new IOException("no leader");
  }

  /** The benchmark failed. The message is shown to the user. */
  static final class RaftBenchException extends RuntimeException {
    RaftBenchException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /**
   * A connection to a node that keeps a fixed number of commands in flight. Single-threaded, to use
   * little CPU time itself.
   */
  private static final class CommandClient implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int RESPONSE_BYTES = Long.BYTES + 1;

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final boolean leader;

    private CommandClient(Socket socket) throws IOException {
      this.socket = socket;
      socket.setTcpNoDelay(true);
      in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
      out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES));
      leader = in.readBoolean();
    }

    static CommandClient open(NodeAddress node) throws IOException {
      return new CommandClient(new Socket(node.host(), node.port()));
    }

    /** Whether the node was the leader when the connection was opened. */
    boolean isLeader() {
      return leader;
    }

    /**
     * Sends commands and waits for all responses.
     *
     * @param sendMore checked after every response; false stops sending
     * @param latencies receives the latency of each command in nanoseconds
     * @throws IOException if the connection breaks or a command fails
     */
    void run(int inFlight, byte[] command, BooleanSupplier sendMore, LongConsumer latencies)
        throws IOException {
      var sentAt = new long[inFlight];
      for (int slot = 0; slot < inFlight; slot++) {
        send(slot, command, sentAt);
      }
      int pending = inFlight;
      while (pending > 0) {
        out.flush();
        do {
          int slot = (int) in.readLong();
          if (!in.readBoolean()) {
            throw new IOException("a command failed because the group lost its leader");
          }
          latencies.accept(System.nanoTime() - sentAt[slot]);
          if (sendMore.getAsBoolean()) {
            send(slot, command, sentAt);
          } else {
            pending--;
          }
        } while (in.available() >= RESPONSE_BYTES);
      }
    }

    private void send(int slot, byte[] command, long[] sentAt) throws IOException {
      out.writeInt(command.length);
      out.writeLong(slot);
      out.write(command);
      sentAt[slot] = System.nanoTime();
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
