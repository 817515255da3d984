package dev.usher.upload.codes;

import static dev.usher.upload.table.TableColumn.optional;
import static dev.usher.upload.table.TableColumn.required;

import dev.usher.api.order.v1.ImportVouchersResponse;
import dev.usher.seats.SeatLimits;
import dev.usher.text.AmountReader;
import dev.usher.text.InvalidTextException;
import dev.usher.text.MoneyDecimals;
import dev.usher.text.PromoCodeKeys;
import dev.usher.text.TimeReader;
import dev.usher.upload.proto.OldVouchers;
import dev.usher.upload.proto.VouchersJob;
import dev.usher.upload.table.ImportTable;
import dev.usher.upload.table.Questions;
import dev.usher.upload.table.TableColumn;
import dev.usher.upload.table.TableHeader;
import dev.usher.upload.table.TableLine;
import dev.usher.upload.table.WordList;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** The codes and balances in another system's table of vouchers. */
public final class VoucherFile {
  /** Without spaces and dashes. Whoever guesses a code can spend it. */
  private static final int MIN_CODE_LENGTH = 8;

  private static final int MAX_CODE_LENGTH = 64;
  private static final int MAX_PROBLEMS = 200;

  /** The names are the codes of the API. */
  public enum Fault {
    CODE_LENGTH(
        "a code needs "
            + MIN_CODE_LENGTH
            + " to "
            + MAX_CODE_LENGTH
            + " characters; a shorter one could be guessed"),
    CODE_SPOILT("a spreadsheet has changed the code; use the export as it came"),
    CODE_TWICE("a line above has the same code"),
    BALANCE_INVALID("the balance is no clear amount in this currency; write it like 45.50"),
    EXPIRY_INVALID("this is no clear date; write it like 2030-12-31, or nothing for never"),
    BALANCE_CHANGED("the voucher was imported with another balance, and stays as it is");

    private final String description;

    Fault(String description) {
      this.description = description;
    }

    public void addTo(ImportVouchersResponse.Builder report, int line, String value) {
      boolean isWarning = this == BALANCE_CHANGED;
      report.setFaultyCount(report.getFaultyCount() + (isWarning ? 0 : 1));
      if (report.getProblemsCount() < MAX_PROBLEMS) {
        report
            .addProblemsBuilder()
            .setLine(line)
            .setCode(name())
            .setDescription(description)
            .setValue(Questions.shown(value))
            .setWarning(isWarning);
      }
    }
  }

  private static final String LEFT =
      "balance, current balance, remaining balance, remaining, remaining value, remaining amount,"
          + " current value, guthaben, restguthaben, restwert, restbetrag, aktueller wert, saldo";
  private static final TableColumn CODE =
      required(
          "code",
          "code, voucher code, gift card code, gutscheincode, gutschein code, wertgutscheincode",
          "voucher, gift card, barcode, gutschein");
  private static final TableColumn BALANCE =
      required("balance", LEFT, "value, amount, wert, betrag");
  private static final TableColumn EXPIRY =
      optional(
          "expiry",
          "expiry, expiry date, expires, expires on, expiration, expiration date, valid until,"
              + " valid to, gültig bis, gueltig bis, ablauf, ablaufdatum");
  private static final TableColumn CURRENCY = optional("currency", "currency, währung");
  private static final TableColumn STATUS =
      optional(
              "status",
              "status, active, redeemed, used, cancelled, aktiv, eingelöst, storniert, gesperrt")
          .repeatable();
  private static final List<TableColumn> COLUMNS = List.of(CODE, BALANCE, EXPIRY, CURRENCY, STATUS);

  private static final WordList HARMLESS =
      new WordList(
          "*name, *mail, customer, buyer, recipient, created, creation, issued, sold, initial,"
              + " original, kunde, käufer, empfänger, erstell*, ausgestellt, verkauft");
  private static final WordList TOTAL =
      new WordList("total, totals, grand total, sum, summe, gesamt*");
  private static final WordList NEVER =
      new WordList("never, none, unlimited, nie, unbegrenzt, unbefristet");

  private final ImportTable table;
  private final Questions questions;
  private final VouchersJob job;
  private final OldVouchers.Builder result = OldVouchers.newBuilder();
  private final ImportVouchersResponse.Builder report = result.getReportBuilder();
  private final Set<String> keys = new HashSet<>();

  private VoucherFile(byte[] file, VouchersJob job) {
    this.job = job;
    this.questions = new Questions(job.getAnswersMap());
    this.table = ImportTable.read(file, COLUMNS, questions);
  }

  /**
   * @throws InvalidTextException if the file cannot be read
   */
  public static OldVouchers read(byte[] file, VouchersJob job) {
    try {
      return new VoucherFile(file, job).read();
    } catch (Questions.OpenException e) {
      return OldVouchers.newBuilder()
          .setReport(ImportVouchersResponse.newBuilder().addAllQuestions(e.questions()))
          .build();
    }
  }

  private OldVouchers read() {
    askAboutColumns();
    questions.requireAnswers();
    if (table.lines().isEmpty()) {
      throw new InvalidTextException("has no lines below its headings");
    }
    for (var line : table.lines()) {
      if (isTotal(line)) {
        report.setSkippedCount(report.getSkippedCount() + 1);
      } else {
        add(line);
      }
    }
    questions.requireAnswers();
    report.putAllColumns(table.headings());
    return result.build();
  }

  /** A column "Value" may have what was sold, and another what is left. */
  private void askAboutColumns() {
    var unknown =
        table.unused().stream()
            .filter(
                index ->
                    table.header().meaning(index).isEmpty()
                        && !HARMLESS.isIn(WordList.plain(table.heading(index))))
            .toList();
    int index = table.index(BALANCE);
    if (!unknown.isEmpty()
        && !new WordList(LEFT).isIn(WordList.plain(table.heading(index)))
        && questions.given(TableHeader.columnKey(BALANCE)).isEmpty()) {
      table.askForColumn(
          BALANCE, Stream.concat(Stream.of(index), unknown.stream()).toList(), false);
    } else {
      unknown.forEach(each -> table.askForUse(each, COLUMNS, true));
    }
  }

  private boolean isTotal(TableLine line) {
    var code = table.text(line, CODE);
    return TOTAL.is(WordList.plain(code.isEmpty() ? line.filled().getFirst() : code));
  }

  /** Reports only the first fault of a line. One without a balance needs no valid code. */
  private void add(TableLine line) {
    var code = CodeFile.textOf(table.cell(line, CODE));
    var balance =
        CodeFile.isTaken(table, questions, line, STATUS) ? balanceMinor(line) : OptionalLong.of(0);
    if (balance.isEmpty()) {
      Fault.BALANCE_INVALID.addTo(
          report,
          line.number(),
          (table.text(line, BALANCE) + " " + table.text(line, CURRENCY)).strip());
      return;
    }
    var key = PromoCodeKeys.loose(PromoCodeKeys.of(code));
    var voucher =
        OldVouchers.Line.newBuilder()
            .setNumber(line.number())
            .setCode(code)
            .setBalanceMinor(balance.getAsLong());
    if (!key.isEmpty() && !keys.add(key)) {
      Fault.CODE_TWICE.addTo(report, line.number(), code);
    } else if (balance.getAsLong() == 0) {
      result.addLines(voucher);
    } else if (CodeFile.isSpoilt(table.cell(line, CODE))
        || code.matches("\\d{1,3}([.,'’]\\d{3})+([.,]00?)?|\\d+[.,]00?|.*\uFFFD.*")) {
      Fault.CODE_SPOILT.addTo(report, line.number(), code);
    } else if (key.length() < MIN_CODE_LENGTH || code.length() > MAX_CODE_LENGTH) {
      Fault.CODE_LENGTH.addTo(report, line.number(), code);
    } else {
      try {
        result.addLines(voucher.setExpireTimeMillis(expiryMs(line)));
      } catch (InvalidTextException e) {
        Fault.EXPIRY_INVALID.addTo(report, line.number(), table.text(line, EXPIRY));
      }
    }
  }

  private OptionalLong balanceMinor(TableLine line) {
    try {
      // Fails if the column names another currency.
      AmountReader.read("1 " + table.text(line, CURRENCY), job.getCurrency());
      var amount = AmountReader.read(table.text(line, BALANCE), job.getCurrency());
      long minor =
          MoneyDecimals.of(amount)
              .movePointRight(MoneyDecimals.digits(job.getCurrency()))
              .longValueExact();
      return minor > SeatLimits.MAX_PRICE_MINOR ? OptionalLong.empty() : OptionalLong.of(minor);
    } catch (InvalidTextException e) {
      return OptionalLong.empty();
    }
  }

  /** The last second of the day, also if the cell has a time. */
  private long expiryMs(TableLine line) {
    var text = table.text(line, EXPIRY);
    if (text.matches("\\p{Pd}*|.*\\b9999\\b.*") || NEVER.is(WordList.plain(text))) {
      return 0;
    }
    var zone = ZoneId.of(job.getTimeZone());
    var when = table.withDayFirst(line, EXPIRY, text);
    var day =
        when.contains(":") ? TimeReader.read(when, zone).toLocalDate() : TimeReader.date(when);
    return day.plusDays(1).atStartOfDay(zone).minusSeconds(1).toInstant().toEpochMilli();
  }
}
