package dev.usher.replica.peer;

import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.HistoryId;
import dev.usher.raft.NodeId;
import dev.usher.replica.MemberAddress;
import dev.usher.replica.proto.peer.Hello;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A node that calls this one, as its {@link Hello} describes it.
 *
 * @param address empty if the caller has sent none that can be connected to
 * @param knowsThisDisk the caller's log names this node's data directory
 * @param memberDirectories data directories in the caller's log; empty if that log has one for this
 *     node
 * @param configurationIndexes the index of the caller's latest configuration, by the group's name
 * @param heardAddresses where other nodes have told the caller that they are, by their names
 */
record Caller(
    NodeId node,
    DataDirectoryId directory,
    Optional<MemberAddress> address,
    HistoryId history,
    boolean knowsThisDisk,
    List<DataDirectoryId> memberDirectories,
    Map<String, Long> configurationIndexes,
    Map<String, String> heardAddresses) {
  /** Throws IllegalArgumentException for an invalid name or id. */
  static Caller of(Hello hello, DataDirectoryId ownDirectory) {
    return new Caller(
        new NodeId(hello.getFromNode()),
        new DataDirectoryId(hello.getDirectoryId()),
        MemberAddress.tryParse(hello.getAddress()).filter(own -> own.peers().hasValidHost()),
        new HistoryId(hello.getHistoryId()),
        ownDirectory.isKnown() && hello.getToDirectoryId().equals(ownDirectory.value()),
        hello.getMemberDirectoryIdsList().stream().map(DataDirectoryId::new).toList(),
        hello.getConfigurationIndexesMap(),
        hello.getHeardAddressesMap());
  }

  /** Grows with each change of members that the caller has learned of; 0 for an empty log. */
  long progress() {
    return configurationIndexes.values().stream().mapToLong(Long::longValue).sum();
  }
}
