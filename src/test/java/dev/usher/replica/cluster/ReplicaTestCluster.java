package dev.usher.replica.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.raft.RaftSettings;
import dev.usher.raft.RaftStatus;
import dev.usher.raft.core.RaftCore;
import dev.usher.raft.log.Disk;
import dev.usher.raft.log.FileDisk;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.MemberAddress;
import dev.usher.replica.NodeStatus;
import dev.usher.replica.PeerAddress;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.Replica;
import dev.usher.replica.ReplicaSettings;
import dev.usher.replica.TimeSource;
import dev.usher.replica.engine.GroupSpec;
import dev.usher.replica.engine.NodeContext;
import dev.usher.replica.peer.KnownNodes;
import dev.usher.replica.peer.NodeHandshake;
import dev.usher.replica.peer.PeerEventLoop;
import dev.usher.replica.peer.TestPeerNetwork;
import dev.usher.replica.statemachine.ListStateMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Three nodes in one JVM with real actors and logs on disk. Only the network between them is
 * simulated, by a {@link TestPeerNetwork}. All timeouts are four times the standard, for busy
 * machines.
 */
public final class ReplicaTestCluster implements AutoCloseable {
  static final GroupSpec<List<String>> GROUP =
      new GroupSpec<>(new GroupId("system"), ListStateMachine::new);
  public static final NodeId ONE = new NodeId("node-1");
  public static final NodeId TWO = new NodeId("node-2");
  public static final NodeId THREE = new NodeId("node-3");
  public static final SortedSet<NodeId> ALL = new TreeSet<>(List.of(ONE, TWO, THREE));

  /** Much longer than any operation here takes. */
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  public static final String CONFIGURATION =
      """
      usher.log-dispatcher { type = PinnedDispatcher, executor = "thread-pool-executor" }
      pekko.loglevel = WARNING
      pekko.logger-startup-timeout = 60s
      pekko.coordinated-shutdown.run-by-actor-system-terminate = on
      """;

  static final MemberAddress UNUSED = new MemberAddress(new PeerAddress("unused", 1), "");

  private static final AtomicLong NODES_STARTED = new AtomicLong();

  /** A node that leads a group, and the term in which it was elected. */
  public record Leader(NodeId node, long term) {}

  private record Running(
      ReplicaManager replicas,
      ActorRef<ReplicaNode.ReplicaGuardian.Command> guardian,
      CompletableFuture<Done> stopped) {}

  public final TestPeerNetwork network = new TestPeerNetwork();

  /** Nodes that cannot allocate log segments. */
  final Set<NodeId> fullDisks = ConcurrentHashMap.newKeySet();

  /** Time that has passed for all nodes in addition to real time. */
  final AtomicLong skippedMs = new AtomicLong();

  /** How far the wall clocks of nodes are ahead. */
  final Map<NodeId, Long> clockErrorsMs = new ConcurrentHashMap<>();

  private final ActorTestKit kit;
  private final Path directory;
  private final RaftSettings.SnapshotSettings snapshots;
  private final List<GroupSpec<?>> groups;
  private final TestProbe<Object> probe;
  private final Map<NodeId, Running> running = new ConcurrentHashMap<>();
  private final Map<GroupId, Map<Long, NodeId>> leaders = new HashMap<>();
  private final Queue<Throwable> fatal = new ConcurrentLinkedQueue<>();

  ReplicaTestCluster(ActorTestKit kit, Path directory) {
    this(kit, directory, RaftSettings.SnapshotSettings.ON_REQUEST);
  }

  ReplicaTestCluster(ActorTestKit kit, Path directory, RaftSettings.SnapshotSettings snapshots) {
    this(kit, directory, snapshots, List.of(GROUP), ClusterVersion.NEWEST);
  }

  public ReplicaTestCluster(ActorTestKit kit, Path directory, List<GroupSpec<?>> groups) {
    this(kit, directory, RaftSettings.SnapshotSettings.ON_REQUEST, groups, ClusterVersion.NEWEST);
  }

  /** Nodes that support this cluster version, as those of an older release. */
  ReplicaTestCluster(
      ActorTestKit kit,
      Path directory,
      RaftSettings.SnapshotSettings snapshots,
      List<GroupSpec<?>> groups,
      int clusterVersion) {
    this.groups = groups;
    this.kit = kit;
    this.directory = directory;
    this.snapshots = snapshots;
    this.probe = kit.createTestProbe();
    ALL.forEach(node -> network.setClusterVersion(node, () -> clusterVersion));
    ALL.forEach(this::start);
  }

  static RaftSettings raftSettings(NodeId self) {
    return new RaftSettings(self, ALL, 200, 600, 1200, 4096, 16L << 20, 1024, 1 << 20, 16);
  }

  /** Of a node that waits to be added. */
  static RaftSettings joinerSettings(NodeId self) {
    return new RaftSettings(
        self, new TreeSet<>(), 200, 600, 1200, 4096, 16L << 20, 1024, 1 << 20, 16);
  }

  public void start(NodeId node) {
    start(raftSettings(node));
  }

  /** Starts a node that is not a member yet. */
  void startEmpty(NodeId node) {
    start(joinerSettings(node));
  }

  private void start(RaftSettings raft) {
    NodeId node = raft.self();
    SortedMap<NodeId, MemberAddress> peers = new TreeMap<>();
    ALL.forEach(peer -> peers.put(peer, UNUSED));
    peers.put(node, UNUSED);
    ReplicaSettings settings =
        new ReplicaSettings(
            "test",
            raft.withSnapshots(snapshots),
            peers,
            "unused",
            directory.resolve(node.value()),
            8 << 20);
    NodeContext.Storage storage;
    try {
      storage = NodeContext.Storage.open(diskOf(node), settings, Runnable::run);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    CompletableFuture<ReplicaManager> started = new CompletableFuture<>();
    CompletableFuture<Done> stopped = new CompletableFuture<>();
    PeerEventLoop eventLoop = PeerEventLoop.start(kit.system(), Optional.empty());
    var unused = stopped.whenComplete((done, failed) -> eventLoop.close());
    ActorRef<ReplicaNode.ReplicaGuardian.Command> guardian =
        kit.spawn(
            ReplicaNode.ReplicaGuardian.create(
                context ->
                    new ReplicaManager(
                        context,
                        settings,
                        groups,
                        storage,
                        new KnownNodes(node, raft.voters(), settings.peers()),
                        network.transport(node, eventLoop),
                        () -> now(node),
                        () -> new NodeStatus.ProcessStatus("", "Up", 1, 0),
                        fatal::add),
                started,
                stopped,
                fatal::add),
            node + "-" + NODES_STARTED.incrementAndGet());
    ReplicaManager replicas = get(started);
    running.put(node, new Running(replicas, guardian, stopped));
    network.attach(node, storage.log().directoryId(), replicas.receiver(), replicas.localControl());
  }

  private RaftCore.ClockReading now(NodeId node) {
    RaftCore.ClockReading real = TimeSource.system().now();
    long skipped = skippedMs.get();
    return new RaftCore.ClockReading(
        real.monotonicMs() + skipped,
        real.wallMs() + skipped + clockErrorsMs.getOrDefault(node, 0L));
  }

  private Disk diskOf(NodeId node) {
    FileDisk disk = new FileDisk();
    return (Disk)
        Proxy.newProxyInstance(
            Disk.class.getClassLoader(),
            new Class<?>[] {Disk.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("allocate") && fullDisks.contains(node)) {
                throw new IOException("No space left on device");
              }
              try {
                return method.invoke(disk, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  public void stop(NodeId node) {
    Running stopping = running.remove(node);
    assertThat(stopping).isNotNull();
    network.detach(node);
    stopping.guardian().tell(ReplicaNode.ReplicaGuardian.Command.STOP);
    get(stopping.stopped());
  }

  /** Deletes the files of a stopped node. */
  void wipe(NodeId node) {
    assertThat(running).doesNotContainKey(node);
    try (var files = Files.walk(directoryOf(node))) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  NodeId someNode() {
    return running.keySet().iterator().next();
  }

  /** Names of the node's snapshot files. */
  List<String> snapshots(NodeId node) {
    try {
      return new FileDisk()
          .list(directoryOf(node)).stream().filter(file -> file.endsWith(".snap")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Path directoryOf(NodeId node) {
    return directory.resolve(node.value());
  }

  ReplicaManager node(NodeId node) {
    Running found = running.get(node);
    if (found == null) {
      throw new AssertionError(node + " is not running");
    }
    return found.replicas();
  }

  /** Member control on this node, with handshakes that need no network. */
  MemberControl memberControl(NodeId node) {
    return new MembershipCoordinator(
        node(node),
        (newNode, address, timeout) ->
            CompletableFuture.completedFuture(
                new NodeHandshake(
                    newNode,
                    node(newNode).directoryId(),
                    new MemberAddress(address, newNode + ":7101"),
                    node(newNode).groupIds(),
                    network.transport(node).clusterVersion(newNode))));
  }

  Replica<List<String>> replica(NodeId node) {
    return node(node).replica(GROUP);
  }

  public <V> Replica<V> replica(NodeId node, GroupSpec<V> group) {
    return node(node).replica(group);
  }

  /** Returns the digests of all nodes' states at one index of the group's log. */
  public List<Bytes> digests(GroupSpec<?> group) {
    // A node that has applied a later entry by then gives no digest, so all are asked again.
    return probe.awaitAssert(
        TIMEOUT,
        () ->
            get(node(ONE).digests(group.id(), TIMEOUT)).digests().values().stream()
                .map(Optional::orElseThrow)
                .toList());
  }

  NodeStatus.GroupStatus status(NodeId node) {
    return get(node(node).status()).groups().getFirst();
  }

  /** Waits until these nodes agree on a leader of the first group among them. */
  NodeId awaitLeader(NodeId... among) {
    return awaitLeader(groups.getFirst(), List.of(among)).node();
  }

  /** Waits until these nodes agree on a leader of the group among them. */
  public Leader awaitLeader(GroupSpec<?> group, List<NodeId> among) {
    return probe.awaitAssert(TIMEOUT, () -> agreedLeader(group.id(), among));
  }

  private Leader agreedLeader(GroupId group, List<NodeId> among) {
    List<NodeStatus.GroupStatus> statuses =
        among.stream().map(node -> status(node, group)).toList();
    Leader leader = null;
    for (int i = 0; i < among.size(); i++) {
      if (statuses.get(i).role() == RaftStatus.Role.LEADER) {
        leader = new Leader(among.get(i), statuses.get(i).term());
        NodeId known =
            leaders
                .computeIfAbsent(group, id -> new TreeMap<>())
                .putIfAbsent(leader.term(), leader.node());
        assertThat(known == null || known.equals(leader.node()))
            .as("one leader in term %s", leader.term())
            .isTrue();
      }
    }
    if (leader == null) {
      throw new AssertionError("none of " + among + " leads " + group);
    }
    assertThat(statuses)
        .map(NodeStatus.GroupStatus::leader)
        .containsOnly(Optional.of(leader.node()));
    return leader;
  }

  private NodeStatus.GroupStatus status(NodeId node, GroupId group) {
    return get(node(node).status()).groups().stream()
        .filter(status -> status.group().equals(group))
        .findFirst()
        .orElseThrow();
  }

  NodeId awaitLeader() {
    return awaitLeader(ALL.toArray(NodeId[]::new));
  }

  public static NodeId[] without(NodeId node) {
    return ALL.stream().filter(other -> !other.equals(node)).toArray(NodeId[]::new);
  }

  public void await(BooleanSupplier condition) {
    probe.awaitAssert(
        TIMEOUT,
        () -> {
          assertThat(condition.getAsBoolean()).isTrue();
          return Done.getInstance();
        });
  }

  /** The state of this node, which may lag behind. */
  List<String> lines(NodeId node) {
    return get(replica(node).readStale(List::copyOf));
  }

  /** A linearizable read on this node. */
  List<String> read(NodeId node) {
    return get(replica(node).read(List::copyOf, TIMEOUT));
  }

  ProposalOutcome propose(NodeId node, String requestKey, String line) {
    return get(replica(node).propose(ListStateMachine.proposal(requestKey, line), TIMEOUT));
  }

  public static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(90, TimeUnit.SECONDS).join();
  }

  @Override
  public void close() {
    List.copyOf(running.keySet()).forEach(this::stop);
    assertThat(fatal).isEmpty();
  }
}
