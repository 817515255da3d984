package dev.usher.document.sheet;

import dev.usher.api.ledger.v1.LedgerPosition;
import dev.usher.api.report.v1.Statement;
import dev.usher.document.Wording;
import dev.usher.document.statement.AccountNumbers;
import dev.usher.document.statement.LedgerAccount;
import dev.usher.document.statement.LedgerAccount.Kind;
import dev.usher.document.statement.Posting;
import dev.usher.text.MoneyDecimals;
import java.math.BigDecimal;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The tables of a statement. An account without a number is written by its id.
 *
 * @param words for the texts, since the headings are the same in every language
 */
public record StatementRows(
    AccountNumbers numbers,
    Map<LedgerAccount, String> tillNames,
    Wording words,
    SheetWriter sheet) {
  private static final Comparator<Posting.Key> ORDER =
      Comparator.comparing(Posting.Key::day)
          .thenComparing(Posting.Key::currency)
          .thenComparing(Posting.Key::debit)
          .thenComparing(Posting.Key::credit);

  /** An account that has parts gets a row for each part, so that the columns can be added up. */
  public void balances(Statement statement) {
    sheet.row(Cells.columns("currency account text opening debit credit closing up_to_record"));
    for (var currency : statement.getCurrenciesList()) {
      for (var whole : currency.getAccountsList()) {
        for (var row : whole.getPartsCount() == 0 ? List.of(whole) : whole.getPartsList()) {
          var kind = Kind.valueOf(row.getAccount().toUpperCase(Locale.ROOT));
          var account = new LedgerAccount(kind, row.getPart());
          sheet.row(
              List.of(
                  currency.getCurrencyCode(),
                  number(account),
                  text(account),
                  row.getOpening(),
                  row.getDebit(),
                  row.getCredit(),
                  row.getClosing(),
                  Cells.ends(statement.getEndsList())));
        }
      }
    }
  }

  /** conf/postings.rules reads these columns by their position. */
  public void postings(Collection<Posting> postings, List<LedgerPosition> ends) {
    sheet.row(
        Cells.columns(
            "day debit credit gross currency reference text"
                + " vat_percent vat vat_side vat_account up_to_record"));
    var upTo = Cells.ends(ends);
    postings.stream()
        .sorted(Comparator.comparing(Posting::key, ORDER))
        .forEach(posting -> sheet.row(cells(posting, upTo)));
  }

  private List<Object> cells(Posting posting, String ends) {
    var key = posting.key();
    int digits = MoneyDecimals.digits(key.currency());
    // The text names the account that says more: not Customers, and Advance sales before Sales.
    var named = key.debit().compareTo(key.credit()) < 0 ? key.debit() : key.credit();
    boolean isTaxed = named.kind() == Kind.SALES && !named.part().equals(LedgerAccount.NO_RATE);
    return List.of(
        key.day(),
        number(key.debit()),
        number(key.credit()),
        BigDecimal.valueOf(posting.grossMinor(), digits),
        key.currency(),
        "USHER-" + DateTimeFormatter.BASIC_ISO_DATE.format(key.day()),
        text(named),
        isTaxed ? new BigDecimal(named.part()) : "",
        isTaxed ? BigDecimal.valueOf(posting.vatMinor(), digits) : "",
        !isTaxed ? "" : named.equals(key.debit()) ? "debit" : "credit",
        isTaxed ? number(named.as(Kind.VAT)) : "",
        ends);
  }

  private String number(LedgerAccount account) {
    var number = numbers.of(account);
    return number.isEmpty() ? account.id() : number;
  }

  private String text(LedgerAccount account) {
    var name = words.say("books." + account.kind().id().replace('_', '-'));
    var part = account.part();
    if (part.isEmpty()) {
      return name;
    }
    if (account.kind() == Kind.CASH) {
      var till = tillNames.getOrDefault(account, "");
      return name + ": " + (till.isEmpty() ? part : till);
    }
    return account.kind().hasRates() && !part.equals(LedgerAccount.NO_RATE)
        ? name + " " + words.percent(new BigDecimal(part).movePointRight(2).intValueExact())
        : name + ": " + words.say("books.part." + part);
  }
}
