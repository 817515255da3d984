package dev.usher.sim;

import dev.usher.raft.Bytes;
import dev.usher.raft.LogEntry;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The replicated state machine of the simulator: one register per seat, and the last request of
 * each client, so that a repeated request takes effect once (thesis §6.3). Every write holds the
 * seat until a deadline, which log time decides. {@code chain} is a hash of everything applied, to
 * compare nodes.
 */
final class RegisterStateMachine {
  static final int SEATS = 4;
  static final int CLIENTS = 8;
  static final int SWAP_BYTES = 40;

  /** The size of an entry with a swap, as {@code SnapshotSettings} counts it. */
  static final int ENTRY_BYTES = SWAP_BYTES + 64;

  private static final long HOLD_MS = 300;
  private static final long NEVER = Long.MAX_VALUE;

  /** The result of a request that is older than the client's last one. */
  static final long STALE = -1;

  /** Writes {@code value} to {@code seat} and returns the old value. */
  record Swap(long attempt, int client, long sequence, int seat, long value) {
    Bytes encode() {
      return Bytes.wrap(
          ByteBuffer.allocate(SWAP_BYTES)
              .putLong(attempt)
              .putLong(client)
              .putLong(sequence)
              .putLong(seat)
              .putLong(value)
              .array());
    }

    static Swap decode(LogEntry entry) {
      ByteBuffer in = ByteBuffer.wrap(entry.payload().unsafeArray());
      return new Swap(
          in.getLong(), (int) in.getLong(), in.getLong(), (int) in.getLong(), in.getLong());
    }
  }

  /** A command that only advances log time. */
  static Bytes timeAdvance(long id) {
    return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(id).array());
  }

  /** The id at the beginning of every command. */
  static long idOf(LogEntry entry) {
    return ByteBuffer.wrap(entry.payload().unsafeArray()).getLong();
  }

  long index;
  long chain = 1;
  final long[] seats = new long[SEATS];
  private final long[] heldUntilMs = new long[SEATS];
  private final long[] sequences = new long[CLIENTS];
  private final long[] results = new long[CLIENTS];

  RegisterStateMachine() {
    Arrays.fill(heldUntilMs, NEVER);
  }

  long apply(LogEntry entry, boolean deduplicates) {
    index = entry.index();
    chain = (chain ^ (entry.term() * 31 + entry.index())) * 0x9E3779B97F4A7C15L;
    for (int seat = 0; seat < SEATS; seat++) {
      if (heldUntilMs[seat] <= entry.timeMs()) {
        heldUntilMs[seat] = NEVER;
        chain++;
      }
    }
    if (entry.kind() != LogEntry.Kind.COMMAND || entry.payload().size() == Long.BYTES) {
      return 0;
    }
    Swap swap = Swap.decode(entry);
    int client = swap.client();
    if (deduplicates && swap.sequence() <= sequences[client]) {
      return swap.sequence() == sequences[client] ? results[client] : STALE;
    }
    long before = seats[swap.seat()];
    seats[swap.seat()] = swap.value();
    heldUntilMs[swap.seat()] = entry.timeMs() + HOLD_MS;
    sequences[client] = swap.sequence();
    results[client] = before;
    chain = (chain ^ swap.attempt()) * 0xBF58476D1CE4E5B9L;
    return before;
  }

  /** When the next hold ends, in log time. */
  long nextDeadlineMs() {
    long next = NEVER;
    for (long deadline : heldUntilMs) {
      next = Math.min(next, deadline);
    }
    return next;
  }

  boolean isHeld() {
    return nextDeadlineMs() != NEVER;
  }

  /** The same state always gives the same file, of up to some thousand bytes. */
  byte[] encode() {
    int padding = (int) Math.floorMod(chain, 3000L);
    ByteBuffer out = ByteBuffer.allocate(16 + 8 * (2 * SEATS + 2 * CLIENTS) + padding);
    out.putLong(index).putLong(chain);
    for (long[] part : new long[][] {seats, heldUntilMs, sequences, results}) {
      for (long value : part) {
        out.putLong(value);
      }
    }
    while (out.hasRemaining()) {
      out.put((byte) (out.position() * 31L + index));
    }
    return out.array();
  }

  /**
   * @param deduplicates false for a mutant that forgets the last requests
   */
  static RegisterStateMachine decode(byte[] file, boolean deduplicates) {
    ByteBuffer in = ByteBuffer.wrap(file);
    RegisterStateMachine machine = new RegisterStateMachine();
    machine.index = in.getLong();
    machine.chain = in.getLong();
    for (long[] part :
        new long[][] {machine.seats, machine.heldUntilMs, machine.sequences, machine.results}) {
      for (int i = 0; i < part.length; i++) {
        part[i] = in.getLong();
      }
    }
    if (!deduplicates) {
      Arrays.fill(machine.sequences, 0);
    }
    return machine;
  }

  static int checksum(byte[] file) {
    CRC32C crc = new CRC32C();
    crc.update(file);
    return (int) crc.getValue();
  }
}
