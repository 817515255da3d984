package dev.usher.raft;

/**
 * What one node's log says about the members of a group.
 *
 * @param latest the configuration in effect, committed or not
 * @param latestIndex its log index; 0 for the founders from the settings
 * @param committed the configuration in effect at {@code commitIndex}
 * @param commitIndex the last entry that the node knows to be committed, also from before a restart
 * @param isMember the latest configuration names this node, and no other data directory
 * @param hasBeenMember a committed configuration has named this node and its data directory. A
 *     restart forgets those before the latest snapshot
 */
public record LoggedMembers(
    Configuration latest,
    long latestIndex,
    Configuration committed,
    long commitIndex,
    boolean isMember,
    boolean hasBeenMember) {
  /** True if the node is a member with this directory, or its removal is not committed yet. */
  public boolean recognizes(NodeId node, DataDirectoryId directory) {
    return latest.recognizes(node, directory) || committed.recognizes(node, directory);
  }

  /** True if a member has this name, or had it before a removal that is not committed yet. */
  public boolean names(NodeId node) {
    return latest.isMember(node) || committed.isMember(node);
  }
}
