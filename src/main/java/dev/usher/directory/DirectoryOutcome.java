package dev.usher.directory;

import dev.usher.directory.proto.DirectoryRefusal;
import dev.usher.replica.ProposalOutcome;

/** The outcome of a directory command. */
public sealed interface DirectoryOutcome {
  /**
   * @param revision log index of the command
   */
  record Applied(long revision) implements DirectoryOutcome {}

  /** The state machine refused the command. Proposing it again gives the same result. */
  record Refused(long revision, DirectoryRefusal refusal) implements DirectoryOutcome {}

  /** The command is not in the log and never will be. */
  record Rejected(ProposalOutcome.Reason reason) implements DirectoryOutcome {}

  /** The command may or may not be applied. Propose it again with the same request key. */
  record Unknown() implements DirectoryOutcome {}
}
