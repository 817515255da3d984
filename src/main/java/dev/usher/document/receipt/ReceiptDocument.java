package dev.usher.document.receipt;

import dev.usher.directory.proto.ReceiptBuyer;
import dev.usher.directory.proto.SellerRecord;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.LedgerEvent;
import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.ticket.BookingNumber;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A receipt or credit note as it was issued: with the seller's details and the event of that time.
 * Later, only its buyer can be named and its payments corrected. Amounts are in minor units, and
 * negative on a credit note.
 *
 * @param record has a receipt number
 * @param correctedNumber on a credit note, the number of the booking's receipt; otherwise empty, as
 *     it is for a booking from before the ledger
 * @param zone the event's
 */
public record ReceiptDocument(
    LedgerRecord record,
    SellerRecord seller,
    ReceiptBuyer buyer,
    String correctedNumber,
    Optional<CorrectedPayments> correctedPayments,
    ZoneId zone) {
  /**
   * @param ofBooking the records of the same booking, from {@code LedgerView.ofBooking}
   * @param clusterZone for an event at a venue without a zone
   */
  public static ReceiptDocument of(
      LedgerRecord record,
      List<LedgerRecord> ofBooking,
      ReceiptParties parties,
      ZoneId clusterZone) {
    if (!record.hasReceipt()) {
      throw new IllegalArgumentException("record " + record.getNumber() + " has no receipt");
    }
    var corrected =
        ofBooking.stream()
            .filter(sale -> sale.getType() == LedgerRecord.Type.TYPE_SALE && sale.hasReceipt())
            .filter(sale -> sale.getNumber() < record.getNumber())
            .map(sale -> ReceiptNumbers.format(sale.getReceipt()))
            .findFirst();
    var zone = record.getEvent().getTimeZone();
    return new ReceiptDocument(
        record,
        parties.house().sellerAt(record.getTimeMillis()),
        parties.buyer(),
        corrected.orElse(""),
        CorrectedPayments.of(record, ofBooking),
        zone.isEmpty() ? clusterZone : ZoneId.of(zone));
  }

  /** The receipt of a booking, then its credit notes. */
  public static List<ReceiptDocument> allOf(
      List<LedgerRecord> ofBooking, ReceiptParties parties, ZoneId clusterZone) {
    return ofBooking.stream()
        .filter(LedgerRecord::hasReceipt)
        .map(record -> of(record, ofBooking, parties, clusterZone))
        .toList();
  }

  /** Such as {@code A-000128}. */
  public String number() {
    return ReceiptNumbers.format(record.getReceipt());
  }

  public boolean isCreditNote() {
    return totalMinor() < 0;
  }

  public boolean isInvoice() {
    return record.getInvoiceDueMillis() > 0;
  }

  /** Of an invoice. */
  public ZonedDateTime dueTime() {
    return Instant.ofEpochMilli(record.getInvoiceDueMillis()).atZone(zone);
  }

  public ZonedDateTime issueTime() {
    return Instant.ofEpochMilli(record.getTimeMillis()).atZone(zone);
  }

  public LedgerEvent event() {
    return record.getEvent();
  }

  /** The date of supply. */
  public ZonedDateTime eventStart() {
    return Instant.ofEpochMilli(event().getStartTimeMillis()).atZone(zone);
  }

  public String bookingNumber() {
    return BookingNumber.of(event().getEventId(), record.getBookingId());
  }

  public String currency() {
    return event().getCurrency();
  }

  /** One for each ticket, with ticket and fee apart. */
  public List<LedgerLine> lines() {
    return record.getLinesList();
  }

  public List<VatTotal> vatTotals() {
    return VatTotal.of(lines());
  }

  /** Whether the seller has said why these amounts have no VAT. */
  public boolean isExempt(VatTotal total) {
    return total.rate().equals(OptionalInt.of(0)) && !seller.getTaxExemption().isEmpty();
  }

  /** Empty unless an amount is exempt. */
  public String taxExemption() {
    return vatTotals().stream().anyMatch(this::isExempt) ? seller.getTaxExemption() : "";
  }

  public long totalMinor() {
    return TicketLines.gross(lines());
  }

  /** How a receipt was paid, after all corrections. */
  public List<MoneyMovement> payments() {
    return correctedPayments.map(CorrectedPayments::payments).orElse(record.getMoneyList());
  }

  /** What a credit note makes due to the buyer. Not negative. */
  public long refundMinor() {
    return record.getRefund().getAmountMinor();
  }
}
