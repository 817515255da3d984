package dev.usher.directory;

import dev.usher.directory.proto.DirectoryRefusal;
import dev.usher.replica.ProposalOutcome;

/** The outcome of a directory command. */
public sealed interface AccountDirectoryOutcome {
  /**
   * @param revision log index of the command
   */
  record Applied(long revision) implements AccountDirectoryOutcome {}

  /** The state machine refused the command. Proposing it again gives the same result. */
  record Refused(long revision, DirectoryRefusal refusal) implements AccountDirectoryOutcome {}

  /** The command is not in the log and never will be. */
  record Rejected(ProposalOutcome.Reason reason) implements AccountDirectoryOutcome {}

  /** The command may or may not be applied. Propose it again with the same request key. */
  record Unknown() implements AccountDirectoryOutcome {}
}
