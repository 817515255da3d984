package dev.usher.booking.exchange;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.CommandKinds;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.Replica;
import dev.usher.replica.statemachine.ForwardingReplica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The network between a node and seat groups that answer at once. The test delivers proposals. */
public final class HeldProposals {
  private record Held(
      Proposal proposal,
      Supplier<CompletionStage<ProposalOutcome>> send,
      CompletableFuture<ProposalOutcome> answer) {}

  public final SeatGroups seats;
  private final List<Held> held = new ArrayList<>();

  public HeldProposals(SeatGroups groups) {
    seats =
        new SeatGroups(groups.all().stream().<Replica<SeatGroupView>>map(Holding::new).toList());
  }

  public int size() {
    return held.size();
  }

  /** Of the held proposals, oldest first, as {@link CommandKinds} names them. */
  public List<String> kinds() {
    return held.stream().map(each -> CommandKinds.kindOf(commandOf(each.proposal()))).toList();
  }

  private static SeatCommand commandOf(Proposal proposal) {
    try {
      return SeatCommand.parseFrom(proposal.command().unsafeArray());
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  /** Its sender gets the outcome, and may make its next proposal. */
  public void deliver(int position) {
    var next = held.remove(position);
    next.send().get().thenAccept(next.answer()::complete);
  }

  public void deliverAll() {
    while (!held.isEmpty()) {
      deliver(0);
    }
  }

  /** Its sender does not learn whether it was applied. */
  public void leaveUnanswered(int position, boolean isApplied) {
    var next = held.remove(position);
    if (isApplied) {
      next.send().get().toCompletableFuture().join();
    }
    next.answer().complete(new ProposalOutcome.Unknown());
  }

  private final class Holding implements ForwardingReplica<SeatGroupView> {
    private final Replica<SeatGroupView> log;

    Holding(Replica<SeatGroupView> log) {
      this.log = log;
    }

    @Override
    public CompletionStage<ProposalOutcome> propose(Proposal proposal, Duration timeout) {
      var answer = new CompletableFuture<ProposalOutcome>();
      held.add(new Held(proposal, () -> log.propose(proposal, timeout), answer));
      return answer;
    }

    @Override
    public Replica<SeatGroupView> origin() {
      return log;
    }
  }
}
