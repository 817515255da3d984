package dev.usher.booking;

import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.Replica;
import dev.usher.replica.statemachine.ForwardingReplica;
import dev.usher.replica.statemachine.LocalReplica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.SeatCommand.CommandCase;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A replica that loses proposals or their outcomes on demand. */
final class LossyReplica implements ForwardingReplica<SeatGroupView> {
  enum ReplicaFault {
    APPLIED_BUT_UNANSWERED,
    LOST,
    NO_LEADER
  }

  private record Planned(CommandCase command, ReplicaFault fault) {}

  private final LocalReplica<SeatGroupView> log;
  private final Deque<Planned> faults = new ArrayDeque<>();

  LossyReplica(LocalReplica<SeatGroupView> log) {
    this.log = log;
  }

  /** Makes the next proposals of this command fail. */
  synchronized void failNext(CommandCase command, ReplicaFault... next) {
    for (var fault : next) {
      faults.add(new Planned(command, fault));
    }
  }

  private synchronized Optional<ReplicaFault> poll(Proposal proposal) {
    var head = faults.peek();
    return head != null && BookingFixture.commandOf(proposal.command()) == head.command()
        ? Optional.of(faults.remove().fault())
        : Optional.empty();
  }

  @Override
  public CompletionStage<ProposalOutcome> propose(Proposal proposal, Duration timeout) {
    var fault = poll(proposal);
    if (fault.isEmpty()) {
      return log.propose(proposal, timeout);
    }
    return switch (fault.get()) {
      case APPLIED_BUT_UNANSWERED ->
          log.propose(proposal, timeout).thenApply(done -> new ProposalOutcome.Unknown());
      case LOST -> CompletableFuture.completedFuture(new ProposalOutcome.Unknown());
      case NO_LEADER ->
          CompletableFuture.completedFuture(
              new ProposalOutcome.Rejected(ProposalOutcome.Reason.NO_LEADER));
    };
  }

  @Override
  public Replica<SeatGroupView> origin() {
    return log;
  }
}
