package dev.usher.journal;

import dev.usher.directory.AccountDirectoryState;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.Replica;
import dev.usher.replica.statemachine.LocalReplica;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A replica on a node that lags behind until the next linearizable read. */
final class LaggingDirectoryReplica implements Replica<AccountDirectoryView> {
  private final LocalReplica<AccountDirectoryView> log;
  private volatile LocalReplica<AccountDirectoryView> local;

  LaggingDirectoryReplica(LocalReplica<AccountDirectoryView> log) {
    this.log = log;
    this.local = log;
  }

  /** Later writes do not reach the local replica. */
  void startLagging() {
    local = log.copy(new AccountDirectoryState());
  }

  @Override
  public CompletionStage<ProposalOutcome> propose(Proposal proposal, Duration timeout) {
    return log.propose(proposal, timeout);
  }

  @Override
  public <R> CompletionStage<R> read(Function<AccountDirectoryView, R> query, Duration timeout) {
    local = log;
    return log.read(query, timeout);
  }

  @Override
  public <R> CompletionStage<R> readStale(Function<AccountDirectoryView, R> query) {
    return local.readStale(query);
  }

  @Override
  public GroupId group() {
    return log.group();
  }

  @Override
  public int clusterVersion() {
    return ClusterVersion.NEWEST;
  }

  @Override
  public boolean isLeader() {
    return false;
  }

  @Override
  public Optional<NodeId> leader() {
    return log.leader();
  }
}
