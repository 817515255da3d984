package dev.usher.upload.planfile;

import dev.usher.api.catalog.v1.PlanOptions;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.text.Names;
import dev.usher.upload.planfile.sheet.CellSheet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Reads a list of seats: chooses the sheets, and puts their seats into rows. */
final class SeatListReader {
  /**
   * @param place of its line, for a fault
   */
  record Listed(PlanSeat.Builder seat, boolean hasPosition, String place) {}

  private final PlanOptions options;
  private final PlanReport report;
  private final PlanDraft draft = new PlanDraft();

  SeatListReader(PlanOptions options, PlanReport report) {
    this.options = options;
    this.report = report;
  }

  PlanDraft read(List<CellSheet> sheets) {
    var chosen = choose(sheets);
    var listed = new ArrayList<Listed>();
    for (var sheet : chosen) {
      var columns = SeatListColumns.find(sheet, options).orElseThrow(() -> noHeader(sheet));
      columns.requireClear(options);
      new SeatListLines(sheet, chosen.size() > 1, columns, draft, report).readInto(listed);
    }
    var seats = listed.stream().map(Listed::seat).toList();
    unifySpellings(seats);
    draft.hasPositions = listed.stream().anyMatch(Listed::hasPosition);
    var places = new HashMap<PlanSeat, String>();
    for (var each : listed) {
      var seat = each.seat().build().toBuilder().clearCategory().clearAccess().build();
      var first = places.putIfAbsent(seat, each.place());
      if (draft.hasPositions && !each.hasPosition()) {
        report.fault(
            "", each.place() + ": X and Y are empty; give them for every seat or for none");
      } else if (first != null) {
        report.fault(
            "",
            "%s: %s, row %s, seat %s is also in %s; remove one, or add a column Block"
                .formatted(
                    each.place(), seat.getSection(), seat.getRow(), seat.getNumber(), first));
      }
    }
    PlanDraft.grouped(seats, seat -> seat.getSection() + "\n" + seat.getRow())
        .values()
        .forEach(this::addRow);
    return draft;
  }

  /** Where a number repeats, the row of another block begins. */
  private void addRow(List<PlanSeat.Builder> seats) {
    var numbers = new HashSet<String>();
    draft.rows.add(new ArrayList<>());
    for (var seat : seats) {
      if (!numbers.add(seat.getNumber())) {
        numbers = new HashSet<>(List.of(seat.getNumber()));
        draft.rows.add(new ArrayList<>());
      }
      draft.rows.getLast().add(seat);
    }
  }

  /** Names that were typed again and again differ in case or by a full stop. */
  private void unifySpellings(List<PlanSeat.Builder> seats) {
    unify(seats, PlanSeat.Builder::getSection, PlanSeat.Builder::setSection);
    unify(seats, PlanSeat.Builder::getCategory, PlanSeat.Builder::setCategory);
    seats.stream()
        .map(PlanSeat.Builder::getCategory)
        .filter(category -> !category.isEmpty())
        .forEach(draft.categories::add);
  }

  /** The most frequent spelling is kept. */
  private void unify(
      List<PlanSeat.Builder> seats,
      Function<PlanSeat.Builder, String> get,
      BiConsumer<PlanSeat.Builder, String> set) {
    var bySpelling = List.copyOf(PlanDraft.grouped(seats, get).entrySet());
    for (var spellings :
        PlanDraft.grouped(bySpelling, each -> Names.key(each.getKey()).replaceFirst("\\.$", ""))
            .values()) {
      var usual =
          Collections.max(spellings, Comparator.comparingInt(each -> each.getValue().size()))
              .getKey();
      for (var other : spellings) {
        if (!other.getKey().equals(usual)) {
          report.repair(
              Characters.quote(other.getKey()) + ": taken as " + Characters.quote(usual) + ".");
          other.getValue().forEach(seat -> set.accept(seat, usual));
        }
      }
    }
  }

  private List<CellSheet> choose(List<CellSheet> sheets) {
    var wanted = options.getSheetsList();
    if (!wanted.isEmpty() && !wanted.contains("*")) {
      return wanted.stream().distinct().map(name -> named(name, sheets)).toList();
    }
    var lists =
        sheets.stream().filter(sheet -> SeatListColumns.find(sheet, options).isPresent()).toList();
    if (lists.isEmpty()) {
      throw sheets.stream()
          .filter(sheet -> !sheet.lines().isEmpty())
          .findFirst()
          .map(SeatListReader::noHeader)
          .orElseGet(() -> new InvalidTextException("is empty"));
    }
    if (lists.size() > 1 && wanted.isEmpty()) {
      throw new InvalidTextException(
          "has seats in the sheets %s; choose with --sheet NAME, or take all with --sheet '*'"
              .formatted(Names.listed(lists.stream().map(CellSheet::name).toList())));
    }
    return lists;
  }

  private static CellSheet named(String name, List<CellSheet> sheets) {
    var found = Names.matching(name, sheets, CellSheet::name);
    if (!found.isEmpty()) {
      return found.getFirst();
    }
    var names = sheets.stream().map(CellSheet::name).filter(each -> !each.isEmpty()).toList();
    throw new InvalidTextException(
        "has no sheet %s%s"
            .formatted(
                Characters.quote(name),
                names.isEmpty() ? "; leave out --sheet" : ", only " + Names.listed(names)));
  }

  private static InvalidTextException noHeader(CellSheet sheet) {
    var first =
        sheet.lines().stream()
            .filter(line -> line.filled().size() > 1)
            .findFirst()
            .or(() -> sheet.lines().stream().findFirst())
            .map(line -> " (line %d has %s)".formatted(line.number(), Names.listed(line.filled())))
            .orElse("");
    return new InvalidTextException(
        "has no line with headings such as Section, Row, Seat and Category"
            + PlanReport.cut(first, 200)
            + "; add one above a line for each seat, or name the columns, as in --column seat=3");
  }
}
