package dev.usher.replica.peer;

import dev.usher.raft.Configuration;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.GroupId;
import dev.usher.raft.HistoryId;
import dev.usher.raft.LoggedMembers;
import dev.usher.raft.NodeId;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.MemberAddress;
import dev.usher.replica.PeerAddress;
import dev.usher.replica.proto.peer.Hello;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nodes that this one knows, and its own standing among them. {@link MemberLogs} has the
 * members and {@link AddressBook} their addresses; this class keeps both up to date, and adds what
 * the peers answer. Safe for any thread.
 */
public final class KnownNodes {
  /** Relation of this node to its cluster. */
  public enum MembershipStatus {
    /** It has never been a member, and waits to be added. */
    WAITING,
    MEMBER,
    /** It has been a member, and its removal from all groups is committed. */
    REMOVED,
    /**
     * The configurations of a majority of the members name another data directory for it: it was
     * started with an empty or an old one, and does not count until it is removed and added again.
     */
    OTHER_DISK
  }

  /** What a peer has last said about this node. */
  enum Answer {
    /** The peer cannot be reached, or refuses this node for another reason. */
    NONE,
    ACCEPTED,
    /** The peer accepts this node, but knows it with another data directory. */
    OTHER_DISK,
    /** The peer does not know this node. */
    NOT_A_MEMBER,
    /** The peer has committed this node's latest configurations, and later ones without it. */
    REMOVED
  }

  private static final Logger log = LoggerFactory.getLogger(KnownNodes.class);

  private static final int MAX_FORMER_MEMBERS = 256;

  /** A hello is a header, and all headers of a call must fit into 8 KiB. */
  private static final int MAX_DISKS_IN_HELLO = 9;

  private final AddressBook book;
  private final FirstDisks firstDisks;
  private final Set<NodeId> formerMembers = new HashSet<>();
  private final Map<NodeId, Answer> answers = new HashMap<>();

  /** Peers that have proved this node's removal. Only a later configuration ends that proof. */
  private final SortedSet<NodeId> removedAccordingTo = new TreeSet<>();

  private Runnable listener = () -> {};
  private volatile MemberLogs logs;
  private volatile SortedMap<NodeId, List<PeerAddress>> addresses;
  private volatile int clusterVersion = ClusterVersion.PREVIOUS;
  private MembershipStatus loggedStatus = MembershipStatus.MEMBER;

  /** For a node that keeps nothing about its peers on the disk. */
  public KnownNodes(
      NodeId self, SortedSet<NodeId> founders, Map<NodeId, MemberAddress> configured) {
    this(self, founders, configured, FirstDisks.inMemory());
  }

  /**
   * Starts without any group.
   *
   * @param founders the cluster's first members; empty unless this node is one of them
   * @param configured addresses from the configuration file
   */
  public KnownNodes(
      NodeId self,
      SortedSet<NodeId> founders,
      Map<NodeId, MemberAddress> configured,
      FirstDisks firstDisks) {
    this.firstDisks = firstDisks;
    this.logs = new MemberLogs(self, founders, new TreeMap<>(), HistoryId.UNKNOWN);
    this.book = new AddressBook(configured);
    this.addresses = book.peerAddresses(logs);
  }

  /** Sets the listener that runs now, and after every change of {@link #addresses}. */
  synchronized void subscribe(Runnable newListener) {
    listener = newListener;
    newListener.run();
  }

  /** A group has started, committed further entries or changed its configuration. */
  public synchronized void logChanged(GroupId group, LoggedMembers members) {
    LoggedMembers before = logs.groups().get(group);
    logs = logs.with(group, members);
    boolean isNew = before == null || before.latestIndex() != members.latestIndex();
    if (before == null || !before.latest().equals(members.latest())) {
      isNew = true;
      Configuration latest = members.latest();
      log.info(
          "members: group={} voters={} learners={} outgoing={}",
          group,
          latest.voters(),
          latest.learners(),
          latest.outgoing());
      if (before != null && formerMembers.size() < MAX_FORMER_MEMBERS) {
        formerMembers.addAll(before.latest().members().keySet());
      }
    }
    if (isNew) {
      removedAccordingTo.clear();
    }
    boolean isNewlyCommitted = before != null && !before.committed().equals(members.committed());
    if (book.forgetRefused(logs) || isNew || isNewlyCommitted) {
      changed();
    }
  }

  /** The identity of the history is committed, or was read from the data directory. */
  public synchronized void historyKnown(HistoryId id) {
    logs = logs.with(id);
  }

  /** An accepted caller has opened a stream. */
  void connected(Caller caller) {
    if (logs.mayBeFirstDisk(caller.node(), caller.directory())) {
      firstDisks.remember(caller.node(), caller.directory());
    }
    synchronized (this) {
      book.add(caller);
      changed();
    }
  }

  /** The member's data directory by the logs, or else by its first call. */
  public Optional<DataDirectoryId> disk(NodeId member) {
    return logs.recordedDisk(member).or(() -> firstDisks.of(member));
  }

  /** True if this node knows a member of this name with another data directory. */
  boolean hasOtherDisk(NodeId node, DataDirectoryId directory) {
    MemberLogs now = logs;
    return now.hasOtherDisk(node, directory)
        || (!disk(node).orElse(directory).equals(directory) && now.members().contains(node));
  }

  /**
   * A link has come up, has ended, or has failed to connect.
   *
   * @param hello the one that the peer has answered
   */
  synchronized void answered(NodeId peer, Answer answer, Hello hello) {
    if (answer == Answer.NONE) {
      answers.remove(peer);
    } else {
      answers.put(peer, answer);
    }
    if (answer == Answer.REMOVED
        && hello.getConfigurationIndexesMap().equals(logs.configurationIndexes())) {
      removedAccordingTo.add(peer);
    }
    logMembershipStatus();
  }

  private void changed() {
    var now = book.peerAddresses(logs);
    if (!now.equals(addresses)) {
      addresses = now;
      listener.run();
    }
    logMembershipStatus();
  }

  public synchronized MembershipStatus membershipStatus() {
    int majority = logs.members().size() / 2 + 1;
    if (logs.waitsToBeAdded()) {
      // An emptied node can receive a small snapshot, which names it with its former directory.
      return logs.members().contains(logs.self()) && saying(Answer.REMOVED).size() >= majority
          ? MembershipStatus.OTHER_DISK
          : MembershipStatus.WAITING;
    }
    // A single peer may be behind; a majority has at least one with the latest configuration.
    if (logs.hasCommittedOwnRemoval() || (logs.hasBeenMember() && !removedAccordingTo.isEmpty())) {
      return MembershipStatus.REMOVED;
    }
    if (saying(Answer.OTHER_DISK).size() >= majority) {
      return MembershipStatus.OTHER_DISK;
    }
    // Only its own configuration file calls such a node a founder.
    boolean isRefusedByAll =
        !answers.isEmpty()
            && answers.values().stream()
                .allMatch(answer -> answer == Answer.NOT_A_MEMBER || answer == Answer.REMOVED);
    return isRefusedByAll && !logs.hasBeenMember()
        ? MembershipStatus.WAITING
        : MembershipStatus.MEMBER;
  }

  private SortedSet<NodeId> saying(Answer answer) {
    var peers = new TreeSet<>(answers.keySet());
    peers.removeIf(peer -> answers.get(peer) != answer);
    return peers;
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
                removedAccordingTo);
        case OTHER_DISK ->
            log.warn(
                "membership=OTHER_DISK according-to={}; the cluster knows {} with another data"
                    + " directory: check that the right one is configured and mounted. If its data"
                    + " is lost, remove the node from the cluster and add it again",
                saying(Answer.OTHER_DISK),
                logs.self());
      }
    }
  }

  MemberLogs logs() {
    return logs;
  }

  /** Adds what this node knows of the members to its hello for a peer. */
  synchronized Hello.Builder describe(NodeId peer, Hello.Builder hello) {
    if (logs.recordedDisk(peer).isEmpty()) {
      logs.recordedDisks()
          .limit(MAX_DISKS_IN_HELLO)
          .forEach(disk -> hello.addMemberDirectoryIds(disk.value()));
    }
    return hello
        .setHistoryId(logs.history().value())
        .putAllConfigurationIndexes(logs.configurationIndexes())
        .putAllHeardAddresses(book.heardAddresses(logs))
        .setToDirectoryId(logs.recordedDisk(peer).orElse(DataDirectoryId.UNKNOWN).value());
  }

  /**
   * The version that members must support: the highest of this node's groups, and at least the
   * previous release's.
   */
  public int clusterVersion() {
    return clusterVersion;
  }

  /** The version of a group was raised. */
  public synchronized void clusterVersionRaised(int version) {
    clusterVersion = Math.max(clusterVersion, version);
  }

  public HistoryId history() {
    return logs.history();
  }

  /** True if a peer knows this node with another data directory. */
  public synchronized boolean hasOtherDiskAccordingToPeer() {
    return answers.containsValue(Answer.OTHER_DISK);
  }

  /** True if the node was a member since this process started, or is in the configuration file. */
  public synchronized boolean wasMember(NodeId node) {
    return formerMembers.contains(node) || book.isConfigured(node);
  }

  /** The nodes that were members since this process started, and are no longer. */
  public synchronized Set<NodeId> removedMembers() {
    var removed = new HashSet<>(formerMembers);
    removed.removeAll(members());
    return removed;
  }

  /** The members of all groups, and this node. */
  public SortedSet<NodeId> members() {
    MemberLogs now = logs;
    SortedSet<NodeId> members = now.members();
    members.add(now.self());
    return members;
  }

  /** The addresses to try for each node to which this one needs a link. */
  SortedMap<NodeId, List<PeerAddress>> addresses() {
    return addresses;
  }

  /** host:port for clients; empty if unknown. */
  public synchronized String clientAddress(NodeId node) {
    return book.addresses(node, logs).findFirst().map(MemberAddress::clients).orElse("");
  }
}
