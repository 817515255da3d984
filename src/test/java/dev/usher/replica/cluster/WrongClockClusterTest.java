package dev.usher.replica.cluster;

import static dev.usher.replica.cluster.ReplicaTestCluster.without;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.usher.raft.NodeId;
import dev.usher.replica.ClusterVersion;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes pass log time on to each other, also while nothing is written. */
@Tag("slow")
class WrongClockClusterTest {
  private static final long DAY_MS = Duration.ofDays(1).toMillis();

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
  void restartedFollowersOfAnIdleLeaderContinueItsTimeThoughOneClockIsBehind() {
    try (var cluster = new ReplicaTestCluster(KIT, directory)) {
      NodeId leader = cluster.awaitLeader();
      NodeId[] followers = without(leader);
      // The last entry that a new cluster writes by itself.
      cluster.await(() -> cluster.status(leader).clusterVersion() == ClusterVersion.NEWEST);
      cluster.propose(leader, "k1", "yesterday");
      cluster.skippedMs.set(DAY_MS);
      cluster.clockErrorsMs.put(followers[0], -Duration.ofHours(1).toMillis());
      for (NodeId follower : followers) {
        cluster.stop(follower);
        cluster.start(follower);
        cluster.awaitLeader();
      }

      cluster.stop(leader);
      NodeId next = cluster.awaitLeader(followers);
      long minuteAgoMs = System.currentTimeMillis() + DAY_MS - 60_000;
      cluster.propose(next, "k2", "due:" + minuteAgoMs);
      cluster.propose(next, "k3", "today");

      assertThat(cluster.read(next)).contains("rang:" + minuteAgoMs);
    }
  }
}
