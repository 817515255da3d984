package dev.usher.upgrade;

import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.ExchangeOffer;
import dev.usher.seats.proto.PurchaseDue;

/**
 * The due dates of commands from before cluster version 10, which name no day of their purchase. An
 * exchange kept the day of the old booking's own open invoice, and any other debt got the usual
 * time.
 */
public final class OlderDueDates {
  private OlderDueDates() {}

  public static PurchaseDue ofExchange(ExchangeOffer offer) {
    return kept(offer.getInvoiceDueMillis());
  }

  public static PurchaseDue ofRebooking(BookingRecord old, long openMinor) {
    return kept(openMinor > 0 ? old.getCounter().getInvoice().getDueMillis() : 0);
  }

  private static PurchaseDue kept(long dueMs) {
    return PurchaseDue.newBuilder().setDueMillis(dueMs).setUnpaid(dueMs > 0).build();
  }
}
