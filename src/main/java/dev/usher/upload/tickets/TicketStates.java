package dev.usher.upload.tickets;

import dev.usher.text.Characters;
import dev.usher.upload.table.ImportTable;
import dev.usher.upload.table.Questions;
import dev.usher.upload.table.TableLine;
import dev.usher.upload.table.WordList;
import dev.usher.upload.table.YesNo;
import java.util.List;

/** Tells which lines are tickets that still admit. */
final class TicketStates {
  private static final WordList VALID =
      new WordList(
          "paid, attending, confirmed, valid, sold, completed, bezahlt, bestätigt, gültig,"
              + " verkauft");
  private static final WordList CANCELLED =
      new WordList(
          "canceled, cancelled, canceled paid fee, refunded, expired, not attending, void, deleted,"
              + " storniert, erstattet, abgelaufen");

  /** In the heading of a column that marks some tickets as ended or used. */
  private static final WordList MARK =
      new WordList(
          "cancel*, refund*, return*, void*, blocked, scanned, redeemed, checked in, check in,"
              + " storn*, erstatt*, gesperrt, blockiert, eingecheckt");

  private static final WordList PAID = new WordList("paid, bezahlt");

  private final ImportTable table;
  private final Questions questions;
  private final List<Integer> marks;
  private final List<Integer> paid;

  TicketStates(ImportTable table, Questions questions) {
    this.table = table;
    this.questions = questions;
    marks =
        table.unused().stream()
            .filter(index -> isMark(WordList.plain(table.heading(index))))
            .toList();
    paid =
        table.filledColumns().stream()
            .filter(
                index ->
                    index != table.index(TicketColumns.priceIn(table))
                        && PAID.is(WordList.plain(table.heading(index))))
            .toList();
  }

  static boolean isMark(String plainHeading) {
    return MARK.isIn(plainHeading);
  }

  boolean isValid(TableLine line) {
    return hasValidStatus(line)
        && marks.stream()
            .allMatch(
                index -> line.text(index).isEmpty() || isNo(line, index) || isTaken(line, index))
        && paid.stream().allMatch(index -> !isNo(line, index) || isTaken(line, index));
  }

  private static boolean isNo(TableLine line, int index) {
    return YesNo.isNo(line.text(index)) || line.text(index).matches("0[.,]0+");
  }

  private boolean hasValidStatus(TableLine line) {
    var text = table.text(line, TicketColumns.STATUS);
    var plain = WordList.plain(text);
    if (!table.has(TicketColumns.STATUS) || VALID.is(plain)) {
      return true;
    }
    return !CANCELLED.is(plain)
        && ask(Questions.key("status", text), line, table.index(TicketColumns.STATUS));
  }

  /** One answer for the whole column, whose cells may be times or amounts. */
  private boolean isTaken(TableLine line, int index) {
    return ask(Questions.key("marked", table.heading(index)), line, index);
  }

  private boolean ask(String key, TableLine line, int index) {
    var text =
        "Take tickets such as those with %s as paid and unused, or skip them?"
            .formatted(Characters.quote(line.text(index)));
    var question = Questions.of("TICKET_STATE", key, text, Questions.TAKE, Questions.SKIP);
    return questions
        .ask(table.at(line, index, question))
        .filter(Questions.TAKE::equals)
        .isPresent();
  }
}
