package dev.usher.replica.peer;

import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.GroupId;
import dev.usher.raft.HistoryId;
import dev.usher.raft.NodeId;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.MemberAddress;
import dev.usher.replica.proto.peer.Hello;
import io.grpc.Metadata;
import io.grpc.protobuf.ProtoUtils;
import java.util.Optional;
import java.util.SortedSet;

/**
 * How this node identifies itself to its peers, and which callers it accepts.
 *
 * @param address this node's own addresses
 * @param groups all groups of this node
 * @param clusterVersion newest {@link dev.usher.replica.ClusterVersion} that this node supports
 */
public record PeerIdentity(
    String cluster,
    NodeId self,
    DataDirectoryId directoryId,
    MemberAddress address,
    SortedSet<GroupId> groups,
    int clusterVersion,
    KnownNodes nodes) {
  static final int FORMAT_VERSION = 1;

  /** Header of every call between nodes. */
  static final Metadata.Key<Hello> HELLO = ProtoUtils.keyForProto(Hello.getDefaultInstance());

  Hello helloTo(NodeId peer) {
    return nodes
        .describe(peer, Hello.newBuilder())
        .setFormatVersion(FORMAT_VERSION)
        .setCluster(cluster)
        .setFromNode(self.value())
        .setToNode(peer.value())
        .setDirectoryId(directoryId.value())
        .setAddress(address.toString())
        .setClusterVersion(clusterVersion)
        .build();
  }

  /** Why this hello is not meant for this node; empty if it is. Does not check the membership. */
  Optional<String> rejectionReason(Hello hello) {
    if (hello.getFormatVersion() != FORMAT_VERSION) {
      return Optional.of(
          "format version "
              + hello.getFormatVersion()
              + ", but this node has version "
              + FORMAT_VERSION);
    }
    if (!hello.getCluster().equals(cluster)) {
      return Optional.of(
          "the caller's cluster is '"
              + sanitize(hello.getCluster())
              + "', this node's is '"
              + cluster
              + "'");
    }
    if (!hello.getToNode().equals(self.value())) {
      return Optional.of(
          "the call is for '" + sanitize(hello.getToNode()) + "', this node is '" + self + "'");
    }
    if (hello.getFromNode().equals(self.value())) {
      return Optional.of("the caller has this node's name '" + self + "'");
    }
    try {
      var unused = new NodeId(hello.getFromNode());
      hello.getMemberDirectoryIdsList().forEach(DataDirectoryId::new);
      HistoryId callersHistory = new HistoryId(hello.getHistoryId());
      if (!callersHistory.isCompatibleWith(nodes.history())) {
        return Optional.of(
            "the caller's data is of history "
                + callersHistory
                + ", this node's of history "
                + nodes.history()
                + ": these are two clusters with the same name, perhaps because some nodes were"
                + " started with empty data directories, and without usher.cluster.join = true."
                + " Stop the nodes whose data is wrong, and"
                + " start them with the right directories");
      }
      return new DataDirectoryId(hello.getDirectoryId()).isKnown()
          ? Optional.empty()
          : Optional.of("missing directory id");
    } catch (IllegalArgumentException e) {
      return Optional.of("invalid node name, directory id or history id");
    }
  }

  /** True if this node has learned of its history or of other members since it made the hello. */
  boolean isOutdated(Hello hello) {
    MemberLogs logs = nodes.logs();
    return !hello.getHistoryId().equals(logs.history().value())
        || !hello.getConfigurationIndexesMap().equals(logs.configurationIndexes());
  }

  /** Why a member cannot take part; empty if it can. */
  Optional<String> unsupportedVersionReason(Hello hello) {
    return ClusterVersion.refusal("the caller", hello.getClusterVersion(), nodes.clusterVersion());
  }

  /** Text from an unidentified caller, made safe for a log line. */
  static String sanitize(String text) {
    return text.substring(0, Math.min(63, text.length())).replaceAll("[^ -~]", "?");
  }
}
