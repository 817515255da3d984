package dev.usher.replica.peer;

import dev.usher.raft.Configuration;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.GroupId;
import dev.usher.raft.HistoryId;
import dev.usher.raft.NodeId;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.MemberAddress;
import dev.usher.replica.PeerAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nodes that this one knows and their addresses. Members are those of the groups'
 * configurations, as this node's logs have them. A node without a configuration waits to be added
 * and accepts every caller. Addresses take precedence in this order: the node's own report, the
 * log, the configuration file. Safe for any thread.
 */
public final class KnownNodes implements PeerIdentity.Members {
  /** Relation of this node to its cluster, as far as it can tell. */
  public enum MembershipStatus {
    /** It has no configuration and waits to be added. */
    WAITING,
    MEMBER,
    /** Its configurations do not contain it, or all peers that answer say so. */
    REMOVED,
    /**
     * The configurations of a majority of the members name another data directory for it: it was
     * started with an empty or an old one, and does not count until it is removed and added again.
     */
    OTHER_DISK
  }

  private static final Logger log = LoggerFactory.getLogger(KnownNodes.class);

  /** Limit for former members, and for callers while this node waits. */
  private static final int MAX_NAMES = 256;

  private final NodeId self;

  /** The members until a group has a configuration. */
  private final SortedSet<NodeId> founders;

  private final Map<NodeId, MemberAddress> configured;
  private final Map<GroupId, Configuration> configurations = new ConcurrentHashMap<>();
  private final Map<NodeId, MemberAddress> reportedAddresses = new ConcurrentHashMap<>();

  /**
   * Commit indexes of callers that are not members in this node's logs but are ahead of those logs,
   * and so may have been added meanwhile.
   */
  private final Map<NodeId, Long> callersAhead = new ConcurrentHashMap<>();

  private final Set<NodeId> formerMembers = ConcurrentHashMap.newKeySet();
  private final Set<NodeId> notMemberAccordingTo = ConcurrentHashMap.newKeySet();
  private final Set<NodeId> linkedPeers = ConcurrentHashMap.newKeySet();

  /** Peers whose configuration names another data directory for this node. */
  private final Set<NodeId> otherDiskAccordingTo = ConcurrentHashMap.newKeySet();

  private volatile int clusterVersion = ClusterVersion.V1;
  private volatile Consumer<SortedMap<NodeId, PeerAddress>> listener = addresses -> {};
  private volatile MembershipStatus loggedStatus = MembershipStatus.MEMBER;
  private volatile HistoryId history = HistoryId.UNKNOWN;
  private volatile long commitIndex;

  /**
   * Starts without any group.
   *
   * @param founders the cluster's first members; empty unless this node is one of them
   * @param configured addresses from the configuration file
   */
  public KnownNodes(
      NodeId self, SortedSet<NodeId> founders, Map<NodeId, MemberAddress> configured) {
    this.self = self;
    this.founders = founders;
    this.configured = Map.copyOf(configured);
  }

  /** Sets the listener that receives all addresses, now and after every change. */
  synchronized void subscribe(Consumer<SortedMap<NodeId, PeerAddress>> newListener) {
    listener = newListener;
    newListener.accept(addresses());
  }

  public synchronized void configurationChanged(GroupId group, Configuration configuration) {
    log.info(
        "members: group={} voters={} learners={} outgoing={}",
        group,
        configuration.voters(),
        configuration.learners(),
        configuration.outgoing());
    Configuration before = configurations.put(group, configuration);
    if (before != null && formerMembers.size() < MAX_NAMES) {
      formerMembers.addAll(before.members().keySet());
    }
    listener.accept(addresses());
    logMembershipStatus();
  }

  /**
   * A peer was accepted and reports its addresses.
   *
   * @param peersCommitIndex in the group whose log has the identity of the history
   */
  public synchronized void peerConnected(
      NodeId node,
      DataDirectoryId directory,
      Optional<MemberAddress> address,
      long peersCommitIndex) {
    if (address.isEmpty()
        || hasOtherDisk(node, directory)
        || reportedAddresses.size() >= MAX_NAMES) {
      return;
    }
    boolean isAhead = !isKnown(node) && callersAhead.put(node, peersCommitIndex) == null;
    if (!address.get().equals(reportedAddresses.put(node, address.get())) || isAhead) {
      listener.accept(addresses());
    }
  }

  /**
   * The link to a peer is up.
   *
   * @param otherDisk the peer's configuration names another data directory for this node
   */
  synchronized void linkUp(NodeId peer, boolean otherDisk) {
    linkedPeers.add(peer);
    notMemberAccordingTo.remove(peer);
    if (otherDisk) {
      otherDiskAccordingTo.add(peer);
    } else {
      otherDiskAccordingTo.remove(peer);
    }
    logMembershipStatus();
  }

  /**
   * The link to a peer is down, or an attempt to connect has failed.
   *
   * @param notMember the peer answered that this node is not a member
   */
  synchronized void linkDown(NodeId peer, boolean notMember) {
    linkedPeers.remove(peer);
    otherDiskAccordingTo.remove(peer);
    if (notMember) {
      notMemberAccordingTo.add(peer);
    } else {
      notMemberAccordingTo.remove(peer);
    }
    logMembershipStatus();
  }

  private void logMembershipStatus() {
    MembershipStatus now = membershipStatus();
    if (now != loggedStatus) {
      loggedStatus = now;
      switch (now) {
        case WAITING ->
            log.info("membership=WAITING; add this node to its cluster with 'usher cluster add'");
        case MEMBER -> log.info("membership=MEMBER");
        case REMOVED ->
            log.warn(
                "membership=REMOVED according-to={}; this node was removed from its cluster and can"
                    + " be stopped",
                new TreeSet<>(notMemberAccordingTo));
        case OTHER_DISK ->
            log.warn(
                "membership=OTHER_DISK according-to={}; the cluster knows {} with another data"
                    + " directory: check that the right one is configured and mounted. If its data"
                    + " is lost, remove the node from the cluster and add it again",
                new TreeSet<>(otherDiskAccordingTo),
                self);
      }
    }
  }

  public MembershipStatus membershipStatus() {
    SortedSet<NodeId> members = membersOfGroups();
    if (members.isEmpty()) {
      return MembershipStatus.WAITING;
    }
    boolean allPeersSayRemoved = !notMemberAccordingTo.isEmpty() && linkedPeers.isEmpty();
    if (!members.contains(self) || allPeersSayRemoved) {
      return MembershipStatus.REMOVED;
    }
    // A single peer may be behind; a majority has at least one with the latest configuration.
    return otherDiskAccordingTo.size() > members.size() / 2
        ? MembershipStatus.OTHER_DISK
        : MembershipStatus.MEMBER;
  }

  private SortedSet<NodeId> membersOfGroups() {
    SortedSet<NodeId> members = new TreeSet<>(configurations.isEmpty() ? founders : Set.of());
    configurations.values().forEach(group -> members.addAll(group.members().keySet()));
    return members;
  }

  /** True for every node while this one waits to be added. */
  @Override
  public boolean isKnown(NodeId node) {
    SortedSet<NodeId> members = membersOfGroups();
    return members.isEmpty() || members.contains(node);
  }

  @Override
  public boolean hasOtherDisk(NodeId node, DataDirectoryId directory) {
    return configurations.values().stream()
        .anyMatch(group -> group.isMember(node) && !group.recognizes(node, directory));
  }

  /** The highest version of this node's groups. */
  @Override
  public int clusterVersion() {
    return clusterVersion;
  }

  /** The version of a group was raised. */
  public synchronized void clusterVersionRaised(int version) {
    clusterVersion = Math.max(clusterVersion, version);
  }

  @Override
  public HistoryId history() {
    return history;
  }

  /** The identity of the history is committed, or was read from the data directory. */
  public void historyKnown(HistoryId id) {
    history = id;
  }

  @Override
  public long commitIndex() {
    return commitIndex;
  }

  /** The group whose log has the identity of the history has committed entries up to this one. */
  public void committed(long index) {
    commitIndex = index;
    if (!callersAhead.isEmpty()) {
      removeCallersAhead(index);
    }
  }

  /**
   * This node has caught up with these callers, so its configurations show whether they are
   * members.
   */
  private synchronized void removeCallersAhead(long caughtUpWith) {
    if (callersAhead.values().removeIf(index -> index <= caughtUpWith)) {
      listener.accept(addresses());
    }
  }

  /** True if a peer's configuration names another data directory for this node. */
  public boolean hasOtherDiskAccordingToPeer() {
    return !otherDiskAccordingTo.isEmpty();
  }

  /** True if the node was a member since this process started, or is in the configuration file. */
  public boolean wasMember(NodeId node) {
    return formerMembers.contains(node) || configured.containsKey(node);
  }

  /** The members of all groups, and this node. */
  public SortedSet<NodeId> members() {
    SortedSet<NodeId> members = membersOfGroups();
    members.add(self);
    return members;
  }

  /**
   * Peer addresses of the members, and of callers that this node must answer: all callers while it
   * waits to be added, later only those that are ahead of it.
   */
  SortedMap<NodeId, PeerAddress> addresses() {
    SortedSet<NodeId> nodes = members();
    nodes.addAll(callersAhead.keySet());
    if (nodes.size() == 1 && membershipStatus() == MembershipStatus.WAITING) {
      nodes.addAll(reportedAddresses.keySet());
    }
    SortedMap<NodeId, PeerAddress> addresses = new TreeMap<>();
    nodes.forEach(node -> address(node).ifPresent(address -> addresses.put(node, address.peers())));
    return addresses;
  }

  /** host:port for clients; empty if unknown. */
  public String clientAddress(NodeId node) {
    return address(node).map(MemberAddress::clients).orElse("");
  }

  private Optional<MemberAddress> address(NodeId node) {
    return Optional.ofNullable(reportedAddresses.get(node))
        .or(() -> addressInLog(node))
        .or(() -> Optional.ofNullable(configured.get(node)));
  }

  private Optional<MemberAddress> addressInLog(NodeId node) {
    return configurations.values().stream()
        .map(group -> group.members().getOrDefault(node, Configuration.Identity.UNKNOWN))
        .map(Configuration.Identity::address)
        .filter(text -> !text.isEmpty())
        .findFirst()
        .flatMap(KnownNodes::parse);
  }

  private static Optional<MemberAddress> parse(String text) {
    try {
      return Optional.of(MemberAddress.parse(text));
    } catch (IllegalArgumentException e) {
      log.warn("invalid address in the log: cause={}", e.getMessage());
      return Optional.empty();
    }
  }
}
