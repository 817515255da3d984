package dev.usher.app.ledger;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.ledger.v1.LedgerLine;
import dev.usher.api.ledger.v1.LedgerRecord;
import dev.usher.api.ledger.v1.LedgerTotals;
import dev.usher.api.ledger.v1.MethodTotals;
import dev.usher.api.ledger.v1.MoneyMovement;
import dev.usher.api.ledger.v1.Receipt;
import dev.usher.api.ledger.v1.RecordedEvent;
import dev.usher.api.ledger.v1.Seller;
import dev.usher.api.ledger.v1.TaxedAmount;
import dev.usher.api.ledger.v1.VoucherTotals;
import dev.usher.app.MoneyCodec;
import dev.usher.directory.proto.SellerRecord;
import dev.usher.directory.till.ShiftTable;
import dev.usher.document.receipt.LedgerSums;
import dev.usher.document.receipt.LedgerSums.VoucherFlow;
import dev.usher.document.receipt.ReceiptDocument;
import dev.usher.document.receipt.ReceiptParties;
import dev.usher.document.receipt.VatTotal;
import dev.usher.grpc.ResourceNames;
import dev.usher.replica.statemachine.ContentEtag;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerEvent;
import dev.usher.ticket.BookingNumber;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Converts records, receipts and sums to messages of the public API. */
public final class LedgerMapper {
  private LedgerMapper() {}

  /** {@code TYPE_REFUND_MADE} becomes {@code refund_made}, and an unspecified value empty. */
  public static String label(Enum<?> value) {
    var name = value.name().substring(value.name().indexOf('_') + 1);
    return name.equals("UNSPECIFIED") ? "" : name.toLowerCase(Locale.ROOT);
  }

  public static LedgerRecord record(
      String group, dev.usher.seats.proto.LedgerRecord record, ZoneId clusterZone) {
    var event = record.getEvent();
    var message =
        LedgerRecord.newBuilder()
            .setGroup(group)
            .setNumber(record.getNumber())
            .setType(label(record.getType()))
            .setCreateTime(Timestamps.fromMillis(record.getTimeMillis()))
            .setEvent(event(event, clusterZone))
            .setActor(label(record.getActor()))
            .setReason(record.getReason())
            .setImported(record.getImported())
            .setAfterClose(record.getAfterClose())
            .setExchangeBooking(record.getExchangeBooking())
            .addAllLines(lines(record))
            .addAllMoney(money(record))
            .addAllChangedFields(record.getChange().getFieldsList());
    if (!record.getOrderId().isEmpty()) {
      message.setOrder(Orders.name(record.getOrderId()));
    }
    if (record.getDonationMinor() != 0) {
      message.setDonation(MoneyCodec.toProto(record.getDonationMinor(), event.getCurrency()));
    }
    if (record.getType() == dev.usher.seats.proto.LedgerRecord.Type.TYPE_INVOICE_WRITTEN_OFF) {
      message.setBadDebt(MoneyCodec.toProto(-record.getUnpaidChangeMinor(), event.getCurrency()));
    }
    if (VoucherStatus.isAboutVoucher(record)) {
      message
          .setVoucher(VoucherStatus.name(record.getBookingId()))
          .setVoucherChange(
              MoneyCodec.toProto(record.getVoucherChangeMinor(), event.getCurrency()));
    } else if (!record.getBookingId().isEmpty()) {
      message
          .setBooking(ResourceNames.booking(event.getEventId(), record.getBookingId()))
          .setBookingNumber(BookingNumber.of(event.getEventId(), record.getBookingId()));
    }
    if (!record.getErasedUserId().isEmpty()) {
      message.setErasedUser(ResourceNames.user(record.getErasedUserId()));
    }
    if (!record.getHoldId().isEmpty()) {
      message.setHold(ResourceNames.hold(event.getEventId(), record.getHoldId()));
    }
    if (!record.getStaffUserId().isEmpty()) {
      message.setStaffUser(ResourceNames.user(record.getStaffUserId()));
    }
    if (record.hasReceipt()) {
      message.setReceipt(ReceiptNumbers.format(record.getReceipt()));
    }
    if (record.hasRefund()) {
      message
          .setRefund(MoneyCodec.toProto(record.getRefund().getAmountMinor(), event.getCurrency()))
          .setRefundNumber(record.getRefund().getNumber());
    }
    return message.build();
  }

  static Receipt receipt(ReceiptDocument document) {
    var record = document.record();
    var currency = document.currency();
    var message =
        Receipt.newBuilder()
            .setName("receipts/" + document.number())
            .setNumber(document.number())
            .setCreditNote(document.isCreditNote())
            .setCorrectedNumber(document.correctedNumber())
            .setCreateTime(Timestamps.fromMillis(record.getTimeMillis()))
            .setSeller(seller(document.seller()))
            .setBuyerDisplayName(document.buyer().getDisplayName())
            .setBuyerPostalAddress(document.buyer().getPostalAddress())
            .setEtag(ContentEtag.of(document.buyer().toBuilder().clearYear().build()))
            .setTaxExemption(document.taxExemption())
            .setEvent(event(document.event(), document.zone()))
            .setBooking(ResourceNames.booking(document.event().getEventId(), record.getBookingId()))
            .setBookingNumber(document.bookingNumber())
            .addAllLines(lines(record))
            .setTotal(MoneyCodec.toProto(document.totalMinor(), currency))
            .addAllPayments(money(record));
    document
        .correctedPayments()
        .ifPresent(corrected ->
            message
                .setPaymentCorrectTime(Timestamps.fromMillis(corrected.timeMs()))
                .addAllCorrectedPayments(money(corrected.payments(), currency)));
    document.vatTotals().forEach(total -> message.addVatTotals(taxed(total, currency)));
    if (document.isInvoice()) {
      message
          .setDueTime(Timestamps.fromMillis(record.getInvoiceDueMillis()))
          .setBankAccount(document.seller().getBankAccount());
    }
    if (document.isCreditNote()) {
      message.setRefund(MoneyCodec.toProto(document.refundMinor(), currency));
    }
    return message.build();
  }

  /**
   * Returns the invoice of an order, or of a booking without a receipt. It has no lines, since only
   * receipts state VAT.
   */
  static Receipt invoice(
      BookingRecord booking, long dueMs, RecordedEvent event, ReceiptParties parties) {
    var number = BookingNumber.of(booking.getEventId(), booking.getBookingId());
    var seller = parties.house().sellerAt(booking.getCreateTimeMillis());
    return Receipt.newBuilder()
        .setName("receipts/" + number)
        .setNumber(number)
        .setCreateTime(Timestamps.fromMillis(booking.getCreateTimeMillis()))
        .setSeller(seller(seller))
        .setBuyerDisplayName(parties.buyer().getDisplayName())
        .setBuyerPostalAddress(parties.buyer().getPostalAddress())
        .setEvent(event)
        .setBooking(ResourceNames.booking(booking.getEventId(), booking.getBookingId()))
        .setBookingNumber(number)
        .setTotal(MoneyCodec.toProto(booking.getTotalMinor(), booking.getCurrency()))
        .setDueTime(Timestamps.fromMillis(dueMs))
        .setBankAccount(parties.house().current().getBankAccount())
        .build();
  }

  public static LedgerTotals totals(String currency, LedgerSums sums) {
    var message =
        LedgerTotals.newBuilder()
            .setSales(MoneyCodec.toProto(sums.salesMinor(), currency))
            .setFees(MoneyCodec.toProto(sums.feesMinor(), currency))
            .setDiscounts(MoneyCodec.toProto(sums.discountsMinor(), currency))
            .setNetDiscounts(MoneyCodec.toProto(sums.netDiscountsMinor(), currency))
            .setPaidCount(sums.paidCount())
            .setFreeCount(sums.freeCount())
            .setExchangedInCount(sums.exchangedInCount())
            .setExchangedOutCount(sums.exchangedOutCount())
            .setSoldCount(sums.soldCount())
            .setReturnedCount(sums.returnedCount())
            .setTicketCount(sums.soldCount() - sums.returnedCount());
    sums.vatTotals().forEach(total -> message.addVatTotals(taxed(total, currency)));
    sums.methods()
        .forEach((method, ofMethod) -> {
          var totals = methodTotals(method, ofMethod, currency);
          sums.waysOf(method)
              .forEach((way, ofWay) ->
                  totals.addWays(methodTotals(method, ofWay, currency).setWayToPay(way.field())));
          message.addMoney(movement(method, ofMethod.keptMinor(), currency)).addMethods(totals);
        });
    long kept = sums.methods().values().stream().mapToLong(LedgerSums.MethodSums::keptMinor).sum();
    message.setKept(MoneyCodec.toProto(kept, currency));
    for (var series : sums.series()) {
      message
          .setReceiptCount(message.getReceiptCount() + series.receiptCount())
          .setCreditNoteCount(message.getCreditNoteCount() + series.creditNoteCount())
          .addReceiptsBuilder()
          .setFirstNumber(ReceiptNumbers.format(series.first()))
          .setLastNumber(ReceiptNumbers.format(series.last()))
          .setReceiptCount(series.receiptCount())
          .setCreditNoteCount(series.creditNoteCount());
    }
    if (sums.importedCount() != 0 || sums.importedMinor() != 0) {
      message
          .setImportedCount(sums.importedCount())
          .setImported(MoneyCodec.toProto(sums.importedMinor(), currency));
    }
    if (sums.donationsMinor() != 0) {
      message.setDonations(MoneyCodec.toProto(sums.donationsMinor(), currency));
    }
    if (!sums.vouchers().isEmpty()) {
      message.setVouchers(vouchers(sums.vouchers(), currency));
    }
    if (sums.unpaidMinor() != 0) {
      message.setUnpaid(MoneyCodec.toProto(sums.unpaidMinor(), currency));
    }
    if (sums.openingMinor() != 0) {
      message.setOpening(MoneyCodec.toProto(sums.openingMinor(), currency));
    }
    return message.build();
  }

  private static VoucherTotals.Builder vouchers(Map<VoucherFlow, Long> growth, String currency) {
    return VoucherTotals.newBuilder()
        .setSold(MoneyCodec.toProto(growth.getOrDefault(VoucherFlow.SOLD, 0L), currency))
        .setRefunded(MoneyCodec.toProto(growth.getOrDefault(VoucherFlow.REFUNDED, 0L), currency))
        .setIssued(MoneyCodec.toProto(growth.getOrDefault(VoucherFlow.ISSUED, 0L), currency))
        .setImported(MoneyCodec.toProto(growth.getOrDefault(VoucherFlow.IMPORTED, 0L), currency))
        .setSpent(MoneyCodec.toProto(-growth.getOrDefault(VoucherFlow.SPENT, 0L), currency))
        .setOpen(
            MoneyCodec.toProto(
                growth.values().stream().mapToLong(Long::longValue).sum(), currency));
  }

  private static MethodTotals.Builder methodTotals(
      Enum<?> method, LedgerSums.MethodSums sums, String currency) {
    return MethodTotals.newBuilder()
        .setMethod(label(method))
        .setPaymentCount(sums.paymentCount())
        .setReceived(MoneyCodec.toProto(sums.receivedMinor(), currency))
        .setRefundCount(sums.refundCount())
        .setRefunded(MoneyCodec.toProto(sums.refundedMinor(), currency))
        .setDisputed(MoneyCodec.toProto(sums.disputedMinor(), currency))
        .setKept(MoneyCodec.toProto(sums.keptMinor(), currency));
  }

  private static Seller seller(SellerRecord seller) {
    return Seller.newBuilder()
        .setDisplayName(seller.getDisplayName())
        .setLegalName(seller.getLegalName())
        .setPostalAddress(seller.getPostalAddress())
        .setVatId(seller.getVatId())
        .setContactEmail(seller.getContactEmail())
        .setTelephone(seller.getTelephone())
        .setWebsiteUri(seller.getWebsiteUri())
        .build();
  }

  /** As it is now. */
  public static RecordedEvent event(SeatGroupView.Event event, ZoneId clusterZone) {
    var label =
        LedgerEvent.newBuilder()
            .setEventId(event.eventId())
            .setDisplayName(event.displayName())
            .setVenueDisplayName(event.venueDisplayName())
            .setStartTimeMillis(event.startTimeMs());
    return event(label.build(), event.zone(clusterZone));
  }

  public static RecordedEvent event(LedgerEvent event, ZoneId clusterZone) {
    var message =
        RecordedEvent.newBuilder()
            .setName(
                Orders.isOrder(event.getEventId()) ? "" : ResourceNames.event(event.getEventId()))
            .setDisplayName(event.getDisplayName())
            .setVenueDisplayName(event.getVenueDisplayName())
            .setTimeZone(event.getTimeZone().isEmpty() ? clusterZone.getId() : event.getTimeZone());
    if (event.getStartTimeMillis() != 0) {
      message.setStartTime(Timestamps.fromMillis(event.getStartTimeMillis()));
    }
    return message.build();
  }

  private static List<LedgerLine> lines(dev.usher.seats.proto.LedgerRecord record) {
    return record.getLinesList().stream().map(line -> line(line, record.getEvent())).toList();
  }

  private static LedgerLine line(dev.usher.seats.proto.LedgerLine line, LedgerEvent event) {
    var message =
        LedgerLine.newBuilder()
            .setSeat(ResourceNames.seat(event.getEventId(), line.getSeatId()))
            .setCategory(line.getCategory())
            .setKindDisplayName(line.getKindDisplayName())
            .setPromoCode(line.getPromoSpelling())
            .setCount(line.getCount());
    if (line.hasTicket()) {
      message
          .setKindId(line.getKindId().isEmpty() ? TicketPrice.FULL : line.getKindId())
          .setTicket(taxed(VatTotal.of(line.getTicket()), event.getCurrency()));
    }
    if (line.getDiscountMinor() > 0) {
      message.setDiscount(MoneyCodec.toProto(line.getDiscountMinor(), event.getCurrency()));
    }
    if (line.hasFee()) {
      message.setFee(taxed(VatTotal.of(line.getFee()), event.getCurrency()));
    }
    return message.build();
  }

  private static TaxedAmount taxed(VatTotal amount, String currency) {
    var message =
        TaxedAmount.newBuilder().setGross(MoneyCodec.toProto(amount.grossMinor(), currency));
    amount
        .rate()
        .ifPresent(rate ->
            message
                .setVatPercent(TicketPrice.percent(rate))
                .setVat(MoneyCodec.toProto(amount.vatMinor(), currency)));
    return message.build();
  }

  private static List<MoneyMovement> money(dev.usher.seats.proto.LedgerRecord record) {
    return money(record.getMoneyList(), record.getEvent().getCurrency());
  }

  private static List<MoneyMovement> money(
      List<dev.usher.seats.proto.MoneyMovement> movements, String currency) {
    return movements.stream()
        .map(money ->
            movement(money.getMethod(), money.getAmountMinor(), currency)
                .setReference(money.getReference())
                .setWayToPay(money.getWayToPay())
                .setSite(ResourceNames.site(money.getSiteId()))
                .setShift(
                    money.getTillId().isEmpty()
                        ? ""
                        : ShiftTable.name(money.getTillId(), money.getShiftNumber()))
                .build())
        .toList();
  }

  private static MoneyMovement.Builder movement(Enum<?> method, long minor, String currency) {
    return MoneyMovement.newBuilder()
        .setMethod(label(method))
        .setAmount(MoneyCodec.toProto(minor, currency));
  }
}
