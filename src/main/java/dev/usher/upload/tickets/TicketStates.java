package dev.usher.upload.tickets;

import static dev.usher.upload.tickets.TicketColumns.STATUS;

import dev.usher.text.Characters;
import dev.usher.upload.table.ImportTable;
import dev.usher.upload.table.Questions;
import dev.usher.upload.table.TableColumn;
import dev.usher.upload.table.TableLine;
import dev.usher.upload.table.WordList;
import dev.usher.upload.table.YesNo;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Tells which lines are tickets that still admit. Each column that speaks of it must agree. */
final class TicketStates {
  private static final WordList VALID =
      new WordList(
          "paid, attending, confirmed, valid, sold, completed, bezahlt, bestätigt, gültig,"
              + " verkauft");
  private static final WordList CANCELLED =
      new WordList(
          "canceled, cancelled, canceled paid fee, refunded, expired, not attending, void, deleted,"
              + " storniert, erstattet, abgelaufen");

  /** A report may count these, although they are not paid. */
  private static final WordList OPEN =
      new WordList("pending, unpaid, reserved, offen, ausstehend, unbezahlt, reserviert");

  private final ImportTable table;
  private final Questions questions;
  private final boolean hasFigures;
  private final List<Predicate<TableLine>> tests = new ArrayList<>();

  TicketStates(ImportTable table, Questions questions, boolean hasFigures) {
    this.table = table;
    this.questions = questions;
    this.hasFigures = hasFigures;
    table.indexes(STATUS).forEach(index -> tests.add(line -> hasValidStatus(line, index)));
    var unused = table.unused();
    for (int index : table.filledColumns()) {
      var heading = WordList.plain(table.heading(index));
      // One answer for the whole column, whose cells may be times or amounts.
      Predicate<TableLine> isTaken = line -> ask("marked", table.heading(index), line, index);
      Predicate<TableLine> isUnmarked = line -> !YesNo.isSet(line.text(index));
      boolean isMark = YesNo.ENDED.isIn(heading);
      if (heading.matches("paid|bezahlt") && index != table.index(TicketColumns.PRICE)) {
        tests.add(line -> !YesNo.isNo(line.text(index)) || isTaken.test(line));
      } else if (unused.contains(index) && (isMark || heading.contains("status"))) {
        table.assign(TableColumn.optional(STATUS.key()), index);
        tests.add(isMark ? isUnmarked.or(isTaken) : line -> hasValidStatus(line, index));
      }
    }
  }

  boolean isValid(TableLine line) {
    return tests.stream().allMatch(test -> test.test(line));
  }

  /** The old system's figures show whether an unknown word ends a ticket. */
  private boolean hasValidStatus(TableLine line, int index) {
    var text = line.text(index);
    var plain = WordList.plain(text);
    boolean isFirst = index == table.index(STATUS);
    if (CANCELLED.is(plain)) {
      return !isFirst && !hasFigures && ask("status", text, line, index);
    }
    boolean isAnswered = questions.given(Questions.key("status", text)).isPresent();
    boolean isInDoubt = OPEN.is(plain) || (isFirst && (isAnswered || !hasFigures));
    return VALID.is(plain) || !isInDoubt || ask("status", text, line, index);
  }

  private boolean ask(String prefix, String name, TableLine line, int index) {
    int first = table.index(STATUS);
    var text = "Take tickets such as those with %s as paid and unused, or skip them?";
    text = text.formatted(Characters.quote(line.text(index)));
    if (first >= 0 && first != index) {
      text += " The column %s calls them valid.".formatted(Characters.quote(table.heading(first)));
    }
    var key = Questions.key(prefix, name);
    var question = Questions.of("TICKET_STATE", key, text, Questions.TAKE, Questions.SKIP);
    return questions.ask(table.at(line, index, question)).orElse("").equals(Questions.TAKE);
  }
}
