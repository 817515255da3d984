package dev.usher.tools.demo;

import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.GetClusterStatusRequest;
import dev.usher.api.cluster.v1.GroupStatus;
import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.local.ProcessSpec;
import dev.usher.cli.term.ShortNames;
import dev.usher.tools.scenario.LeaderLookup;
import dev.usher.tools.scenario.LeaderLookup.GroupLeader;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;

/** The node processes, which visitors kill, restart, freeze and cut off. Thread-safe. */
final class DemoNodes {
  /** The Raft group of the first events. */
  private static final String GROUP = "groups/seats-0";

  private final LocalCluster cluster;
  private final UsherClient operator;
  private final Optional<PartitionProxy> network;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile ClusterStatus status = ClusterStatus.getDefaultInstance();

  enum Action {
    KILL,
    RESTART,
    FREEZE,
    RESUME,
    /** Breaks its connections with the other nodes, but not those with clients. */
    CUT,
    RECONNECT
  }

  enum State {
    /** Runs and answers the other nodes. */
    UP,
    /** Runs and does not answer them, because it is starting or busy. */
    STARTING,
    /** Suspended with SIGSTOP. */
    FROZEN,
    /** Runs, and reaches no other node. */
    CUT_OFF,
    /** There is no process. */
    DEAD
  }

  /**
   * One node.
   *
   * @param address of its pages for buyers
   * @param pid 0 for a dead node
   * @param role in the group that sells the seats; empty unless the node is up
   * @param lastEntry index of the last entry in that group's log
   */
  record Card(
      String name, String address, long pid, State state, String role, long term, long lastEntry) {}

  /**
   * @param operator calls with the operator's session
   * @param network empty if nodes cannot be cut off
   */
  DemoNodes(LocalCluster cluster, UsherClient operator, Optional<PartitionProxy> network) {
    this.cluster = cluster;
    this.operator = operator;
    this.network = network;
  }

  /**
   * Asks a node for the status of all nodes. Skips nodes that are cut off, as they would not know
   * it.
   */
  void refresh() {
    var nodes = cluster.layout().nodes();
    int connected =
        IntStream.range(0, nodes.size())
            .filter(i -> cluster.running(nodes.get(i)).isPresent())
            .filter(i -> !cluster.isFrozen(nodes.get(i)) && !isCutOff(nodes.get(i)))
            .findFirst()
            .orElse(0);
    status =
        operator
            .startingAt(connected)
            .call(
                ClusterServiceGrpc.getGetClusterStatusMethod(),
                GetClusterStatusRequest.getDefaultInstance());
  }

  boolean canCut() {
    return network.isPresent();
  }

  private boolean isCutOff(ProcessSpec node) {
    return network.filter(n -> n.isCutOff(node.name())).isPresent();
  }

  /** The node that leads the sale; empty if no leader is known. */
  Optional<GroupLeader> leader() {
    return LeaderLookup.find(status, GROUP);
  }

  List<Card> cards() {
    return cluster.layout().nodes().stream().map(this::card).toList();
  }

  private Card card(ProcessSpec node) {
    long pid = cluster.running(node).map(ProcessHandle::pid).orElse(0L);
    var answered = LeaderLookup.groupStatus(status, node.name(), GROUP);
    var state =
        pid == 0
            ? State.DEAD
            : cluster.isFrozen(node)
                ? State.FROZEN
                : isCutOff(node) ? State.CUT_OFF : answered.isPresent() ? State.UP : State.STARTING;
    var group = answered.filter(g -> state == State.UP);
    return new Card(
        node.name(),
        "http://" + node.clientAddress(),
        pid,
        state,
        group.map(GroupStatus::getRole).map(ShortNames::label).orElse(""),
        group.map(GroupStatus::getTerm).orElse(0L),
        group.map(GroupStatus::getLastIndex).orElse(0L));
  }

  private PartitionProxy network() {
    return network.orElseThrow(
        () -> new LocalCluster.LocalClusterException("nodes can be cut off on Linux only"));
  }

  /** The name of the node at a client address. */
  String name(NodeAddress address) {
    return cluster.layout().nodes().stream()
        .filter(node -> node.clientAddress().equals(address))
        .map(ProcessSpec::name)
        .findFirst()
        .orElseGet(address::toString);
  }

  /**
   * Does what the visitor asked for.
   *
   * @throws LocalCluster.LocalClusterException if there is no such node, or it is not in a state
   *     for the action
   */
  void act(String name, Action action) {
    lock.lock();
    try {
      var node =
          cluster
              .layout()
              .node(name)
              .orElseThrow(
                  () -> new LocalCluster.LocalClusterException("there is no node " + name));
      switch (action) {
        case KILL -> cluster.kill(node);
        case RESTART -> {
          if (cluster.running(node).isPresent()) {
            throw new LocalCluster.LocalClusterException(name + " is already running");
          }
          cluster.restartWithoutWaiting(node);
        }
        case FREEZE -> cluster.freeze(node);
        case RESUME -> cluster.resume(node);
        case CUT -> network().cutOff(name);
        case RECONNECT -> network().reconnect(name);
      }
    } finally {
      lock.unlock();
    }
  }
}
