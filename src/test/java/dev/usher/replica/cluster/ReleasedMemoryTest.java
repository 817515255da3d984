package dev.usher.replica.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.usher.cli.local.FreePorts;
import dev.usher.raft.GroupId;
import dev.usher.raft.LogEntry;
import dev.usher.raft.NodeId;
import dev.usher.raft.RaftSettings;
import dev.usher.replica.MemberAddress;
import dev.usher.replica.NodeStatus;
import dev.usher.replica.PeerAddress;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.ReplicaSettings;
import dev.usher.replica.engine.GroupSpec;
import dev.usher.replica.engine.StateMachineActor;
import dev.usher.replica.statemachine.ListStateMachine;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** What a node frees when its heap is full. */
@Isolated
class ReleasedMemoryTest {
  private static final NodeId SELF = ReplicaTestCluster.ONE;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit =
      ActorTestKit.create(
          ConfigFactory.parseString(ReplicaTestCluster.CONFIGURATION)
              .withFallback(ConfigFactory.load()));

  private final List<WeakReference<LogEntry>> largeEntries = new CopyOnWriteArrayList<>();
  private final GroupSpec<List<String>> group =
      new GroupSpec<>(
          new GroupId("system"),
          ListStateMachine::new,
          setup ->
              new StateMachineActor<>(setup) {
                @Override
                protected ProposalOutcome applyEntry(LogEntry entry) {
                  if (entry.payload().size() > 1 << 20) {
                    largeEntries.add(new WeakReference<>(entry));
                  }
                  return super.applyEntry(entry);
                }
              });

  @Test
  @Tag("slow")
  void aRestartedNodeFreesTheLogThatItHasReplayedAndAdvancesLogTime(@TempDir Path directory)
      throws IOException {
    var first = start(directory);
    var large = Proposal.idempotent(ListStateMachine.command("x".repeat(2 << 20)));
    first.replica(group).propose(large, TIMEOUT).toCompletableFuture().join();
    first.stop().toCompletableFuture().join();
    largeEntries.clear();
    var node = start(directory);
    assertThat(node.replica(group).read(List::size, TIMEOUT).toCompletableFuture().join()).isOne();
    long applied = node.appliedEntries();

    node.releaseMemory().toCompletableFuture().join();

    assertThat(node.appliedEntries()).isGreaterThan(applied);
    kit.createTestProbe()
        .awaitAssert(
            TIMEOUT,
            () -> {
              System.gc();
              return assertThat(largeEntries).isNotEmpty().allMatch(entry -> entry.refersTo(null));
            });
    node.stop().toCompletableFuture().join();
  }

  private ReplicaNode start(Path directory) throws IOException {
    var address = new MemberAddress(new PeerAddress("127.0.0.1", FreePorts.take(1).getFirst()), "");
    var settings =
        new ReplicaSettings(
            "test",
            RaftSettings.standard(SELF, new TreeSet<>(Set.of(SELF))),
            new TreeMap<>(Map.of(SELF, address)),
            "127.0.0.1",
            directory,
            8 << 20);
    return ReplicaNode.start(
            kit.system(),
            settings,
            List.of(group),
            () -> NodeStatus.ProcessStatus.NONE,
            failure -> kit.system().log().error("fatal", failure))
        .toCompletableFuture()
        .join();
  }
}
