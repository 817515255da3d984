package dev.usher.replica.cluster;

import static dev.usher.replica.cluster.ReplicaTestCluster.ALL;
import static dev.usher.replica.cluster.ReplicaTestCluster.TIMEOUT;
import static dev.usher.replica.cluster.ReplicaTestCluster.get;
import static dev.usher.replica.cluster.ReplicaTestCluster.without;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.usher.raft.NodeId;
import dev.usher.raft.RaftSettings;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.statemachine.ListStateMachine;
import dev.usher.replica.statemachine.StateExport;
import dev.usher.replica.statemachine.StateMachineHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots of a running cluster: taken under load, sent, installed, and read at the start. */
@Tag("slow")
class SnapshotClusterTest {
  /** A snapshot after about forty entries, sent in small chunks. */
  private static final RaftSettings.SnapshotSettings OFTEN =
      new RaftSettings.SnapshotSettings(4096, 4, 512);

  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString(ReplicaTestCluster.CONFIGURATION)
              .withFallback(ConfigFactory.load()));

  @TempDir Path directory;

  @AfterAll
  static void shutdown() {
    KIT.shutdownTestKit();
  }

  @Test
  void aFollowerCutOffBeyondTheCompactedLogCatchesUpBySnapshot() {
    try (ReplicaTestCluster cluster = new ReplicaTestCluster(KIT, directory, OFTEN)) {
      NodeId isolated = without(cluster.awaitLeader())[0];
      cluster.network.isolate(isolated);
      NodeId leader = cluster.awaitLeader(without(isolated));
      write(cluster, leader, 0, 200);
      cluster.await(() -> !cluster.snapshots(leader).isEmpty());
      assertThat(cluster.snapshots(isolated)).isEmpty();

      cluster.network.heal();

      cluster.await(() -> cluster.lines(isolated).equals(cluster.lines(leader)));
      assertThat(cluster.lines(isolated)).hasSize(200).startsWith("line-0").endsWith("line-199");
      assertThat(cluster.snapshots(isolated)).isNotEmpty();
      assertThat(cluster.read(isolated)).hasSize(200);
    }
  }

  @Test
  void aRestartBeginsWithTheSnapshot() {
    try (ReplicaTestCluster cluster = new ReplicaTestCluster(KIT, directory, OFTEN)) {
      NodeId leader = cluster.awaitLeader();
      write(cluster, leader, 0, 200);
      ALL.forEach(node -> cluster.await(() -> !cluster.snapshots(node).isEmpty()));
      ALL.forEach(cluster::stop);

      ALL.forEach(cluster::start);

      // There is no leader yet, so nothing of the log is applied: the state is the snapshot's.
      assertThat(cluster.lines(leader)).isNotEmpty();
      cluster.awaitLeader();
      assertThat(cluster.read(leader)).hasSize(200);
      cluster.await(() -> cluster.snapshots(leader).size() <= 2);
    }
  }

  @Test
  void aDamagedSnapshotIsFetchedFromTheOthers() throws IOException {
    try (ReplicaTestCluster cluster = new ReplicaTestCluster(KIT, directory, OFTEN)) {
      NodeId leader = cluster.awaitLeader();
      NodeId damaged = without(leader)[0];
      write(cluster, leader, 0, 200);
      cluster.await(() -> !cluster.snapshots(damaged).isEmpty());
      cluster.stop(damaged);
      for (String file : cluster.snapshots(damaged)) {
        Path snapshot = cluster.directoryOf(damaged).resolve(file);
        byte[] content = Files.readAllBytes(snapshot);
        content[content.length / 2] ^= 1;
        Files.write(snapshot, content);
      }

      cluster.start(damaged);

      NodeId now = cluster.awaitLeader(without(damaged));
      write(cluster, now, 200, 210);
      cluster.await(() -> cluster.lines(damaged).size() == 210);
      assertThat(cluster.lines(damaged)).isEqualTo(cluster.lines(now));
    }
  }

  @Test
  void installingWhileLoadGoesOnLosesNothing() {
    try (ReplicaTestCluster cluster = new ReplicaTestCluster(KIT, directory, OFTEN)) {
      NodeId isolated = without(cluster.awaitLeader())[0];
      cluster.network.isolate(isolated);
      NodeId leader = cluster.awaitLeader(without(isolated));
      write(cluster, leader, 0, 150);
      cluster.network.heal();

      write(cluster, leader, 150, 400);

      cluster.await(() -> cluster.lines(isolated).size() == 400);
      assertThat(new HashSet<>(cluster.lines(isolated))).hasSize(400);
      assertThat(cluster.lines(isolated)).isEqualTo(cluster.lines(leader));
    }
  }

  @Test
  void retryAfterLeaderChangeAppliesOnce() {
    // The entry is compacted, so the outcome comes from the request table in the snapshot.
    try (ReplicaTestCluster cluster = new ReplicaTestCluster(KIT, directory, OFTEN)) {
      NodeId leader = cluster.awaitLeader();
      ProposalOutcome first = cluster.propose(leader, "key", "once");
      write(cluster, leader, 0, 200);
      ALL.forEach(node -> cluster.await(() -> !cluster.snapshots(node).isEmpty()));
      ALL.forEach(cluster::stop);
      ALL.forEach(cluster::start);
      NodeId next = without(leader)[0];
      cluster.awaitLeader();
      get(cluster.node(next).transferLeadership(ReplicaTestCluster.GROUP.id(), Optional.of(next)));

      ProposalOutcome again = cluster.propose(next, "key", "once");

      assertThat(again).isEqualTo(first);
      assertThat(cluster.read(next)).containsOnlyOnce("once");
    }
  }

  @Test
  void aReplicaThatIsAskedForItsDigestTooLateIsAskedAgain() {
    try (ReplicaTestCluster cluster = new ReplicaTestCluster(KIT, directory)) {
      NodeId leader = cluster.awaitLeader();
      NodeId late = without(leader)[0];
      write(cluster, leader, 0, 1);
      long before = cluster.status(leader).appliedIndex();
      var arrival = new CompletableFuture<Boolean>();
      cluster.network.delayNextCall(late, arrival);

      var digests = cluster.node(leader).digests(ReplicaTestCluster.GROUP.id(), TIMEOUT);
      cluster.await(() -> cluster.status(late).appliedIndex() > before + 32);
      write(cluster, leader, 1, 10);
      cluster.await(() -> cluster.lines(late).size() == 10);
      arrival.complete(true);

      assertThat(get(digests).verdicts().values())
          .hasSize(3)
          .containsOnly(ClusterControl.GroupDigests.Verdict.SAME);
    }
  }

  @Test
  void everyReplicaHasTheSameDigestAtOneIndex() {
    try (ReplicaTestCluster cluster = new ReplicaTestCluster(KIT, directory, OFTEN)) {
      NodeId leader = cluster.awaitLeader();
      write(cluster, leader, 0, 100);
      ALL.forEach(node -> cluster.await(() -> cluster.lines(node).size() == 100));

      var digests =
          get(cluster.node(without(leader)[0]).digests(ReplicaTestCluster.GROUP.id(), TIMEOUT));

      assertThat(digests.digests().keySet()).isEqualTo(ALL);
      assertThat(digests.verdicts().values())
          .containsOnly(ClusterControl.GroupDigests.Verdict.SAME);
      assertThat(cluster.status(leader).appliedIndex()).isGreaterThanOrEqualTo(digests.index());
    }
  }

  @Test
  void whatAFollowerGivesOutHasEveryAnsweredWrite() {
    try (ReplicaTestCluster cluster = new ReplicaTestCluster(KIT, directory, OFTEN)) {
      NodeId leader = cluster.awaitLeader();
      write(cluster, leader, 0, 50);
      long revision = ((ProposalOutcome.Done) cluster.propose(leader, "last", "last")).revision();

      StateExport state =
          get(cluster.node(without(leader)[0]).export(ReplicaTestCluster.GROUP.id(), TIMEOUT));

      assertThat(state.point().index()).isGreaterThanOrEqualTo(revision);
      assertThat(state.point().term()).isEqualTo(cluster.status(leader).term());
      assertThat(state.point().configuration().voters()).isEqualTo(ALL);
      StateMachineHost<List<String>> restored =
          new StateMachineHost<>(ReplicaTestCluster.GROUP.stateMachine().get());
      restored.restore(state.pieces());
      assertThat(restored.appliedIndex()).isEqualTo(state.point().index());
      assertThat(restored.view()).hasSize(51).endsWith("last");
    }
  }

  private static void write(ReplicaTestCluster cluster, NodeId node, int from, int to) {
    List<CompletionStage<ProposalOutcome>> outcomes = new ArrayList<>();
    for (int i = from; i < to; i++) {
      outcomes.add(
          cluster
              .replica(node)
              .propose(ListStateMachine.proposal("key-" + i, "line-" + i), TIMEOUT));
    }
    outcomes.forEach(outcome -> assertThat(get(outcome)).isInstanceOf(ProposalOutcome.Done.class));
  }
}
