package dev.usher.directory.room;

import dev.usher.directory.draw.Lots;
import dev.usher.directory.proto.RoomAdmission;
import dev.usher.directory.proto.RoomRecord;
import dev.usher.directory.proto.RoomTerms;
import java.util.HexFormat;

/**
 * A room at one revision, without its entries.
 *
 * @param row has the room's private key, so it must not be logged
 */
public record RoomStatus(RoomRecord row, int entryCount) {
  public String id() {
    return terms().getRoomId();
  }

  public RoomTerms terms() {
    return row.getTerms();
  }

  public boolean hasBeacon() {
    return terms().getRound() > 0;
  }

  public boolean isSealed() {
    return !row.getListHash().isEmpty();
  }

  public boolean isDrawn() {
    return !row.getRandomness().isEmpty();
  }

  public boolean hasEnded() {
    return row.getEnded();
  }

  public boolean isLate(int number) {
    return isSealed() && number > row.getSealedCount();
  }

  /** Only after the draw. */
  public Lots lots() {
    return new Lots(HexFormat.of().formatHex(row.getRandomness().toByteArray()), id());
  }

  /** The newest admission; its count is 0 before the first. */
  public RoomAdmission admitted() {
    return row.getAdmissionsCount() == 0 ? row.getOver() : row.getAdmissionsList().getLast();
  }

  @Override
  public String toString() {
    return "RoomStatus[" + id() + "]";
  }
}
