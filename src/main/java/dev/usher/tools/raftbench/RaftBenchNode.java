package dev.usher.tools.raftbench;

import dev.usher.environment.TimedWait;
import dev.usher.node.Node;
import dev.usher.node.ProcessStart;
import dev.usher.node.groups.ReplicatedGroups;
import dev.usher.node.operations.Metrics;
import dev.usher.node.operations.OperationsServer;
import dev.usher.node.operations.Readiness;
import dev.usher.node.settings.NodeSettings;
import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.replica.NodeStatus;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.Replica;
import dev.usher.replica.cluster.ReplicaNode;
import dev.usher.replica.engine.GroupSpec;
import dev.usher.replica.statemachine.StateMachine;
import dev.usher.tls.TlsCredentials;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;

/**
 * A node with a single Raft group that counts commands, without the booking application. Accepts
 * commands over a plain socket on its client port.
 */
public final class RaftBenchNode {
  private static final Duration OPEN_TIMEOUT = Duration.ofMinutes(5);
  private static final GroupSpec<Long> GROUP =
      new GroupSpec<>(new GroupId("bench"), ChecksumStateMachine::new);

  private RaftBenchNode() {}

  public static void run(Path configFile) {
    ProcessStart.runOrExit("usher bench-node", () -> start(NodeSettings.load(configFile)));
  }

  private static void start(NodeSettings settings) {
    var system = Node.actorSystem();
    var node =
        TimedWait.await(
            ReplicaNode.start(
                system,
                ReplicatedGroups.replicaSettings(
                    settings, settings.ports().nodeFiles().map(TlsCredentials::load)),
                List.of(GROUP),
                () -> new NodeStatus.ProcessStatus("", "BENCH", 0, 0),
                RaftBenchNode::halt),
            OPEN_TIMEOUT,
            "the log in " + settings.dataDir());
    var replica = node.replica(GROUP);
    CommandPort.open(replica, settings.ports().listen().client().port());
    var metrics = new Metrics();
    metrics.observeDisk(node);
    OperationsServer.start(
        settings.ports().listen().operations(),
        Optional.empty(),
        () -> replica.leader().isPresent() ? Optional.empty() : Optional.of("no leader yet"),
        () -> Readiness.ShopState.NEVER_AGAIN,
        metrics::scrape);
  }

  private static void halt(Throwable cause) {
    System.err.println("usher bench-node: fatal error: " + cause);
    Runtime.getRuntime().halt(Node.EXIT_HALTED);
  }

  /**
   * Accepts commands over a loopback socket, to measure replication without gRPC. The server first
   * sends one byte: 1 if the node is the leader, else 0. The client sends {@code int length, long
   * id, command} repeatedly and receives {@code long id, byte done} for each, in the order of
   * completion.
   */
  private static final class CommandPort implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final Duration PROPOSAL_TIMEOUT = Duration.ofSeconds(10);

    private final Replica<?> replica;
    private final ServerSocket server;

    private CommandPort(Replica<?> replica, ServerSocket server) {
      this.replica = replica;
      this.server = server;
    }

    static CommandPort open(Replica<?> replica, int port) {
      try {
        var open =
            new CommandPort(replica, new ServerSocket(port, 8, InetAddress.getLoopbackAddress()));
        Thread.ofPlatform().name("command-port").daemon().start(open::accept);
        return open;
      } catch (IOException e) {
        throw new NodeSettings.ConfigurationException(
            "cannot open the command port " + port + ": " + e);
      }
    }

    private void accept() {
      while (!server.isClosed()) {
        try {
          Socket client = server.accept();
          Thread.ofPlatform().name("commands").daemon().start(() -> serve(client));
        } catch (IOException closed) {
          return;
        }
      }
    }

    private void serve(Socket client) {
      try (client;
          var in =
              new DataInputStream(new BufferedInputStream(client.getInputStream(), BUFFER_BYTES));
          var out =
              new DataOutputStream(
                  new BufferedOutputStream(client.getOutputStream(), BUFFER_BYTES))) {
        client.setTcpNoDelay(true);
        out.writeByte(replica.isLeader() ? 1 : 0);
        out.flush();
        try (var responses = new ResponseWriter(out)) {
          while (true) {
            byte[] command = new byte[length(in)];
            long id = in.readLong();
            in.readFully(command);
            responses.expect();
            replica
                .propose(new Proposal("", Bytes.EMPTY, Bytes.wrap(command)), PROPOSAL_TIMEOUT)
                .thenAccept(
                    outcome -> responses.complete(id, outcome instanceof ProposalOutcome.Done));
          }
        }
      } catch (EOFException end) {
        // The client has closed the connection.
      } catch (IOException e) {
        throw new UncheckedIOException("lost the connection to the benchmark client", e);
      }
    }

    private static int length(DataInputStream in) throws IOException {
      int length = in.readInt();
      if (length < 0 || length > Proposal.MAX_COMMAND_BYTES) {
        throw new IOException("invalid command length " + length);
      }
      return length;
    }

    @Override
    public void close() {
      try {
        server.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /**
   * Writes the responses of one {@link CommandPort} connection. The last response in flight is
   * written by the calling thread; others are batched by a writer thread to save flushes.
   */
  private static final class ResponseWriter implements AutoCloseable {
    private record Response(long id, boolean done) {}

    private final LinkedBlockingQueue<Response> queued = new LinkedBlockingQueue<>();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final DataOutputStream out;
    private final Thread writer;

    ResponseWriter(DataOutputStream out) {
      this.out = out;
      this.writer = Thread.ofPlatform().name("responses").daemon().start(this::writeQueued);
    }

    /** Announces one more response. */
    void expect() {
      inFlight.incrementAndGet();
    }

    /** Thread-safe. */
    void complete(long id, boolean done) {
      Response response = new Response(id, done);
      if (inFlight.decrementAndGet() > 0) {
        queued.add(response);
        return;
      }
      try {
        write(List.of(response));
      } catch (IOException gone) {
        // The client disconnected before the response.
      }
    }

    private synchronized void write(List<Response> responses) throws IOException {
      for (Response response : responses) {
        out.writeLong(response.id());
        out.writeBoolean(response.done());
      }
      out.flush();
    }

    private void writeQueued() {
      var batch = new ArrayList<Response>();
      try {
        while (true) {
          batch.add(queued.take());
          queued.drainTo(batch);
          write(batch);
          batch.clear();
        }
      } catch (IOException gone) {
        // The client disconnected before the responses.
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void close() {
      writer.interrupt();
    }
  }

  /** Minimal state: the number of commands and a running checksum. */
  private static final class ChecksumStateMachine implements StateMachine<Long> {
    private final CRC32C checksum = new CRC32C();
    private long sum;
    private long commands;

    @Override
    public Bytes apply(long index, long timeMs, Bytes command) {
      commands++;
      checksum.reset();
      checksum.update(command.asByteBuffer());
      sum = 31 * sum + checksum.getValue();
      return Bytes.EMPTY;
    }

    @Override
    public boolean isRefusal(Bytes result) {
      return false;
    }

    @Override
    public void advance(long index, long timeMs) {}

    @Override
    public OptionalLong nextDeadlineMs() {
      return OptionalLong.empty();
    }

    @Override
    public Iterator<Bytes> snapshot() {
      return List.of(digest()).iterator();
    }

    @Override
    public void restore(Iterator<Bytes> pieces) {
      var state = pieces.next().asByteBuffer();
      commands = state.getLong();
      sum = state.getLong();
    }

    @Override
    public Bytes digest() {
      return Bytes.wrap(ByteBuffer.allocate(2 * Long.BYTES).putLong(commands).putLong(sum).array());
    }

    @Override
    public Long view() {
      return commands;
    }
  }
}
