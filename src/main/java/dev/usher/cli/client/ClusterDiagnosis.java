package dev.usher.cli.client;

import java.util.List;

/**
 * The state of the nodes that a client knows, and what the operator can do about it. The cluster
 * may have other nodes too.
 *
 * @param nodes in the client's order
 */
public record ClusterDiagnosis(List<NodeAnswer> nodes) {
  private static final String ASK_NODE =
      "A node gives its reason at its operations port: curl -sk https://NODE:7301/ready";

  private static final String IF_LOST =
      " If the disks of a majority are lost for good, do not start those nodes empty: follow"
          + " \"When two or all three are lost\" in docs/operating/three-machines.md.";

  enum ProbedState {
    READY,
    /** Drained, shutting down, or still starting. */
    NOT_READY,
    NO_LEADER,
    /** Gave no answer in time. */
    SILENT,
    /** The connection failed. */
    UNREACHABLE;

    boolean answers() {
      return this != SILENT && this != UNREACHABLE;
    }
  }

  /**
   * @param text a phrase whose subject is the node
   */
  record NodeAnswer(NodeAddress address, ProbedState state, String text) {}

  /** Whether none of the nodes is ready. */
  public boolean isOutage() {
    return count(ProbedState.READY) == 0;
  }

  /** One line for each node, or none if all are ready. */
  public List<String> lines() {
    return count(ProbedState.READY) == nodes.size()
        ? List.of()
        : nodes.stream().map(node -> node.address() + " " + node.text()).toList();
  }

  /** The outage in a sentence. */
  String summary() {
    if (answering() == 0) {
      return "No node answers.";
    }
    return lacksLeader() ? "No node reaches a leader." : "No node is ready.";
  }

  /** What is missing in the outage, and what to do, in whole sentences. */
  public String nextStep() {
    if (answering() == 0) {
      return stepWithoutAnswer();
    }
    var others =
        nodes.size() == 1 ? " Only this node was asked; name the others with --nodes." : "";
    if (!lacksLeader()) {
      return "Wait for a node that starts, start those that are down, or end a drain: usher cluster"
          + " undrain NODE."
          + others
          + " "
          + ASK_NODE;
    }
    if (answering() * 2 <= nodes.size()) {
      return "A majority of the nodes is missing. Start or restart those that do not answer;"
          + " nothing is lost."
          + IF_LOST;
    }
    return "A leader needs a majority of the cluster's nodes. Start those that are down. If all"
        + " run, check the network between them and their logs."
        + others
        + IF_LOST
        + " "
        + ASK_NODE;
  }

  private String stepWithoutAnswer() {
    if (count(ProbedState.SILENT) > 0) {
      return "Check the machines, their load, and the network to them. Restart a node that hangs.";
    }
    if (nodes.stream().map(NodeAnswer::address).toList().equals(NodeAddress.DEFAULTS)) {
      return "Start a local cluster with `usher nodes start`, or specify a running one with"
          + " --nodes, and with --ca if it uses TLS.";
    }
    return "Start the nodes (systemctl start usher), or correct their addresses in --nodes or"
        + " USHER_NODES. Nodes that use TLS need --ca."
        + IF_LOST;
  }

  /** A drained node does not say whether it has a leader. */
  private boolean lacksLeader() {
    return count(ProbedState.NO_LEADER) > 0 || answering() * 2 < nodes.size();
  }

  private long answering() {
    return nodes.stream().filter(node -> node.state().answers()).count();
  }

  private long count(ProbedState state) {
    return nodes.stream().filter(node -> node.state() == state).count();
  }
}
