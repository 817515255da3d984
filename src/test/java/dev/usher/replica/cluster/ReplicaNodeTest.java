package dev.usher.replica.cluster;

import static dev.usher.replica.cluster.ReplicaTestCluster.ALL;
import static dev.usher.replica.cluster.ReplicaTestCluster.GROUP;
import static dev.usher.replica.cluster.ReplicaTestCluster.TIMEOUT;
import static dev.usher.replica.cluster.ReplicaTestCluster.get;
import static dev.usher.replica.cluster.ReplicaTestCluster.without;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.usher.cli.local.ClosedPorts;
import dev.usher.cli.local.FreePorts;
import dev.usher.environment.Directories;
import dev.usher.raft.Bytes;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.NodeId;
import dev.usher.raft.RaftSettings;
import dev.usher.replica.MemberAddress;
import dev.usher.replica.NodeStatus;
import dev.usher.replica.PeerAddress;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.Replica;
import dev.usher.replica.ReplicaSettings;
import dev.usher.replica.TransferResult;
import dev.usher.replica.statemachine.ListStateMachine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Three complete nodes with their own actor systems, connected by gRPC over loopback. */
class ReplicaNodeTest {
  private static final Config CONFIG =
      ConfigFactory.parseString(ReplicaTestCluster.CONFIGURATION)
          .withFallback(ConfigFactory.load());
  private static final ActorTestKit KIT = ActorTestKit.create(CONFIG);

  private record Running(ActorSystem<Void> system, ReplicaNode node) {}

  @TempDir Path directory;
  private final SortedMap<NodeId, MemberAddress> peers = new TreeMap<>();
  private final Map<NodeId, Running> running = new ConcurrentHashMap<>();
  private final TestProbe<Object> probe = KIT.createTestProbe();
  private Function<NodeId, RaftSettings> settings = ReplicaTestCluster::raftSettings;

  @BeforeEach
  void startNodes() throws IOException {
    var ports = FreePorts.take(ALL.size()).iterator();
    for (NodeId node : ALL) {
      peers.put(node, new MemberAddress(new PeerAddress("127.0.0.1", ports.next()), ""));
    }
    ALL.forEach(this::start);
  }

  @AfterEach
  void killNodes() {
    List.copyOf(running.keySet()).forEach(this::kill);
  }

  @AfterAll
  static void shutdown() {
    KIT.shutdownTestKit();
  }

  @Test
  void aKilledLeaderIsReplacedAndCatchesUpWhenItReturns() {
    propose(ReplicaTestCluster.TWO, "k1", "before");
    NodeId leader = awaitLeader();
    kill(leader);

    propose(without(leader)[0], "k2", "during");
    start(leader);

    await(() -> lines(leader).equals(List.of("before", "during")));
    propose(leader, "k3", "after");
    ALL.forEach(node -> await(() -> lines(node).equals(List.of("before", "during", "after"))));
  }

  @Test
  void aNodeThatHasShortenedItsRestartHasItsStateWithoutALeader() {
    var node = ReplicaTestCluster.ONE;
    var lines = List.of("a".repeat(600_000), "b".repeat(600_000));
    lines.forEach(line ->
        get(
            replica(node)
                .propose(
                    Proposal.idempotent(Bytes.wrap(line.getBytes(StandardCharsets.UTF_8))),
                    TIMEOUT)));
    await(() -> lines(node).size() == 2);

    get(node(node).shortenRestart());
    ALL.forEach(this::kill);
    start(node);

    assertThat(lines(node).equals(lines)).as("restored from the snapshot").isTrue();
  }

  @Test
  void aLostFollowerIsCountedAlsoIfItIsBackAtOnce() {
    NodeId leader = awaitLeader();
    NodeId follower = without(leader)[0];
    await(() -> node(leader).isConnected(follower));
    long before = node(leader).lostLinks();
    kill(follower);
    start(follower);

    await(() -> node(leader).isConnected(follower) && node(leader).lostLinks() > before);
  }

  /** For example because two data directories are not mounted after a power failure. */
  @Test
  @Tag("slow")
  void emptyFoundersDoNotOverruleANodeWithData() throws IOException {
    propose(ReplicaTestCluster.ONE, "k1", "sold");
    ALL.forEach(node -> await(() -> lines(node).equals(List.of("sold")) && knowsAllDisks(node)));
    for (NodeId node : without(ReplicaTestCluster.ONE)) {
      kill(node);
      Files.move(directory.resolve(node.value()), directory.resolve(node + "-unmounted"));
    }

    RefusalCounter refusals = new RefusalCounter("group not founded");
    start(ReplicaTestCluster.TWO);
    start(ReplicaTestCluster.THREE);
    await(() -> refusals.count.get() == 2);
    refusals.close();

    kill(ReplicaTestCluster.TWO);
    Files.move(directory.resolve("node-2"), directory.resolve("node-2-empty"));
    Files.move(directory.resolve("node-2-unmounted"), directory.resolve("node-2"));
    start(ReplicaTestCluster.TWO);
    propose(ReplicaTestCluster.TWO, "k2", "and on");
    await(() -> lines(ReplicaTestCluster.ONE).equals(List.of("sold", "and on")));
  }

  /** The two could elect a leader without the entries that the third has committed since. */
  @Test
  void aFounderWithoutEntriesStillRecognizesAnEmptiedOne() throws IOException {
    var pair = List.of(ReplicaTestCluster.ONE, ReplicaTestCluster.THREE);
    ALL.forEach(this::kill);
    for (NodeId node : pair) {
      Directories.delete(directory.resolve(node.value()));
    }
    pair.forEach(this::start);
    await(() -> node(ReplicaTestCluster.THREE).isConnected(ReplicaTestCluster.ONE));
    pair.forEach(this::kill);
    Directories.delete(directory.resolve(ReplicaTestCluster.THREE.value()));

    RefusalCounter refusals = new RefusalCounter("group not founded");
    pair.forEach(this::start);
    await(() -> refusals.count.get() == 1);
    refusals.close();

    assertThat(replica(ReplicaTestCluster.THREE).leader()).isEmpty();
  }

  /** It may have voted and acknowledged entries, although the log does not name its disk yet. */
  @Test
  void theFirstLeaderDoesNotTakeAnEmptiedFounderForTheOneThatItHasMet() throws IOException {
    NodeId emptied = ReplicaTestCluster.THREE;
    var first = meetBeforeAnyElection(emptied);
    Directories.delete(directory.resolve(emptied.value()));

    ALL.forEach(this::start);
    await(() -> knowsAllDisks(ReplicaTestCluster.ONE));

    var group = get(node(ReplicaTestCluster.ONE).ownStatus()).groups().getFirst();
    assertThat(group.configuration().members())
        .hasEntrySatisfying(emptied, member -> assertThat(member.directory()).isEqualTo(first));
  }

  /** By that disk a node that is removed meanwhile knows the founder who adds it again. */
  @Test
  void theFirstLeaderRecordsTheDiskOfAFounderThatHasStoppedSinceTheyMet() throws IOException {
    NodeId stopped = ReplicaTestCluster.THREE;
    var first = meetBeforeAnyElection(stopped);
    settings = ReplicaNodeTest::withAShortFoundingWait;

    start(ReplicaTestCluster.ONE);
    start(ReplicaTestCluster.TWO);
    await(() -> knowsAllDisks(ReplicaTestCluster.ONE));

    var group = get(node(ReplicaTestCluster.ONE).ownStatus()).groups().getFirst();
    assertThat(group.configuration().members())
        .hasEntrySatisfying(stopped, member -> assertThat(member.directory()).isEqualTo(first));
  }

  /** The two cannot tell that from a first start, but the third must keep what it has sold. */
  @Test
  @Tag("slow")
  void foundersThatHaveNeverMetDoNotOverruleANodeWithData() throws IOException {
    ALL.forEach(this::kill);
    for (NodeId node : ALL) {
      Directories.delete(directory.resolve(node.value()));
    }
    settings = ReplicaNodeTest::withAShortFoundingWait;
    foundWith(ReplicaTestCluster.ONE, "sold");
    kill(ReplicaTestCluster.ONE);
    kill(ReplicaTestCluster.TWO);
    Directories.delete(directory.resolve(ReplicaTestCluster.TWO.value()));
    foundWith(ReplicaTestCluster.THREE, "sold again");

    RefusalCounter refusals = new RefusalCounter("the caller's data is of history");
    start(ReplicaTestCluster.ONE);
    await(() -> refusals.count.get() > 0);
    refusals.close();

    assertThat(replica(ReplicaTestCluster.ONE).leader()).isEmpty();
    assertThat(node(ReplicaTestCluster.ONE).history())
        .isNotEqualTo(node(ReplicaTestCluster.THREE).history());
  }

  /** Starts this founder and the second one, and waits until they have an entry and a history. */
  private void foundWith(NodeId founder, String line) {
    start(founder);
    start(ReplicaTestCluster.TWO);
    await(() -> node(founder).history().isKnown());
    propose(founder, line, line);
  }

  /** Founders wait 200 heartbeats for a missing one. */
  private static RaftSettings withAShortFoundingWait(NodeId node) {
    return new RaftSettings(node, ALL, 5, 600, 1200, 4096, 16L << 20, 1024, 1 << 20, 16);
  }

  /** Leaves all founders stopped with empty logs, and returns the disk that the others have met. */
  private DataDirectoryId meetBeforeAnyElection(NodeId founder) throws IOException {
    ALL.forEach(this::kill);
    for (NodeId node : ALL) {
      Directories.delete(directory.resolve(node.value()));
    }
    start(founder);
    var first = get(node(founder).ownStatus()).directory();
    for (NodeId other : without(founder)) {
      start(other);
      await(() -> node(founder).isConnected(other));
      kill(other);
      // A founder that has met all others would begin an election.
      kill(founder);
      start(founder);
    }
    kill(founder);
    return first;
  }

  private boolean knowsAllDisks(NodeId node) {
    NodeStatus.GroupStatus group = get(node(node).ownStatus()).groups().getFirst();
    return group.commitIndex() == group.lastIndex()
        && group.configuration().members().values().stream()
            .allMatch(member -> member.directory().isKnown());
  }

  /** Counts how often the nodes that this thread starts log a refusal. */
  private static final class RefusalCounter extends AppenderBase<ILoggingEvent> {
    private final Logger logger =
        (Logger) LoggerFactory.getLogger(NodeStatus.class.getPackageName());
    private final String refusal;
    final AtomicInteger count = new AtomicInteger();

    /** Nodes of other tests use the same logger. */
    private static final ThreadLocal<RefusalCounter> OF_THREAD = new InheritableThreadLocal<>();

    RefusalCounter(String refusal) {
      this.refusal = refusal;
      OF_THREAD.set(this);
      start();
      logger.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
      if (equals(OF_THREAD.get()) && event.getFormattedMessage().contains(refusal)) {
        count.incrementAndGet();
      }
    }

    void close() {
      logger.detachAppender(this);
      OF_THREAD.remove();
    }
  }

  @Test
  void everyNodeKnowsTheStatusOfAllAndLeadershipCanBeMovedFromAny() {
    NodeId leader = awaitLeader();
    NodeId target = without(leader)[0];
    NodeId caller = without(leader)[1];
    await(() -> get(node(caller).status()).stream().allMatch(peer -> peer.status().isPresent()));

    // A transfer that takes longer than an election timeout is aborted, so try again.
    await(() ->
        replica(caller).leader().equals(Optional.of(target))
            || get(node(caller).transferLeadership(GROUP.id(), Optional.of(target)))
                == TransferResult.DONE);
    await(() -> replica(caller).leader().equals(Optional.of(target)));
  }

  @Test
  void aStoppedNodeFreesItsDirectoryAndPort() {
    awaitLeader();
    Running stopping = running.get(ReplicaTestCluster.ONE);
    assertThat(stopping).isNotNull();

    get(stopping.node().stop());
    ReplicaNode again = get(startNode(stopping.system(), ReplicaTestCluster.ONE, directory));

    assertThat(get(again.ownStatus()).node()).isEqualTo(ReplicaTestCluster.ONE);
  }

  @Test
  void aBusyPeerPortIsNamedAndNothingIsLeftRunning() throws IOException {
    kill(ReplicaTestCluster.ONE);
    PeerAddress own = Objects.requireNonNull(peers.get(ReplicaTestCluster.ONE)).peers();
    ActorSystem<Void> system = system(ReplicaTestCluster.ONE);
    try (ServerSocket busy = new ServerSocket(own.port(), 1, InetAddress.getByName(own.host()))) {
      assertThatThrownBy(() -> get(startNode(system, ReplicaTestCluster.ONE, directory)))
          .hasMessageContaining("cannot listen for peers on " + own);
      assertThat(busy.isBound()).isTrue();
    }

    // The lock on the log directory was released.
    running.put(
        ReplicaTestCluster.ONE,
        new Running(system, get(startNode(system, ReplicaTestCluster.ONE, directory))));
  }

  private void start(NodeId node) {
    ActorSystem<Void> system = system(node);
    running.put(node, new Running(system, get(startNode(system, node, directory))));
  }

  private static ActorSystem<Void> system(NodeId node) {
    return ActorSystem.create(Behaviors.empty(), node.value(), CONFIG);
  }

  private CompletionStage<ReplicaNode> startNode(ActorSystem<?> system, NodeId node, Path logs) {
    return ReplicaNode.start(
        system,
        new ReplicaSettings(
            "test", settings.apply(node), peers, "127.0.0.1", logs.resolve(node.value()), 8 << 20),
        List.of(GROUP),
        () -> NodeStatus.ProcessStatus.NONE,
        failure -> system.log().error("fatal", failure));
  }

  /** Terminates the actor system without stopping the node first. */
  private void kill(NodeId node) {
    Running killed = running.remove(node);
    if (killed != null) {
      killed.system().terminate();
      get(killed.system().getWhenTerminated());
      ClosedPorts.await(Objects.requireNonNull(peers.get(node)).peers().port());
    }
  }

  private ReplicaNode node(NodeId node) {
    Running found = running.get(node);
    if (found == null) {
      throw new AssertionError(node + " is not running");
    }
    return found.node();
  }

  private Replica<List<String>> replica(NodeId node) {
    return node(node).replica(GROUP);
  }

  private void propose(NodeId node, String requestKey, String line) {
    assertThat(get(replica(node).propose(ListStateMachine.proposal(requestKey, line), TIMEOUT)))
        .isInstanceOf(ProposalOutcome.Done.class);
  }

  private List<String> lines(NodeId node) {
    return get(replica(node).readStale(List::copyOf));
  }

  private NodeId awaitLeader() {
    await(() -> replica(ReplicaTestCluster.ONE).leader().filter(this::leads).isPresent());
    return replica(ReplicaTestCluster.ONE).leader().orElseThrow();
  }

  private boolean leads(NodeId node) {
    return replica(node).isLeader();
  }

  private void await(BooleanSupplier condition) {
    probe.awaitAssert(
        TIMEOUT,
        () -> {
          assertThat(condition.getAsBoolean()).isTrue();
          return Done.getInstance();
        });
  }
}
