package dev.usher.replica.statemachine;

import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.Replica;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A replica that keeps proposals back on demand, while later ones are applied. */
public final class HeldReplica<V> implements ForwardingReplica<V> {
  private record Held(Proposal proposal, CompletableFuture<ProposalOutcome> outcome) {}

  private final LocalReplica<V> log;
  private final Queue<Held> held = new ArrayDeque<>();
  private boolean isNextHeld;

  public HeldReplica(LocalReplica<V> log) {
    this.log = log;
  }

  /** The next proposal is not applied before {@link #release}. */
  public synchronized void holdNext() {
    isNextHeld = true;
  }

  public synchronized int heldCount() {
    return held.size();
  }

  public void release() {
    for (var next = poll(); next.isPresent(); next = poll()) {
      var proposal = next.get();
      log.propose(proposal.proposal(), Duration.ZERO).thenAccept(proposal.outcome()::complete);
    }
  }

  private synchronized Optional<Held> poll() {
    return Optional.ofNullable(held.poll());
  }

  @Override
  public CompletionStage<ProposalOutcome> propose(Proposal proposal, Duration timeout) {
    synchronized (this) {
      if (isNextHeld) {
        isNextHeld = false;
        var waiting = new Held(proposal, new CompletableFuture<>());
        held.add(waiting);
        return waiting.outcome();
      }
    }
    return log.propose(proposal, timeout);
  }

  @Override
  public Replica<V> origin() {
    return log;
  }
}
