package dev.usher.seats;

import dev.usher.seats.booking.ImportPart;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.HoldLock;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.TicketLine;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Orders and vouchers. Only the first group has any, but each has its locks. */
public interface OrderView {
  Optional<StoredOrder> find(String orderId);

  /** Oldest first. {@link UserBookingsQuery} finds the paid ones. */
  List<StoredOrder> openOf(String userId);

  /** By id. */
  List<StoredOrder> open();

  /**
   * All that are no longer open. Older versions of an order may follow its current one. Use the
   * stream after the read, since it reads the archive.
   */
  Stream<BookingRecord> closed();

  /** The ids of the paid orders whose delivery is not recorded. */
  List<String> undelivered();

  /** Of holds and reservations. */
  List<HoldLock> locks();

  /** Those of the orders of the counter that wait for their payment with holds of this event. */
  List<HoldLock> waitingAt(String eventId);

  /**
   * Orders of the counter that have ended unpaid in the last days. Use the stream after the read.
   */
  Stream<StoredOrder> endedAtCounter();

  /** Of the part's hold or reservation; none if that is gone. */
  List<TicketLine> linesOf(OrderPart part);

  /** Whether the event of one of the {@link #locks} is. */
  boolean isCancelled(HoldLock lock);

  /** The hold or reservation, if it could be locked at its own price; or the refusal. */
  SeatResult previewLock(HoldLock lock, long revision, long nowMs);

  Optional<VoucherStatus> voucher(String voucherId);

  Optional<VoucherStatus> voucher(int number);

  /** Returns the vouchers with lower numbers than this one, the highest first. */
  List<VoucherStatus> vouchersBelow(int number, int limit);

  /** By id. */
  Stream<VoucherStatus> vouchersOf(String ownerId);

  int voucherCount();

  /** Of all imports of vouchers that have a name. */
  List<ImportPart> importParts();

  Optional<Refusal> checkRoomForVoucher();

  /** The balances above 0, by currency. */
  SortedMap<String, LongSummaryStatistics> openVouchers();

  /** The vouchers whose present expiry is not after this time, also those without a balance. */
  Set<String> expiredVoucherIds(long timeMs);

  Optional<SeriesRecord> series(String seriesId);

  /** By id. */
  List<SeriesRecord> allSeries();

  SubscriptionView subscriptions();
}
