package dev.usher.setup;

import com.google.protobuf.util.JsonFormat;
import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.GetClusterStatusRequest;
import dev.usher.api.cluster.v1.Node;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.command.NameKind;
import dev.usher.cli.term.ShortNames;
import java.io.IOException;
import java.util.Optional;

/** What a cluster's status says about its members, which are named as in {@code node.conf}. */
final class Members {
  private Members() {}

  static ClusterStatus status(UsherClient client) {
    return client.call(
        ClusterServiceGrpc.getGetClusterStatusMethod(),
        GetClusterStatusRequest.getDefaultInstance());
  }

  /** Asks with this machine's saved login. Empty if there is none, or no majority answers. */
  static Optional<ClusterStatus> statusIfLoggedIn() throws IOException {
    var output = Machine.attempt("usher", "cluster", "status", "-o", "json");
    int start = output.text().indexOf('{');
    if (output.code() != ExitCode.OK || start < 0) {
      return Optional.empty();
    }
    var status = ClusterStatus.newBuilder();
    JsonFormat.parser().ignoringUnknownFields().merge(output.text().substring(start), status);
    return Optional.of(status.build());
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
