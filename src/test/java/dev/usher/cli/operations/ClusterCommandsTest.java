package dev.usher.cli.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.cluster.v1.ClusterChange;
import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.GroupConsistency;
import dev.usher.api.cluster.v1.GroupStatus;
import dev.usher.api.cluster.v1.Node;
import dev.usher.api.cluster.v1.ReplicaDigest;
import dev.usher.api.cluster.v1.ReplicaDigest.Verdict;
import dev.usher.api.cluster.v1.VerifyConsistencyResponse;
import dev.usher.api.cluster.v1.WatchClusterResponse;
import dev.usher.cli.TestCli;
import dev.usher.cli.client.FakeNode;
import dev.usher.cli.client.FakeNode.Answering;
import dev.usher.cli.client.FakeNode.Streaming;
import dev.usher.cli.term.TestTerminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterCommandsTest {
  private static final ClusterStatus STATUS =
      ClusterStatus.newBuilder()
          .addNodes(
              Node.newBuilder()
                  .setName("nodes/node-1")
                  .setReachable(true)
                  .addGroups(
                      GroupStatus.newBuilder()
                          .setGroup("groups/system")
                          .setRole(GroupStatus.Role.ROLE_LEADER)))
          .build();
  private static final WatchClusterResponse FIRST =
      WatchClusterResponse.newBuilder().setStatus(STATUS).build();
  private static final WatchClusterResponse SECOND =
      FIRST.toBuilder()
          .addChanges(
              ClusterChange.newBuilder()
                  .setKind(ClusterChange.Kind.KIND_LEADER)
                  .setNode("nodes/node-1")
                  .setGroup("groups/system")
                  .setAfter("nodes/node-1"))
          .build();

  @TempDir Path home;

  private int run(TestTerminal terminal, FakeNode node, String... args) {
    return new TestCli(home, node).run(terminal, args);
  }

  @ParameterizedTest
  @CsvSource({
    "VERDICT_SAME, VERDICT_SAME, 0, All replicas are equal.",
    "VERDICT_SAME, VERDICT_DIFFERENT, 3, Replicas differ.",
    "VERDICT_NO_ANSWER, VERDICT_DIFFERENT, 3, Replicas differ.",
    "VERDICT_SAME, VERDICT_NO_ANSWER, 4, Some replicas did not answer",
  })
  void verifyReportsWhetherReplicasAreEqual(Verdict second, Verdict third, int code, String words)
      throws IOException {
    var group =
        GroupConsistency.newBuilder()
            .setGroup("groups/seats-0")
            .setIndex(42)
            .addReplicas(replica("nodes/node-1", Verdict.VERDICT_SAME))
            .addReplicas(replica("nodes/node-2", second))
            .addReplicas(replica("nodes/node-3", third));
    var answer = VerifyConsistencyResponse.newBuilder().addGroups(group).build();
    try (var node =
        FakeNode.start(
            new Answering<>(ClusterServiceGrpc.getVerifyConsistencyMethod(), request -> answer))) {
      var terminals = TestTerminal.piped("");
      assertThat(run(terminals, node, "cluster", "verify", "--timeout", "600")).isEqualTo(code);
      assertThat(terminals.out()).contains("seats-0     42  node-3").contains(words);
    }
  }

  @ParameterizedTest
  @CsvSource({"node-1, Removed node-1.", "nodes/node-1, Removed node-1.", "node-2, NODE"})
  void removeShowsNoTableOfTheRemovedNode(String removed, String start) throws IOException {
    try (var node =
        FakeNode.start(
            new Answering<>(ClusterServiceGrpc.getRemoveMemberMethod(), request -> STATUS))) {
      var terminals = TestTerminal.piped("");

      assertThat(run(terminals, node, "cluster", "remove", removed)).isZero();
      assertThat(terminals.out()).startsWith(start);
    }
  }

  @Test
  void watchPrintsALinePerChangeInAPipe() throws IOException {
    try (var node = watched()) {
      var terminals = TestTerminal.piped("");
      assertThat(run(terminals, node, "cluster", "watch", "--count", "2")).isZero();
      assertThat(terminals.out())
          .contains("leader")
          .containsOnlyOnce("NODE")
          .endsWith("node-1 system: leader none → node-1\n")
          .doesNotContain("\u001b");
    }
  }

  @Test
  void watchUpdatesTheTableInPlaceOnATerminal() throws IOException {
    try (var node = watched()) {
      var terminals = TestTerminal.watched();
      run(terminals, node, "cluster", "watch", "--count", "2");
      // Three lines up: heading, one row, source.
      assertThat(terminals.out()).containsOnlyOnce("\u001b[3A\u001b[J").contains("none → node-1");
    }
  }

  @Test
  void watchPrintsALineOfJsonPerStatus() throws IOException {
    try (var node = watched()) {
      var terminals = TestTerminal.piped("");
      run(terminals, node, "cluster", "watch", "--count", "2", "-o", "json");
      assertThat(terminals.out().lines())
          .hasSize(2)
          .allSatisfy(line -> assertThat(line).startsWith("{\"status\":{").endsWith("}"));
    }
  }

  private static FakeNode watched() throws IOException {
    return FakeNode.start(
        new Streaming<>(
            ClusterServiceGrpc.getWatchClusterMethod(),
            request -> List.of(FIRST, SECOND, SECOND).iterator()));
  }

  private static ReplicaDigest replica(String node, Verdict verdict) {
    return ReplicaDigest.newBuilder()
        .setNode(node)
        .setVerdict(verdict)
        .setDigest(verdict == Verdict.VERDICT_NO_ANSWER ? "" : "0123456789abcdef0123")
        .build();
  }
}
