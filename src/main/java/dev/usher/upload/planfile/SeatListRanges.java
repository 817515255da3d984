package dev.usher.upload.planfile;

import static dev.usher.upload.planfile.SeatListColumns.CAPACITY;
import static dev.usher.upload.planfile.SeatListColumns.LAST;
import static dev.usher.upload.planfile.SeatListColumns.ROW;
import static dev.usher.upload.planfile.SeatListColumns.SEAT;
import static dev.usher.upload.planfile.SeatListColumns.STEP;

import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.upload.planfile.SeatListReader.Listed;
import dev.usher.upload.table.Questions;
import dev.usher.upload.table.TableColumn;
import dev.usher.upload.table.TableLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Turns the lines of a sheet into seats. A cell that may stand for one or many is a question. */
final class SeatListRanges {
  /**
   * @param seat without a number; its row may stand for several, or be empty
   * @param numbers the text of the seat's cell
   */
  record Entry(TableLine line, PlanSeat seat, String numbers, boolean hasPosition) {
    String rowKey() {
      return seat.getSection() + "\n" + seat.getRow();
    }
  }

  /** What a spreadsheet makes of a typed range such as 1-12, and saves in CSV. */
  private static final Pattern DATE =
      Pattern.compile(
          "(?iu)\\d{1,2}\\.?[- /]%1$s([- /]\\d{2,4})?|%1$s[- /]\\d{2}"
                  .formatted(
                      "(jan|feb|m[aä]r|mrz|apr|ma[iy]|ju[nl]|aug|sept?|o[ck]t|nov|de[cz])\\.?")
              + "|\\d{1,2}([-./])\\d{1,2}[-./]20\\d\\d|20\\d\\d-\\d\\d-\\d\\d");

  private static final Pattern ROW_AND_SEAT = Pattern.compile("(\\p{L}{1,2})[- ./]?(\\d{1,4})");
  private static final Pattern WORDY = Pattern.compile("\\d+[ .(-]+\\p{L}{3}.*");

  private final SeatListCells cells;
  private final List<Entry> entries;
  private final PlanReport report;
  private final NameRanges seatCells = new NameRanges();
  private final NameRanges rowCells = new NameRanges();
  private final Map<String, List<Entry>> byRow;
  private final boolean hasFamilies;
  private final boolean mayHaveCounts;

  SeatListRanges(SeatListCells cells, List<Entry> entries, PlanReport report) {
    this.cells = cells;
    this.entries = entries;
    this.report = report;
    for (var entry : entries) {
      seatCells.add(entry.rowKey(), entry.numbers());
      rowCells.add(entry.seat().getSection(), entry.seat().getRow());
    }
    byRow = PlanDraft.grouped(entries, Entry::rowKey);
    hasFamilies =
        entries.stream()
            .anyMatch(entry -> seatCells.isOneOfAFamily(entry.rowKey(), entry.numbers()));
    mayHaveCounts =
        entries.size() > 1
            && byRow.size() == entries.size()
            && entries.stream().allMatch(entry -> SeatListNumbers.count(entry.numbers()) > 1);
  }

  void addTo(List<Listed> listed) {
    int before = listed.size();
    var sizes = new HashMap<String, Integer>();
    var miscounted = new ArrayList<Map.Entry<Entry, Integer>>();
    for (var entry : entries) {
      if (isTotal(entry, listed.size() - before)) {
        continue;
      }
      var numbers = numbers(entry);
      var rows = rows(entry, numbers.size());
      add(entry, rows, numbers, listed);
      sizes.merge(entry.rowKey(), rows.size() * numbers.size(), Integer::sum);
      sizes.merge(entry.seat().getSection(), rows.size() * numbers.size(), Integer::sum);
      if (statedCount(entry) > 0
          && statedCount(entry) != numbers.size()
          && numbers.size() > (isAlone(entry) ? 0 : 1)) {
        miscounted.add(Map.entry(entry, numbers.size()));
      }
    }
    // The count may also be that of the whole row or section.
    for (var each : miscounted) {
      var entry = each.getKey();
      int stated = statedCount(entry);
      if (stated != sizes.getOrDefault(entry.rowKey(), 0)
          && stated != sizes.getOrDefault(entry.seat().getSection(), 0)) {
        cells.fault(
            entry.line(),
            CAPACITY,
            "the count is %d, but the line names %s; correct it, or ignore it with --column capacity="
                .formatted(stated, PlanReport.count(each.getValue(), "seat")));
      }
    }
  }

  private boolean isAlone(Entry entry) {
    return byRow.getOrDefault(entry.rowKey(), List.of()).size() == 1;
  }

  private int statedCount(Entry entry) {
    return SeatListNumbers.count(cells.raw(entry.line(), CAPACITY));
  }

  /** A total in any language has a word for its row, and the number of the seats above. */
  private boolean isTotal(Entry entry, int seatsAbove) {
    return isAlone(entry)
        && entry.seat().getRow().matches("\\D{3,}")
        && cells.isSum(entry.line(), seatsAbove);
  }

  private void add(Entry entry, List<String> rows, List<String> numbers, List<Listed> listed) {
    var place = cells.place(entry.line(), SEAT);
    if (listed.size() + (long) rows.size() * numbers.size() > SeatLimits.MAX_SEATS_PER_PLAN) {
      throw new InvalidTextException(
          "%s: the list has more than the maximum of %d seats; check its ranges, or split the hall into two venues"
              .formatted(place, SeatLimits.MAX_SEATS_PER_PLAN));
    }
    if (entry.hasPosition() && numbers.size() > 1) {
      cells.fault(
          entry.line(), SEAT, "several seats cannot have one position; give each its own line");
    }
    if (rows.size() > 1) {
      report.repair(
          "Rows %s: taken as %s.".formatted(entry.seat().getRow(), PlanReport.some(rows, 26)));
    }
    for (var row : rows) {
      for (var number : numbers) {
        var seat = entry.seat().toBuilder().setRow(row).setRowLabel(cells.rowLabel(row));
        seat.setNumber(cells.name(entry.line(), SEAT, number, SeatLimits.MAX_LABEL_LENGTH));
        if (row.isEmpty()) {
          findRow(seat);
        }
        listed.add(new Listed(seat, entry.hasPosition(), place));
      }
    }
  }

  private void findRow(PlanSeat.Builder seat) {
    var parts = ROW_AND_SEAT.matcher(seat.getNumber());
    if (parts.matches()) {
      seat.setRow(parts.group(1)).setNumber(parts.group(2));
      report.repairOne("seat", "named like A12: taken as row A, seat 12.");
    } else {
      seat.setRow("1");
      report.repairOne("seat", "without a row: put into row 1.");
    }
  }

  private List<String> rows(Entry entry, int seatCount) {
    var text = entry.seat().getRow();
    if (DATE.matcher(text).matches()) {
      cells.fault(entry.line(), ROW, SeatListCells.IS_DATE);
    } else if (!entry.hasPosition()
        && NameRanges.parts(text).size() > 1
        && !rowCells.isOneOfAFamily(entry.seat().getSection(), text)) {
      return NameRanges.read(text, 1)
          .filter(rows -> seatCount > 1)
          .orElseGet(() -> ask(entry, ROW, text));
    }
    return List.of(text);
  }

  private List<String> numbers(Entry entry) {
    var line = entry.line();
    var text = entry.numbers();
    boolean hasCount = !cells.raw(line, CAPACITY).isEmpty();
    if (DATE.matcher(text).matches()) {
      cells.fault(line, SEAT, SeatListCells.IS_DATE);
      return List.of();
    } else if (text.isEmpty()) {
      if (cells.raw(line, SEAT).isEmpty() && !hasCount) {
        cells.fault(line, cells.seatColumn(), "the seat is empty; fill it in, or remove the line");
      }
      return hasCount ? counted(line, 1) : List.of();
    } else if (NameRanges.parts(text).size() > 1) {
      return withSeveralParts(entry);
    } else if (!cells.raw(line, LAST).isEmpty()) {
      var range = text + "-" + cells.name(line, LAST, SeatLimits.MAX_LABEL_LENGTH);
      var numbers = range(entry, range);
      if (numbers.isEmpty()) {
        cells.fault(
            line,
            LAST,
            Characters.quote(range) + " is no range in steps of " + step(line) + "; correct it");
      }
      return numbers;
    } else if (hasCount && cells.table().header().doubt(SEAT) == SeatListColumns.FIRST_SEAT) {
      return counted(line, cells.count(line, SEAT));
    }
    boolean mayBeMany =
        mayHaveCounts
            || (isAlone(entry)
                && WORDY.matcher(text).matches()
                && AccessWords.of(text) == AccessWords.Meaning.NOTHING);
    return (mayBeMany && !entry.hasPosition()) || SeatRemarks.mayBeNoSeat(text)
        ? ask(entry, SEAT, text)
        : List.of(text);
  }

  private List<String> withSeveralParts(Entry entry) {
    var text = entry.numbers();
    boolean beginsWithRow = NameRanges.parts(text).getFirst().equals(entry.seat().getRow());
    if (seatCells.isOneOfAFamily(entry.rowKey(), text) || (hasFamilies && beginsWithRow)) {
      return List.of(text);
    }
    var numbers = hasFamilies ? List.<String>of() : range(entry, text);
    if (!numbers.isEmpty()) {
      return numbers;
    }
    return entry.hasPosition() ? List.of(text) : ask(entry, SEAT, text);
  }

  /** Empty if the text is not understood. From 1 to 15, a count of 8 means every second number. */
  private List<String> range(Entry entry, String text) {
    var numbers = NameRanges.read(text, step(entry.line())).orElse(List.of());
    if (numbers.isEmpty()) {
      return numbers;
    }
    if (text.matches(".*[,;&].*")) {
      report.repairOne("line", "with several seats in one cell: a seat for each number.");
    }
    for (var item : text.split("[,;&]", -1)) {
      if (NameRanges.parts(item).size() > 1) {
        reportRange();
      }
    }
    return cells.raw(entry.line(), STEP).isEmpty() && statedCount(entry) > 2
        ? NameRanges.read(text, 2).filter(half -> half.size() == statedCount(entry)).orElse(numbers)
        : numbers;
  }

  private List<String> counted(TableLine line, int first) {
    int count = cells.count(line, CAPACITY);
    int step = step(line);
    var last = Long.toString(first + (count - 1L) * step);
    var numbers =
        count < 1 ? List.<String>of() : NameRanges.between(Integer.toString(first), last, step);
    if (numbers.isEmpty() && first >= 0 && count >= 0) {
      cells.fault(
          line, CAPACITY, "a row cannot have " + count + " seats; correct it, or remove the line");
    }
    reportRange();
    return numbers;
  }

  private void reportRange() {
    report.repairOne("line", "with a range or count of seats: a seat for each number.");
  }

  /** Without its sign: first and last give the direction. */
  private int step(TableLine line) {
    var text = cells.raw(line, STEP).replaceFirst("^[-+−]", "");
    int step = text.isEmpty() ? 1 : NameRanges.isParity(text) ? 2 : SeatListNumbers.count(text);
    if (step < 1) {
      cells.fault(
          line, STEP, Characters.quote(text) + " must be a step such as 1 or 2, odd or even");
    }
    return Math.max(1, step);
  }

  /** One answer holds for all cells of the same shape. Each choice shows what it gives. */
  private List<String> ask(Entry entry, TableColumn column, String text) {
    var parts = NameRanges.parts(text);
    var readings = new LinkedHashMap<String, List<String>>();
    if (parts.size() == 1) {
      readings.put("count", NameRanges.between("1", parts.getFirst(), 1));
    } else if (parts.size() == 2) {
      readings.put("range", NameRanges.between(parts.getFirst(), parts.getLast(), 1));
      readings.put("every-second", NameRanges.between(parts.getFirst(), parts.getLast(), 2));
    }
    if (parts.size() > 1) {
      readings.put("list", parts);
    }
    readings.put("name", List.of(text));
    var question =
        Questions.of(
            column.equals(ROW) ? "ROW_CELL" : "SEAT_CELL",
            Questions.key(column.key() + "s", NameRanges.shape(text)),
            "Which %ss does a cell such as %s stand for?"
                .formatted(column.key(), Characters.quote(text)));
    readings.values().removeIf(List::isEmpty);
    readings.forEach(
        (value, names) -> question.addChoices(Questions.choice(value, abridged(names))));
    question.addChoices(Questions.choice(Questions.SKIP, "")).setSubject(text);
    return report
        .questions
        .ask(cells.table().at(entry.line(), column, question))
        .map(readings::get)
        .orElse(List.of());
  }

  private static String abridged(List<String> names) {
    return names.size() <= 4
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, 3)) + " … " + names.getLast();
  }
}
