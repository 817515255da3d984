package dev.usher.seats;

import dev.usher.seats.proto.KeptScan;
import java.util.List;

/** Read access to a {@code ScanTable}. Use it only inside a query of a {@code Replica}. */
public interface ScanView {
  /** In no particular order. */
  List<KeptScan> conflicts(String eventId);

  /** Of all events, in no particular order. */
  List<KeptScan> conflicts();

  /** Listed and unlisted ones. */
  int conflictCount(String eventId);

  /** Conflicts that came while the list was full. One that was uploaded twice counts twice. */
  int unlistedCount(String eventId);

  /** Whether the event can list no further conflict or undone scan. */
  boolean isFull(String eventId);
}
