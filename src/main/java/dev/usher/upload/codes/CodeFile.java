package dev.usher.upload.codes;

import static dev.usher.upload.table.Questions.SKIP;
import static dev.usher.upload.table.Questions.TAKE;
import static dev.usher.upload.table.TableColumn.optional;

import dev.usher.api.booking.v1.ImportPromoCodesResponse;
import dev.usher.api.booking.v1.ImportPromoCodesResponse.Code;
import dev.usher.seats.promo.PromoCodeRules;
import dev.usher.seats.promo.PromoCodeTable;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.text.Names;
import dev.usher.text.PromoCodeKeys;
import dev.usher.upload.table.ImportTable;
import dev.usher.upload.table.Questions;
import dev.usher.upload.table.TableColumn;
import dev.usher.upload.table.TableLine;
import dev.usher.upload.table.TableSheet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The promo codes in a table or a plain list, each once, with their own limits if it has any. */
public final class CodeFile {
  private static final TableColumn CODE =
      optional(
          "code",
          "code, codes, promo code, promo codes, promocode, voucher code, coupon code, discount"
              + " code, aktionscode, gutscheincode, rabattcode, código, codice",
          "voucher, coupon, gutschein");
  private static final TableColumn LIMIT =
      optional("limit", "limit, ticket limit, tickets, max uses, maximum usages, karten");

  /** Each of its values is a question, so it can also pick the lines with one discount. */
  private static final TableColumn STATUS =
      optional("status", "status, redeemed, used, eingelöst").repeatable();

  private static final List<TableColumn> COLUMNS = List.of(CODE, LIMIT, STATUS);

  /** What a spreadsheet has made of a code that it took for a number or a formula. */
  private static final Pattern SPOILT =
      Pattern.compile("\\d([.,]\\d+)?[Ee]\\+\\d+|#(N/A|NV|[A-Z/0]+[!?]|#+)");

  private static final int EXACT_DIGITS = 15;

  private final ImportTable table;
  private final Questions questions;
  private final Map<String, Code> byKey = new LinkedHashMap<>();

  private CodeFile(ImportTable table, Questions questions) {
    this.table = table;
    this.questions = questions;
  }

  /**
   * Either questions or codes.
   *
   * @throws InvalidTextException at the first fault
   */
  public static ImportPromoCodesResponse read(byte[] file, Map<String, String> answers) {
    var questions = new Questions(answers);
    var response = ImportPromoCodesResponse.newBuilder();
    try {
      return response
          .addAllCodes(new CodeFile(ImportTable.read(file, COLUMNS, questions), questions).codes())
          .build();
    } catch (Questions.OpenException e) {
      return response.addAllQuestions(e.questions()).build();
    }
  }

  private List<Code> codes() {
    var indexes = codeColumns();
    table.unused().stream()
        .filter(index -> !indexes.contains(index) && varies(index))
        .forEach(index -> table.askForUse(index, List.of(LIMIT, STATUS), true));
    questions.requireAnswers();
    for (var line : table.lines()) {
      var filled = indexes.stream().filter(index -> !line.text(index).isEmpty()).toList();
      if (!filled.isEmpty() && isTaken(table, questions, line, STATUS)) {
        filled.forEach(index -> spellings(line, index).forEach(spelling -> add(line, spelling)));
      }
    }
    questions.requireAnswers();
    if (byKey.isEmpty()) {
      throw new InvalidTextException("has no codes");
    }
    return List.copyOf(byKey.values());
  }

  private List<Integer> codeColumns() {
    var filled = table.filledColumns();
    if (table.has(CODE)) {
      return List.of(table.index(CODE));
    }
    if (filled.contains(TableSheet.MAX_COLUMNS - 1)) {
      throw new InvalidTextException("has too many codes in one line; put each on its own");
    }
    var grid = Questions.of("CODE_GRID", "every-cell", "Is every cell a code?", "yes", "no");
    if (filled.size() > 1
        && (table.hasHeadings()
            || (table.lines().size() > 1 && questions.require(grid).equals("no")))) {
      table.askForColumn(CODE, filled, false);
    }
    return filled;
  }

  /** Such a column may give the codes different terms, unless it has their owners' addresses. */
  private boolean varies(int index) {
    return table.lines().stream()
            .map(line -> line.text(index))
            .filter(text -> !text.contains("@"))
            .distinct()
            .count()
        > 1;
  }

  static boolean isTaken(
      ImportTable table, Questions questions, TableLine line, TableColumn status) {
    boolean isTaken = true;
    for (int index : table.indexes(status)) {
      var text = line.text(index).replaceFirst("^\\d{1,4}[-./]\\d{1,2}[-./]\\d.*", "date");
      var what = text.isEmpty() ? "an empty cell" : Characters.quote(line.text(index));
      var question =
          Questions.of(
              "CODE_STATUS",
              table.valueKey(index, text),
              "Take the codes with " + what + "?",
              TAKE,
              SKIP);
      isTaken &= questions.ask(table.at(line, index, question)).orElse(SKIP).equals(TAKE);
    }
    return isTaken;
  }

  static String textOf(TableLine.Cell cell) {
    return Characters.singleSpaced(cell.text()).replaceFirst("^=\"(.*)\"$", "$1");
  }

  static boolean isSpoilt(TableLine.Cell cell) {
    return SPOILT.matcher(textOf(cell)).matches()
        || cell.type() == TableLine.Type.DATE
        || (cell.type() == TableLine.Type.NUMBER && cell.text().length() > EXACT_DIGITS);
  }

  private List<String> spellings(TableLine line, int index) {
    var text = textOf(line.cell(index));
    if (isSpoilt(line.cell(index))) {
      throw fault(
          line,
          "a spreadsheet has turned a code into %s; format the column as text, and enter it again"
              .formatted(Characters.quote(text)));
    }
    var parts = List.of(text.split("[ ,;|]+"));
    if (parts.size() == 1) {
      return isLabel(line, index, text) ? List.of() : parts;
    }
    var question =
        Questions.of(
            "CODE_SPACES",
            "words." + parts.size(),
            "Is a cell such as " + Characters.quote(text) + " one code?",
            TAKE,
            "split",
            SKIP);
    var answer = questions.ask(table.at(line, index, question)).orElse(SKIP);
    return answer.equals(SKIP) ? List.of() : answer.equals(TAKE) ? List.of(text) : parts;
  }

  /** A word such as "Total" below the list must not become a code that anybody can guess. */
  private boolean isLabel(TableLine line, int index, String text) {
    var word = "\\p{L}\\p{Ll}+:?|TOTAL|SUMME";
    if (!text.matches(word) || table.lines().getFirst().text(index).matches(word)) {
      return false;
    }
    var question =
        Questions.of(
            "CODE_WORD",
            Questions.key("word", text),
            "Is " + Characters.quote(text) + " a code?",
            TAKE,
            SKIP);
    return questions.ask(table.at(line, index, question)).orElse(SKIP).equals(SKIP);
  }

  private void add(TableLine line, String text) {
    String spelling;
    try {
      spelling = Names.read(text);
    } catch (InvalidTextException e) {
      throw fault(line, "the code " + e.getMessage());
    }
    var key = PromoCodeKeys.of(spelling);
    if (key.length() < PromoCodeKeys.MIN_LENGTH
        || key.length() > PromoCodeRules.MAX_KEY_LENGTH
        || spelling.length() > PromoCodeRules.MAX_SPELLING_LENGTH) {
      throw fault(
          line,
          "%s must have %d to %d characters"
              .formatted(
                  Characters.quote(spelling),
                  PromoCodeKeys.MIN_LENGTH,
                  PromoCodeRules.MAX_SPELLING_LENGTH));
    }
    var code = Code.newBuilder().setCode(spelling).setTicketLimit(limit(line)).build();
    if (byKey.computeIfAbsent(key, first -> code).getTicketLimit() != code.getTicketLimit()) {
      throw fault(
          line, Characters.quote(spelling) + " is listed above with another limit; remove one");
    }
    if (byKey.size() > PromoCodeTable.MAX_CODES_PER_EVENT) {
      throw new InvalidTextException(
          "has more than the "
              + PromoCodeTable.MAX_CODES_PER_EVENT
              + " codes that an event can have");
    }
  }

  /** An empty cell beside limits, or a 0, could mean none as well as any number. */
  private int limit(TableLine line) {
    var text = table.text(line, LIMIT);
    var digits = text.replaceFirst("[.,]00?$", "");
    if (table.has(LIMIT) && !digits.matches("0*[1-9]\\d{0,5}")) {
      throw fault(line, "the limit must be a whole number from 1, not " + Characters.quote(text));
    }
    return table.has(LIMIT) ? Integer.parseInt(digits) : 0;
  }

  private static InvalidTextException fault(TableLine line, String problem) {
    return new InvalidTextException("line " + line.number() + ": " + problem);
  }
}
