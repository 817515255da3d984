package dev.usher.setup;

import dev.usher.api.cluster.v1.AddMemberRequest;
import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.GroupStatus;
import dev.usher.api.cluster.v1.Node;
import dev.usher.api.cluster.v1.PromoteMemberRequest;
import dev.usher.api.cluster.v1.RemoveMemberRequest;
import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.ExitCode;
import dev.usher.environment.Environment;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/** The calls that make a running node a voter. Each can be repeated. */
record NewVoter(UsherClient client, String name, Consumer<String> progress) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
  private static final Duration MAX_CATCH_UP = Duration.ofMinutes(10);
  private static final Duration MAX_SILENCE = Duration.ofSeconds(90);
  private static final Duration CHANGE_ATTEMPT = Duration.ofSeconds(20);

  /** The states of a node that has the log, and looks for the others at their cluster ports. */
  private static final Set<String> SEARCHING = Set.of("SEEKING", "JOINING", "RESTARTING");

  void addAsLearner(String host) {
    client.call(
        ClusterServiceGrpc.getAddMemberMethod(),
        AddMemberRequest.newBuilder()
            .setName(Members.resource(name))
            .setPeerAddress(new NodeAddress(host, MachineList.PEER_PORT).toString())
            .build());
  }

  /** Waits until the learner has the log, and works with the others at all its ports. */
  void awaitLearner() {
    var environment = Environment.system();
    long startMs = environment.monotonicMillis();
    long reportedMs = startMs;
    long advancedMs = startMs;
    while (true) {
      var node = Members.find(Members.status(client), name).orElse(Node.getDefaultInstance());
      if (node.getMembership().equals("UP")) {
        return;
      }
      long nowMs = environment.monotonicMillis();
      boolean isSearching = SEARCHING.contains(node.getMembership());
      if (node.getReachable() && !isSearching) {
        advancedMs = nowMs;
      }
      if (nowMs - advancedMs > MAX_SILENCE.toMillis()
          || nowMs - startMs > MAX_CATCH_UP.toMillis()) {
        throw new CliException(
            ExitCode.UNAVAILABLE,
            "the other nodes do not reach %s at port %d. Check the firewalls, and: journalctl -u usher"
                .formatted(name, isSearching ? MachineList.CLUSTER_PORT : MachineList.PEER_PORT));
      }
      if (nowMs - reportedMs > REPORT_INTERVAL.toMillis()) {
        reportedMs = nowMs;
        progress.accept("  " + describe(node, isSearching));
      }
      environment.sleep(POLL_INTERVAL);
    }
  }

  private static String describe(Node node, boolean isSearching) {
    if (!node.getReachable()) {
      return "It does not answer the others yet.";
    }
    return isSearching
        ? "It has the log, and waits for the others to reach its port "
            + MachineList.CLUSTER_PORT
            + "."
        : "Entries of the log that it still lacks: "
            + node.getGroupsList().stream().mapToLong(GroupStatus::getLag).sum();
  }

  void promote() {
    client
        .withDeadline(MAX_CATCH_UP)
        .withAttemptTimeout(CHANGE_ATTEMPT)
        .call(
            ClusterServiceGrpc.getPromoteMemberMethod(),
            PromoteMemberRequest.newBuilder().setName(Members.resource(name)).build());
  }

  /** Returns false if the node is no member. */
  boolean remove(String node) {
    if (Members.find(Members.status(client), node).isEmpty()) {
      return false;
    }
    client
        .withAttemptTimeout(CHANGE_ATTEMPT)
        .call(
            ClusterServiceGrpc.getRemoveMemberMethod(),
            RemoveMemberRequest.newBuilder().setName(Members.resource(node)).build());
    return true;
  }
}
