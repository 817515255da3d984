package dev.usher.directory.till;

import dev.usher.directory.proto.ShiftRecord;
import java.util.List;
import java.util.Optional;

/** Read access to a {@link ShiftTable}. Use it only inside a query of a {@code Replica}. */
public interface ShiftView {
  Optional<ShiftRecord> find(String tillId, long number);

  /** The shift that a {@code StartShift} has opened. */
  Optional<ShiftRecord> openedBy(String tillId, String requestId);

  /** Newest first. */
  List<ShiftRecord> ofTill(String tillId);

  /** The newest shift of every till, by till. */
  List<ShiftRecord> newest();

  /** By till and number. */
  List<ShiftRecord> all();
}
