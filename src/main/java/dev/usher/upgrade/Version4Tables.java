package dev.usher.upgrade;

import com.google.protobuf.Message;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.HoldState;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.proto.TableRows;
import dev.usher.seats.proto.UnusedHoldsState;
import dev.usher.seats.proto.VenueState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The tables of venues and holds as 93086102 writes and digests them, which a group does too below
 * cluster version 5. Venues are in the order of their ids, other rows in that of their deadlines.
 */
public record Version4Tables(
    List<VenueState> venues,
    List<HoldRecord> live,
    List<HoldRecord> ended,
    List<UnusedHoldsState> unused) {
  private static final String VENUES = "venues";
  private static final String LIVE = "holds";
  private static final String ENDED = "ended_holds";
  private static final String UNUSED = "unused_holds";

  /** The declared tables that this format stands for. */
  public static final Set<String> TABLES = Set.of(VENUES, LIVE, ENDED, UNUSED);

  private static final long ENDED_RETENTION_MS = Duration.ofHours(24).toMillis();

  /** Today's form of a piece with {@code venue}, {@code hold} or {@code unused_holds}. */
  public static TableRows upgrade(SeatSnapshotPiece piece) {
    if (piece.hasVenue()) {
      return rows(VENUES, piece.getVenue());
    }
    return piece.hasHold()
        ? rows(piece.getHold().getExpired() ? ENDED : LIVE, piece.getHold().getHold())
        : rows(UNUSED, piece.getUnusedHolds());
  }

  private static TableRows rows(String table, Message row) {
    return TableRows.newBuilder().setTable(table).addRows(row.toByteString()).build();
  }

  public Stream<SeatSnapshotPiece> venuePieces() {
    return venues.stream().map(venue -> SeatSnapshotPiece.newBuilder().setVenue(venue).build());
  }

  public Stream<SeatSnapshotPiece> holdPieces() {
    return Stream.concat(
        Stream.concat(pieces(live, false), pieces(ended, true)),
        unused.stream().map(use -> SeatSnapshotPiece.newBuilder().setUnusedHolds(use).build()));
  }

  private static Stream<SeatSnapshotPiece> pieces(List<HoldRecord> holds, boolean expired) {
    return holds.stream()
        .map(hold -> HoldState.newBuilder().setHold(hold).setExpired(expired))
        .map(state -> SeatSnapshotPiece.newBuilder().setHold(state).build());
  }

  public void digestVenues(StateDigest digest) {
    digest.add(venues.size());
    venues.forEach(row -> digest.add(row.getVenue()).add(row.getRevision()));
  }

  public void digestHolds(StateDigest digest) {
    digest.add(live.size());
    live.forEach(hold -> digest.add(hold.getExpireTimeMillis()).add(hold));
    digest.add(ended.size());
    ended.forEach(hold -> digest.add(hold.getExpireTimeMillis() + ENDED_RETENTION_MS).add(hold));
    for (var use : unused) {
      digest.add(use.getForgetTimeMillis()).add(use.getEventId()).add(use.getUserId());
      digest.add(use.getSeatMillis());
    }
  }
}
