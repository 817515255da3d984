package dev.usher.raft.core;

import dev.usher.raft.Configuration;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.LogEntry;
import dev.usher.raft.LoggedMembers;
import dev.usher.raft.NodeId;
import dev.usher.raft.RaftSettings;
import dev.usher.raft.RecoveredState;
import dev.usher.raft.SnapshotMeta;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The configurations in this node's log (§6). The latest one is in effect, committed or not. If it
 * is truncated, the one before it is in effect again.
 */
final class ConfigurationTracker {
  private record IndexedConfiguration(long index, Configuration configuration) {}

  private final NodeId self;
  private final DataDirectoryId directory;
  private final ArrayDeque<IndexedConfiguration> inLog = new ArrayDeque<>();

  /** The configuration at the beginning of the log. */
  private IndexedConfiguration base;

  private Configuration current;
  private List<NodeId> others = List.of();
  private List<NodeId> otherVoters = List.of();
  private boolean selfVoter;

  /** A configuration before the beginning of the log has named this node and its directory. */
  private boolean wasMemberBeforeBase;

  /** Reported by members whose directory id is not in the configuration yet. */
  private final Map<NodeId, DataDirectoryId> reportedDirectories = new HashMap<>();

  ConfigurationTracker(RaftSettings settings, RecoveredState recovered) {
    self = settings.self();
    directory = settings.directory();
    base =
        recovered
            .snapshot()
            .map(snapshot ->
                new IndexedConfiguration(snapshot.lastIndex(), snapshot.configuration()))
            .orElse(new IndexedConfiguration(0, Configuration.of(settings.voters())));
    current = base.configuration();
    recovered.entries().forEach(this::appended);
    refresh();
  }

  Configuration current() {
    return current;
  }

  /** The log index of the configuration in effect. */
  long currentIndex() {
    return inLog.isEmpty() ? base.index() : inLog.getLast().index();
  }

  /** All members but this node. */
  List<NodeId> others() {
    return others;
  }

  List<NodeId> otherVoters() {
    return otherVoters;
  }

  /** False on a node whose disk was wiped, even if its node id is still a voter's. */
  boolean isSelfVoter() {
    return selfVoter;
  }

  /** True if this node was a voter at {@code commitIndex}, and a later entry removes it. */
  boolean isSelfLeaving(long commitIndex) {
    return !current.isMember(self) && isSelfVoterOf(at(commitIndex));
  }

  private boolean isSelfVoterOf(Configuration configuration) {
    return configuration.isVoter(self) && configuration.recognizes(self, directory);
  }

  LoggedMembers members(long commitIndex) {
    return new LoggedMembers(
        current,
        currentIndex(),
        at(commitIndex),
        commitIndex,
        current.recognizes(self, directory),
        hasBeenMember(commitIndex));
  }

  /** A founder's name alone does not count, since any configuration file can claim it. */
  private boolean hasBeenMember(long untilIndex) {
    return wasMemberBeforeBase
        || namesThisDisk(base)
        || inLog.stream().anyMatch(entry -> entry.index() <= untilIndex && namesThisDisk(entry));
  }

  private boolean namesThisDisk(IndexedConfiguration entry) {
    Configuration.Identity identity = entry.configuration().members().get(self);
    return identity != null && directory.isKnown() && identity.directory().equals(directory);
  }

  /** True if the node is a member and still has the disk that it had as a member. */
  boolean recognizes(NodeId node, DataDirectoryId nodeDirectory) {
    return current.recognizes(node, nodeDirectory)
        && reportedDirectories.getOrDefault(node, nodeDirectory).isCompatibleWith(nodeDirectory);
  }

  /**
   * True for a founder that has lost its disk, as long as the entry that names the disk is not
   * known to be committed. Afterwards every log that can win this node's vote has that entry, and
   * so the emptied node knows that it is no voter. A joiner's disk never passes for a founder's.
   */
  boolean isEmptiedFounder(NodeId node, DataDirectoryId nodeDirectory, long commitIndex) {
    Configuration.Identity committed = at(commitIndex).members().get(node);
    return committed != null
        && !committed.directory().isKnown()
        && committed.directory().isCompatibleWith(nodeDirectory)
        && current.isMember(node)
        && !recognizes(node, nodeDirectory);
  }

  /** Remembers the first directory id of a member until a leader adds it to the log. */
  void reportDirectory(NodeId node, DataDirectoryId nodeDirectory) {
    if (nodeDirectory.isKnown() && lacksDirectory(node) && recognizes(node, nodeDirectory)) {
      reportedDirectories.put(node, nodeDirectory);
    }
  }

  DataDirectoryId reportedDirectory(NodeId node) {
    return node.equals(self)
        ? directory
        : reportedDirectories.getOrDefault(node, DataDirectoryId.UNKNOWN);
  }

  void appended(LogEntry entry) {
    if (entry.kind() == LogEntry.Kind.CONFIGURATION) {
      inLog.addLast(new IndexedConfiguration(entry.index(), decode(entry)));
      refresh();
    }
  }

  void truncatedFrom(long index) {
    boolean changed = false;
    while (!inLog.isEmpty() && inLog.getLast().index() >= index) {
      inLog.removeLast();
      changed = true;
    }
    if (changed) {
      refresh();
    }
  }

  /** The configuration in effect at {@code index}, which is not before the beginning of the log. */
  Configuration at(long index) {
    Configuration found = base.configuration();
    for (IndexedConfiguration entry : inLog) {
      if (entry.index() <= index) {
        found = entry.configuration();
      }
    }
    return found;
  }

  /** The log now begins with this snapshot. */
  void resetTo(SnapshotMeta snapshot) {
    wasMemberBeforeBase = hasBeenMember(snapshot.lastIndex());
    base = new IndexedConfiguration(snapshot.lastIndex(), snapshot.configuration());
    inLog.removeIf(entry -> entry.index() <= snapshot.lastIndex());
    refresh();
  }

  private void refresh() {
    current = inLog.isEmpty() ? base.configuration() : inLog.getLast().configuration();
    others = new ArrayList<>(current.members().keySet());
    others.remove(self);
    reportedDirectories.keySet().removeIf(node -> !lacksDirectory(node));
    otherVoters = others.stream().filter(current::isVoter).toList();
    selfVoter = isSelfVoterOf(current);
  }

  private boolean lacksDirectory(NodeId node) {
    Configuration.Identity identity = current.members().get(node);
    return identity != null && !identity.directory().isKnown();
  }

  private static Configuration decode(LogEntry entry) {
    try {
      return Configuration.decode(entry.payload());
    } catch (IllegalArgumentException e) {
      throw new Invariant.ViolationException(
          "broken invariant: a configuration in the log is valid (index " + entry.index() + ")");
    }
  }
}
