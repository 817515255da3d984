package dev.usher.replica.cluster;

import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.replica.engine.HostedGroup;
import dev.usher.replica.engine.RaftActor;
import dev.usher.replica.peer.Frame;
import dev.usher.replica.peer.PeerTransport;
import dev.usher.replica.peer.ProposalForwarder;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes incoming frames to this node's groups, and the results of forwarded proposals to their
 * callers.
 */
final class FrameRouter implements PeerTransport.Receiver {
  private static final Logger log = LoggerFactory.getLogger(FrameRouter.class);
  private static final int MAX_LOGGED_UNKNOWN_GROUPS = 100;

  private final ReplicaManager replicas;
  private final PeerTransport transport;
  private final ProposalForwarder forwarder;
  private final Set<String> unknownGroups = ConcurrentHashMap.newKeySet();

  FrameRouter(ReplicaManager replicas, PeerTransport transport, ProposalForwarder forwarder) {
    this.replicas = replicas;
    this.transport = transport;
    this.forwarder = forwarder;
  }

  @Override
  public void received(NodeId from, DataDirectoryId directory, Frame frame) {
    switch (frame) {
      case Frame.RaftMessage raft ->
          tell(
              from,
              raft.group(),
              new RaftActor.PeerMessage(from, directory, raft.message(), raft.condition()));
      case Frame.ForwardedProposal proposal ->
          tell(
              from,
              proposal.group(),
              new RaftActor.Propose(
                  proposal.envelope(),
                  result ->
                      transport.send(
                          from,
                          new Frame.ForwardedProposalResult(
                              proposal.group(), proposal.id(), result))));
      case Frame.ForwardedProposalResult result ->
          forwarder.resultReceived(from, result.id(), result.result());
    }
  }

  private void tell(NodeId from, GroupId group, RaftActor.Command command) {
    findGroup(from, group).ifPresent(hosted -> hosted.raft().tell(command));
  }

  /** Empty if this node has no such group; logs that once for each peer and group. */
  private Optional<HostedGroup<?>> findGroup(NodeId from, GroupId id) {
    Optional<HostedGroup<?>> group = replicas.findGroup(id);
    if (group.isEmpty()
        && unknownGroups.size() < MAX_LOGGED_UNKNOWN_GROUPS
        && unknownGroups.add(from + "/" + id)) {
      log.warn("frame refused: peer={} cause=unknown group {}", from, id);
    }
    return group;
  }

  @Override
  public void disconnected(NodeId peer, boolean closedByPeer) {
    if (closedByPeer) {
      replicas.disconnected(peer);
    }
    forwarder.disconnected(peer);
  }
}
