package dev.usher.seats.booking;

import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecordOrBuilder;
import dev.usher.seats.proto.PurchaseDue;
import dev.usher.seats.proto.RefundRecord;
import java.time.Duration;

/**
 * An invoice is no payment: its booking or order is confirmed, and has taken less than it needs.
 * Taking a recorded payment back opens an invoice too.
 */
public final class Invoices {
  public static final int DEFAULT_DAYS = 14;
  public static final int MAX_DAYS = 365;

  /** Of one invoice, with corrections. One that pays the rest is taken beyond it. */
  public static final int MAX_PAYMENTS = 20;

  public static final int MAX_ORDER_NUMBER_LENGTH = 60;

  private Invoices() {}

  public static boolean has(BookingRecordOrBuilder booking) {
    return booking.getCounter().hasInvoice();
  }

  /** What is left to pay, in minor units; 0 without an invoice. */
  public static long open(BookingRecordOrBuilder booking) {
    if (!has(booking)) {
      return 0;
    }
    long taken = BookingPayments.taken(booking);
    long open = Math.max(0, charged(booking) + paidBack(booking) - taken);
    long asked = booking.getCounter().getInvoice().getAskedMinor() - taken;
    // A credit first covers what has left at the provider, but no invoice asks for such money.
    return asked > open ? Math.clamp(BookingMoney.shortfall(booking), open, asked) : open;
  }

  /**
   * Returns the part of {@link #open} that finance has written off. The buyer still owes it, so
   * payments and returns treat it like any unpaid amount. They lower the other part first.
   */
  public static long badDebt(BookingRecordOrBuilder booking) {
    long writtenOff = booking.getCounter().getInvoice().getBadDebtMinor();
    return writtenOff == 0 ? 0 : Math.min(writtenOff, open(booking));
  }

  /** Returns the part of {@link #open} that the house still expects, and has in its books. */
  public static long receivable(BookingRecordOrBuilder booking) {
    return open(booking) - badDebt(booking);
  }

  /** Forgets a bad debt that was paid or credited, so that a later debt is not written off. */
  public static void updateBadDebt(BookingRecord.Builder booking) {
    if (booking.getCounterOrBuilder().getInvoiceOrBuilder().getBadDebtMinor() > 0) {
      long left = badDebt(booking);
      booking.getCounterBuilder().getInvoiceBuilder().setBadDebtMinor(left);
    }
  }

  /**
   * Notes that a change asks the buyer for a further amount. Only a booking that the provider has
   * paid needs that, since money can leave it there without a credit.
   */
  public static void ask(BookingRecord before, BookingRecord.Builder after, long moreMinor) {
    if (has(after)
        && after.getCounter().getSetsOff()
        && BookingPayments.takenAtProvider(after) > 0) {
      after
          .getCounterBuilder()
          .getInvoiceBuilder()
          .setAskedMinor(BookingPayments.taken(before) + open(before) + moreMinor);
    }
  }

  /**
   * Forgets what an invoice no longer asks for, so that a later loss at the provider does not open
   * it again.
   */
  public static void updateAsked(BookingRecord.Builder booking) {
    if (booking.getCounterOrBuilder().getInvoiceOrBuilder().getAskedMinor() > 0) {
      long asked = BookingPayments.taken(booking) + open(booking);
      booking.getCounterBuilder().getInvoiceBuilder().setAskedMinor(asked);
    }
  }

  /** What the buyer still has of the booking or order, with its gifts, parts and exchanges. */
  public static long charged(BookingRecordOrBuilder booking) {
    return BookingMoney.value(booking) + Orders.giftsMinor(booking) + Exchanges.carriedOut(booking);
  }

  /**
   * The refunds that are made or owed. They are to be paid again if their payment is taken back.
   */
  public static long paidBack(BookingRecordOrBuilder booking) {
    return booking.getRefundsList().stream()
        .filter(refund -> refund.getState() != RefundRecord.State.STATE_REPLACED)
        .mapToLong(refund -> refund.getAmountMinor() - refund.getLeftOutMinor())
        .sum();
  }

  /**
   * Returns the due date that the last debt of this booking got, for the receipt of that entry. It
   * is 0 without an invoice. The day that holds today is that of the whole purchase.
   */
  public static long dueMs(BookingRecordOrBuilder booking) {
    return booking.getCounter().getInvoice().getDueMillis();
  }

  /**
   * Gives a booking an invoice for a new debt. While its purchase is unpaid, the debt is due on the
   * purchase's day. Otherwise it is due after the usual time, or on the agreed day if that is
   * later.
   */
  public static void leaveOpen(long timeMs, BookingRecord.Builder booking, PurchaseDue due) {
    long usualMs = timeMs + Duration.ofDays(DEFAULT_DAYS).toMillis();
    booking
        .getCounterBuilder()
        .getInvoiceBuilder()
        .setDueMillis(due.getUnpaid() ? due.getDueMillis() : Math.max(usualMs, due.getDueMillis()))
        .setDueEdits(due.getDueEdits());
  }

  /** Stores the buyer's order number with the sale that begins a purchase, unless it is empty. */
  public static void noteOrderNumber(BookingRecord.Builder first, String number) {
    if (!number.isEmpty()) {
      first.getCounterBuilder().getPurchaseBuilder().setBuyerOrderNumber(number);
    }
  }

  public static boolean takes(BookingRecord booking, long minor) {
    return has(booking) && hasRoomFor(booking, minor);
  }

  public static boolean hasRoomFor(BookingRecord booking, long minor) {
    return BookingPayments.of(booking).size() < MAX_PAYMENTS
        || (open(booking) > 0 && minor >= open(booking));
  }

  /** Whether the booking was invoiced, or sold with all its payments, so that more can be added. */
  public static boolean takesPayments(BookingRecord booking) {
    long taken = BookingPayments.taken(booking);
    return has(booking)
        || (taken > 0
            && !BookingPayments.isPaidLate(booking)
            && taken == CounterMoney.sum(BookingPayments.of(booking)));
  }
}
