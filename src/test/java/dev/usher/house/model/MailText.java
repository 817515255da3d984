package dev.usher.house.model;

import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures in the text of a mail: amounts in both languages, and times in English. */
public record MailText(String text) {
  /** What an amount means, by how its line begins. The first that fits counts. */
  public enum Figure {
    PART("\\d+ \\S+ · |€[\\d.,]+$|[\\d.,]+\\h€$"),
    BALANCE("Balance of|Saldo"),
    OFF_INVOICE(".* (comes off your invoice|ziehen wir von Ihrer Rechnung ab)"),
    SURPLUS(
        "Nothing is left to pay|You can collect|We will refund|Für den Kauf|.* können Sie an der"
            + " Theaterkasse abholen|Wir überweisen"),
    RECEIVED("We have received|Wir haben .* erhalten"),
    TAKEN_BACK("We are sorry: we had recorded|Wir hatten leider"),
    PAID_OUT("We have refunded|Wir haben Ihnen"),
    VALUE("Value|Gesamtwert"),
    SET_OFF("Set off|Mit anderen"),
    BACK("Paid back|Zurückgezahlt|Written off|Ausgebucht|Taken back by|Von Ihrer Bank"),
    UNCREDITED("Without a credit note|Bisher ohne"),
    TICKETS("Tickets:|Karten:|Subscription|Abonnement"),
    GIFT("Gift voucher|Geschenkgutschein"),
    DONATION("Donation|Spende"),
    TOTAL("Total|Summe"),
    NEW_TOTAL("The new tickets cost|Die neuen Karten kosten"),
    VOUCHER("Voucher no|Gutschein Nr"),
    VOUCHER_REST("Left on voucher|Rest auf Gutschein"),
    PAID_BY_VOUCHER("Paid with a voucher|Bezahlt mit Gutschein"),
    PAID_BY_TICKETS("Paid with exchanged|Mit umgetauschten"),
    PAID("Paid|Bezahlt|Zusätzlich bezahlt|(Mit|Bar|An der) .*bezahlt"),
    CREDIT("We have taken|Wir haben .* verringert|Our earlier|Unsere frühere|Returned or|Seither"),
    TO_PAY("Please (pay|transfer)|To pay|Bitte|Zu zahlen"),
    REFUND("");

    private final Pattern start;

    Figure(String start) {
      this.start = Pattern.compile(start);
    }

    private static Figure of(String line) {
      return Stream.of(values())
          .filter(each -> each.start.matcher(line).lookingAt())
          .findFirst()
          .orElseThrow();
    }
  }

  private static final Pattern AMOUNT = Pattern.compile("-?€[\\d,]+\\.\\d\\d|-?[\\d.]+,\\d\\d\\h€");
  private static final Pattern GERMAN =
      Pattern.compile("\\b(Sie|Ihre?[nmr]?|Buchung|Bestellung|und)\\b");
  private static final Pattern OLD_TICKETS =
      Pattern.compile("(?m)^(Your old tickets|Ihre alten Karten): ");
  private static final Pattern COVERED =
      Pattern.compile("(?m)^(Your invoice now covers|Ihre Rechnung umfasst jetzt):\n(.+\n)+");
  private static final Pattern WITHOUT_SUMS =
      Pattern.compile("The buyer can ask|Wer die Karten gekauft hat");
  private static final DateTimeFormatter DAY_AND_TIME =
      DateTimeFormatter.ofPattern("EEEE, d MMMM yyyy, HH:mm", Locale.ENGLISH);
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm");

  boolean saysWhatItsInvoiceCovers() {
    return COVERED.matcher(text).find();
  }

  /** In cents, from the lowest. The list of what an invoice covers does not count. */
  public List<Long> amounts(Figure figure) {
    return COVERED
        .matcher(text)
        .replaceAll("")
        .lines()
        .filter(line -> line.contains("€") && Figure.of(line) == figure)
        .flatMap(line -> AMOUNT.matcher(line).results())
        .map(found -> Long.valueOf(found.group().replaceAll("[^-\\d]", "")))
        .sorted()
        .toList();
  }

  /** Returns the purchase's balance, with each amount on a line. What is owed is its refund. */
  MailText balance() {
    return new MailText(
        text.lines()
            .filter(line -> Figure.of(line) == Figure.BALANCE)
            .map(line -> line.substring(line.indexOf(": ") + 2))
            .collect(Collectors.joining("\n"))
            .replace(" · ", "\n"));
  }

  /** Whether the mail of new tickets also tells which ones were exchanged for them. */
  boolean tellsOldTickets() {
    return OLD_TICKETS.matcher(text).find();
  }

  /** A reader who may not see the sums is only told that a payout or a payment is open. */
  boolean namesPayout() {
    return balance().sum(Figure.REFUND) > 0 || WITHOUT_SUMS.matcher(text).find();
  }

  /** While an exchange moves the sums, a mail only says that something is left to pay. */
  boolean saysUnpaidWithoutSums() {
    return text.contains("not yet paid in full") || text.contains("noch nicht vollständig bezahlt");
  }

  boolean isGerman() {
    return GERMAN.matcher(text).find();
  }

  long sum(Figure figure) {
    return ModelPayer.sum(amounts(figure));
  }

  /** Whether one of the times follows the words, if it has them. */
  boolean fitsTime(String words, Collection<Long> timesMs) {
    return !text.contains(words)
        || timesMs.stream()
            .map(ModelShow::local)
            .flatMap(time -> Stream.of(DAY_AND_TIME.format(time), TIME.format(time)))
            .anyMatch(time -> text.contains(words + time));
  }
}
