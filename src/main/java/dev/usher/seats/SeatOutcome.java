package dev.usher.seats;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.raft.Bytes;
import dev.usher.replica.ProposalOutcome;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;

/** The outcome of a seat command. */
public sealed interface SeatOutcome {
  /**
   * @param revision log index of the command
   */
  record Applied(long revision, Done done) implements SeatOutcome {}

  /** The state machine refused the command. Proposing it again gives the same result. */
  record Refused(long revision, Refusal refusal) implements SeatOutcome {}

  /** The command is not in the log and never will be. */
  record Rejected(ProposalOutcome.Reason reason) implements SeatOutcome {}

  /** The command may or may not be applied. Propose it again with the same request key. */
  record Unknown() implements SeatOutcome {}

  /** Parses the state machine's result for an entry. */
  static SeatResult parse(Bytes result) {
    try {
      return SeatResult.parseFrom(result.unsafeArray());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("unreadable result of a seat command", e);
    }
  }
}
