package dev.usher.seats.ledger;

import com.google.protobuf.ByteString;
import dev.usher.raft.Bytes;
import dev.usher.seats.proto.LedgerBlock;
import dev.usher.seats.proto.LedgerRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/**
 * Packs and compresses the blocks of the ledger. {@code LedgerBlock} in seat_ledger.proto describes
 * the format.
 */
final class LedgerBlockCodec {
  /**
   * The largest size of an uncompressed block. It is far above a full block with the largest
   * record, and bounds the memory that a damaged block can take.
   */
  private static final int MAX_INFLATED_BYTES = 16 << 20;

  private LedgerBlockCodec() {}

  static LedgerBlock pack(List<LedgerRecord> records) {
    var block = LedgerBlock.newBuilder();
    var previous = LedgerRecord.getDefaultInstance();
    for (var record : records) {
      var packed =
          record.toBuilder()
              .setNumber(record.getNumber() - previous.getNumber())
              .setTimeMillis(record.getTimeMillis() - previous.getTimeMillis())
              .setRevision(record.getRevision() - previous.getRevision());
      if (previous.hasEvent() && record.getEvent().equals(previous.getEvent())) {
        packed.clearEvent();
      }
      block.addRecords(packed);
      previous = record;
    }
    return block.build();
  }

  static List<LedgerRecord> unpack(LedgerBlock block) {
    var records = new ArrayList<LedgerRecord>(block.getRecordsCount());
    var previous = LedgerRecord.getDefaultInstance();
    for (var packed : block.getRecordsList()) {
      previous =
          packed.toBuilder()
              .setNumber(previous.getNumber() + packed.getNumber())
              .setTimeMillis(previous.getTimeMillis() + packed.getTimeMillis())
              .setRevision(previous.getRevision() + packed.getRevision())
              .setEvent(packed.hasEvent() ? packed.getEvent() : previous.getEvent())
              .build();
      records.add(previous);
    }
    return records;
  }

  static LedgerBlock parse(Bytes block) {
    try {
      return LedgerBlock.parseFrom(block.unsafeArray());
    } catch (IOException e) {
      throw new IllegalArgumentException("unreadable block of the ledger", e);
    }
  }

  /**
   * Compresses a block. The bytes may differ between versions of zlib, so no digest may depend on
   * them.
   */
  static ByteString deflate(Bytes block) {
    var deflater = new Deflater(Deflater.BEST_SPEED);
    try {
      deflater.setInput(block.unsafeArray());
      deflater.finish();
      var deflated = ByteString.EMPTY;
      var buffer = new byte[4096];
      while (!deflater.finished()) {
        deflated = deflated.concat(ByteString.copyFrom(buffer, 0, deflater.deflate(buffer)));
      }
      return deflated;
    } finally {
      deflater.end();
    }
  }

  static Bytes inflate(ByteString deflated) {
    var inflater = new Inflater();
    // The inflater gets all input at once, not in the stream's usual pieces of 512 bytes.
    try (var in = new InflaterInputStream(deflated.newInput(), inflater, deflated.size() + 1)) {
      var bytes = in.readNBytes(MAX_INFLATED_BYTES);
      if (in.read() >= 0) {
        throw new IOException("too large");
      }
      return Bytes.wrap(bytes);
    } catch (IOException e) {
      throw new IllegalArgumentException("unreadable block of the ledger", e);
    } finally {
      inflater.end();
    }
  }
}
