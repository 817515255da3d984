package dev.usher.upload.tickets;

import dev.usher.api.table.v1.ImportQuestion;
import dev.usher.text.Characters;
import dev.usher.upload.table.ImportTable;
import dev.usher.upload.table.Questions;
import dev.usher.upload.table.TableColumn;
import dev.usher.upload.table.TableHeader;
import dev.usher.upload.table.TableLine;
import dev.usher.upload.table.TableSheet;
import java.util.List;
import java.util.function.Function;

/**
 * Finds the unused columns that divide lines which get one event or one section.
 *
 * @param fields those that such a column may have
 */
record SharedAnswers(ImportTable table, List<Integer> unused, List<TableColumn> fields) {
  /** A column with more values among the lines is taken for a detail of each, such as a price. */
  private static final int MAX_GROUPS = 3;

  /**
   * Names such a column in the question. If each of its cells points to some choices, but not to
   * the same ones, the column is a question of its own. If only some cells do, it is a warning.
   *
   * @param fitting the choices that a cell points to
   */
  void check(
      ImportQuestion.Builder asked, List<TableLine> lines, Function<String, List<?>> fitting) {
    var questions = table.questions();
    boolean isMoot =
        lines.size() < 2 || questions.given(asked.getKey()).orElse("").matches("(?i)skip|\\*");
    for (int index : isMoot ? List.<Integer>of() : unused) {
      var texts = lines.stream().map(line -> line.text(index));
      var cells = texts.distinct().limit(ImportTable.FEW_VALUES).toList();
      var fits = cells.stream().map(fitting).distinct().toList();
      var values = String.join(", ", cells);
      var words = "Lines that are read alike differ here, with %s. Which field is this?";
      var question =
          table.at(
              lines.getFirst(),
              index,
              table.whichField(index, words, values, fields).setCode("LINES_DIFFER"));
      if (fits.size() > 1 && !fits.contains(List.of())) {
        questions.leaveOpen(question);
      } else if (fits.size() > 1 && cells.size() <= MAX_GROUPS) {
        questions.passOver(question, TableHeader.NONE);
      }
      if (cells.size() > 1 && cells.size() <= MAX_GROUPS && cells.size() < lines.size()) {
        var letter = TableSheet.columnName(index);
        var note =
            " The lines differ in column %s %s (%s)."
                .formatted(letter, Characters.quote(table.heading(index)), Questions.shown(values));
        asked.addDifferingColumns(letter).setText(asked.getText() + note);
      }
    }
  }
}
