package dev.usher.booking.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.audit.BookingInvariantChecker.Difference;
import dev.usher.seats.gate.ScanTable;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.KeptScan;
import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.LedgerRecord.Type;
import dev.usher.seats.proto.LedgerScanNote;
import dev.usher.seats.proto.TicketRedemption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScanInvariantCheckerTest {
  private static final BookingRecord OUTSIDE =
      BookingRecord.newBuilder().setEventId("e").setBookingId("b").build();
  private static final BookingRecord INSIDE =
      OUTSIDE.toBuilder()
          .addRedemptions(TicketRedemption.newBuilder().setSeatId("a-1").setRevision(7))
          .build();
  private static final LedgerRecord SCANNED = record(Type.TYPE_REDEMPTION, "s1");
  private static final LedgerRecord UNDONE = record(Type.TYPE_REDEMPTION_UNDONE, "");
  private static final LedgerRecord CONFLICT = record(Type.TYPE_SCAN_CONFLICT, "s2");

  private static LedgerRecord record(Type type, String scanId) {
    return LedgerRecord.newBuilder()
        .setNumber(3)
        .setType(type)
        .setRevision(7)
        .addLines(LedgerLine.newBuilder().setSeatId("a-1"))
        .setScan(LedgerScanNote.newBuilder().setScanId(scanId).setUndoneRevision(7))
        .build();
  }

  private static List<String> problems(BookingRecord booking, LedgerRecord... records) {
    return ScanInvariantChecker.check(booking, List.of(records)).stream()
        .map(Difference::description)
        .toList();
  }

  private static List<String> listing(List<KeptScan> listed, long timeMs, LedgerRecord record) {
    var found = new ArrayList<String>();
    var checker = new ScanInvariantChecker(listed, timeMs, each -> found.add(each.description()));
    checker.add(record);
    checker.end();
    return found;
  }

  @Test
  void aScanIsTheRedemptionUnlessItWasUndone() {
    assertThat(problems(INSIDE, SCANNED, CONFLICT)).isEmpty();
    assertThat(problems(OUTSIDE, SCANNED, UNDONE)).isEmpty();
    assertThat(problems(OUTSIDE, SCANNED)).containsExactly("scanned, but not redeemed: seat a-1");
    assertThat(problems(INSIDE, SCANNED, UNDONE))
        .containsExactly("undone, but still redeemed: seat a-1");
  }

  @Test
  void aScanThatIsBothRedemptionAndConflictBreaksG21() {
    assertThat(problems(INSIDE, SCANNED, record(Type.TYPE_SCAN_CONFLICT, "s1")))
        .containsExactly("scan s1 has ended twice");
  }

  @Test
  void theListHasExactlyTheRecentConflictsOfTheLedger() {
    var listed = List.of(KeptScan.newBuilder().setRecordNumber(3).build());

    assertThat(listing(listed, 0, CONFLICT)).isEmpty();
    assertThat(listing(List.of(), ScanTable.RETENTION.toMillis(), CONFLICT)).isEmpty();
    assertThat(listing(List.of(), 0, CONFLICT)).containsExactly("conflict 3 is not listed");
    assertThat(listing(listed, 0, SCANNED)).containsExactly("conflict 3 has no record");
  }
}
