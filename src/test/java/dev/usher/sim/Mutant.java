package dev.usher.sim;

import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.Input;
import dev.usher.raft.LogEntry;
import dev.usher.raft.Message;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import dev.usher.raft.RaftSettings;
import dev.usher.raft.RecoveredState;
import dev.usher.raft.core.RaftCore;
import dev.usher.raft.core.RaftInternals;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Well-known bugs of Raft implementations, to prove that the simulator finds them. */
public enum Mutant {
  /** No bug. */
  NONE(Mutant::unchanged),

  /** Forgets its vote at a restart (§5.1). */
  FORGETS_ITS_VOTE(Mutant::unchanged, FaultKind.CRASH),

  /** Treats writes as durable before the disk confirms them (etcd#14370). */
  ANSWERS_BEFORE_ITS_DISK(AlgorithmBugs::answersBeforeItsDisk),

  /** Commits entries of earlier terms by counting copies (§5.4.2, figure 8). */
  COMMITS_PRIOR_TERMS_BY_COUNTING(AlgorithmBugs::commitsPriorTermsByCounting),

  /** Commits up to the leader's commit index without comparing the logs (copycat#265). */
  COMMITS_WITHOUT_MATCHING(AlgorithmBugs::commitsWithoutMatching),

  /** Truncates its log after every request, even without a conflict (akka-raft#66). */
  TRUNCATES_WITHOUT_CONFLICT(AlgorithmBugs::truncatesWithoutConflict),

  /** Votes for candidates with an outdated log (§5.4.1). */
  VOTES_FOR_SHORT_LOGS(AlgorithmBugs::votesForShortLogs),

  /** Serves reads on the leader without asking a majority (§8). */
  READS_WITHOUT_A_ROUND(AlgorithmBugs::readsWithoutARound),

  /** Treats every response as a confirmation of the latest read round (etcd#20418). */
  COUNTS_STALE_READ_ANSWERS(AlgorithmBugs::countsStaleReadAnswers, FaultKind.LATE_LEADER),

  /** Acknowledges its whole log instead of the part that equals the leader's (§5.3). */
  ACKNOWLEDGES_WITHOUT_MATCHING(AlgorithmBugs::acknowledgesWithoutMatching),

  /** Votes with a damaged log (Protocol-Aware Recovery, FAST '18). */
  VOTES_WITH_A_DAMAGED_LOG(LogRepairBugs::votesWithADamagedLog),

  /** Takes damage to the last entry for a torn tail, although it was acknowledged. */
  TAKES_DAMAGE_FOR_A_TORN_TAIL(LogRepairBugs::votesWithADamagedLog, FaultKind.DAMAGE),

  /** Votes for nobody while its log is damaged. Safe, but not live. */
  NEVER_VOTES_WITH_A_DAMAGED_LOG(Mutant::unchanged, FaultKind.DAMAGE_MORE),

  /** Repairs a damaged log only up to the previous entry of a heartbeat. */
  REPAIRS_UP_TO_A_HEARTBEAT(LogRepairBugs::repairsUpToAHeartbeat, FaultKind.DAMAGE),

  /** Repairs a damaged log only up to the leader's commit index. */
  REPAIRS_UP_TO_THE_COMMIT_INDEX(
      LogRepairBugs::repairsUpToTheCommitIndex, FaultKind.DAMAGE, FaultKind.DISK_HANG),

  /** Counts a node whose disk was wiped as the old voter (KAFKA-20740). */
  COUNTS_A_WIPED_DISK(AlgorithmBugs::countsAWipedDisk, FaultKind.WIPE),

  /** Does not remember the disk with which a founder has first called. */
  FORGETS_FIRST_DISKS(AlgorithmBugs::forgetsFirstDisks),

  /** Votes for a founder that campaigns with an emptied disk. */
  ELECTS_AN_EMPTIED_FOUNDER(AlgorithmBugs::electsAnEmptiedFounder),

  /** Accepts messages of another cluster with the same node names. */
  MIXES_HISTORIES(Mutant::unchanged, FaultKind.EMPTY_FOUNDERS),

  /** The state machine applies a repeated request again (thesis §6.3). */
  FORGETS_REQUESTS(Mutant::unchanged),

  /** Does not report conflicts, so different logs never become equal. Safe, but not live. */
  NEVER_REJECTS(AlgorithmBugs::neverRejects),

  /** Commits in a joint configuration with a majority of the new voters only (§6). */
  COMMITS_BY_THE_NEW_HALF_ALONE(MembershipBugs::commitsByTheNewHalfAlone, FaultKind.MEMBERS),

  /** Counts learners as voters (thesis §4.2.1). */
  COUNTS_LEARNERS(MembershipBugs::countsLearners),

  /** Keeps leading when its disk is full, and rejects all proposals. Safe, but not live. */
  LEADS_WITH_A_FULL_DISK(AlgorithmBugs::leadsWithAFullDisk, FaultKind.DISK_FULL),

  /** Gives its voters no time to write their votes. Safe, but not live with slow disks. */
  HURRIES_ELECTIONS(AlgorithmBugs::hurriesElections, FaultKind.SLOW_DISKS),

  /** Steps down for a slow disk although no other is faster. */
  STEPS_DOWN_FOR_SLOW_DISKS(AlgorithmBugs::stepsDownForSlowDisks, FaultKind.SLOW_DISKS),

  /** Takes log time from its own clock instead of a majority's. */
  TRUSTS_ITS_OWN_CLOCK(AlgorithmBugs::trustsItsOwnClock, FaultKind.CLOCK_JUMP),

  /** Of two clocks that differ, follows the earlier one until the third node answers. */
  FOLLOWS_THE_EARLIER_CLOCK(AlgorithmBugs::followsTheEarlierClock, FaultKind.CLOCK_JUMP),

  /** Changes voters without a joint configuration, and several at a time (§6). */
  CHANGES_TWICE_AT_ONCE(MembershipBugs::changesTwiceAtOnce, FaultKind.MEMBERS, FaultKind.SPLIT),

  /** Changes voters before it has committed an entry of its term (Ongaro, raft-dev, July 2015). */
  CHANGES_BEFORE_ITS_FIRST_COMMIT(
      MembershipBugs::changesBeforeItsFirstCommit, FaultKind.MEMBERS, FaultKind.ISOLATE_LEADER),

  /** Keeps using a configuration that was truncated (§6). */
  KEEPS_A_TRUNCATED_CONFIGURATION(
      MembershipBugs::keepsATruncatedConfiguration, FaultKind.MEMBERS, FaultKind.ISOLATE_LEADER),

  /** Labels its snapshot with the commit index instead of the applied index (etcd#13766). */
  NAMES_SNAPSHOTS_BY_THE_COMMIT_INDEX(SnapshotBugs::namesSnapshotsByTheCommitIndex),

  /** Acknowledges an installed snapshot before the compaction is durable (§7). */
  ACKNOWLEDGES_A_SNAPSHOT_BEFORE_ITS_DISK(SnapshotBugs::acknowledgesASnapshotBeforeItsDisk),

  /** Treats a compacted entry as a conflict (openraft#511). */
  TREATS_COMPACTED_AS_CONFLICT(SnapshotBugs::treatsCompactedAsConflict),

  /** Takes a snapshot while it installs another (lerna#111). */
  TAKES_A_SNAPSHOT_WHILE_INSTALLING(SnapshotBugs::takesASnapshotWhileInstalling),

  /** Takes no snapshot while a follower receives one, even if that one never finishes. */
  WAITS_FOR_EVERY_TRANSFER(SnapshotBugs::waitsForEveryTransfer, FaultKind.DISK_FULL),

  /** Takes no new snapshot when the file of its latest is damaged. Safe, but not live. */
  KEEPS_A_DAMAGED_SNAPSHOT(SnapshotBugs::keepsADamagedSnapshot, FaultKind.DAMAGE_SNAPSHOT),
  /** Snapshots lack the last request of each client (thesis §6.3). */
  FORGETS_REQUESTS_IN_SNAPSHOTS(Mutant::unchanged);

  private interface Bug {
    List<Output> step(MutantState memory, RaftCore.ClockReading now, Input input);
  }

  @SuppressWarnings("ImmutableEnumChecker") // every bug is a method without state
  private final Bug bug;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<FaultKind> frequentFaults;

  /**
   * @param frequentFaults faults that are needed to find a rare bug
   */
  Mutant(Bug bug, FaultKind... frequentFaults) {
    this.bug = bug;
    this.frequentFaults = List.of(frequentFaults);
  }

  /** Makes the faults frequent that are needed to find the bug, and leaves out most others. */
  SimulationParameters withFrequentFaults(SimulationParameters drawn) {
    SimulationParameters more = frequentFaults.isEmpty() ? drawn : drawn.withBasicFaults();
    for (FaultKind kind : frequentFaults) {
      more = more.withMore(kind);
    }
    return more;
  }

  boolean needsAnEmptiedFounder() {
    return this == FORGETS_FIRST_DISKS || this == ELECTS_AN_EMPTIED_FOUNDER;
  }

  private static List<Output> unchanged(
      MutantState memory, RaftCore.ClockReading now, Input input) {
    return memory.core.step(now, input);
  }

  String option() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static Optional<Mutant> of(String option) {
    return Arrays.stream(values()).filter(mutant -> mutant.option().equals(option)).findFirst();
  }

  /** What the node recovers from its disk. */
  RecoveredState recovered(RecoveredState found) {
    boolean ignoresDamage =
        this == VOTES_WITH_A_DAMAGED_LOG
            || (this == TAKES_DAMAGE_FOR_A_TORN_TAIL && lacksOneEntry(found));
    return new RecoveredState(
        this == FORGETS_ITS_VOTE
            ? new RecoveredState.HardState(found.hardState().term(), Optional.empty())
            : found.hardState(),
        found.snapshot(),
        found.entries(),
        ignoresDamage ? OptionalLong.empty() : found.damagedUntil(),
        this == NEVER_VOTES_WITH_A_DAMAGED_LOG ? 0 : found.damagedTerm(),
        found.behindDamage(),
        found.commitIndex());
  }

  private static boolean lacksOneEntry(RecoveredState found) {
    return !found.entries().isEmpty()
        && found.damagedUntil().orElse(0) == found.entries().getLast().index() + 1;
  }

  SimulatedNode.Engine wrap(RaftCore core, RaftSettings settings) {
    if (this == NONE) {
      return SimulatedNode.Engine.of(core);
    }
    MutantState memory = new MutantState(core, settings);
    return new SimulatedNode.Engine() {
      @Override
      public List<Output> step(RaftCore.ClockReading now, Input input) {
        return bug.step(memory, now, input);
      }

      @Override
      public RaftCore core() {
        return core;
      }
    };
  }

  /** What a mutant remembers during one run of a node. */
  static final class MutantState {
    final RaftCore core;
    final RaftSettings settings;
    private final Map<NodeId, Long> matches = new HashMap<>();
    private long term;

    /** The latest read round that was sent. */
    long round;

    /** The latest term in which each member has reported its clock. */
    final Map<NodeId, Long> clockTerms = new HashMap<>();

    boolean isDiskFull;
    long campaignTerm;
    long campaignMs;
    boolean reportedRepair;

    /** The id of the last request for the end of the leader's log. */
    long requestId;

    /** The latest configuration that was written. */
    LogEntry configuration;

    /** The last applied index. */
    long applied;

    MutantState(RaftCore core, RaftSettings settings) {
      this.core = core;
      this.settings = settings;
    }

    void remember(Input input) {
      if (core.status().term() != term) {
        term = core.status().term();
        matches.clear();
      }
      if (input
              instanceof
              Input.Received(
                  NodeId from,
                  DataDirectoryId directory,
                  Message.AppendSucceeded response)
          && response.term() == term) {
        matches.merge(from, response.matchIndex(), Math::max);
      }
    }

    /** The last index on a majority of the first configuration. */
    long reached() {
      return reached(settings.voters(), settings.voters().size());
    }

    /** The last index on a majority of {@code voters} among these nodes. */
    long reached(Set<NodeId> counted, int voters) {
      long[] all = new long[counted.size()];
      int i = 0;
      for (NodeId node : counted) {
        all[i++] =
            node.equals(settings.self())
                ? RaftInternals.durableIndex(core)
                : matches.getOrDefault(node, 0L);
      }
      Arrays.sort(all);
      int quorum = voters / 2 + 1;
      return all.length < quorum ? 0 : all[all.length - quorum];
    }

    boolean hasCommittedInTerm() {
      return RaftInternals.term(core, core.status().commitIndex()) == core.status().term();
    }
  }
}
