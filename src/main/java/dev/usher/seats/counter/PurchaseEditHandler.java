package dev.usher.seats.counter;

import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.core.BookingTable;
import dev.usher.seats.core.Bookkeeper;
import dev.usher.seats.core.PaymentRules;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.EditPurchase;
import dev.usher.seats.proto.SeatResult;

/** Stores what staff enter for a whole purchase (docs/internals/purchases.md#the-due-date). */
record PurchaseEditHandler(Bookkeeper books) {
  SeatResult edit(long index, long timeMs, EditPurchase command) {
    var key =
        new ResourceKey(command.getBooking().getEventId(), command.getBooking().getBookingId());
    if (command.getDueMillis() < 0
        || command.getBuyerOrderNumber().length() > SeatLimits.MAX_TEXT_LENGTH) {
      return SeatResults.refused(
          SeatResults.malformed("edit_purchase", "needs a possible day and order number"));
    }
    return books.withBookingOrOrder(
        key,
        booking ->
            BookingTable.isSold(booking)
                ? SeatResults.done(books.put(index, timeMs, edited(booking, command)))
                : Bookkeeper.notFound(key));
  }

  private static BookingRecord.Builder edited(BookingRecord booking, EditPurchase command) {
    var edited = PaymentRules.withRows(booking);
    var counter = edited.getCounterBuilder().setOnline(!CounterMoney.isSoldAtCounter(booking));
    if (command.getDueMillis() > 0) {
      var terms = counter.getPurchaseBuilder();
      terms.setDueMillis(command.getDueMillis()).setDueEdits(terms.getDueEdits() + 1);
    }
    if (command.hasBuyerOrderNumber()) {
      counter.getPurchaseBuilder().setBuyerOrderNumber(command.getBuyerOrderNumber());
    }
    if (command.getHasCustomer()) {
      counter.clearNoCustomer();
      if (booking.hasOrder()) {
        edited.getOrderBuilder().clearNoCustomer();
      }
    }
    return edited;
  }
}
