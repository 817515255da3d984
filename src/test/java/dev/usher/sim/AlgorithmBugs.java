package dev.usher.sim;

import dev.usher.raft.Configuration;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.Input;
import dev.usher.raft.Message;
import dev.usher.raft.NodeCondition;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import dev.usher.raft.RaftStatus;
import dev.usher.raft.core.RaftCore;
import dev.usher.raft.core.RaftInternals;
import java.util.ArrayList;
import java.util.List;

/** Bugs in elections, replication, reads, durability and log time, described in {@link Mutant}. */
final class AlgorithmBugs {
  private AlgorithmBugs() {}

  static List<Output> answersBeforeItsDisk(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    if (input instanceof Input.Persisted) {
      return List.of();
    }
    List<Output> outputs = new ArrayList<>(memory.core.step(now, input));
    for (int i = 0; i < outputs.size(); i++) {
      if (outputs.get(i) instanceof Output.Persist write) {
        outputs.addAll(memory.core.step(now, new Input.Persisted(write.sequence())));
      }
    }
    return outputs;
  }

  static List<Output> commitsPriorTermsByCounting(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    List<Output> outputs = memory.core.step(now, input);
    if (memory.core.status().role() == RaftStatus.Role.LEADER) {
      memory.remember(input);
      RaftInternals.commitTo(memory.core, memory.reached());
    }
    return outputs;
  }

  static List<Output> commitsWithoutMatching(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    List<Output> outputs = memory.core.step(now, input);
    if (input instanceof Input.Received received
        && received.message() instanceof Message.AppendRequest request
        && request.term() == memory.core.status().term()) {
      RaftInternals.commitTo(memory.core, request.leaderCommit());
    }
    return outputs;
  }

  static List<Output> truncatesWithoutConflict(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    if (input instanceof Input.Received received
        && received.message() instanceof Message.AppendRequest request
        && request.term() == memory.core.status().term()
        && !request.entries().isEmpty()) {
      RaftInternals.truncateFrom(memory.core, request.prevIndex() + request.entries().size() + 1L);
    }
    return memory.core.step(now, input);
  }

  static List<Output> votesForShortLogs(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    Input changed = input;
    if (input
        instanceof
        Input.Received(NodeId from, DataDirectoryId directory, Message.VoteRequest request)) {
      changed =
          new Input.Received(
              from,
              directory,
              new Message.VoteRequest(
                  request.term(), Long.MAX_VALUE, Long.MAX_VALUE, request.transfer()));
    } else if (input
        instanceof
        Input.Received(NodeId from, DataDirectoryId directory, Message.PreVoteRequest request)) {
      changed =
          new Input.Received(
              from,
              directory,
              new Message.PreVoteRequest(request.term(), Long.MAX_VALUE, Long.MAX_VALUE));
    }
    return memory.core.step(now, changed);
  }

  static List<Output> readsWithoutARound(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    RaftStatus status = memory.core.status();
    if (input instanceof Input.Read read && status.role() == RaftStatus.Role.LEADER) {
      return List.of(new Output.ReadReady(read.readId(), status.commitIndex()));
    }
    return memory.core.step(now, input);
  }

  static List<Output> countsStaleReadAnswers(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    Input changed = input;
    if (input
            instanceof
            Input.Received(NodeId from, DataDirectoryId directory, Message.AppendSucceeded response)
        && response.term() == memory.core.status().term()) {
      changed =
          new Input.Received(
              from,
              directory,
              new Message.AppendSucceeded(response.term(), response.matchIndex(), memory.round));
    }
    List<Output> outputs = memory.core.step(now, changed);
    for (Output output : outputs) {
      if (output instanceof Output.Send(NodeId to, Message.AppendRequest request)) {
        memory.round = request.readRound();
      }
    }
    return outputs;
  }

  static List<Output> acknowledgesWithoutMatching(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    List<Output> outputs = new ArrayList<>(memory.core.step(now, input));
    outputs.replaceAll(output ->
        output instanceof Output.Send(NodeId to, Message.AppendSucceeded response)
            ? new Output.Send(
                to,
                new Message.AppendSucceeded(
                    response.term(), RaftInternals.durableIndex(memory.core), response.readRound()))
            : output);
    return outputs;
  }

  static List<Output> countsAWipedDisk(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    Input changed = input;
    if (input instanceof Input.Received received) {
      Configuration.Identity known = memory.core.configuration().members().get(received.from());
      if (known != null && known.directory().isKnown()) {
        changed = new Input.Received(received.from(), known.directory(), received.message());
      }
    }
    return memory.core.step(now, changed);
  }

  static List<Output> forgetsFirstDisks(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    return input instanceof Input.DirectoryKnown ? List.of() : memory.core.step(now, input);
  }

  static List<Output> electsAnEmptiedFounder(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    Input changed = input;
    if (input instanceof Input.Received received
        && received.message() instanceof Message.CandidateRequest) {
      changed = new Input.Received(received.from(), DataDirectoryId.UNKNOWN, received.message());
    }
    return memory.core.step(now, changed);
  }

  static List<Output> neverRejects(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    List<Output> outputs = new ArrayList<>(memory.core.step(now, input));
    outputs.removeIf(output ->
        output instanceof Output.Send send
            && send.message() instanceof Message.AppendRejected response
            && response.rejectedPrevIndex() > 0);
    return outputs;
  }

  static List<Output> leadsWithAFullDisk(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    if (input instanceof Input.ConditionReported(NodeId node, long term, NodeCondition condition)) {
      if (node.equals(memory.settings.self())) {
        memory.isDiskFull = condition.isDiskFull();
      }
      return memory.core.step(
          now,
          new Input.ConditionReported(node, term, new NodeCondition(condition.wallMs(), false)));
    }
    if (memory.isDiskFull) {
      if (input instanceof Input.Propose proposal) {
        return List.of(
            new Output.ProposalRejected(proposal.proposalId(), Output.RejectReason.DISK_FULL));
      }
      if (input instanceof Input.Received received
          && received.message() instanceof Message.AppendRequest request
          && !request.entries().isEmpty()) {
        return List.of();
      }
    }
    return memory.core.step(now, input);
  }

  static List<Output> hurriesElections(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    RaftStatus status = memory.core.status();
    if (status.role() != RaftStatus.Role.CANDIDATE || status.term() != memory.campaignTerm) {
      memory.campaignTerm = status.term();
      memory.campaignMs = now.monotonicMs();
    } else if (now.monotonicMs() - memory.campaignMs >= memory.settings.electionTimeoutMinMs()) {
      RaftInternals.restartCampaign(memory.core);
    }
    return memory.core.step(now, input);
  }

  static List<Output> stepsDownForSlowDisks(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    if (input instanceof Input.Tick && memory.core.status().role() == RaftStatus.Role.LEADER) {
      RaftInternals.stepDownIfDiskIsStuck(memory.core);
    }
    return memory.core.step(now, input);
  }

  static List<Output> trustsItsOwnClock(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    return memory.core.step(
        now,
        input instanceof Input.ConditionReported(NodeId node, long term, NodeCondition condition)
            ? new Input.ConditionReported(node, term, new NodeCondition(0, condition.isDiskFull()))
            : input);
  }

  /** Counts a clock that it has not heard in this term as the earliest of all. */
  static List<Output> followsTheEarlierClock(
      Mutant.MutantState memory, RaftCore.ClockReading now, Input input) {
    if (input instanceof Input.ConditionReported report) {
      memory.clockTerms.merge(report.node(), report.term(), Math::max);
    }
    RaftStatus status = memory.core.status();
    if (status.role() != RaftStatus.Role.FOLLOWER) {
      for (NodeId voter : memory.core.configuration().voters()) {
        if (memory.clockTerms.getOrDefault(voter, 0L) < status.term()) {
          RaftInternals.reportClock(memory.core, voter, 1);
        }
      }
    }
    return memory.core.step(now, input);
  }
}
