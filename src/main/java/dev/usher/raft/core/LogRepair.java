package dev.usher.raft.core;

import dev.usher.raft.LogEntry;
import dev.usher.raft.Message;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import dev.usher.raft.RecoveredState;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Restricts a node with a damaged log until the damage is harmless (Protocol-Aware Recovery, FAST
 * '18).
 *
 * <p><b>Why.</b> The node may have acknowledged the entries it lost, and the leader may have
 * committed them with its help. If it voted by the log that is left, a leader could be elected that
 * lacks a committed entry. So it does not campaign, and it <b>votes by the log that it had</b>:
 * only for candidates whose log is at least as up-to-date as both that one and the present one
 * (§5.4.1).
 *
 * <p>That is safe. Let the node have acknowledged an entry that was committed in term T.
 *
 * <ul>
 *   <li>Before the damage: no leader after T has truncated the entry, since each of them had it. So
 *       it was in the log that the node had, whose last term L is T or later. If the candidate's
 *       last term is L too, and its log is not shorter, it contains that whole log (Log Matching,
 *       §5.3). If it is later than L, the candidate has the log that the leader of that term was
 *       elected with, and so the entry (§5.4.3).
 *   <li>After the damage: the entry is in the present log, and the same argument holds for that.
 * </ul>
 *
 * <p>So the damage of some nodes does not keep a group from electing an intact node. If only the
 * last index is known and not its term, as with damage from before format version 2, the node does
 * not vote.
 *
 * <p><b>Without a leader</b> the node restores the log that it had with the help of the others. It
 * names the last entry before the damage and the first one after it to every voter. By the Log
 * Matching Property (§5.3), any node that has both has exactly the lost entries between them. When
 * the log ends with the entry that it had ended with, it is the same log again, as if there had
 * been no damage. So a group recovers even if no node is intact, as long as each node's lost
 * entries exist on other nodes.
 *
 * <p><b>The repair ends</b> when the durable log equals a leader's up to
 *
 * <ul>
 *   <li>the end of the damage, or
 *   <li>an entry of a newer term than it knew when it started. That term's leader has every entry
 *       committed earlier (§5.4.3).
 * </ul>
 *
 * <p><b>Under the same leader as before,</b> neither may ever arrive: the end of the damage can be
 * unknown or lie beyond the leader's log, and an idle leader appends nothing. (A new leader appends
 * a no-op, which is enough.) So the node asks the leader for the last index of its log and takes
 * that as the end of the damage. It covers everything that may be committed with this node's help:
 *
 * <ul>
 *   <li>Entries acknowledged in this term were acknowledged to this leader, whose log never shrinks
 *       while it leads. The commit index would not do: acknowledgements sent before the damage may
 *       still arrive and raise it.
 *   <li>Entries acknowledged in earlier terms, if committed, are in the leader's log from the start
 *       (§5.4.3).
 * </ul>
 *
 * <p><b>The request id is random for each run of the node.</b> A response to an earlier run must
 * not count: that run may have acknowledged more entries later and lost them in a second damage.
 * Within one run nothing is lost, so responses may be late or repeated. They stay valid in later
 * terms, whose leaders also have everything committed up to that index.
 */
final class LogRepair {
  private final RaftState state;

  /** The term that this node knew when it started. */
  private final long recoveredTerm;

  private final long requestId;

  /** The end of the log before the damage. The term is 0 if it is unknown. */
  private final long lostLastIndex;

  private final long lostLastTerm;

  /** Intact entries after the damage, by index. */
  private final NavigableMap<Long, LogEntry> behindDamage = new TreeMap<>();

  private long damagedUntil;
  private boolean logEndKnown;
  private boolean pending;

  LogRepair(RaftState state, RecoveredState recovered) {
    this.state = state;
    recoveredTerm = recovered.hardState().term();
    lostLastIndex = recovered.damagedUntil().orElse(0);
    lostLastTerm = recovered.damagedTerm();
    recovered.behindDamage().forEach(entry -> behindDamage.put(entry.index(), entry));
    damagedUntil = lostLastIndex;
    pending = recovered.damagedUntil().isPresent();
    requestId = pending ? state.randomRequestId() : 0;
  }

  boolean isPending() {
    return pending;
  }

  /** True if the damage does not forbid a vote for a candidate whose log ends like this. */
  boolean allowsVoteFor(long lastIndex, long lastTerm) {
    return !pending
        || (lostLastTerm > 0
            && RaftLog.isUpToDate(lastIndex, lastTerm, lostLastIndex, lostLastTerm));
  }

  /** Asks the leader for the end of its log, on every heartbeat until it responds. */
  void heartbeat(NodeId leader) {
    if (pending && !logEndKnown && state.term() == recoveredTerm) {
      state.send(leader, new Message.LogEndRequest(recoveredTerm, requestId));
    }
  }

  void logEnd(long responseTo, long lastIndex) {
    if (pending && responseTo == requestId) {
      logEndKnown = true;
      damagedUntil = Math.min(damagedUntil, lastIndex);
    }
  }

  /** There is no leader that could repair the log. Asks the other voters for the lost entries. */
  void electionTimedOut() {
    Map.Entry<Long, LogEntry> next = behindDamage.higherEntry(state.log.lastIndex());
    long knownIndex = next == null ? lostLastIndex : next.getKey();
    long knownTerm = next == null ? lostLastTerm : next.getValue().term();
    if (pending && knownTerm > 0 && knownIndex > state.log.lastIndex()) {
      Message request =
          new Message.LostEntriesRequest(
              state.term(), state.log.lastIndex(), state.log.lastTerm(), knownIndex, knownTerm);
      state.configurations.otherVoters().forEach(voter -> state.send(voter, request));
    }
  }

  /** Answers another node that has lost entries, if this log had them in common with it. */
  void lostEntriesRequested(NodeId from, Message.LostEntriesRequest request) {
    RaftLog log = state.log;
    long first = request.prevIndex() + 1;
    if (first <= request.knownIndex()
        && log.matches(request.prevIndex(), request.prevTerm())
        && log.matches(request.knownIndex(), request.knownTerm())) {
      long limit =
          log.endOfBatch(first, state.settings.maxAppendEntries(), state.settings.maxAppendBytes());
      state.send(
          from,
          new Message.LostEntries(
              state.term(),
              request.prevIndex(),
              request.prevTerm(),
              log.slice(first, Math.min(request.knownIndex(), limit))));
    }
  }

  /** Ignores repeated answers, and those from before a leader changed the log. */
  void lostEntriesReceived(Message.LostEntries lost) {
    RaftLog log = state.log;
    if (!pending || lost.prevIndex() != log.lastIndex() || lost.prevTerm() != log.lastTerm()) {
      return;
    }
    lost.entries().forEach(state::append);
    // The next entry with the same term continues the log (§5.3).
    for (LogEntry next = behindDamage.get(log.lastIndex() + 1);
        next != null && next.term() == log.lastTerm();
        next = behindDamage.get(log.lastIndex() + 1)) {
      state.append(next);
    }
    electionTimedOut();
  }

  /** A write became durable. Completes the repair if the log is again the one before the damage. */
  void persisted() {
    if (pending
        && lostLastTerm > 0
        && state.durability.durableIndex() >= lostLastIndex
        && state.log.matches(lostLastIndex, lostLastTerm)) {
      completed();
    }
  }

  private void completed() {
    pending = false;
    behindDamage.clear();
    state.emit(new Output.RepairCompleted());
  }

  /** This node's durable log equals the current leader's up to {@code index}. */
  void matched(long index) {
    if (!pending || index < state.log.baseIndex()) {
      return;
    }
    if (index >= damagedUntil || state.log.term(index) > recoveredTerm) {
      completed();
    }
  }
}
