package dev.usher.upload.planfile;

import dev.usher.api.catalog.v1.PlanOptions;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.text.Names;
import dev.usher.upload.planfile.sheet.CellSheet;
import dev.usher.upload.table.WordList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The header of a list of seats: its line, and which column has what. */
final class SeatListColumns {
  /** Each has its headings, the surest first; of two columns the surer one is taken. */
  enum Column {
    SECTION(
        "section, sections, bereich, sektion, abschnitt, secteur, sección, secção, seção, settore,"
            + " sezione, sector, sektor, sekcja, sectie, vak, afsnit, katsomo, сектор, секция",
        "zone, zona, area, platzgruppe, tribüne, зона",
        "level, floor, ebene, etage, niveau"),
    BLOCK("block, bloc, blok, bloque, blocco", "side, seite, côté"),
    ROW(
        "row, rows, reihe, sitzreihe, rangée, fila, fileira, rij, rad, række, rekke, rivi, rząd,"
            + " řada, sor, rând, sıra, σειρά, ряд",
        "rang",
        "table, tisch, mesa, tavolo, tafel, bord"),
    SEAT(
        "seat, sitz, platz, sitzplatz, siège, asiento, butaca, posto, assento, stoel, zitplaats,"
            + " plats, plads, plass, sæde, sete, paikka, miejsce, sedadlo, místo, szék, loc,"
            + " koltuk, θέση, место, місце",
        "place, chair, stuhl, fauteuil, lugar, plaats, stol",
        "first seat, from seat, seat from, platz von, von platz, from, von",
        "number, no, nr, num, nummer, numéro, n, #, номер",
        "seat id, seat label"),
    LAST("last seat, to seat, seat to, platz bis, bis platz, to, bis"),
    CATEGORY(
        "category, price category, seat category, kategorie, preiskategorie, platzkategorie,"
            + " preisgruppe, preisklasse, preisstufe, catégorie, catégorie de prix, categoría,"
            + " categorie, kategori, kategoria, priskategori, prijscategorie, κατηγορία, категория,"
            + " категорія, price band, price level, price zone, price class, price group, price"
            + " tier",
        "cat, kat, pk, pg, tier, band, class, klasse, tarif, tariff, tarifa",
        "price, preis, prix, precio, prezzo, prijs, pris, cena, цена"),
    X("x, pos x, x pos, position x, x position, x coordinate, x coord, x koordinate"),
    Y("y, pos y, y pos, position y, y position, y coordinate, y coord, y koordinate"),
    ACCESS(
        "access, accessibility, accessibilité, accès, barrierefreiheit, zugang",
        "type, seat type, typ, art, platzart, platztyp, tipo",
        "note, notes, comment, comments, remark, remarks, bemerkung, hinweis, remarque"),
    WHEELCHAIR(),
    COMPANION(),
    CAPACITY(
        "capacity, standing, standing capacity, standing places, kapazität, stehplätze, capacité,"
            + " places debout, capacidad, aforo, capienza, capaciteit, count, seat count, quantity,"
            + " number of seats, no of seats, anzahl, anzahl plätze, nombre de places",
        "seats, places, plätze, sitze, sitzplätze, sièges, asientos, posti, stoelen");

    @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable list of immutable values.
    private final List<WordList> headings;

    Column(String... headings) {
      this.headings = Arrays.stream(headings).map(WordList::new).toList();
    }

    String key() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Lines searched for the header. */
  private static final int MAX_TITLE_LINES = 50;

  private static final int MAX_HEADING_LENGTH = 60;
  private static final String NUMBER_SUFFIX = " ?(number|nummer|numero|name|letter|nr|no|num|#)$";
  private static final String NUMBER_PREFIX = "^(numero|num|nr|no|n) (de |del |du |di )?";

  /**
   * @param doubt 0 for the surest heading
   */
  private record Match(Column column, int doubt) {}

  private final CellSheet.Line header;
  private final Map<Column, Integer> indexes = new EnumMap<>(Column.class);
  private final Map<Column, Integer> doubts = new EnumMap<>(Column.class);
  private final Map<Column, Integer> rivals = new EnumMap<>(Column.class);

  private SeatListColumns(CellSheet.Line header, PlanOptions options) {
    this.header = header;
    var given = new EnumMap<Column, String>(Column.class);
    options.getColumnsMap().forEach((key, heading) -> given.put(column(key), heading));
    given.forEach((column, heading) -> locate(heading).ifPresent(i -> indexes.put(column, i)));
    var taken = List.copyOf(indexes.values());
    for (int i = 0; i < header.cells().size(); i++) {
      var match = match(header.cell(i)).orElse(null);
      if (match == null || taken.contains(i) || given.containsKey(match.column())) {
        continue;
      }
      int best = doubts.getOrDefault(match.column(), Integer.MAX_VALUE);
      if (match.doubt() < best) {
        indexes.put(match.column(), i);
        doubts.put(match.column(), match.doubt());
        rivals.remove(match.column());
      } else if (match.doubt() == best && match.column() != Column.ACCESS) {
        rivals.put(match.column(), i);
      }
    }
    // "Rang" is a row in French, and beside "Reihe" a tier in German.
    if (!has(Column.SECTION) && !given.containsKey(Column.SECTION)) {
      locate("rang").filter(i -> !indexes.containsValue(i)).ifPresent(this::setSection);
    }
  }

  private void setSection(int index) {
    indexes.put(Column.SECTION, index);
  }

  private static Column column(String key) {
    return Arrays.stream(Column.values())
        .filter(column -> column.key().equals(Names.key(key)))
        .findFirst()
        .orElseThrow(
            () ->
                new InvalidTextException(
                    "--column %s is unknown; there are %s"
                        .formatted(
                            Characters.quote(key),
                            Arrays.stream(Column.values())
                                .map(Column::key)
                                .collect(Collectors.joining(", ")))));
  }

  /** By heading, or by position from 1. */
  private Optional<Integer> locate(String heading) {
    var key = Names.key(heading);
    if (key.isEmpty() || isPosition(key)) {
      return key.isEmpty() ? Optional.empty() : Optional.of(Integer.parseInt(key) - 1);
    }
    for (int i = 0; i < header.cells().size(); i++) {
      if (header.cell(i).length() <= 2 * key.length() + 10
          && Names.key(header.cell(i)).equals(key)) {
        return Optional.of(i);
      }
    }
    return Optional.empty();
  }

  private static boolean isPosition(String heading) {
    return heading.matches("[1-9]\\d?");
  }

  private static Optional<Match> match(String heading) {
    if (heading.isEmpty() || heading.length() > MAX_HEADING_LENGTH) {
      return Optional.empty();
    }
    var plain = WordList.plain(heading.replaceAll("\\(.*\\)|\\[.*]", ""));
    var bare = plain.replaceFirst(NUMBER_SUFFIX, "").replaceFirst(NUMBER_PREFIX, "");
    for (var form : List.of(plain, bare)) {
      for (var column : Column.values()) {
        for (int doubt = 0; doubt < column.headings.size(); doubt++) {
          if (column.headings.get(doubt).is(form)) {
            return Optional.of(new Match(column, doubt));
          }
        }
      }
    }
    return switch (AccessWords.of(heading)) {
      case WHEELCHAIR, ACCESSIBLE -> Optional.of(new Match(Column.WHEELCHAIR, 0));
      case COMPANION -> Optional.of(new Match(Column.COMPANION, 0));
      case NOTHING, DENIED -> Optional.empty();
    };
  }

  /** Whether a heading or a row's label begins with a word for "table". */
  static boolean isTable(String text) {
    return !text.isEmpty() && Column.ROW.headings.getLast().indexIn(WordList.plain(text)) == 0;
  }

  /** The number of known headings in a line. */
  static int known(CellSheet.Line line, PlanOptions options) {
    return new SeatListColumns(line, options).indexes.size();
  }

  /** The first of the upper lines with most known headings. Empty if none names the seats. */
  static Optional<SeatListColumns> find(CellSheet sheet, PlanOptions options) {
    SeatListColumns best = null;
    for (var line : sheet.lines().subList(0, Math.min(sheet.lines().size(), MAX_TITLE_LINES))) {
      var columns = new SeatListColumns(line, options);
      boolean hasSeats = columns.has(Column.SEAT) || columns.has(Column.CAPACITY);
      boolean isTitle = columns.indexes.size() == 1 && line.filled().size() > 1;
      if (hasSeats && !isTitle && (best == null || columns.indexes.size() > best.indexes.size())) {
        best = columns;
      }
    }
    return Optional.ofNullable(best);
  }

  /** Throws if two columns have the same meaning, or a column of the options is missing. */
  void requireClear(PlanOptions options) {
    rivals.forEach(
        (column, index) -> {
          throw new InvalidTextException(
              "line %d: the columns %s and %s both look like the %s; choose one with --column %s=%d"
                  .formatted(
                      header.number(),
                      CellSheet.columnName(index(column)),
                      CellSheet.columnName(index),
                      column.key(),
                      column.key(),
                      index + 1));
        });
    options
        .getColumnsMap()
        .forEach(
            (key, heading) -> {
              if (!heading.isBlank() && !has(column(key))) {
                throw new InvalidTextException(
                    "line %d has no heading %s, only %s"
                        .formatted(
                            header.number(),
                            Characters.quote(heading),
                            Names.listed(header.filled())));
              }
            });
  }

  /** A list without headings has its columns given by position. */
  boolean isHeader(CellSheet.Line line) {
    return line.cells().equals(header.cells()) && (!doubts.isEmpty() || hasNoNumbers());
  }

  private boolean hasNoNumbers() {
    return !text(header, has(Column.SEAT) ? Column.SEAT : Column.CAPACITY).matches(".*\\d.*");
  }

  CellSheet.Line header() {
    return header;
  }

  boolean has(Column column) {
    return indexes.containsKey(column);
  }

  private int index(Column column) {
    return indexes.getOrDefault(column, -1);
  }

  /** Whether the heading is one of the column's less certain ones. */
  boolean isDoubtful(Column column) {
    return doubts.getOrDefault(column, 0) > 0;
  }

  /** For a column "Seats" that turns out to have numbers, not counts. */
  void takeCapacityAsSeat() {
    indexes.put(Column.SEAT, index(Column.CAPACITY));
    indexes.remove(Column.CAPACITY);
  }

  String text(CellSheet.Line line, Column column) {
    return line.cell(index(column));
  }

  String place(CellSheet.Line line, Column column) {
    return "line " + line.number() + (has(column) ? ", column " + letter(column) : "");
  }

  private String letter(Column column) {
    return CellSheet.columnName(index(column));
  }

  String describe() {
    var used = new ArrayList<String>();
    indexes.forEach((column, i) -> used.add(column.key() + " = " + heading(i)));
    var unused = new ArrayList<String>();
    for (int i = 0; i < header.cells().size(); i++) {
      if (!header.cell(i).isEmpty() && !indexes.containsValue(i)) {
        unused.add(heading(i));
      }
    }
    return String.join(", ", used)
        + (unused.isEmpty() ? "" : "; not used: " + PlanReport.some(unused, 8));
  }

  private String heading(int index) {
    return isHeader(header) && !header.cell(index).isEmpty()
        ? Characters.quote(header.cell(index))
        : CellSheet.columnName(index);
  }
}
