package dev.usher.replica.engine;

import dev.usher.raft.MembershipChange;
import dev.usher.raft.Output;
import dev.usher.replica.TransferResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Reads, membership changes and transfers that wait for the core. Each gets one reply. */
final class PendingRequests {
  private static final int MAX_TRANSFERS = 16;
  private static final int MAX_CHANGES = 16;

  private final Map<Long, RaftActor.Read> reads = new HashMap<>();
  private final Map<Long, Consumer<MembershipChange.Outcome>> changes = new HashMap<>();
  private final List<Consumer<TransferResult>> transfers = new ArrayList<>();

  void addRead(long id, RaftActor.Read read) {
    reads.put(id, read);
  }

  void completeRead(Output.ReadReady ready) {
    RaftActor.Read read = reads.remove(ready.readId());
    if (read != null) {
      read.ready().accept(ready.index());
    }
  }

  void rejectRead(Output.ReadRejected rejected) {
    RaftActor.Read read = reads.remove(rejected.readId());
    if (read != null) {
      read.rejected().run();
    }
  }

  /** At the limit replies BUSY and returns false. */
  boolean addChange(long id, Consumer<MembershipChange.Outcome> reply) {
    if (changes.size() >= MAX_CHANGES) {
      reply.accept(MembershipChange.Outcome.BUSY);
      return false;
    }
    changes.put(id, reply);
    return true;
  }

  void completeChange(Output.MembershipChangeResult result) {
    Consumer<MembershipChange.Outcome> reply = changes.remove(result.changeId());
    if (reply != null) {
      reply.accept(result.outcome());
    }
  }

  /** At the limit replies ABORTED and returns false. */
  boolean addTransfer(Consumer<TransferResult> reply) {
    if (transfers.size() >= MAX_TRANSFERS) {
      reply.accept(TransferResult.ABORTED);
      return false;
    }
    transfers.add(reply);
    return true;
  }

  void completeTransfers(TransferResult result) {
    transfers.forEach(reply -> reply.accept(result));
    transfers.clear();
  }
}
