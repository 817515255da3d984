package dev.usher.replica.engine;

import dev.usher.raft.Input;
import dev.usher.raft.LogEntry;
import dev.usher.raft.Output;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.peer.ProposalAttemptResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The proposals made to this node for one group. They are collected into batches, then wait by log
 * index until an entry is committed there, then for the state machine. A proposal succeeds only if
 * the committed entry has the term in which it was appended; otherwise another leader has
 * overwritten it.
 *
 * <p>Replies run on an executor, so that callers' continuations never hold up the group.
 */
final class PendingProposals {
  private record AppendedProposal(long term, Consumer<ProposalAttemptResult> reply) {}

  private final List<Input.Propose> batch = new ArrayList<>();
  private final Map<Long, Consumer<ProposalAttemptResult>> proposed = new HashMap<>();
  private final Map<Long, AppendedProposal> byIndex = new HashMap<>();

  /** Committed entries whose outcomes are not known yet. */
  private final AtomicInteger applying = new AtomicInteger();

  /** The size of all committed entries that are not applied yet, from any proposer. */
  private final AtomicLong applyingBytes = new AtomicLong();

  private final int max;
  private final long maxApplyingBytes;
  private final Executor callbacks;

  /**
   * Starts without proposals.
   *
   * @param max proposals that are not applied yet
   * @param maxApplyingBytes size of committed entries that are not applied yet; no hard limit
   */
  PendingProposals(int max, long maxApplyingBytes, Executor callbacks) {
    this.max = max;
    this.maxApplyingBytes = maxApplyingBytes;
    this.callbacks = callbacks;
  }

  boolean isFull() {
    return byIndex.size() + applying.get() >= max || isBehind();
  }

  /** True if the state machine is so far behind that its mailbox should not grow further. */
  boolean isBehind() {
    return applyingBytes.get() > maxApplyingBytes;
  }

  /** True if it is the first of its batch. */
  boolean addToBatch(long id, RaftActor.Propose propose) {
    proposed.put(id, propose.reply());
    batch.add(new Input.Propose(id, propose.envelope()));
    return batch.size() == 1;
  }

  Input.ProposeAll takeBatch() {
    Input.ProposeAll all = new Input.ProposeAll(batch);
    batch.clear();
    return all;
  }

  void accepted(Output.ProposalAccepted accepted) {
    Consumer<ProposalAttemptResult> reply = proposed.remove(accepted.proposalId());
    if (reply == null) {
      return;
    }
    AppendedProposal overwritten =
        byIndex.put(accepted.index(), new AppendedProposal(accepted.term(), reply));
    if (overwritten != null) {
      // This node has truncated its log and leads again. The caller repeats the proposal.
      reply(overwritten.reply(), new ProposalAttemptResult.Unknown());
    }
  }

  void rejected(Output.ProposalRejected rejected) {
    Consumer<ProposalAttemptResult> reply = proposed.remove(rejected.proposalId());
    if (reply != null) {
      reply(
          reply,
          switch (rejected.reason()) {
            case NOT_LEADER, TRANSFERRING -> new ProposalAttemptResult.NotLeader();
            case OVERLOADED -> new ProposalAttemptResult.Overloaded();
            case DISK_FULL -> new ProposalAttemptResult.DiskFull();
          });
    }
  }

  /**
   * Removes the proposals that wait for these entries.
   *
   * @return must be called once, on any thread, with the outcomes of the entries in their order
   */
  Consumer<List<ProposalOutcome>> committed(List<LogEntry> entries) {
    long bytes = entries.stream().mapToLong(entry -> entry.payload().size()).sum();
    applyingBytes.addAndGet(bytes);
    if (byIndex.isEmpty()) {
      return outcomes -> applyingBytes.addAndGet(-bytes);
    }
    List<@Nullable AppendedProposal> proposals = new ArrayList<>(entries.size());
    for (LogEntry entry : entries) {
      proposals.add(byIndex.remove(entry.index()));
    }
    int count = entries.size();
    applying.addAndGet(count);
    return outcomes -> {
      applying.addAndGet(-count);
      applyingBytes.addAndGet(-bytes);
      callbacks.execute(() -> complete(entries, proposals, outcomes));
    };
  }

  private static void complete(
      List<LogEntry> entries,
      List<@Nullable AppendedProposal> proposals,
      List<ProposalOutcome> outcomes) {
    for (int i = 0; i < entries.size(); i++) {
      AppendedProposal proposal = proposals.get(i);
      if (proposal != null) {
        proposal
            .reply()
            .accept(
                proposal.term() == entries.get(i).term()
                    ? applied(outcomes.get(i))
                    : new ProposalAttemptResult.NotLeader());
      }
    }
  }

  /** Overloaded is final for this attempt only: an earlier one may have been applied. */
  private static ProposalAttemptResult applied(ProposalOutcome outcome) {
    return outcome instanceof ProposalOutcome.Rejected(var reason)
            && reason == ProposalOutcome.Reason.OVERLOADED
        ? new ProposalAttemptResult.Overloaded()
        : new ProposalAttemptResult.Completed(outcome);
  }

  /** The entries up to this index came in a snapshot, so their outcomes are not known here. */
  void snapshotInstalled(long lastIndex) {
    for (Iterator<Map.Entry<Long, AppendedProposal>> each = byIndex.entrySet().iterator();
        each.hasNext(); ) {
      Map.Entry<Long, AppendedProposal> proposal = each.next();
      if (proposal.getKey() <= lastIndex) {
        each.remove();
        reply(proposal.getValue().reply(), new ProposalAttemptResult.Unknown());
      }
    }
  }

  /** Ends all proposals that were appended in another term. */
  void failOtherTerms(long term) {
    Iterator<AppendedProposal> each = byIndex.values().iterator();
    while (each.hasNext()) {
      AppendedProposal proposal = each.next();
      if (proposal.term() != term) {
        each.remove();
        reply(proposal.reply(), new ProposalAttemptResult.Unknown());
      }
    }
  }

  /** Ends all proposals that were appended, because this node is no longer the leader. */
  void failAll() {
    byIndex
        .values()
        .forEach(proposal -> reply(proposal.reply(), new ProposalAttemptResult.Unknown()));
    byIndex.clear();
  }

  void reply(Consumer<ProposalAttemptResult> reply, ProposalAttemptResult result) {
    callbacks.execute(() -> reply.accept(result));
  }
}
