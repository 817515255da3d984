package dev.usher.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.usher.api.booking.v1.Seat;
import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.GetClusterStatusRequest;
import dev.usher.api.cluster.v1.GroupStatus;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.local.ProcessLauncher;
import dev.usher.cli.term.Amounts;
import dev.usher.tools.scenario.LeaderLookup;
import dev.usher.tools.scenario.Poll;
import dev.usher.tools.scenario.SaleClusterFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cuts the leader of a running cluster off. Runs before the shared cluster starts. */
@Order(1)
class PartitionProxyIT {
  private static final String GROUP = "groups/seats-0";
  private static final double TIME_SCALE = 3;
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @TempDir Path directory;

  @Test
  void theOthersSellWhileTheLeaderIsCutOffAndItFollowsThemAfterwards() throws Exception {
    var cluster =
        new LocalCluster(
            ClusterLayoutWriter.write(directory.resolve("local"), TIME_SCALE),
            ProcessLauncher.ofRunningJar(),
            LIMIT);
    var created = PartitionProxy.between(cluster);
    assumeTrue(created.isPresent(), "Nodes can be cut off on Linux only.");
    try (var network = created.get()) {
      cluster.start(progress -> {});
      byte[] plan = Files.readAllBytes(Path.of("conf", "venues", "playhouse.json"));
      try (var sale = SaleClusterFixture.open(cluster, plan, Amounts.parse("45", "EUR"))) {
        var seat = sale.seats().getFirst();
        var buyer = sale.buyers(1, TestCard.OK.card()).getFirst();
        var leader =
            cluster
                .layout()
                .node(LeaderLookup.find(status(sale, 0), GROUP).orElseThrow().id())
                .orElseThrow();
        int other = cluster.layout().nodes().indexOf(leader) == 0 ? 1 : 0;

        network.cutOff(leader.name());

        assertThat(
                Poll.until(
                    LIMIT,
                    () ->
                        LeaderLookup.find(status(sale, other), GROUP)
                            .filter(next -> !next.id().equals(leader.name()))))
            .isPresent();
        buyer.book(sale.event().getName(), seat.getName());
        assertThat(sale.seats().getFirst().getState()).isEqualTo(Seat.State.STATE_BOOKED);
        assertThat(cluster.running(leader)).isPresent();

        network.reconnect(leader.name());

        assertThat(Poll.untilTrue(LIMIT, () -> follows(status(sale, other), leader.name())))
            .isTrue();
      }
    } finally {
      cluster.killAll();
    }
  }

  private static ClusterStatus status(SaleClusterFixture sale, int node) {
    return sale.operator()
        .startingAt(node)
        .call(
            ClusterServiceGrpc.getGetClusterStatusMethod(),
            GetClusterStatusRequest.getDefaultInstance());
  }

  private static boolean follows(ClusterStatus status, String node) {
    return LeaderLookup.groupStatus(status, node, GROUP)
        .filter(group -> group.getRole() == GroupStatus.Role.ROLE_FOLLOWER)
        .isPresent();
  }
}
