package dev.usher.seats.ledger;

import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.ReceiptNumber;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Read access to a {@link Ledger}. Use it only inside a query of a {@code Replica}. */
public interface LedgerView {
  /** Returns the number of the last record; 0 while there is none. */
  long lastNumber();

  /** Returns the number of an event's last record; 0 while it has none. */
  long lastNumberOf(String eventId);

  /**
   * Returns the last receipt's series and number. The number is 0 while the current series has no
   * receipt.
   */
  ReceiptNumber lastReceipt();

  /**
   * The records with numbers in a closed range, as far as they exist now. The stream reads the disk
   * lazily, and any one thread may use it after the query. It throws {@link
   * java.io.UncheckedIOException} if the replica installs a snapshot meanwhile.
   */
  Stream<LedgerRecord> range(long firstNumber, long lastNumber);

  /** Number of the first record at or after a log time; one above the last if there is none. */
  long firstNumberAt(long timeMs);

  /** Returns the records of one booking, oldest first. */
  List<LedgerRecord> ofBooking(String eventId, String bookingId);

  /**
   * Returns the cash that was entered for a shift after its close, in minor units. It is negative
   * if corrections have taken cash away.
   */
  long lateCashOf(String tillId, long shiftNumber);

  /** The record of a receipt or credit note. */
  Optional<LedgerRecord> findReceipt(ReceiptNumber receipt);
}
