package dev.usher.replica.statemachine;

import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.Proposal;
import java.util.Iterator;
import java.util.OptionalLong;

/**
 * A deterministic state machine: the same calls in the same order give the same results and the
 * same state on every node. So results must not depend on clocks, random numbers, external files or
 * the iteration order of hash tables. All calls come from one thread.
 *
 * @param <V> the view that reads get
 */
public interface StateMachine<V> {
  /** Twice the largest command, so that a piece can hold one and more. */
  int MAX_PIECE_BYTES = 2 * Proposal.MAX_COMMAND_BYTES;

  /**
   * Applies one command. {@link #advance} was called with the same index and time just before.
   *
   * @return the result, in the state machine's own encoding. Invalid commands get a result, too
   * @throws UnknownFieldCheck.NewerVersionException if a newer version wrote the command: a
   *     rejection here would be a success there
   */
  Bytes apply(long index, long timeMs, Bytes command);

  /**
   * Whether this result of {@link #apply} refuses the command without a change of the state. It is
   * not kept for repeated requests: they are decided again.
   */
  boolean isRefusal(Bytes result);

  /**
   * The group's version was raised at this position of the log, or the state was restored from a
   * snapshot of that version. Before the first call it is {@link ClusterVersion#V1}. Anything that
   * older releases would decide differently must take effect only from a later version on.
   */
  default void clusterVersion(int version) {}

  /** Whether every result is kept for repeated requests: refusals too, and without a limit. */
  default boolean keepsAllResults() {
    return false;
  }

  /** Advances log time, which never goes back: expires everything due at {@code timeMs}. */
  void advance(long index, long timeMs);

  /** The next log time at which {@link #advance} would change the state. */
  OptionalLong nextDeadlineMs();

  /**
   * The state as it is now, in pieces of at most {@link #MAX_PIECE_BYTES}. Equal states give equal
   * pieces. Another thread iterates while entries are applied here, so this call copies references
   * and the iterator encodes them. It may fail after a {@link #restore}.
   */
  Iterator<Bytes> snapshot();

  /**
   * Restores the state from a {@link #snapshot}. If it throws, the state is undefined.
   *
   * @throws IllegalArgumentException if the pieces are not those of this state machine
   * @throws UnknownFieldCheck.NewerVersionException if a newer version wrote them
   */
  void restore(Iterator<Bytes> pieces);

  /** SHA-256 of the replicated state, equal on all replicas that applied the same entries. */
  Bytes digest();

  /** A live view, for the thread that calls {@link #apply} only. */
  V view();
}
