package dev.usher.raft;

import java.util.List;

/**
 * A message from one node of a group to another. Every message carries its sender's term (§5.1),
 * except {@link PreVoteRequest}.
 *
 * <p>The direct subtypes name the sender's role, so that each role handles only what is meant for
 * it:
 *
 * <table>
 * <caption>Handlers by message type</caption>
 * <tr><th>type</th><th>handled by</th></tr>
 * <tr><td>{@link CandidateRequest}</td><td>every role</td></tr>
 * <tr><td>{@link VoterResponse}</td><td>(pre-)candidate</td></tr>
 * <tr><td>{@link LeaderRequest}, {@link LeaderResponse}</td><td>follower</td></tr>
 * <tr><td>{@link FollowerRequest}, {@link FollowerResponse}</td><td>leader</td></tr>
 * </table>
 */
public sealed interface Message {
  long term();

  // ---- elections (§5.2) ----

  /** Asks for a vote, or for entries while there is no leader. */
  sealed interface CandidateRequest extends Message {}

  /** Answers a {@link CandidateRequest}. */
  sealed interface VoterResponse extends Message {}

  /**
   * Asks whether the receiver would vote for the sender (thesis §9.6). Changes no node's term.
   *
   * @param term the term in which the sender would campaign: its own plus one
   */
  record PreVoteRequest(long term, long lastIndex, long lastTerm) implements CandidateRequest {}

  /**
   * Answers a {@link PreVoteRequest}.
   *
   * @param term the voter's own term
   * @param requestedTerm the term of the request
   */
  record PreVoteResponse(long term, long requestedTerm, boolean granted) implements VoterResponse {}

  /**
   * RequestVote (§5.2): asks for the vote in {@code term}.
   *
   * @param transfer the leader asked the sender to campaign, so the receiver may vote although it
   *     still hears a leader (thesis §4.2.3)
   */
  record VoteRequest(long term, long lastIndex, long lastTerm, boolean transfer)
      implements CandidateRequest {}

  record VoteResponse(long term, boolean granted) implements VoterResponse {}

  // ---- repair of damaged logs without a leader; valid in any term ----

  /**
   * Asks every voter for the entries after {@code prevIndex}, which a damaged log has lost; see
   * {@code LogRepair}. Answered only by nodes whose log has both entries that it names.
   *
   * @param knownIndex the next entry that the sender still has, or knows it once had
   */
  record LostEntriesRequest(
      long term, long prevIndex, long prevTerm, long knownIndex, long knownTerm)
      implements CandidateRequest {}

  /** The entries after {@code prevIndex}, up to the known one or the limit for one message. */
  record LostEntries(long term, long prevIndex, long prevTerm, List<LogEntry> entries)
      implements VoterResponse {
    public LostEntries {
      entries = List.copyOf(entries);
    }
  }

  // ---- from the leader ----

  sealed interface LeaderRequest extends Message {}

  /** Answers a {@link FollowerRequest}. */
  sealed interface LeaderResponse extends Message {}

  /**
   * AppendEntries (§5.3). A heartbeat when {@code entries} is empty.
   *
   * @param readRound the leader's current read round, echoed in the response (thesis §6.4)
   */
  record AppendRequest(
      long term,
      long prevIndex,
      long prevTerm,
      List<LogEntry> entries,
      long leaderCommit,
      long readRound)
      implements LeaderRequest {
    public AppendRequest {
      entries = List.copyOf(entries);
    }
  }

  /**
   * InstallSnapshot (§7): one chunk of a snapshot, for a follower that needs entries which the
   * leader has compacted. At most one chunk per follower is in flight.
   *
   * @param snapshot the snapshot that the chunk belongs to
   * @param offset of {@code data} in the snapshot file, in bytes
   * @param checksum CRC32C of {@code data}
   */
  record SnapshotChunk(long term, SnapshotMeta snapshot, long offset, Bytes data, int checksum)
      implements LeaderRequest {}

  /** Leadership transfer (thesis §3.10): campaign now. */
  record TimeoutNow(long term) implements LeaderRequest {}

  record ReadIndexGranted(long term, long readId, long index) implements LeaderResponse {}

  record ReadIndexRejected(long term, long readId) implements LeaderResponse {}

  record LogEndResponse(long term, long requestId, long lastIndex) implements LeaderResponse {}

  // ---- to the leader ----

  sealed interface FollowerRequest extends Message {}

  /** Answers an {@link AppendRequest} or a {@link SnapshotChunk}. */
  sealed interface FollowerResponse extends Message {}

  /** The follower's log equals the leader's up to {@code matchIndex}, durably. */
  record AppendSucceeded(long term, long matchIndex, long readRound) implements FollowerResponse {}

  /**
   * The follower has no entry (prevIndex, prevTerm).
   *
   * @param rejectedPrevIndex {@code prevIndex} of the request, to recognize late responses
   * @param hintIndex the last index at which the two logs can agree
   * @param hintTerm the follower's term at {@code hintIndex}, 0 if it has no such entry
   */
  record AppendRejected(
      long term, long rejectedPrevIndex, long hintIndex, long hintTerm, long readRound)
      implements FollowerResponse {}

  /**
   * The follower has written the snapshot up to {@code nextOffset} and expects the next chunk from
   * there. {@link AppendSucceeded} reports that the snapshot is installed.
   */
  record SnapshotChunkResponse(long term, long snapshotIndex, long nextOffset)
      implements FollowerResponse {}

  /** Asks for a read index on behalf of a read on the follower (thesis §6.4). */
  record ReadIndexRequest(long term, long readId) implements FollowerRequest {}

  /**
   * Asks for the last index of the leader's log, to repair a damaged log; see {@code LogRepair}.
   *
   * @param requestId random in each run of the follower; repeated in the response
   */
  record LogEndRequest(long term, long requestId) implements FollowerRequest {}
}
