package dev.usher.replica;

import dev.usher.raft.NodeId;
import dev.usher.raft.RaftSettings;
import dev.usher.tls.TlsCredentials;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Settings of this node's replicas.
 *
 * @param cluster name of the cluster; nodes of other clusters are refused
 * @param raft this node, the initial voters, and the timing
 * @param peers addresses of the nodes that are known at the start, this node included. Nodes that
 *     join later report their own
 * @param bindAddress address to listen on for peers
 * @param tls for connections between the nodes; empty for connections without TLS
 * @param logDirectory used by the log and the snapshots only
 * @param logSegmentBytes size of a log file, at least 8 MiB so that the largest command fits
 * @param diskTimeout after which a hanging sync counts as a disk failure
 * @param leaderPriority groups prefer leaders with a higher one
 */
public record ReplicaSettings(
    String cluster,
    RaftSettings raft,
    SortedMap<NodeId, MemberAddress> peers,
    PeerAddress bindAddress,
    Optional<TlsCredentials> tls,
    Path logDirectory,
    int logSegmentBytes,
    Duration diskTimeout,
    int leaderPriority) {
  public static final Duration DEFAULT_DISK_TIMEOUT = Duration.ofSeconds(10);

  private static final int MIN_LOG_SEGMENT_BYTES = 2 * Proposal.MAX_COMMAND_BYTES;

  public ReplicaSettings {
    if (logSegmentBytes < MIN_LOG_SEGMENT_BYTES) {
      throw new IllegalArgumentException(
          "log segment size must be at least "
              + MIN_LOG_SEGMENT_BYTES
              + " bytes, not "
              + logSegmentBytes);
    }
    if (!peers.containsKey(raft.self()) || !peers.keySet().containsAll(raft.voters())) {
      throw new IllegalArgumentException(
          "peer addresses must include this node, "
              + raft.self()
              + ", and the voters "
              + raft.voters()
              + ", not only "
              + peers.keySet());
    }
  }

  /** Without TLS, with the own peer port and the default disk timeout and priority. */
  public ReplicaSettings(
      String cluster,
      RaftSettings raft,
      SortedMap<NodeId, MemberAddress> peers,
      String bindHost,
      Path logDirectory,
      int logSegmentBytes) {
    this(
        cluster,
        raft,
        peers,
        new PeerAddress(bindHost, ownAddress(raft, peers).peers().port()),
        Optional.empty(),
        logDirectory,
        logSegmentBytes,
        DEFAULT_DISK_TIMEOUT,
        0);
  }

  public NodeId self() {
    return raft.self();
  }

  public MemberAddress ownAddress() {
    return ownAddress(raft, peers);
  }

  private static MemberAddress ownAddress(
      RaftSettings raft, SortedMap<NodeId, MemberAddress> peers) {
    return Objects.requireNonNull(peers.get(raft.self()));
  }
}
