package dev.usher.setup;

import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.GetClusterStatusRequest;
import dev.usher.api.cluster.v1.Node;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.NameKind;
import dev.usher.cli.term.ShortNames;
import java.util.Optional;

/** What a cluster's status says about its members, which are named as in {@code node.conf}. */
final class Members {
  private Members() {}

  static ClusterStatus status(UsherClient client) {
    return client.call(
        ClusterServiceGrpc.getGetClusterStatusMethod(),
        GetClusterStatusRequest.getDefaultInstance());
  }

  static String name(Node node) {
    return ShortNames.id(node.getName());
  }

  static String resource(String name) {
    return NameKind.NODE.fullName(name);
  }

  static Optional<Node> find(ClusterStatus status, String name) {
    return status.getNodesList().stream().filter(node -> name(node).equals(name)).findFirst();
  }

  /** Whether the node answers, with the data that it has joined with. */
  static boolean takesPart(Node node) {
    return node.getReachable() && !node.getMembership().equals("OTHER_DISK");
  }

  static boolean votes(ClusterStatus status, String name) {
    return status.getGroupsList().stream()
        .allMatch(group -> group.getVotersList().contains(resource(name)));
  }

  static boolean votesAnywhere(ClusterStatus status, String name) {
    return status.getGroupsList().stream()
        .anyMatch(group -> group.getVotersList().contains(resource(name)));
  }

  static long voterCount(ClusterStatus status) {
    return status.getNodesList().stream().filter(node -> votes(status, name(node))).count();
  }
}
