package dev.usher.backup;

import dev.usher.raft.Bytes;
import dev.usher.raft.log.SnapshotWriter;
import dev.usher.replica.ClusterFeature;
import dev.usher.replica.proto.SnapshotHeader;
import dev.usher.replica.statemachine.SnapshotContent;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.proto.SeatSnapshotPiece;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;

/**
 * Copies a seat group's snapshot with a new series of receipts. The old cluster may have given
 * numbers after the backup, which must not be given again. Each node is restored on its own, so the
 * series follows from the backup and the new cluster's name.
 */
final class NewReceiptSeries {
  private static final int SUFFIX_BYTES = 2;

  private NewReceiptSeries() {}

  /**
   * @param group the number of the seat group
   */
  static void copy(InputStream content, SnapshotWriter writer, int group, String clusterName)
      throws IOException {
    var pieces = SnapshotContent.readPieces(content);
    var last = pieces.next();
    var header = SnapshotHeader.parseFrom(last.unsafeArray());
    while (pieces.hasNext()) {
      writer.write(SnapshotContent.lengthPrefixed(last));
      last = pieces.next();
    }
    // The end of the ledger is the last piece, unless the ledger is unused.
    var end = SeatSnapshotPiece.parseFrom(last.unsafeArray()).toBuilder();
    if (!end.hasLedgerEnd()) {
      writer.write(SnapshotContent.lengthPrefixed(last));
    }
    if (ClusterFeature.LEDGER.isOn(header.getClusterVersion())) {
      var receipt = end.getLedgerEndBuilder().getLastReceiptBuilder();
      var digest =
          new StateDigest()
              .add(clusterName)
              .add(header.getAppliedIndex())
              .add(receipt.getSeries())
              .finish();
      var suffix = HexFormat.of().withUpperCase().formatHex(digest.unsafeArray(), 0, SUFFIX_BYTES);
      receipt.setSeries(ReceiptNumbers.firstSeries(group) + "R" + suffix).setNumber(0);
      writer.write(SnapshotContent.lengthPrefixed(Bytes.wrap(end.build().toByteArray())));
    }
  }
}
