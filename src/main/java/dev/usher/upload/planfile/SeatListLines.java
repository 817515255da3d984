package dev.usher.upload.planfile;

import static dev.usher.upload.planfile.SeatListColumns.Column.ACCESS;
import static dev.usher.upload.planfile.SeatListColumns.Column.BLOCK;
import static dev.usher.upload.planfile.SeatListColumns.Column.CAPACITY;
import static dev.usher.upload.planfile.SeatListColumns.Column.CATEGORY;
import static dev.usher.upload.planfile.SeatListColumns.Column.COMPANION;
import static dev.usher.upload.planfile.SeatListColumns.Column.LAST;
import static dev.usher.upload.planfile.SeatListColumns.Column.ROW;
import static dev.usher.upload.planfile.SeatListColumns.Column.SEAT;
import static dev.usher.upload.planfile.SeatListColumns.Column.SECTION;
import static dev.usher.upload.planfile.SeatListColumns.Column.WHEELCHAIR;
import static dev.usher.upload.planfile.SeatListColumns.Column.X;
import static dev.usher.upload.planfile.SeatListColumns.Column.Y;

import dev.usher.seats.SeatLimits;
import dev.usher.seats.plan.StandingAreas;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.PlanShape;
import dev.usher.seats.proto.SeatAccess;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.text.Names;
import dev.usher.upload.planfile.SeatListColumns.Column;
import dev.usher.upload.planfile.SeatListReader.Listed;
import dev.usher.upload.planfile.sheet.CellSheet;
import dev.usher.upload.planfile.sheet.CellSheet.Line;
import dev.usher.upload.table.WordList;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the lines of one sheet. A line is a seat, a range of seats, a standing area or a note. */
final class SeatListLines {
  private static final String DEFAULT_SECTION = "Hall";
  private static final String IS_DATE =
      "the cell is a date; format the column as text, and type it again";

  private static final WordList TOTAL =
      new WordList(
          """
          total, totals, subtotal, sum, count, *summe, gesamt*, insgesamt, ergebnis, anzahl, \
          totale, totaal, totalt, somme, suma, summa, razem, celkem, итого, всего\
          """);

  private static final WordList YES =
      new WordList("yes, y, x, 1, true, ja, j, wahr, oui, vrai, sí, sim, tak, ano, да");
  private static final WordList NO =
      new WordList("no, n, 0, false, none, n a, nein, falsch, non, faux, não, nee, nej, nie, нет");

  private static final Pattern RANGE =
      Pattern.compile("(\\d{1,6}) ?(?:[-–—]|\\.\\.\\.?|to|bis|à) ?(\\d{1,6})");
  private static final Pattern LIST_SEPARATOR = Pattern.compile(" ?[,;] ?");

  /** What a spreadsheet makes of a typed range such as 1-12, and saves in CSV. */
  private static final Pattern DATE =
      Pattern.compile(
          "(?iu)\\d{1,2}\\.?[- /]%1$s([- /]\\d{2,4})?|%1$s[- /]\\d{2}"
                  .formatted(
                      "(jan|feb|m[aä]r|mrz|apr|ma[iy]|ju[nl]|aug|sept?|o[ck]t|nov|de[cz])\\.?")
              + "|\\d{1,2}([-./])\\d{1,2}[-./]20\\d\\d|20\\d\\d-\\d\\d-\\d\\d");

  private static final Pattern UNSPLIT =
      Pattern.compile("(?=.*\\d)[^;,\\t|]*+(?:[;,\\t|](?! )[^;,\\t|]*+){2,20}");
  private static final Pattern ROW_AND_SEAT = Pattern.compile("(\\p{L}{1,2})[- ./]?(\\d{1,4})");
  private static final Pattern ERROR =
      Pattern.compile("#(N/A|NV|[A-ZÜ/0]{3,12}[!?])|#{3,}|Err:\\d{3}|NaN|-?inf|n/a|N/A|NULL|null");

  private final CellSheet sheet;
  private final boolean isOneOfSeveral;
  private final SeatListColumns columns;
  private final PlanDraft draft;
  private final PlanReport report;
  private final List<Line> lines;
  private final SeatListNumbers numbers;

  /** The last value of each column, and the columns that leave repeated values out. */
  private final Map<Column, String> above = new EnumMap<>(Column.class);

  private final Set<Column> sparse = EnumSet.noneOf(Column.class);
  private final Set<Column> empty = EnumSet.noneOf(Column.class);
  private final Map<String, SeatAccess> accessByText = new HashMap<>();
  private final Set<String> standingNames = new HashSet<>();
  private final List<String> skipped = new ArrayList<>();
  private boolean hasRanges;

  SeatListLines(
      CellSheet sheet,
      boolean isOneOfSeveral,
      SeatListColumns columns,
      PlanDraft draft,
      PlanReport report) {
    this.sheet = sheet;
    this.isOneOfSeveral = isOneOfSeveral;
    this.columns = columns;
    this.draft = draft;
    this.report = report;
    lines =
        sheet.lines().stream()
            .filter(line -> line.number() >= columns.header().number() && !columns.isHeader(line))
            .toList();
    numbers =
        new SeatListNumbers(
            lines.stream().flatMap(line -> Stream.of(raw(line, X), raw(line, Y))).toList());
  }

  void readInto(List<Listed> listed) {
    survey();
    report.found(
        "Columns%s: %s. Change them with --column."
            .formatted(
                sheet.name().isEmpty() ? "" : " of sheet " + Characters.quote(sheet.name()),
                columns.describe()));
    int before = listed.size();
    for (var line : lines) {
      if (line.filled().size() == 1 && UNSPLIT.matcher(line.filled().getFirst()).matches()) {
        fault(line, SEAT, "the line has another separator than the header; correct it");
      } else if (isTotal(line) || isBareTotal(line, listed.size() - before)) {
        skip(line);
      } else if (isNote(line)) {
        if (!raw(line, SECTION).isEmpty()) {
          above.put(SECTION, raw(line, SECTION));
        }
        skip(line);
      } else {
        read(line, listed);
      }
    }
    if (!skipped.isEmpty()) {
      report.repair("Skipped as totals or notes: " + PlanReport.some(skipped, 5) + ".");
    }
  }

  /** Decides what takes all lines to tell. */
  private void survey() {
    if (!columns.has(SEAT) && columns.isDoubtful(CAPACITY) && !hasCounts()) {
      columns.takeCapacityAsSeat();
    }
    var seats = lines.stream().filter(line -> !isTotal(line) && !isNote(line)).toList();
    for (var column : List.of(SECTION, BLOCK, ROW, CATEGORY)) {
      long gaps = seats.stream().filter(line -> raw(line, column).isEmpty()).count();
      if (gaps == seats.size()) {
        empty.add(column);
      } else if ((gaps > 1 || sparse.contains(SECTION)) && gaps * 3 >= seats.size()) {
        sparse.add(column);
      }
    }
    // 1-20 is a range, but not among 1-1, 1-2 and so on.
    var starts = new HashSet<List<String>>();
    hasRanges = true;
    for (var line : seats) {
      var range = RANGE.matcher(raw(line, SEAT));
      if (range.matches()) {
        hasRanges &=
            Integer.parseInt(range.group(1)) < Integer.parseInt(range.group(2))
                && ((raw(line, SECTION).isEmpty() && !empty.contains(SECTION))
                    || starts.add(List.of(rowKey(line), range.group(1))));
      }
    }
  }

  private String rowKey(Line line) {
    return raw(line, SECTION) + "\n" + raw(line, BLOCK) + "\n" + raw(line, ROW);
  }

  /** Whether each row has one line with a whole number. */
  private boolean hasCounts() {
    var rows = new HashSet<String>();
    return lines.stream()
        .filter(line -> !raw(line, CAPACITY).isEmpty() && !isTotal(line))
        .allMatch(
            line -> SeatListNumbers.count(raw(line, CAPACITY)) >= 0 && rows.add(rowKey(line)));
  }

  private boolean isTotal(Line line) {
    var row = raw(line, ROW);
    var seat = raw(line, columns.has(SEAT) ? SEAT : CAPACITY);
    boolean isComplete = !row.isEmpty() && !seat.isEmpty();
    return (isComplete ? List.of(row, seat) : line.filled())
        .stream().anyMatch(cell -> cell.length() > 2 && TOTAL.isIn(WordList.plain(cell)));
  }

  /** A last line that has only numbers, among them that of the seats. */
  private boolean isBareTotal(Line line, int seatCount) {
    return line.number() == lines.getLast().number()
        && columns.has(ROW)
        && raw(line, ROW).isEmpty()
        && raw(line, SECTION).isEmpty()
        && line.filled().stream().anyMatch(cell -> SeatListNumbers.count(cell) == seatCount);
  }

  private boolean isNote(Line line) {
    var filled = line.filled();
    if (isUnits(line)) {
      return true;
    }
    if (filled.size() > 1) {
      boolean hasNoSeat =
          Stream.of(ROW, SEAT, CAPACITY, X).allMatch(column -> raw(line, column).isEmpty());
      boolean isRule = filled.stream().allMatch(cell -> cell.matches("[-=:_]{3,}"));
      return isRule || (hasNoSeat && !StandingFinder.isStanding(String.join(" ", filled)));
    }
    var seat = raw(line, SEAT);
    return seat.isEmpty() || (columns.header().filled().size() > 1 && !seat.matches("\\S*\\d\\S*"));
  }

  /** A line right below the header such as "(m)" under X and Y. */
  private boolean isUnits(Line line) {
    return line.number() == columns.header().number() + 1
        && raw(line, SECTION).isEmpty()
        && !raw(line, ROW).matches("\\p{L}+")
        && !raw(line, SEAT).matches("\\p{Lu}{1,2}")
        && line.filled().stream().allMatch(cell -> cell.matches("\\D{1,12}"));
  }

  private void skip(Line line) {
    skipped.add("line " + line.number() + " " + Characters.quote(line.filled().getFirst()));
  }

  private void read(Line line, List<Listed> listed) {
    var seatText = name(line, SEAT, SeatLimits.MAX_LABEL_LENGTH);
    if (raw(line, SEAT).isEmpty() && raw(line, ROW).isEmpty()) {
      readArea(line);
      return;
    }
    var seat = PlanSeat.newBuilder().setSection(section(line)).setAccess(access(line));
    seat.setRow(empty.contains(ROW) ? "1" : filled(line, ROW, SeatLimits.MAX_LABEL_LENGTH));
    seat.setCategory(filled(line, CATEGORY, PlanDraft.MAX_NAME_LENGTH));
    var rowHeading = columns.text(columns.header(), ROW);
    if (columns.isDoubtful(ROW) && SeatListColumns.isTable(rowHeading)) {
      var word = Characters.printable(rowHeading).split("\\P{L}", 2)[0];
      seat.setRowLabel(
          SeatListColumns.isTable(seat.getRow()) ? seat.getRow() : word + " " + seat.getRow());
    }
    boolean hasPosition = !raw(line, X).isEmpty() || !raw(line, Y).isEmpty();
    if (hasPosition) {
      seat.setX(coordinate(line, X)).setY(coordinate(line, Y));
    }
    var seatNumbers = seatNumbers(line, seatText);
    if (hasPosition && seatNumbers.size() > 1) {
      fault(line, SEAT, "several seats cannot have one position; give each its own line");
    }
    if (listed.size() + seatNumbers.size() > SeatLimits.MAX_SEATS_PER_PLAN) {
      throw new InvalidTextException(
          "%s: the list has more than the maximum of %d seats"
              .formatted(place(line, SEAT), SeatLimits.MAX_SEATS_PER_PLAN));
    }
    for (var number : seatNumbers) {
      var numbered = seat.clone().setNumber(number);
      if (empty.contains(ROW)) {
        findRow(numbered);
      }
      listed.add(new Listed(numbered, hasPosition, place(line, SEAT)));
    }
  }

  private void findRow(PlanSeat.Builder seat) {
    var parts = ROW_AND_SEAT.matcher(seat.getNumber());
    if (parts.matches()) {
      seat.setRow(parts.group(1)).setNumber(parts.group(2));
      report.repairOne("seat", "named like A12: taken as row A, seat 12.");
    } else {
      report.repairOne("seat", "without a row: put into row 1.");
    }
  }

  private List<String> seatNumbers(Line line, String seat) {
    var parts = List.of(LIST_SEPARATOR.split(seat, -1));
    if (DATE.matcher(seat).matches()) {
      fault(line, SEAT, IS_DATE);
      return List.of();
    } else if (parts.size() > 1
        && parts.stream().allMatch(part -> part.matches("\\d+") || RANGE.matcher(part).matches())) {
      report.repairOne("line", "with several seats in one cell: a seat for each number.");
      return parts.stream()
          .flatMap(part -> numbers(line, part).stream())
          .limit(SeatLimits.MAX_SEATS_PER_PLAN + 1)
          .toList();
    } else if (hasRanges && RANGE.matcher(seat).matches()) {
      return numbers(line, seat);
    } else if (!raw(line, LAST).isEmpty()) {
      return range(line, count(line, SEAT), count(line, LAST));
    } else if (!raw(line, SEAT).isEmpty()) {
      return seat.isEmpty() ? List.of() : List.of(seat);
    } else if (!raw(line, CAPACITY).isEmpty()) {
      return range(line, 1, count(line, CAPACITY));
    }
    fault(
        line,
        columns.has(SEAT) ? SEAT : CAPACITY,
        "the seat is empty; fill it in, or remove the line");
    return List.of();
  }

  private List<String> numbers(Line line, String numberOrRange) {
    var range = RANGE.matcher(numberOrRange);
    return range.matches()
        ? range(line, Integer.parseInt(range.group(1)), Integer.parseInt(range.group(2)))
        : List.of(numberOrRange);
  }

  private List<String> range(Line line, int first, int last) {
    if (first < 0 || last < 0) {
      return List.of();
    }
    if (last < first) {
      fault(line, SEAT, "the last seat, " + last + ", comes before the first, " + first);
    }
    report.repairOne("line", "with a range or count of seats: a seat for each number.");
    return IntStream.rangeClosed(first, last)
        .limit(SeatLimits.MAX_SEATS_PER_PLAN + 1)
        .mapToObj(Integer::toString)
        .toList();
  }

  /** A line without row and seat: the stage, or a standing area. */
  private void readArea(Line line) {
    var name =
        name(line, raw(line, SECTION).isEmpty() ? BLOCK : SECTION, StandingAreas.MAX_NAME_LENGTH);
    if (StageFinder.isStage(name) && !raw(line, X).isEmpty()) {
      if (draft.shapes.isEmpty()) {
        var at = PlanBox.point(coordinate(line, X), coordinate(line, Y));
        draft.shapes.add(
            PlanShape.newBuilder().setText(name).setTextPosition(at).setTextSize(16).build());
      }
    } else if (raw(line, CAPACITY).isEmpty() || name.isEmpty()) {
      fault(
          line,
          SEAT,
          "row and seat are empty; a standing area needs a section and, in a column Capacity, its"
              + " number of places");
    } else if (!standingNames.add(Names.key(name))) {
      fault(line, SECTION, "the standing area " + Characters.quote(name) + " is listed twice");
    } else {
      var category = name(line, CATEGORY, PlanDraft.MAX_NAME_LENGTH);
      draft.standing.add(new PlanDraft.Standing(name, category, count(line, CAPACITY)));
    }
  }

  private String section(Line line) {
    var section = filled(line, SECTION, PlanDraft.MAX_NAME_LENGTH);
    var block = name(line, BLOCK, PlanDraft.MAX_NAME_LENGTH);
    if (!block.isEmpty() || !raw(line, ROW).isEmpty()) {
      above.put(BLOCK, block);
    }
    block = above.getOrDefault(BLOCK, "");
    if (block.matches("[\\p{Lu}\\d]{1,3}") && !columns.isDoubtful(BLOCK)) {
      block = "Block " + block;
    }
    if (section.isEmpty() && isOneOfSeveral) {
      section = PlanReport.cut(sheet.name(), PlanDraft.MAX_NAME_LENGTH);
    }
    if (section.isEmpty()) {
      return block.isEmpty() ? DEFAULT_SECTION : block;
    }
    return block.isEmpty() ? section : section + ", " + block;
  }

  /** The cell, or the one above it in a list with merged cells. Empty if the whole column is. */
  private String filled(Line line, Column column, int maxLength) {
    if (!raw(line, column).isEmpty()) {
      var name = name(line, column, maxLength);
      above.put(column, name);
      return name;
    }
    if (empty.contains(column)) {
      return "";
    }
    // A category that is merely missing must not give a seat its neighbour's price.
    boolean isMerged =
        sparse.contains(column)
            && (column != CATEGORY || sparse.contains(ROW) || sparse.contains(SECTION));
    var value = above.get(column);
    if (!isMerged || value == null) {
      fault(line, column, "the " + column.key() + " is empty; fill it in");
      return "";
    }
    report.repairOne("empty cell", "in the column of the " + column.key() + ": filled from above.");
    return report.name(value, maxLength, problem -> fault(line, column, problem));
  }

  private SeatAccess access(Line line) {
    var access = SeatAccess.SEAT_ACCESS_UNSPECIFIED;
    for (var column : List.of(ACCESS, WHEELCHAIR, COMPANION)) {
      var text = raw(line, column);
      if (!text.isEmpty() && access == SeatAccess.SEAT_ACCESS_UNSPECIFIED) {
        access = accessByText.computeIfAbsent(column + text, key -> access(line, column, text));
      }
    }
    return access;
  }

  private SeatAccess access(Line line, Column column, String text) {
    var plain = WordList.plain(text.replaceAll("[✓✔☑✅]", "x"));
    if (YES.is(plain) && !columns.isDoubtful(column)) {
      return column == COMPANION
          ? SeatAccess.SEAT_ACCESS_COMPANION
          : SeatAccess.SEAT_ACCESS_WHEELCHAIR;
    }
    var meaning = AccessWords.of(PlanReport.cut(text, PlanDraft.MAX_NAME_LENGTH));
    if (meaning == AccessWords.Meaning.NOTHING
        && column != ACCESS
        && !plain.isEmpty()
        && !NO.is(plain)) {
      fault(line, column, Characters.quote(text) + " must be yes, no or empty");
    }
    return AccessMarks.access(meaning);
  }

  private String raw(Line line, Column column) {
    return columns.text(line, column);
  }

  private String name(Line line, Column column, int maxLength) {
    var text = raw(line, column);
    if (text.equals(CellSheet.DATE)) {
      fault(line, column, IS_DATE);
      return "";
    }
    if (ERROR.matcher(text).matches()) {
      fault(line, column, "the cell has the error " + text + "; correct it");
      return "";
    }
    return text.isEmpty()
        ? ""
        : report.name(
            SeatListNumbers.label(text), maxLength, problem -> fault(line, column, problem));
  }

  private int count(Line line, Column column) {
    int count = SeatListNumbers.count(raw(line, column));
    if (count < 0) {
      fault(line, column, Characters.quote(raw(line, column)) + " must be a whole number");
    }
    return count;
  }

  private double coordinate(Line line, Column column) {
    var number = numbers.coordinate(raw(line, column));
    if (number.isEmpty()) {
      fault(
          line,
          column,
          "%s must be a number, such as 12.5, not %s"
              .formatted(column, Characters.quote(raw(line, column))));
    }
    return number.orElse(0);
  }

  private String place(Line line, Column column) {
    return (isOneOfSeveral ? "sheet " + Characters.quote(sheet.name()) + ", " : "")
        + columns.place(line, column);
  }

  private void fault(Line line, Column column, String problem) {
    report.fault("", place(line, column) + ": " + problem);
  }
}
