package dev.usher.seats.state;

import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.raft.LogEntry;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.engine.GroupSpec;
import dev.usher.replica.engine.StateMachineActor;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.storage.ScratchFile;
import java.util.Iterator;

/**
 * The actor that applies the log of one seat group on this node. Applies each committed entry to
 * the {@link SeatGroupState} and publishes its changes to the seat watches of this node, before
 * reads see the entry and its proposer is answered.
 */
public final class SeatStateMachine extends StateMachineActor<SeatGroupView> {
  private static final String GROUP_PREFIX = "seats-";

  private final SeatGroupState model;

  private SeatStateMachine(Setup<SeatGroupView> setup) {
    super(setup);
    this.model = (SeatGroupState) setup.host().stateMachine();
  }

  /**
   * The group {@code seats-<number>}.
   *
   * @param files for its archived bookings and its ledger
   */
  public static GroupSpec<SeatGroupView> group(int number, ScratchFile.Factory files) {
    return new GroupSpec<>(
        new GroupId(GROUP_PREFIX + number),
        () -> new SeatGroupState(number, files),
        SeatStateMachine::new);
  }

  /** The number of a seat group. */
  public static int numberOf(GroupId group) {
    return Integer.parseInt(group.value().substring(GROUP_PREFIX.length()));
  }

  @Override
  protected ProposalOutcome applyEntry(LogEntry entry) {
    var outcome = super.applyEntry(entry);
    model.publishChanges();
    return outcome;
  }

  @Override
  protected void restore(Iterator<Bytes> snapshot) {
    super.restore(snapshot);
    model.publishChanges();
  }
}
