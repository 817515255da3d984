package dev.usher.raft;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Settings of one group on one node.
 *
 * @param directory this node's data directory; unknown only in tests
 * @param voters the first voters of the group, with this node; empty on a node that waits to be
 *     added. Ignored once the log or a snapshot has a {@link Configuration}
 * @param heartbeatMs interval between a leader's heartbeats
 * @param electionTimeoutMinMs the shortest random election timeout, inclusive
 * @param electionTimeoutMaxMs the longest, exclusive
 * @param maxInFlightProposals accepted but uncommitted proposals; more are OVERLOADED. Also limits
 *     the pending reads
 * @param maxInFlightBytes the same limit in bytes of payload, and the limit for unacknowledged
 *     payload to one follower
 * @param maxAppendEntries entries in one AppendRequest
 * @param maxAppendBytes payload in one AppendRequest; a single larger entry is sent alone
 * @param maxInFlightAppends unacknowledged AppendRequests with entries to one follower
 */
public record RaftSettings(
    NodeId self,
    DataDirectoryId directory,
    SortedSet<NodeId> voters,
    long heartbeatMs,
    long electionTimeoutMinMs,
    long electionTimeoutMaxMs,
    int maxInFlightProposals,
    long maxInFlightBytes,
    int maxAppendEntries,
    int maxAppendBytes,
    int maxInFlightAppends,
    SnapshotSettings snapshots) {
  /**
   * When snapshots are taken and how they are sent.
   *
   * @param intervalBytes take a snapshot after this much applied log (payload plus 64 bytes per
   *     entry); {@code Long.MAX_VALUE} for snapshots on request only
   * @param trailingEntries entries before a snapshot that stay in memory for slow followers
   * @param trailingBytes the same limit in bytes, counted like {@code intervalBytes}
   * @param chunkBytes snapshot data in one message, at most 128 KiB
   */
  public record SnapshotSettings(
      long intervalBytes, int trailingEntries, long trailingBytes, int chunkBytes) {
    public static final int MAX_CHUNK_BYTES = 128 << 10;

    /** The limit for the trailing entries of all groups of a node together. */
    public static final long MAX_TRAILING_BYTES = 32L << 20;

    public static final SnapshotSettings ON_REQUEST =
        new SnapshotSettings(Long.MAX_VALUE, 4096, MAX_CHUNK_BYTES);

    public SnapshotSettings {
      if (intervalBytes < 1
          || trailingEntries < 0
          || trailingBytes < 0
          || chunkBytes < 1
          || chunkBytes > MAX_CHUNK_BYTES) {
        throw new IllegalArgumentException(
            "invalid snapshot settings: intervalBytes="
                + intervalBytes
                + " (at least 1) trailingEntries="
                + trailingEntries
                + " (at least 0) trailingBytes="
                + trailingBytes
                + " (at least 0) chunkBytes="
                + chunkBytes
                + " (1 to "
                + MAX_CHUNK_BYTES
                + ")");
      }
    }

    /** Keeps trailing entries of at most {@link #MAX_TRAILING_BYTES}. */
    public SnapshotSettings(long intervalBytes, int trailingEntries, int chunkBytes) {
      this(intervalBytes, trailingEntries, MAX_TRAILING_BYTES, chunkBytes);
    }

    /** Returns the settings for one of a node's groups, which share the trailing bytes equally. */
    public SnapshotSettings sharedBy(int groups) {
      return new SnapshotSettings(
          intervalBytes, trailingEntries, trailingBytes / groups, chunkBytes);
    }
  }

  public RaftSettings {
    voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
    if (!voters.isEmpty() && !voters.contains(self)) {
      throw new IllegalArgumentException(self + " is not among the voters " + voters);
    }
    if (heartbeatMs < 1
        || electionTimeoutMinMs <= heartbeatMs
        || electionTimeoutMaxMs <= electionTimeoutMinMs) {
      throw new IllegalArgumentException(
          "invalid timing: need 0 < heartbeat < min election timeout < max election timeout, not "
              + heartbeatMs
              + " ms, "
              + electionTimeoutMinMs
              + " ms, "
              + electionTimeoutMaxMs
              + " ms");
    }
  }

  /** With an unknown directory and snapshots on request only. */
  public RaftSettings(
      NodeId self,
      SortedSet<NodeId> voters,
      long heartbeatMs,
      long electionTimeoutMinMs,
      long electionTimeoutMaxMs,
      int maxInFlightProposals,
      long maxInFlightBytes,
      int maxAppendEntries,
      int maxAppendBytes,
      int maxInFlightAppends) {
    this(
        self,
        DataDirectoryId.UNKNOWN,
        voters,
        heartbeatMs,
        electionTimeoutMinMs,
        electionTimeoutMaxMs,
        maxInFlightProposals,
        maxInFlightBytes,
        maxAppendEntries,
        maxAppendBytes,
        maxInFlightAppends,
        SnapshotSettings.ON_REQUEST);
  }

  /** The paper's timing (§9.3: election timeout 150–300 ms) and generous limits. */
  public static RaftSettings standard(NodeId self, SortedSet<NodeId> voters) {
    return new RaftSettings(self, voters, 50, 150, 300, 4096, 16L << 20, 1024, 1 << 20, 16);
  }

  public RaftSettings withDirectory(DataDirectoryId newDirectory) {
    return with(newDirectory, snapshots);
  }

  public RaftSettings withSnapshots(SnapshotSettings newSnapshots) {
    return with(directory, newSnapshots);
  }

  private RaftSettings with(DataDirectoryId newDirectory, SnapshotSettings newSnapshots) {
    return new RaftSettings(
        self,
        newDirectory,
        voters,
        heartbeatMs,
        electionTimeoutMinMs,
        electionTimeoutMaxMs,
        maxInFlightProposals,
        maxInFlightBytes,
        maxAppendEntries,
        maxAppendBytes,
        maxInFlightAppends,
        newSnapshots);
  }
}
