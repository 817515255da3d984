package dev.usher.cli.operations;

import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.Node;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.term.ShortNames;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A command whose result is the cluster's status. It warns a person of nodes that are missing. */
abstract class StatusCommand extends ApiCommand {
  final int printStatus(ClusterStatus status, Supplier<String> text) {
    int code = print(status, text);
    if (!common.json()) {
      warning(status).ifPresent(cli.terminal().err()::println);
    }
    return code;
  }

  static Optional<String> warning(ClusterStatus status) {
    var missing =
        status.getNodesList().stream()
            .filter(node -> !node.getReachable() && votes(node, status))
            .map(node -> (ShortNames.id(node.getName()) + " " + node.getClientAddress()).strip())
            .collect(Collectors.joining(", "));
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            """
            → No answer from %s. Stop no other node until it is back, or sales may stop.
            → Start its machine, or replace it with `usher invite` (docs/operating/three-machines.md).\
            """
                .formatted(missing));
  }

  private static boolean votes(Node node, ClusterStatus status) {
    return status.getGroupsList().stream()
        .anyMatch(group -> group.getVotersList().contains(node.getName()));
  }
}
