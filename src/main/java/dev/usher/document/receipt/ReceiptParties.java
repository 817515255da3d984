package dev.usher.document.receipt;

import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.HouseSettings;
import dev.usher.directory.proto.ReceiptBuyer;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.proto.BookingRecord;

/**
 * What the directory knows about the receipts of one booking.
 *
 * @param buyer has empty fields if they name nobody
 */
public record ReceiptParties(HouseSettings house, ReceiptBuyer buyer) {
  public static ReceiptParties of(AccountDirectoryView view, String eventId, String bookingId) {
    return new ReceiptParties(
        view.house(),
        view.receiptBuyer(eventId, bookingId).orElse(ReceiptBuyer.getDefaultInstance()));
  }

  /** An order's invoice names the buyer of its first part. */
  public static ReceiptParties of(AccountDirectoryView view, BookingRecord booking) {
    var parts = booking.getOrder().getPartsList();
    var named = parts.isEmpty() ? BookingRefs.of(booking) : parts.getFirst().getBooking();
    return of(view, named.getEventId(), named.getBookingId());
  }
}
