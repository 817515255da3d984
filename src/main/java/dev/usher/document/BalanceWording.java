package dev.usher.document;

import dev.usher.document.OrderPapers.Sum;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.purchase.Balance;
import dev.usher.seats.purchase.Balance.Line;
import dev.usher.seats.purchase.Purchase;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts a balance into words for mails and PDFs. A text is empty where there is nothing to say.
 *
 * @param purchases in one currency; none for a reader who was only sent tickets
 * @param maySee matches the members whose money the reader may see. A reader who may not see a
 *     payer learns only whether something is left to pay
 * @param nowMs the time of {@link #asOf}; 0 for the calls that print as earlier releases did
 * @param covered says what the open invoices are for; empty unless a mail has read that
 */
public record BalanceWording(
    Wording words,
    ZoneId zone,
    String bankAccount,
    List<Purchase> purchases,
    Predicate<BookingRecord> maySee,
    long nowMs,
    String covered) {
  public BalanceWording(
      Wording words,
      ZoneId zone,
      String bankAccount,
      List<Purchase> purchases,
      Predicate<BookingRecord> maySee) {
    this(words, zone, bankAccount, purchases, maySee, 0, "");
  }

  /** Returns the wording of mails, which says if the payment is overdue at this time. */
  public BalanceWording asOf(Instant now) {
    return new BalanceWording(
        words, zone, bankAccount, purchases, maySee, now.toEpochMilli(), covered);
  }

  /** Returns the wording with the list of what the buyer still has. */
  public BalanceWording listing(List<InvoicePapers.Entry> entries) {
    var list =
        entries.isEmpty()
            ? words.say("invoice.covers.nothing")
            : entries.stream()
                .map(entry -> entry.title() + "\n" + entry.text())
                .collect(Collectors.joining("\n"));
    return new BalanceWording(
        words, zone, bankAccount, purchases, maySee, nowMs, words.say("invoice.covers", list));
  }

  /** Returns the wording of those purchases that have an open invoice. */
  public BalanceWording ofUnpaid() {
    return of(purchases.stream().filter(each -> !each.debtors().isEmpty()).toList());
  }

  private BalanceWording of(List<Purchase> some) {
    return new BalanceWording(words, zone, bankAccount, some, maySee, nowMs, "");
  }

  /** Says what a reservation costs, and until when it is kept. */
  public static String ofReservation(Wording words, Balance balance, ZoneId zone) {
    var payBy = words.dayAndTime(deadline(balance, zone));
    return balance.toPay() == 0
        ? words.say("reservation.free", payBy)
        : words.say("reservation.text", words.money(balance.toPay(), balance.currency()), payBy);
  }

  /** Says where the money for reserved seats goes. It is empty without a bank account. */
  public static String ofTransfer(Wording words, String reference, String bankAccount) {
    return bankAccount.isEmpty() ? "" : words.say("bill.transfer", reference, bankAccount);
  }

  /** Says how much of an open invoice is to pay, and by when. */
  public static String ofInvoice(Wording words, Balance balance, ZoneId zone) {
    return words.say(
        "invoice.open",
        words.money(balance.get(Line.INVOICED), balance.currency()),
        words.date(deadline(balance, zone)));
  }

  /** Returns what is to pay of several balances, in each of their currencies. */
  static String toPay(Wording words, Stream<Balance> all) {
    return Balance.sums(all).stream()
        .map(sum -> words.money(sum.toPay(), sum.currency()))
        .collect(Collectors.joining(" + "));
  }

  private static ZonedDateTime deadline(Balance balance, ZoneId zone) {
    return Instant.ofEpochMilli(balance.payByMs().orElseThrow()).atZone(zone);
  }

  /** Adds further purchases of the same reader. */
  public BalanceWording plus(BalanceWording other) {
    var all = Stream.concat(purchases.stream(), other.purchases.stream()).toList();
    return new BalanceWording(words, zone, bankAccount, all, maySee.or(other.maySee), nowMs, "");
  }

  private Balance balance() {
    return Balance.sums(purchases.stream().map(Purchase::balance)).getFirst();
  }

  Stream<BookingRecord> members() {
    return purchases.stream().flatMap(purchase -> purchase.members().stream());
  }

  /** Whether the reader may see the sums, and no exchange is just moving them. */
  public boolean showsSums() {
    return !purchases.isEmpty()
        && purchases.stream()
            .allMatch(each -> each.isVisible(maySee) && each.exchangingSinceMs().isEmpty());
  }

  /** Whether something is left to pay for tickets that are issued. */
  public boolean isUnpaid() {
    return !purchases.isEmpty() && balance().get(Line.INVOICED) > 0;
  }

  public boolean isOverdue() {
    return isUnpaid() && balance().isOverdue(nowMs);
  }

  /** Whether at least this amount has really arrived, and nothing is left to pay. */
  public boolean hasPaid(long minor) {
    return !purchases.isEmpty() && !isUnpaid() && balance().get(Line.PAID) >= minor;
  }

  /** Whether the balance says no more than that this price was paid. */
  public boolean isJustPaid(long minor) {
    return hasPaid(minor) && balance().get(Line.VALUE) == minor && allSums().size() <= 2;
  }

  /** Returns the reference of the first purchase that is unpaid, or else of the first purchase. */
  public String reference() {
    return purchases.stream()
        .filter(each -> !each.debtors().isEmpty())
        .findFirst()
        .orElse(purchases.getFirst())
        .reference();
  }

  /** Says what is left to pay, by when and where. It is empty if nothing was ever invoiced. */
  public String request() {
    if (!showsSums()) {
      return isUnpaid() ? words.say("invoice.elsewhere") : "";
    }
    if (!isUnpaid()) {
      return purchases.stream()
          .filter(each -> each.members().stream().anyMatch(Invoices::has))
          .map(each -> words.say("invoice.settled", each.reference()))
          .collect(Collectors.joining(" "));
    }
    return (isOverdue() ? overdue(balance()) : ofInvoice(words, balance(), zone))
        + "\n"
        + words.say(
            bankAccount.isEmpty() ? "invoice.no-account" : "invoice.to", reference(), bankAccount);
  }

  private String overdue(Balance balance) {
    return words.say(
        "invoice.overdue",
        words.money(balance.get(Line.INVOICED), balance.currency()),
        words.date(deadline(balance, zone)));
  }

  /**
   * Says what is left to pay, or else what the box office has still to pay out. No other text of a
   * mail or a letter names either sum.
   */
  public String outcome() {
    return isUnpaid() ? request() : BookingPapers.join(" ", request(), payout());
  }

  /** Returns the {@link #outcome}, with a request for each purchase as its own invoice has it. */
  public String outcomeOfEach() {
    return !showsSums() || !isUnpaid()
        ? outcome()
        : purchases.stream()
            .map(each -> of(List.of(each)))
            .map(BalanceWording::request)
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining("\n"));
  }

  private String payout() {
    if (!showsSums()) {
      return toCollect() + toTransfer() == 0 ? "" : words.say("refund.elsewhere");
    }
    return BookingPapers.join(
        " ", sentence("refund.counter", toCollect()), sentence("refund.transfer", toTransfer()));
  }

  private String sentence(String key, long minor) {
    return minor == 0 ? "" : words.say(key, words.money(minor, balance().currency()));
  }

  private long toCollect() {
    return owedByStaff(Predicate.not(Purchase::isPaidByTransfer));
  }

  private long toTransfer() {
    return owedByStaff(Purchase::isPaidByTransfer);
  }

  private long owedByStaff(Predicate<Purchase> which) {
    return purchases.stream()
        .filter(which)
        .mapToLong(each -> each.balance().get(Line.OWED_AT_COUNTER))
        .sum();
  }

  /**
   * Returns the value, and the other amounts of the balance that are not 0. What is owed has one
   * amount for each place that it goes to.
   */
  public List<Sum> sums() {
    return showsSums() ? allSums() : List.of();
  }

  private List<Sum> allSums() {
    var balance = balance();
    return Stream.of(
            Map.entry("balance.value", balance.get(Line.VALUE)),
            Map.entry("paid", balance.get(Line.PAID)),
            Map.entry("balance.set-off", balance.get(Line.SET_OFF)),
            Map.entry("balance.paid-back", balance.get(Line.PAID_BACK)),
            Map.entry("balance.written-off", balance.get(Line.WRITTEN_OFF)),
            Map.entry("balance.charged-back", balance.get(Line.CHARGED_BACK)),
            Map.entry("balance.uncredited", balance.uncredited()),
            Map.entry("order.due", balance.toPay()),
            Map.entry(
                "balance.owed.provider",
                balance.get(Line.OWED_THROUGH_PROVIDER) + balance.get(Line.OWED_BY_SITE)),
            Map.entry("balance.owed.voucher", balance.get(Line.OWED_TO_VOUCHER)),
            Map.entry("balance.owed.counter", toCollect()),
            Map.entry("balance.owed.transfer", toTransfer()),
            Map.entry("balance.owed.failed", balance.get(Line.OWED_AFTER_FAILURE)))
        .filter(line -> line.getValue() != 0 || line.getKey().equals("balance.value"))
        .map(line ->
            new Sum(words.say(line.getKey()), words.money(line.getValue(), balance.currency())))
        .toList();
  }

  /** Returns the words that introduce the {@link #sums}. */
  public String heading() {
    return words.count("balance", purchases.size());
  }

  /** Returns the {@link #sums} on one line. It is empty for a purchase without any money. */
  public String summary() {
    var sums = sums();
    return sums.size() < 2
        ? ""
        : heading()
            + " "
            + sums.stream()
                .map(sum -> sum.label() + " " + sum.amount())
                .collect(Collectors.joining(" · "));
  }
}
