package dev.usher.raft;

/**
 * The condition of a node's machine, reported with its responses and its requests as the leader.
 *
 * @param wallMs its wall clock, milliseconds since 1970; 0 if unknown
 * @param isDiskFull it takes no new entries, and should not lead while another node can
 * @param isBehind it takes no new entries until its state machine has applied more committed
 *     entries, or until a snapshot has compacted its log
 * @param logTimeMs log time as far as it knows it; 0 if unknown
 */
public record NodeCondition(long wallMs, boolean isDiskFull, boolean isBehind, long logTimeMs) {
  /** The condition of a node that has not reported one. */
  public static final NodeCondition UNKNOWN = new NodeCondition(0, false);

  /** The condition of a node whose state machine keeps up, without log time. */
  public NodeCondition(long wallMs, boolean isDiskFull) {
    this(wallMs, isDiskFull, false, 0);
  }

  public boolean takesEntries() {
    return !isDiskFull && !isBehind;
  }
}
