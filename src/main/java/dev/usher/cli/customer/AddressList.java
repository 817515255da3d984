package dev.usher.cli.customer;

import dev.usher.text.Characters;
import dev.usher.text.EmailAddresses;
import dev.usher.text.InvalidTextException;
import dev.usher.text.Names;
import dev.usher.text.TextFiles;
import dev.usher.upload.planfile.sheet.CellSheet;
import dev.usher.upload.planfile.sheet.CellSheet.Line;
import dev.usher.upload.planfile.sheet.CsvSheets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The email addresses in a table or in a plain list.
 *
 * @param addresses each once, in the order of the file
 * @param invalid for each cell with an {@code @} that is not one address: its line and text
 * @param linesWithout the numbers of the lines below the headings that have no such cell
 */
record AddressList(List<String> addresses, List<String> invalid, List<Long> linesWithout) {
  /**
   * @param column a heading or a letter; needed if a table has addresses in several columns
   * @throws InvalidTextException for a fault of the file as a whole
   */
  static AddressList read(byte[] file, Optional<String> column) {
    var text = TextFiles.decode(file);
    if (text.indexOf(0) >= 0) {
      throw new InvalidTextException("is not text; open it, and save it as CSV");
    }
    var lines = CsvSheets.read(text, line -> (int) addressColumns(line).count()).lines();
    int first = (int) lines.stream().takeWhile(line -> !hasAt(line)).count();
    var rows = lines.subList(first, lines.size());
    var headings = first == 0 ? new Line(0, List.of()) : lines.get(first - 1);
    var found =
        rows.stream()
            .flatMapToInt(AddressList::addressColumns)
            .distinct()
            .sorted()
            .boxed()
            .toList();
    if (found.isEmpty()) {
      throw new InvalidTextException("has no email address such as name@example.org");
    }
    if (column.isPresent()) {
      return of(rows, List.of(choose(column.get(), found, headings)));
    }
    if (found.size() == 1) {
      return of(rows, found);
    }
    if (headings.filled().size() > 1) {
      throw new InvalidTextException(
          "has addresses in several columns; " + choices(found, headings));
    }
    if (rows.stream().anyMatch(row -> row.cells().size() == CellSheet.MAX_COLUMNS)) {
      throw new InvalidTextException("has too many addresses in one line; put each on its own");
    }
    return of(rows, IntStream.range(0, CellSheet.MAX_COLUMNS).boxed().toList());
  }

  private static boolean hasAt(Line line) {
    return line.cells().stream().anyMatch(AddressList::hasAt);
  }

  private static boolean hasAt(String cell) {
    return cell.contains("@") || cell.contains("＠");
  }

  private static IntStream addressColumns(Line line) {
    return IntStream.range(0, line.cells().size())
        .filter(i -> hasAt(line.cell(i)) && EmailAddresses.find(line.cell(i)).isPresent());
  }

  private static int choose(String typed, List<Integer> found, Line headings) {
    var key = Names.looseKey(typed);
    var matches =
        found.stream()
            .filter(
                i ->
                    CellSheet.columnName(i).equalsIgnoreCase(typed)
                        || Names.looseKey(headings.cell(i)).equals(key))
            .toList();
    if (matches.size() != 1) {
      throw new InvalidTextException(
          "has no single column %s with addresses; %s"
              .formatted(Characters.quote(typed), choices(found, headings)));
    }
    return matches.getFirst();
  }

  private static String choices(List<Integer> found, Line headings) {
    return found.stream()
        .map(i -> (CellSheet.columnName(i) + " " + Characters.printable(headings.cell(i))).strip())
        .collect(Collectors.joining(", ", "give the letter or heading of one with --column: ", ""));
  }

  private static AddressList of(List<Line> rows, List<Integer> columns) {
    var addresses = new LinkedHashSet<String>();
    var invalid = new ArrayList<String>();
    var linesWithout = new ArrayList<Long>();
    for (var row : rows) {
      var cells = columns.stream().map(row::cell).filter(AddressList::hasAt).toList();
      if (cells.isEmpty()) {
        linesWithout.add(row.number());
      }
      for (var cell : cells) {
        EmailAddresses.find(cell)
            .ifPresentOrElse(
                addresses::add,
                () -> invalid.add("line " + row.number() + " " + Characters.quote(cell)));
      }
    }
    return new AddressList(List.copyOf(addresses), invalid, linesWithout);
  }
}
