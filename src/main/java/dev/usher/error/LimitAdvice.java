package dev.usher.error;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * What makes room at a limit of a seat group or of the directory. A log must give the same results
 * in every release, so the advice is added to a refusal when it leaves the node.
 */
public enum LimitAdvice {
  EVENTS(" events.", "Deleting events that have never sold a ticket makes room."),
  VENUES(" venues.", "Deleting venues that have no events makes room."),
  PROMO_CODES(
      " promo codes.",
      "Deleting codes makes room. An event's codes also go when it is deleted or archived."),
  BLOCKS(
      " blocks of seats.",
      "Unblocking whole blocks makes room. An event's blocks also go when it is archived."),
  PRICE_LISTS(
      " changed price lists.",
      "Deleting events that have never sold a ticket makes room. A new event needs no such list."),
  PICTURES(
      " pictures.",
      "Removing pictures from events makes room. An event's picture also goes when it is"
          + " archived."),
  HOLDS(" holds.", "Holds end within minutes, so try again later."),
  ATTEMPTS(" unfinished payments.", "Payments end within minutes, so try again later."),
  EXCHANGES(" exchanges under way.", "Exchanges end within minutes, so try again later."),
  UNDELIVERED_ORDERS(
      " undelivered orders.", "Paid orders are being delivered, so try again later."),
  OPEN_ORDERS(" open orders.", "Settling or cancelling open orders makes room."),
  RESERVATIONS(" reservations.", "Selling or releasing reservations makes room."),
  INVOICES(" open invoices.", "Recording the payment of invoices, or cancelling them, makes room."),
  PAYOUTS(" payouts due.", "Paying out what is owed makes room."),
  VOUCHERS(" vouchers.", "Empty vouchers count too, and nothing removes them."),
  IMPORTED_TICKETS(
      " imported tickets.", "Taking an import back makes room, and so does an event's archiving."),
  SCANS(" undone scans.", "They are kept until their event is archived."),
  SUBSCRIPTIONS(" subscriptions.", "Deleting an old series makes room."),
  SERIES(" series.", "Deleting an old series makes room."),
  ACCOUNTS(" accounts.", "Erasing accounts makes room."),
  GUESTS("too many guests.", "A buyer can create an account instead. Erasing guests makes room."),
  CUSTOMERS(" customers, which is", "Erasing customers makes room."),
  DUPLICATES(" merged into one customer.", "Undoing a merge makes room."),
  RECEIPT_BUYERS(
      "receipts name their buyer.",
      "Removing the buyer from a receipt makes room, and so does the end of a receipt's"
          + " retention."),
  CONSENTS(
      "addresses or wordings.",
      "Known addresses can still consent to a wording that was used before."),
  SHIFT_ENTRIES(" entries, and takes no more.", "Close the shift, and open the next one."),
  TRANSLATIONS(" translations, of ", "Removing translations makes room.");

  private final String phrase;
  private final String advice;

  /**
   * @param phrase a part of the state machine's message that no other limit's message has
   */
  LimitAdvice(String phrase, String advice) {
    this.phrase = phrase;
    this.advice = advice;
  }

  /** Empty for a message that has its own advice. */
  public static Optional<LimitAdvice> of(String message) {
    return Arrays.stream(values()).filter(each -> message.contains(each.phrase)).findFirst();
  }

  /** The value of the metadata {@code full}. For a run's limits it is also the table's name. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String advice() {
    return advice;
  }
}
