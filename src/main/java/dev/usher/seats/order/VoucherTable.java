package dev.usher.seats.order;

import dev.usher.replica.ClusterFeature;
import dev.usher.seats.RestoreView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.core.Bookkeeper;
import dev.usher.seats.core.GroupVersion;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.counter.TillMoney;
import dev.usher.seats.ledger.Ledger;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.ChangeVoucher;
import dev.usher.seats.proto.IssueVouchers;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.VoucherPayout;
import dev.usher.seats.proto.VoucherRecord;
import dev.usher.seats.proto.VoucherRecord.Origin;
import dev.usher.seats.table.RowTable;
import dev.usher.seats.table.Tables;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The vouchers (G26). A balance follows the money in the records of orders, in the same entry. What
 * is reserved is read from the undecided orders, so no end of an order has to give it back.
 */
final class VoucherTable {
  private static final int MAX_OPEN_ORDERS = 20;

  /**
   * How many request ids of its payouts a voucher remembers. A voucher is paid out again only after
   * it was spent and refunded, so no repeated request is older than these.
   */
  private static final int KEPT_PAYOUT_IDS = 10;

  /** A voucher that gets a refund is valid for at least this long. */
  private static final Duration RENEWAL = Duration.ofDays(365);

  private final OrderTable orders;
  private final TillMoney till;
  private final Ledger ledger;
  private final GroupVersion version;
  private final RowTable<String, VoucherRecord> rows;
  private final RowTable<String, VoucherRecord>.Index<Integer> byNumber;
  private final RowTable<String, VoucherRecord>.Index<String> byOwner;

  private final RestoreView restores;

  /** The numbers that were given out. Each opening after a restore leaves a gap. */
  private final BitSet numbers = new BitSet();

  VoucherTable(SeatCore core, OrderTable orders, TillMoney till, RestoreView restores) {
    this.restores = restores;
    this.orders = orders;
    this.till = till;
    this.ledger = core.ledger();
    this.version = core.version();
    this.rows =
        core.tables()
            .declare(
                "vouchers",
                VoucherRecord.parser(),
                VoucherRecord::getVoucherId,
                Tables.Limit.ofRows(SeatLimits.MAX_VOUCHERS));
    this.byNumber = rows.index(VoucherRecord::getNumber);
    this.byOwner = rows.index(VoucherRecord::getOwnerId);
    rows.onRestore(row -> numbers.set(row.getNumber()));
    core.books().afterRecord((timeMs, record, before, after) -> follow(timeMs, record, after));
  }

  Optional<VoucherStatus> find(String id) {
    return rows.find(id).map(this::status);
  }

  Optional<VoucherStatus> find(int number) {
    return byNumber.find(number).findFirst().map(this::status);
  }

  List<VoucherStatus> below(int number, int limit) {
    return IntStream.iterate(
            numbers.previousSetBit(Math.max(number, 1) - 1),
            each -> each > 0,
            each -> numbers.previousSetBit(each - 1))
        .mapToObj(this::find)
        .flatMap(Optional::stream)
        .limit(limit)
        .toList();
  }

  Stream<VoucherStatus> ofOwner(String ownerId) {
    return byOwner.find(ownerId).map(this::status);
  }

  SortedMap<String, LongSummaryStatistics> open() {
    return rows.all().stream()
        .filter(each -> each.getBalanceMinor() > 0)
        .collect(
            Collectors.groupingBy(
                VoucherRecord::getCurrency,
                TreeMap::new,
                Collectors.summarizingLong(VoucherRecord::getBalanceMinor)));
  }

  int size() {
    return rows.size();
  }

  Stream<VoucherRecord> all() {
    return rows.all().stream();
  }

  VoucherStatus status(VoucherRecord voucher) {
    long reserved =
        claimants(voucher)
            .flatMap(order -> Orders.byVoucher(order.terms()).stream())
            .filter(each -> each.getReference().equals(voucher.getVoucherId()))
            .mapToLong(MoneyMovement::getAmountMinor)
            .sum();
    boolean isBlocked =
        Orders.isOrder(voucher.getSource().getEventId())
            && orders
                .find(voucher.getSource().getBookingId())
                .map(StoredOrder::record)
                .filter(Orders::blocksVouchers)
                .isPresent();
    return new VoucherStatus(voucher, reserved, isBlocked);
  }

  private Stream<StoredOrder> claimants(VoucherRecord voucher) {
    return voucher.getOrderIdsList().stream()
        .flatMap(id -> orders.find(id).stream())
        .filter(StoredOrder::isUndecided);
  }

  /** Whether a new order can spend and buy its vouchers. */
  Optional<Refusal> check(long timeMs, OrderTerms terms, String currency) {
    for (var payment : Orders.byVoucher(terms)) {
      var voucher = find(payment.getReference()).orElse(null);
      if (voucher == null) {
        return Optional.of(SeatResults.notFound(VoucherStatus.name(payment.getReference())));
      }
      var refusal =
          claimants(voucher.record()).count() < MAX_OPEN_ORDERS
              ? voucher.check(payment.getAmountMinor(), currency, timeMs)
              : Optional.of(voucher.spent());
      if (refusal.isPresent()) {
        return refusal;
      }
    }
    return checkRoom(Orders.surplusMinor(terms) > 0 ? 1 : terms.getGiftsCount());
  }

  Optional<Refusal> checkRoom(long count) {
    return count == 0 || rows.size() + count <= SeatLimits.MAX_VOUCHERS
        ? Optional.empty()
        : Optional.of(SeatResults.groupFull("vouchers", SeatLimits.MAX_VOUCHERS));
  }

  /**
   * Sets the initial value of a gift that staff have lowered, so that it counts as unused again at
   * that balance.
   */
  void setInitial(String id, long minor) {
    rows.put(rows.get(id).toBuilder().setInitialMinor(minor).build());
  }

  void reserve(String orderId, OrderTerms terms) {
    for (var payment : Orders.byVoucher(terms)) {
      var voucher = rows.get(payment.getReference());
      var ids =
          Stream.concat(claimants(voucher).map(StoredOrder::id), Stream.of(orderId))
              .distinct()
              .toList();
      rows.put(voucher.toBuilder().clearOrderIds().addAllOrderIds(ids).build());
    }
  }

  private void follow(long timeMs, LedgerRecord record, BookingRecord order) {
    if (!order.hasOrder()) {
      return;
    }
    boolean isRefund = record.getType() == LedgerRecord.Type.TYPE_REFUND_MADE;
    for (var money : record.getMoneyList()) {
      if (money.getMethod() != Method.METHOD_VOUCHER) {
        continue;
      }
      var voucher =
          rows.find(money.getReference())
              .map(VoucherRecord::toBuilder)
              .orElseGet(() ->
                  VoucherStatus.draft(
                      order,
                      money.getReference(),
                      -money.getAmountMinor(),
                      isRefund ? Origin.ORIGIN_CREDIT : Origin.ORIGIN_GIFT));
      if (order.getRefundsList().stream()
          .anyMatch(
              each -> each.getNoPayout() && each.getVoucherId().equals(money.getReference()))) {
        voucher.setNoPayout(true);
      }
      if (isRefund && isVoided(voucher)) {
        replaceCode(
            record.getRevision(),
            timeMs,
            voucher.setHiddenFromLinks(!voucher.getLinksEnded()),
            LedgerRecord.newBuilder());
      }
      if (isRefund && voucher.getExpireTimeMillis() != 0) {
        voucher.setExpireTimeMillis(
            Math.max(voucher.getExpireTimeMillis(), timeMs + RENEWAL.toMillis()));
      }
      add(
          record.getRevision(),
          timeMs,
          voucher,
          -money.getAmountMinor(),
          LedgerRecord.newBuilder().setOrderId(order.getBookingId()));
    }
  }

  /**
   * Whether the voucher was voided under its present code. Only the ledger knows of a void before
   * cluster version 7.
   */
  private boolean isVoided(VoucherRecord.Builder voucher) {
    return voucher.getVoided()
        || (version.has(ClusterFeature.CODE_VERSIONS)
            && voucher.getCodeVersion() == 0
            && ledger.ofBooking(BookingName.ORDERS, voucher.getVoucherId()).stream()
                .filter(each -> each.getType() == LedgerRecord.Type.TYPE_VOUCHER)
                .anyMatch(each -> each.getOrderId().isEmpty() && each.getVoucherChangeMinor() < 0));
  }

  private void replaceCode(
      long index, long timeMs, VoucherRecord.Builder voucher, LedgerRecord.Builder record) {
    voucher.setCodeVersion(voucher.getCodeVersion() + 1).clearVoided();
    put(index, timeMs, voucher, record.setType(LedgerRecord.Type.TYPE_CODE_REPLACED));
  }

  /**
   * Creates vouchers. Credit is owed to a buyer already, so it is created even beyond the limit on
   * vouchers.
   */
  SeatResult issue(long index, long timeMs, IssueVouchers command) {
    var all = command.getVouchersList();
    var refusal =
        all.size() > SeatLimits.MAX_VOUCHERS_PER_ENTRY
                || !all.stream().allMatch(VoucherTable::isDraft)
            ? SeatCommandChecks.malformed(
                "vouchers", "too many, or one without id, origin or amount")
            : SeatCommandChecks.text("reason", command.getReason())
                .or(() ->
                    checkRoom(
                        all.stream()
                            .filter(each -> each.getOrigin() != Origin.ORIGIN_CREDIT && isNew(each))
                            .count()));
    if (refusal.isPresent()) {
      return SeatResults.refused(refusal.get());
    }
    for (var voucher : all) {
      if (!isNew(voucher)) {
        continue;
      }
      var record = OrderHandler.by(command.getStaffUserId()).setReason(command.getReason());
      if (voucher.getOrigin() != Origin.ORIGIN_CREDIT) {
        withMoney(
            record,
            voucher,
            voucher.getInitialMinor(),
            voucher.getOrigin() == Origin.ORIGIN_IMPORTED
                ? Method.METHOD_ELSEWHERE
                : Method.METHOD_OTHER);
      }
      add(
          index,
          timeMs,
          voucher.toBuilder().clearNumber().clearBalanceMinor().clearOrderIds(),
          voucher.getInitialMinor(),
          record);
    }
    return SeatResults.done();
  }

  private boolean isNew(VoucherRecord voucher) {
    return rows.find(voucher.getVoucherId()).map(VoucherRecord::getTakenBack).orElse(true);
  }

  private static boolean isDraft(VoucherRecord voucher) {
    return SeatCommandChecks.ids(
                "voucher_id", voucher.getVoucherId(), "currency", voucher.getCurrency())
            .isEmpty()
        && EnumSet.of(Origin.ORIGIN_CREDIT, Origin.ORIGIN_ISSUED, Origin.ORIGIN_IMPORTED)
            .contains(voucher.getOrigin())
        && OrderChecks.isAmount(voucher.getInitialMinor(), 1);
  }

  SeatResult change(long index, long timeMs, ChangeVoucher command) {
    var status = find(command.getVoucherId()).orElse(null);
    if (status == null || status.record().getTakenBack()) {
      return SeatResults.refused(SeatResults.notFound(VoucherStatus.name(command.getVoucherId())));
    }
    if (command.hasPayout()) {
      return payOut(index, timeMs, status, command.getPayout(), command.getStaffUserId());
    }
    if (!command.getBuyerId().isEmpty()) {
      return changeBuyer(status.record(), command.getBuyerId());
    }
    var refusal =
        command.getVoided() && status.reservedMinor() > 0
            ? Optional.of(status.spent())
            : SeatCommandChecks.text("reason", command.getReason());
    if (refusal.isPresent()) {
      return SeatResults.refused(refusal.get());
    }
    var voucher = status.record().toBuilder();
    var record = OrderHandler.by(command.getStaffUserId()).setReason(command.getReason());
    if (command.getReplaceCode()) {
      if (command.getAddressVersion() == 0) {
        replaceCode(index, timeMs, voucher.setHiddenFromLinks(!command.getLinksEnded()), record);
      } else if (command.getAddressVersion() > voucher.getAddressVersion()) {
        replaceCode(index, timeMs, voucher.setAddressVersion(command.getAddressVersion()), record);
      }
      return SeatResults.done();
    }
    if (command.hasExpireTimeMillis()) {
      voucher.setExpireTimeMillis(command.getExpireTimeMillis());
    }
    long minor = command.getVoided() ? -voucher.getBalanceMinor() : 0;
    if (minor != 0 || !voucher.build().equals(status.record())) {
      withMoney(record, status.record(), minor, Method.METHOD_OTHER);
      add(index, timeMs, voucher, minor, record);
    }
    if (command.getVoided() && version.has(ClusterFeature.CODE_VERSIONS)) {
      rows.put(voucher.setVoided(true).setLinksEnded(command.getLinksEnded()).build());
    }
    return SeatResults.done();
  }

  /** Clears the version of the former buyer's address, which would prevent a new code. */
  private SeatResult changeBuyer(VoucherRecord voucher, String buyerId) {
    var malformed = SeatCommandChecks.ids("buyer_id", buyerId);
    if (malformed.isPresent()) {
      return SeatResults.refused(malformed.get());
    }
    var ownerId = voucher.getOwnerId().isEmpty() ? "" : buyerId;
    rows.put(voucher.toBuilder().setOwnerId(ownerId).clearAddressVersion().build());
    return SeatResults.done();
  }

  private SeatResult payOut(
      long index, long timeMs, VoucherStatus status, VoucherPayout payout, String staffUserId) {
    var voucher = status.record().toBuilder();
    var ids = status.record().getPayoutIdsList();
    if (ids.contains(payout.getRequestId())) {
      return SeatResults.done();
    }
    long minor = voucher.getBalanceMinor();
    var currency = voucher.getCurrency();
    var refusal =
        SeatCommandChecks.ids("staff_user_id", staffUserId, "request_id", payout.getRequestId())
            .or(status::checkPayout)
            .or(() -> TillMoney.checkExpected(payout.getExpected(), minor, currency))
            .or(() -> till.check(minor, currency, payout.getPaymentsList(), payout.getShift()));
    if (refusal.isPresent()) {
      return SeatResults.refused(refusal.get());
    }
    var record =
        OrderHandler.by(staffUserId)
            .setType(LedgerRecord.Type.TYPE_VOUCHER_PAYOUT)
            .setVoucherChangeMinor(-minor)
            .addAllMoney(till.payOut(minor, payout.getPaymentsList(), payout.getShift()));
    Bookkeeper.addMoney(record, Method.METHOD_VOUCHER, minor, voucher.getVoucherId());
    voucher
        .clearBalanceMinor()
        .clearPayoutIds()
        .addAllPayoutIds(ids.subList(Math.max(0, ids.size() + 1 - KEPT_PAYOUT_IDS), ids.size()))
        .addPayoutIds(payout.getRequestId());
    put(index, timeMs, voucher, record);
    return SeatResults.done();
  }

  /**
   * Takes back an imported voucher. Its row stays, since the next voucher's number follows from the
   * count of rows.
   */
  void takeBack(long index, long timeMs, VoucherRecord voucher, String staffUserId) {
    long minor = -voucher.getBalanceMinor();
    var record = OrderHandler.by(staffUserId).setType(LedgerRecord.Type.TYPE_VOUCHER_TAKEN_BACK);
    withMoney(record.setVoucherChangeMinor(minor), voucher, minor, Method.METHOD_ELSEWHERE);
    put(index, timeMs, voucher.toBuilder().clearBalanceMinor().setTakenBack(true), record);
  }

  private static void withMoney(
      LedgerRecord.Builder record, VoucherRecord voucher, long minor, Method from) {
    Bookkeeper.addMoney(record, from, minor, "");
    Bookkeeper.addMoney(record, Method.METHOD_VOUCHER, -minor, voucher.getVoucherId());
  }

  /**
   * Changes a voucher's balance, and records that in the ledger. Every change but a payout or a
   * take-back passes here. A voucher without a number is new, and gets one.
   */
  private void add(
      long index,
      long timeMs,
      VoucherRecord.Builder voucher,
      long minor,
      LedgerRecord.Builder record) {
    if (voucher.getNumber() == 0) {
      var takenBack = rows.find(voucher.getVoucherId()).map(VoucherRecord::getNumber);
      int next = rows.size() + restores.lastOpening().getSkippedVoucherNumbers() + 1;
      voucher.setNumber(takenBack.orElse(next)).setCreateTimeMillis(timeMs);
      numbers.set(voucher.getNumber());
      record.setNewVoucher(true);
    }
    voucher.setBalanceMinor(voucher.getBalanceMinor() + minor);
    put(
        index,
        timeMs,
        voucher,
        record.setType(LedgerRecord.Type.TYPE_VOUCHER).setVoucherChangeMinor(minor));
  }

  private void put(
      long index, long timeMs, VoucherRecord.Builder voucher, LedgerRecord.Builder record) {
    rows.put(
        voucher.setChanged(!voucher.getImportId().isEmpty() && !record.getNewVoucher()).build());
    record.getEventBuilder().setEventId(BookingName.ORDERS).setCurrency(voucher.getCurrency());
    ledger.append(index, timeMs, record.setBookingId(voucher.getVoucherId()));
  }
}
