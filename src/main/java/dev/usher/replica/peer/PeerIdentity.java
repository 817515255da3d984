package dev.usher.replica.peer;

import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.GroupId;
import dev.usher.raft.HistoryId;
import dev.usher.raft.NodeId;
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
    Members members) {
  /** The members of the cluster at the moment. */
  public interface Members {
    boolean isKnown(NodeId node);

    /** True if a member has this name, but another data directory. */
    boolean hasOtherDisk(NodeId node, DataDirectoryId directory);

    /** The {@link dev.usher.replica.ClusterVersion} that members must support. */
    int clusterVersion();

    /** The history that this node's data belongs to. */
    HistoryId history();

    /** Commit index of the group whose log has the identity of the history. */
    long commitIndex();
  }

  static final int FORMAT_VERSION = 1;

  /** Header of every call between nodes. */
  static final Metadata.Key<Hello> HELLO = ProtoUtils.keyForProto(Hello.getDefaultInstance());

  Hello helloTo(NodeId peer) {
    return Hello.newBuilder()
        .setFormatVersion(FORMAT_VERSION)
        .setCluster(cluster)
        .setFromNode(self.value())
        .setToNode(peer.value())
        .setDirectoryId(directoryId.value())
        .setAddress(address.toString())
        .setClusterVersion(clusterVersion)
        .setHistoryId(members.history().value())
        .setCommitIndex(members.commitIndex())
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
      HistoryId callersHistory = new HistoryId(hello.getHistoryId());
      if (!callersHistory.isCompatibleWith(members.history())) {
        return Optional.of(
            "the caller's data is of history "
                + callersHistory
                + ", this node's of history "
                + members.history()
                + ": these are two clusters with the same name, perhaps because some nodes were"
                + " started with empty data directories. Stop the nodes whose data is wrong, and"
                + " start them with the right directories");
      }
      return new DataDirectoryId(hello.getDirectoryId()).isKnown()
          ? Optional.empty()
          : Optional.of("missing directory id");
    } catch (IllegalArgumentException e) {
      return Optional.of("invalid node name, directory id or history id");
    }
  }

  /**
   * True if the caller is a member, or may be one: this node is behind it, and so does not know the
   * latest members. One of them may lead, and this node could not catch up without it. A removed
   * node is not ahead of the nodes that know of its removal.
   */
  boolean isMember(Hello hello) {
    return members.isKnown(new NodeId(hello.getFromNode()))
        || (members.history().isKnown()
            && members.history().value().equals(hello.getHistoryId())
            && hello.getCommitIndex() > members.commitIndex());
  }

  /** Why a member cannot take part; empty if it can. */
  Optional<String> unsupportedVersionReason(Hello hello) {
    int supported = NodeControlCodec.clusterVersion(hello.getClusterVersion());
    return supported >= members.clusterVersion()
        ? Optional.empty()
        : Optional.of(
            "the caller supports cluster version "
                + supported
                + ", this cluster has version "
                + members.clusterVersion()
                + ": start the caller with the release of the other nodes");
  }

  /** Addresses reported by a node; empty if they are missing or invalid. */
  static Optional<MemberAddress> parseAddress(String text) {
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(MemberAddress.parse(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Text from an unidentified caller, made safe for a log line. */
  static String sanitize(String text) {
    return text.substring(0, Math.min(63, text.length())).replaceAll("[^ -~]", "?");
  }
}
