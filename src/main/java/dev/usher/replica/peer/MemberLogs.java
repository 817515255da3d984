package dev.usher.replica.peer;

import dev.usher.raft.Configuration;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.GroupId;
import dev.usher.raft.HistoryId;
import dev.usher.raft.LoggedMembers;
import dev.usher.raft.NodeId;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the logs of this node's groups say about the members, and so which callers it accepts.
 *
 * <p>A name that is missing from these logs proves nothing, since this node may be behind. So a
 * caller says at which index its own latest configurations stand. Only a node that has committed
 * these entries, in the same history, knows that the caller is no longer a member.
 *
 * @param founders the members until a group has started; empty on a node that joins
 */
record MemberLogs(
    NodeId self,
    SortedSet<NodeId> founders,
    SortedMap<GroupId, LoggedMembers> groups,
    HistoryId history) {
  enum Admission {
    ACCEPTED,
    /** These logs have passed the caller's configurations, and no longer name the caller. */
    REMOVED,
    /** The caller is not known, and nothing shows that it belongs to this cluster. */
    UNKNOWN
  }

  MemberLogs with(GroupId group, LoggedMembers members) {
    var changed = new TreeMap<>(groups);
    changed.put(group, members);
    return new MemberLogs(self, founders, changed, history);
  }

  MemberLogs with(HistoryId known) {
    return new MemberLogs(self, founders, groups, known);
  }

  /** The members of any group's latest configuration. */
  SortedSet<NodeId> members() {
    var members = new TreeSet<NodeId>(groups.isEmpty() ? founders : new TreeSet<>());
    groups.values().forEach(group -> members.addAll(group.latest().members().keySet()));
    return members;
  }

  Admission admit(Caller caller) {
    if (isOfThisCluster(caller)) {
      if (any(group -> group.recognizes(caller.node(), caller.directory())) || isAhead(caller)) {
        return Admission.ACCEPTED;
      }
      if (!caller.configurationIndexes().isEmpty()) {
        return Admission.REMOVED;
      }
    }
    // A founder can be removed before it has learned of the history, but its log names this disk.
    if (caller.knowsThisDisk()
        && caller.progress() > 0
        && !names(caller.node())
        && !isAhead(caller)) {
      return Admission.REMOVED;
    }
    // A member's name on another disk is accepted, so that its node learns what is wrong.
    return waitsToBeAdded() || names(caller.node()) ? Admission.ACCEPTED : Admission.UNKNOWN;
  }

  /**
   * False if this node's data may be of another cluster than the caller's, or if it could found
   * one. The id of a directory is random, so two logs that name the same one are of one cluster.
   */
  boolean mayBeAddedBy(Caller caller) {
    return isOfThisCluster(caller)
        || waitsToBeAdded()
        || identities(caller.node()).anyMatch(known -> known.directory().equals(caller.directory()))
        || (!history.isKnown() && recordedDisks().anyMatch(caller.memberDirectories()::contains))
        || (names(caller.node()) && !any(group -> group.commitIndex() > 0));
  }

  /**
   * A node that does not know its history yet goes by its data directory: the id is random, so only
   * the log of its own cluster has it.
   */
  private boolean isOfThisCluster(Caller caller) {
    return history.isKnown() ? history.equals(caller.history()) : caller.knowsThisDisk();
  }

  /** True if the caller may know of members that this node does not. */
  private boolean isAhead(Caller caller) {
    var committed = indexes(LoggedMembers::commitIndex);
    return caller.configurationIndexes().entrySet().stream()
        .anyMatch(theirs -> theirs.getValue() > committed.getOrDefault(theirs.getKey(), -1L));
  }

  /** False for a caller that only has the name of a member. */
  boolean isWhoItSays(Caller caller) {
    return !hasOtherDisk(caller.node(), caller.directory())
        || (isOfThisCluster(caller) && isAhead(caller));
  }

  /** True if a member has this name, but another data directory. */
  boolean hasOtherDisk(NodeId node, DataDirectoryId directory) {
    return any(
        group -> group.latest().isMember(node) && !group.latest().recognizes(node, directory));
  }

  private boolean names(NodeId node) {
    return groups.isEmpty() ? founders.contains(node) : any(group -> group.names(node));
  }

  /**
   * True until the logs name this node. A new node first receives the configurations from before
   * its addition, and these may name an earlier node of its name.
   */
  boolean waitsToBeAdded() {
    return groups.isEmpty()
        ? founders.isEmpty()
        : !hasBeenMember() && !any(LoggedMembers::isMember);
  }

  boolean hasBeenMember() {
    return any(LoggedMembers::hasBeenMember);
  }

  /** True if this node has itself committed its removal from all groups, as a leader does. */
  boolean hasCommittedOwnRemoval() {
    return hasBeenMember()
        && !any(group -> group.isMember() || group.latestIndex() > group.commitIndex());
  }

  Map<String, Long> configurationIndexes() {
    return indexes(LoggedMembers::latestIndex);
  }

  /** What the groups have recorded about a member, the first group's record first. */
  Stream<Configuration.Identity> identities(NodeId node) {
    return groups.values().stream()
        .flatMap(group -> Stream.ofNullable(group.latest().members().get(node)));
  }

  /** Empty for a founder until a leader has recorded its data directory. */
  Optional<DataDirectoryId> recordedDisk(NodeId node) {
    for (LoggedMembers group : groups.values()) {
      Configuration.Identity identity = group.latest().members().get(node);
      if (identity != null && identity.directory().isKnown()) {
        return Optional.of(identity.directory());
      }
    }
    return Optional.empty();
  }

  Stream<DataDirectoryId> recordedDisks() {
    return members().stream().flatMap(member -> recordedDisk(member).stream());
  }

  /**
   * True if the node is a founder that may have begun with this directory. An entry that names the
   * directory does not replace that memory before it is committed, since it can still be truncated.
   */
  boolean mayBeFirstDisk(NodeId node, DataDirectoryId directory) {
    return members().contains(node)
        && recordedDisk(node)
            .map(disk -> disk.equals(directory) && any(group -> lacksDisk(group.committed(), node)))
            .orElse(true);
  }

  private static boolean lacksDisk(Configuration configuration, NodeId node) {
    Configuration.Identity identity = configuration.members().get(node);
    return identity != null && !identity.directory().isKnown();
  }

  private Map<String, Long> indexes(ToLongFunction<LoggedMembers> index) {
    return groups.entrySet().stream()
        .collect(
            Collectors.toMap(
                group -> group.getKey().value(), group -> index.applyAsLong(group.getValue())));
  }

  private boolean any(Predicate<LoggedMembers> condition) {
    for (LoggedMembers group : groups.values()) {
      if (condition.test(group)) {
        return true;
      }
    }
    return false;
  }
}
