package dev.usher.seats.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.seats.proto.LedgerEvent;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.storage.ScratchFile;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;

class LedgerTest {
  private static final int COUNT = 3 * Ledger.MAX_BLOCK_RECORDS + 5;

  private final Ledger ledger = empty();

  private static Ledger empty() {
    var ledger = new Ledger(ScratchFile.Factory.inTemporaryDirectory(), "A");
    ledger.enable();
    return ledger;
  }

  /** Record n is of booking n % 50, at time 10 * n. */
  private static List<LedgerRecord> fill(Ledger ledger, int count) {
    var records = new ArrayList<LedgerRecord>();
    for (int i = 0; i < count; i++) {
      long n = ledger.lastNumber() + 1;
      var record =
          LedgerRecord.newBuilder()
              .setEvent(LedgerEvent.newBuilder().setEventId(n % 50 < 25 ? "early" : "late"))
              .setBookingId("b" + n % 50);
      records.add(ledger.appendWithReceipt(n, 10 * n, record));
    }
    return records;
  }

  private static Ledger restored(List<Bytes> pieces) throws InvalidProtocolBufferException {
    var restored = empty();
    for (var bytes : pieces) {
      var piece = SeatSnapshotPiece.parseFrom(bytes.unsafeArray());
      if (piece.hasLedgerBlock()) {
        restored.restore(bytes, piece.getLedgerBlock());
      } else {
        restored.restore(piece.getLedgerEnd());
      }
    }
    return restored;
  }

  private static Bytes digest(Ledger ledger) {
    var digest = new StateDigest();
    ledger.digest(digest);
    return digest.finish();
  }

  @Test
  void knowsTheLateCashOfEachShiftAlsoAfterARestore() throws InvalidProtocolBufferException {
    for (int n = 1; n <= 70; n++) {
      var record = LedgerRecord.newBuilder().setAfterClose(n > 2);
      record.getEventBuilder().setEventId("hamlet");
      for (var method : List.of(Method.METHOD_CASH, Method.METHOD_TERMINAL)) {
        record
            .addMoneyBuilder()
            .setMethod(method)
            .setAmountMinor(10)
            .setTillId("main")
            .setShiftNumber(1 + n % 2);
      }
      ledger.append(n, n, record);
    }

    for (var each : List.of(ledger, restored(ledger.snapshot().toList()))) {
      assertThat(List.of(1, 2, 3))
          .map(shift -> each.lateCashOf("main", shift))
          .containsExactly(340L, 340L, 0L);
      assertThat(each.lateCashOf("foyer", 1)).isZero();
    }
  }

  @Test
  void knowsTheLastRecordOfEachEventAlsoAfterARestore() throws InvalidProtocolBufferException {
    fill(ledger, 70);

    for (var each : List.of(ledger, restored(ledger.snapshot().toList()))) {
      assertThat(List.of("early", "late", "unsold"))
          .extracting(each::lastNumberOf)
          .containsExactly(70L, 49L, 0L);
    }
  }

  @Test
  void everyRangeHasItsRecords() {
    var all = fill(ledger, COUNT);

    for (int first : new int[] {1, 63, 64, 65, 128, 192, 193, COUNT}) {
      for (int last : new int[] {0, 1, 64, 65, 191, 193, COUNT}) {
        assertThat(ledger.range(first, last).toList())
            .isEqualTo(first > last ? List.of() : all.subList(first - 1, last));
      }
    }
    assertThat(ledger.range(0, Long.MAX_VALUE).toList()).isEqualTo(all);
  }

  @Test
  void aRangeIsNotAffectedByLaterRecords() {
    var all = fill(ledger, COUNT);
    var range = ledger.range(1, Long.MAX_VALUE);

    fill(ledger, COUNT);

    assertThat(range.toList()).isEqualTo(all);
  }

  @Test
  void recordsAreFoundByBookingReceiptAndTime() {
    var all = fill(ledger, COUNT);

    assertThat(ledger.ofBooking("late", "b45"))
        .extracting(LedgerRecord::getNumber)
        .containsExactly(45L, 95L, 145L, 195L);
    assertThat(ledger.ofBooking("early", "b45")).isEmpty();
    assertThat(ReceiptNumbers.parse(" a-128 ").flatMap(ledger::findReceipt)).contains(all.get(127));
    assertThat(ReceiptNumbers.parse("B-000128").flatMap(ledger::findReceipt)).isEmpty();
    assertThat(ledger.firstNumberAt(640)).isEqualTo(64);
    assertThat(ledger.firstNumberAt(641)).isEqualTo(65);
    assertThat(ledger.firstNumberAt(Long.MAX_VALUE)).isEqualTo(COUNT + 1);
  }

  @Test
  void aRestoredLedgerGoesOnLikeTheOriginal() throws Exception {
    fill(ledger, COUNT);
    var restored = restored(ledger.snapshot().toList());

    assertThat(fill(restored, COUNT)).isEqualTo(fill(ledger, COUNT));
    assertThat(ReceiptNumbers.format(restored.lastReceipt())).isEqualTo("A-%06d", 2 * COUNT);
    assertThat(restored.snapshot().toList()).isEqualTo(ledger.snapshot().toList());
    assertThat(digest(restored)).isEqualTo(digest(ledger));
    assertThat(restored.ofBooking("early", "b1")).isEqualTo(ledger.ofBooking("early", "b1"));
  }

  @Test
  void aSnapshotWithAGapIsRefused() {
    fill(ledger, COUNT);

    assertThatThrownBy(() -> restored(ledger.snapshot().skip(1).toList()))
        .hasMessage("the snapshot lacks ledger record 1");
  }

  @Test
  void theDigestCoversRecordsOnDisk() {
    var other = empty();
    other.appendWithReceipt(
        1, 10, LedgerRecord.newBuilder().setEvent(LedgerEvent.newBuilder().setEventId("other")));
    fill(other, COUNT - 1);
    fill(ledger, COUNT);

    assertThat(digest(other)).isNotEqualTo(digest(ledger));
  }

  @Test
  void theDigestDoesNotDependOnTheCompressor() throws Exception {
    fill(ledger, COUNT);
    var pieces = new ArrayList<>(ledger.snapshot().toList());
    var first = SeatSnapshotPiece.parseFrom(pieces.getFirst().unsafeArray());
    var stored = ByteString.newOutput();
    var deflater = new Deflater(Deflater.NO_COMPRESSION);
    try (var out = new DeflaterOutputStream(stored, deflater)) {
      out.write(LedgerBlockCodec.inflate(first.getLedgerBlock()).unsafeArray());
    }
    deflater.end();
    pieces.set(
        0,
        Bytes.wrap(first.toBuilder().setLedgerBlock(stored.toByteString()).build().toByteArray()));

    assertThat(stored.size()).isGreaterThan(2 * first.getLedgerBlock().size());
    assertThat(digest(restored(pieces))).isEqualTo(digest(ledger));
  }

  @Test
  void anUnusedLedgerLeavesNoTrace() {
    assertThat(ledger.snapshot()).isEmpty();
    assertThat(digest(ledger)).isEqualTo(new StateDigest().finish());
  }

  @Test
  void aRecordTakesLessThanTwoBytesOfHeap() {
    fill(ledger, 200 * Ledger.MAX_BLOCK_RECORDS);

    assertThat(ledger.heapBytes()).isLessThan(2 * ledger.lastNumber());
  }

  @Test
  void eachGroupHasItsOwnSeries() {
    assertThat(List.of(0, 1, 25, 26, 27, 52).stream().map(ReceiptNumbers::firstSeries))
        .containsExactly("A", "B", "Z", "AA", "AB", "BA");
  }
}
