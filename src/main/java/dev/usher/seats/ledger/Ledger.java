package dev.usher.seats.ledger;

import static dev.usher.seats.ledger.LedgerBlockCodec.deflate;
import static dev.usher.seats.ledger.LedgerBlockCodec.inflate;
import static dev.usher.seats.ledger.LedgerBlockCodec.pack;
import static dev.usher.seats.ledger.LedgerBlockCodec.parse;
import static dev.usher.seats.ledger.LedgerBlockCodec.unpack;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.replica.statemachine.UnknownFieldCheck;
import dev.usher.seats.proto.LedgerBlock;
import dev.usher.seats.proto.LedgerEnd;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.ReceiptNumber;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.storage.HashIndex;
import dev.usher.seats.storage.ScratchFile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The numbered records of a seat group, and its series of receipts. Records are only appended.
 *
 * <p>Full blocks are compressed and kept in a scratch file as the bytes that they have in
 * snapshots, and so are the indexes. The heap has the open block and about one byte for each
 * record. A ledger that was never written to leaves no trace in snapshots and digests. For the
 * state machine's thread.
 */
public final class Ledger implements LedgerView {
  static final int MAX_BLOCK_RECORDS = 64;

  /** A block also ends with the record that takes it past this size. */
  private static final int BLOCK_BYTES = 64 << 10;

  /** The indexes are written after this many blocks, so that one write covers many entries. */
  private static final int BLOCKS_PER_FLUSH = 16;

  private static final int BLOCK_HEAP_BYTES = 40;
  private static final int EVENT_HEAP_BYTES = 130;
  private static final int SHIFT_HEAP_BYTES = 150;

  /** Multiplier of Fibonacci hashing, which moves similar hashes far apart. */
  private static final int HASH_SPREAD = 0x9E3779B9;

  /** A full block, with the number and log time of its last record. */
  private record Block(int address, long lastNumber, long lastTimeMs) {}

  private record ShiftId(String tillId, long number) {
    static ShiftId of(MoneyMovement money) {
      return new ShiftId(money.getTillId(), money.getShiftNumber());
    }
  }

  private final ScratchFile.Factory files;
  private final ReceiptNumber firstSeries;
  private Storage stored;
  private final List<LedgerRecord> open = new ArrayList<>();
  private int openBytes;
  private ReceiptNumber lastReceipt;
  private boolean isEnabled;

  /**
   * @param series of receipts, until a snapshot sets another
   */
  public Ledger(ScratchFile.Factory files, String series) {
    this.files = files;
    this.firstSeries = ReceiptNumber.newBuilder().setSeries(series).build();
    this.lastReceipt = firstSeries;
    this.stored = new Storage(files);
  }

  /** Allows records to be appended. It is called from cluster version 5 on. */
  public void enable() {
    isEnabled = true;
  }

  public boolean isEnabled() {
    return isEnabled;
  }

  /**
   * Gives the record its number, time and revision, and appends it.
   *
   * @throws IllegalStateException unless the ledger {@linkplain #isEnabled is enabled}
   */
  public LedgerRecord append(long index, long timeMs, LedgerRecord.Builder draft) {
    if (!isEnabled || !draft.hasEvent()) {
      throw new IllegalStateException("no ledger in this cluster version, or no event: " + draft);
    }
    var record = draft.setNumber(lastNumber() + 1).setTimeMillis(timeMs).setRevision(index).build();
    addOpen(record);
    if (open.size() == MAX_BLOCK_RECORDS || openBytes >= BLOCK_BYTES) {
      var block = Bytes.wrap(pack(open).toByteArray());
      var piece = SeatSnapshotPiece.newBuilder().setLedgerBlock(deflate(block)).build();
      stored.add(Bytes.wrap(piece.toByteArray()), block, open);
      open.clear();
      openBytes = 0;
      if (stored.count % BLOCKS_PER_FLUSH == 0) {
        stored.flush();
      }
    }
    return record;
  }

  private void addOpen(LedgerRecord record) {
    open.add(record);
    openBytes += record.getSerializedSize();
  }

  /** Like {@link #append}, and gives the record the next receipt number. */
  public LedgerRecord appendWithReceipt(long index, long timeMs, LedgerRecord.Builder draft) {
    lastReceipt = lastReceipt.toBuilder().setNumber(lastReceipt.getNumber() + 1).build();
    return append(index, timeMs, draft.setReceipt(lastReceipt));
  }

  /** Starts a new series of receipts. The next receipt has the number 1 in it. */
  public void startSeries(String series) {
    lastReceipt = ReceiptNumber.newBuilder().setSeries(series).build();
  }

  @Override
  public long lastNumber() {
    return stored.lastNumber() + open.size();
  }

  @Override
  public long lastNumberOf(String eventId) {
    return open.reversed().stream()
        .filter(record -> record.getEvent().getEventId().equals(eventId))
        .findFirst()
        .map(LedgerRecord::getNumber)
        .orElseGet(() -> stored.lastByEvent.getOrDefault(eventId, 0L));
  }

  @Override
  public ReceiptNumber lastReceipt() {
    return lastReceipt;
  }

  @Override
  public Stream<LedgerRecord> range(long firstNumber, long lastNumber) {
    var from = stored;
    int first = from.firstBlock(block -> block.lastNumber() >= firstNumber);
    int last = from.firstBlock(block -> block.lastNumber() >= lastNumber);
    var full =
        Arrays.stream(from.blocks, Math.min(first, last), Math.min(last + 1, from.count))
            .flatMap(block -> from.read(block.address()).stream());
    return Stream.concat(full, List.copyOf(open).stream())
        .filter(record -> record.getNumber() >= firstNumber && record.getNumber() <= lastNumber);
  }

  @Override
  public long firstNumberAt(long timeMs) {
    int block = stored.firstBlock(each -> each.lastTimeMs() >= timeMs);
    return (block < stored.count ? stored.read(stored.blocks[block].address()) : open)
        .stream()
            .filter(record -> record.getTimeMillis() >= timeMs)
            .findFirst()
            .map(LedgerRecord::getNumber)
            .orElse(lastNumber() + 1);
  }

  @Override
  public List<LedgerRecord> ofBooking(String eventId, String bookingId) {
    return candidates(stored.byBooking.find(bookingHash(eventId, bookingId)))
        .filter(record -> record.getBookingId().equals(bookingId))
        .filter(record -> record.getEvent().getEventId().equals(eventId))
        .toList();
  }

  @Override
  public Optional<LedgerRecord> findReceipt(ReceiptNumber receipt) {
    return candidates(stored.byReceipt.find(receiptHash(receipt)))
        .filter(record -> record.hasReceipt() && record.getReceipt().equals(receipt))
        .findFirst();
  }

  @Override
  public long lateCashOf(String tillId, long shiftNumber) {
    var shift = new ShiftId(tillId, shiftNumber);
    return stored.lateCashByShift.getOrDefault(shift, 0L)
        + lateCash(open)
            .filter(money -> ShiftId.of(money).equals(shift))
            .mapToLong(MoneyMovement::getAmountMinor)
            .sum();
  }

  private static Stream<MoneyMovement> lateCash(List<LedgerRecord> records) {
    return records.stream()
        .filter(LedgerRecord::getAfterClose)
        .flatMap(record -> record.getMoneyList().stream())
        .filter(money -> money.getMethod() == MoneyMovement.Method.METHOD_CASH);
  }

  private Stream<LedgerRecord> candidates(int[] addresses) {
    return Stream.concat(
        Arrays.stream(addresses).mapToObj(stored::read).flatMap(List::stream), open.stream());
  }

  /**
   * Hashes a booking for the index. The bookings of one event differ only in the lower bits, so a
   * sale changes few index pages.
   */
  private static int bookingHash(String eventId, String bookingId) {
    return eventId.hashCode() * HASH_SPREAD + ((bookingId.hashCode() * HASH_SPREAD) >>> 12);
  }

  private static int receiptHash(ReceiptNumber receipt) {
    return receipt.getSeries().hashCode() * HASH_SPREAD + (int) receipt.getNumber();
  }

  private boolean isUnused() {
    return lastNumber() == 0 && lastReceipt.equals(firstSeries);
  }

  private LedgerEnd end() {
    return LedgerEnd.newBuilder().setOpenBlock(pack(open)).setLastReceipt(lastReceipt).build();
  }

  /**
   * Returns the ledger as encoded pieces of a snapshot. The full blocks are read lazily, possibly
   * on another thread.
   */
  public Stream<Bytes> snapshot() {
    if (isUnused()) {
      return Stream.empty();
    }
    var full = Spliterators.spliteratorUnknownSize(stored.file.records(), Spliterator.ORDERED);
    var end = SeatSnapshotPiece.newBuilder().setLedgerEnd(end()).build();
    return Stream.concat(
        StreamSupport.stream(full, false), Stream.of(Bytes.wrap(end.toByteArray())));
  }

  /** Adds the snapshot piece that contains this block. */
  public void restore(Bytes piece, ByteString deflated) {
    var block = inflate(deflated);
    try {
      var parsed = UnknownFieldCheck.parse("a block of the ledger", LedgerBlock.parser(), block);
      stored.add(piece, block, requireNext(unpack(parsed)));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("unreadable block of the ledger", e);
    }
  }

  public void restore(LedgerEnd end) {
    requireNext(unpack(end.getOpenBlock())).forEach(this::addOpen);
    lastReceipt = end.getLastReceipt();
    stored.flush();
  }

  private List<LedgerRecord> requireNext(List<LedgerRecord> records) {
    long expected = lastNumber();
    for (var record : records) {
      if (record.getNumber() != ++expected) {
        throw new IllegalArgumentException("the snapshot lacks ledger record " + expected);
      }
    }
    return records;
  }

  public void clear() {
    stored.file.close();
    stored.indexPages.close();
    stored = new Storage(files);
    open.clear();
    openBytes = 0;
    lastReceipt = firstSeries;
  }

  /**
   * Adds the ledger to the state's digest. It uses a running hash of the full blocks before
   * compression, so nothing is read from disk.
   */
  public void digest(StateDigest digest) {
    if (!isUnused()) {
      digest.add(stored.hash).add(end());
    }
  }

  /** Throws if a read or a snapshot has encountered a damaged file. */
  public void requireIntact() {
    stored.file.requireIntact();
    stored.indexPages.requireIntact();
  }

  public long heapBytes() {
    return 3L * openBytes
        + (long) BLOCK_HEAP_BYTES * stored.count
        + (long) EVENT_HEAP_BYTES * stored.lastByEvent.size()
        + (long) SHIFT_HEAP_BYTES * stored.lateCashByShift.size()
        + stored.file.heapBytes()
        + stored.indexPages.heapBytes()
        + stored.byBooking.heapBytes()
        + stored.byReceipt.heapBytes();
  }

  public long diskBytes() {
    return stored.file.diskBytes() + stored.indexPages.diskBytes();
  }

  /** The full blocks and their indexes. */
  private static final class Storage {
    final ScratchFile file;
    final ScratchFile indexPages;
    final HashIndex byBooking;
    final HashIndex byReceipt;
    final Map<String, Long> lastByEvent = new HashMap<>();
    final Map<ShiftId, Long> lateCashByShift = new HashMap<>();

    /**
     * The full blocks, oldest first. An element never changes once it is set, so readers on other
     * threads need no copy.
     */
    Block[] blocks = new Block[1];

    int count;
    Bytes hash = Bytes.EMPTY;

    Storage(ScratchFile.Factory files) {
      this.file = new ScratchFile(files);
      this.indexPages = new ScratchFile(files);
      this.byBooking = new HashIndex(indexPages);
      this.byReceipt = new HashIndex(indexPages);
    }

    long lastNumber() {
      return count == 0 ? 0 : blocks[count - 1].lastNumber();
    }

    void add(Bytes piece, Bytes block, List<LedgerRecord> records) {
      int address = file.append(piece);
      for (var record : records) {
        lastByEvent.put(record.getEvent().getEventId(), record.getNumber());
        byBooking.add(bookingHash(record.getEvent().getEventId(), record.getBookingId()), address);
        if (record.hasReceipt()) {
          byReceipt.add(receiptHash(record.getReceipt()), address);
        }
      }
      lateCash(records)
          .forEach(
              money -> lateCashByShift.merge(ShiftId.of(money), money.getAmountMinor(), Long::sum));
      if (count == blocks.length) {
        blocks = Arrays.copyOf(blocks, 2 * count);
      }
      var last = records.getLast();
      blocks[count++] = new Block(address, last.getNumber(), last.getTimeMillis());
      hash = new StateDigest().add(hash).add(block).finish();
    }

    void flush() {
      byBooking.flush();
      byReceipt.flush();
    }

    /** Binary search. Returns {@link #count} if no block matches. */
    int firstBlock(Predicate<Block> isReached) {
      int low = 0;
      int high = count;
      while (low < high) {
        int middle = (low + high) >>> 1;
        if (isReached.test(blocks[middle])) {
          high = middle;
        } else {
          low = middle + 1;
        }
      }
      return low;
    }

    List<LedgerRecord> read(int address) {
      try {
        var piece = SeatSnapshotPiece.parseFrom(file.read(address).unsafeArray());
        return unpack(parse(inflate(piece.getLedgerBlock())));
      } catch (InvalidProtocolBufferException e) {
        throw new IllegalStateException("unreadable block of the ledger", e);
      }
    }
  }
}
