package dev.usher.upload.tickets;

import dev.usher.api.imports.v1.EventTickets;
import dev.usher.api.imports.v1.ReadSoldTicketsResponse;
import dev.usher.api.imports.v1.SoldTicket;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.text.Names;
import dev.usher.upload.proto.KnownEvent;
import dev.usher.upload.proto.TicketsJob;
import dev.usher.upload.table.ImportTable;
import dev.usher.upload.table.Questions;
import dev.usher.upload.table.TableColumn;
import dev.usher.upload.table.TableLine;
import dev.usher.upload.table.WordList;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Sorts the lines of a table of sold tickets by event. It decides what the columns mean; whether a
 * line can be taken is left to the import.
 */
public final class TicketFile {
  private static final int EXACT_DIGITS = 15;
  private static final WordList TOTAL =
      new WordList("total, totals, grand total, sum, summe, gesamt*");
  private static final Pattern ZERO_DECIMAL = Pattern.compile("^(\\d+)[.,]0$");
  private static final Pattern FORMATTED_NUMBER =
      Pattern.compile("(\\d{1,3}(?:[.,'’\\x{202F}]\\d{3}){1,10}|\\d+)(?:[.,]00?)?");
  private static final Pattern SECTION_WORD = Pattern.compile("(?i)^section:? ");

  private final ImportTable table;
  private final Questions questions;
  private final boolean hasOneKind;

  private TicketFile(ImportTable table, Questions questions) {
    this.table = table;
    this.questions = questions;
    hasOneKind =
        table.lines().stream()
                .map(line -> table.text(line, TicketColumns.KIND))
                .filter(kind -> !kind.isEmpty())
                .distinct()
                .count()
            <= 1;
  }

  /**
   * Has the events in the order of the job.
   *
   * @throws InvalidTextException if the file cannot be read
   */
  public static ReadSoldTicketsResponse read(byte[] file, TicketsJob job) {
    try {
      return read(file, job, new Questions(job.getAnswersMap()));
    } catch (Questions.OpenException e) {
      return ReadSoldTicketsResponse.newBuilder().addAllQuestions(e.questions()).build();
    }
  }

  private static ReadSoldTicketsResponse read(byte[] file, TicketsJob job, Questions questions) {
    var columns = job.getOfSubscribers() ? TicketColumns.OF_SUBSCRIBERS : TicketColumns.ALL;
    var table = ImportTable.read(file, columns, questions);
    questions.requireAnswers();
    if (table.lines().isEmpty()) {
      throw new InvalidTextException("has no lines below its headings");
    }
    if (job.getEventsCount() == 0) {
      throw new InvalidTextException("has no event to go to; create the events first");
    }
    TicketColumns.askAboutUnknown(table, columns);
    questions.requireAnswers();
    var result = new TicketFile(table, questions).sort(job);
    questions.requireAnswers();
    return result.putAllColumns(table.headings()).build();
  }

  private ReadSoldTicketsResponse.Builder sort(TicketsJob job) {
    var events = job.getEventsList();
    var byEvent = new LinkedHashMap<KnownEvent, EventTickets.Builder>();
    Function<TableLine, Optional<KnownEvent>> eventOf =
        job.getOfSubscribers()
            ? line -> Optional.of(events.getFirst())
            : new EventMatcher(table, questions, events)::of;
    var states = new TicketStates(table, questions);
    int taken = 0;
    for (var line : table.lines()) {
      var event = isTotal(line) ? null : eventOf.apply(line).orElse(null);
      if (event == null) {
        continue;
      }
      var ticket =
          states.isValid(line)
              ? place(line, event).map(place -> ticket(line).setPlace(place))
              : Optional.of(bare(line).setCancelled(true));
      if (ticket.isPresent()) {
        byEvent
            .computeIfAbsent(event, first -> EventTickets.newBuilder().setEvent(event.getLabel()))
            .addTickets(ticket.get());
        taken++;
      }
    }
    var result = ReadSoldTicketsResponse.newBuilder().setSkippedCount(table.lines().size() - taken);
    events.stream().map(byEvent::get).filter(Objects::nonNull).forEach(result::addEvents);
    return result;
  }

  private boolean isTotal(TableLine line) {
    return Stream.of(TicketColumns.BARCODE, TicketColumns.SEAT, TicketColumns.EMAIL)
            .allMatch(column -> table.text(line, column).isEmpty())
        && TOTAL.is(WordList.plain(line.filled().getFirst()));
  }

  private Optional<String> place(TableLine line, KnownEvent event) {
    var section = text(line, TicketColumns.SECTION);
    var seat = joined(whole(line, TicketColumns.ROW), whole(line, TicketColumns.SEAT));
    if (seat.isEmpty()) {
      return area(line, event, section.isEmpty() ? TicketColumns.KIND : TicketColumns.SECTION);
    }
    if (section.isEmpty()) {
      return Optional.of(seat);
    }
    var names =
        Stream.concat(event.getSectionsList().stream(), event.getAreasList().stream()).toList();
    return choose(
            line,
            TicketColumns.SECTION,
            names,
            "TICKET_SECTION",
            "section",
            "Which section of the plan is %s?")
        .map(
            name ->
                event.getAreasList().contains(name) && !event.getSectionsList().contains(name)
                    ? name
                    : joined(name, seat));
  }

  /** A line without a seat may be a programme or a parking space. */
  private Optional<String> area(TableLine line, KnownEvent event, TableColumn by) {
    return hasOneKind && event.getSectionsCount() == 0 && event.getAreasCount() == 1
        ? Optional.of(event.getAreas(0))
        : choose(
            line,
            by,
            event.getAreasList(),
            "TICKET_AREA",
            "area",
            "Lines with %s have no seat. Which standing area are they for?");
  }

  /**
   * The name that a cell or an answer gives. Halls with other names get a question of their own.
   */
  private Optional<String> choose(
      TableLine line,
      TableColumn column,
      List<String> names,
      String code,
      String prefix,
      String words) {
    var cell = text(line, column);
    for (var form : List.of(cell, SECTION_WORD.matcher(cell).replaceFirst(""))) {
      var name = Names.spelledAs(form, names);
      if (names.contains(name)) {
        return Optional.of(name);
      }
    }
    var key =
        Questions.key(prefix, cell) + "." + HexFormat.of().toHexDigits((short) names.hashCode());
    var question =
        Questions.of(
            code, key, words.formatted(Characters.quote(cell)), names.toArray(String[]::new));
    question.addChoices(Questions.choice(Questions.SKIP, ""));
    return questions.ask(table.at(line, column, question)).filter(names::contains);
  }

  private SoldTicket.Builder bare(TableLine line) {
    return SoldTicket.newBuilder().setLine(line.number()).setBarcode(barcode(line));
  }

  /**
   * One that a workbook has rounded is passed on as a spreadsheet shows it, which the import
   * refuses.
   */
  private String barcode(TableLine line) {
    var text = text(line, TicketColumns.BARCODE);
    if (table.cell(line, TicketColumns.BARCODE).type() == TableLine.Type.NUMBER
        && text.length() > EXACT_DIGITS) {
      return new BigDecimal(text).stripTrailingZeros().toString();
    }
    var number = FORMATTED_NUMBER.matcher(text);
    if (!number.matches() || text.chars().allMatch(Character::isDigit)) {
      return text;
    }
    var digits = number.group(1).replaceAll("\\D", "");
    var question =
        Questions.of(
                "TICKET_BARCODE",
                "barcodes",
                "What does a scanner read for " + Characters.quote(text) + "?")
            .addChoices(Questions.choice("digits", digits))
            .addChoices(Questions.choice("listed", text));
    return questions
            .ask(table.at(line, TicketColumns.BARCODE, question))
            .orElse("")
            .equals("digits")
        ? digits
        : text;
  }

  /** Some programs write 7 as 7.0. */
  private String whole(TableLine line, TableColumn column) {
    return ZERO_DECIMAL.matcher(text(line, column)).replaceFirst("$1");
  }

  private SoldTicket.Builder ticket(TableLine line) {
    var price = text(line, TicketColumns.priceIn(table));
    boolean isBareNumber = !price.isEmpty() && Character.isDigit(price.charAt(price.length() - 1));
    return bare(line)
        .setPrice(isBareNumber ? joined(price, text(line, TicketColumns.CURRENCY)) : price)
        .setQuantity(whole(line, TicketColumns.QUANTITY))
        .setKind(text(line, TicketColumns.KIND))
        .setOrder(text(line, TicketColumns.ORDER))
        .setLanguage(text(line, TicketColumns.LANGUAGE))
        .setEmail(email(line))
        .setDisplayName(name(line));
  }

  /** A column "Buyer" may have either names or addresses. */
  private String email(TableLine line) {
    var name = text(line, TicketColumns.NAME);
    return !table.has(TicketColumns.EMAIL) && name.contains("@")
        ? name
        : text(line, TicketColumns.EMAIL);
  }

  /** Beside a first name, "Name" may be the last name. */
  private String name(TableLine line) {
    var name = text(line, TicketColumns.NAME);
    var first = text(line, TicketColumns.FIRST_NAME);
    var last = text(line, TicketColumns.LAST_NAME);
    if (name.contains("@")) {
      name = name.substring(0, Math.max(0, name.indexOf('<'))).strip();
    }
    var whole =
        last.isEmpty() && name.startsWith(first + " ")
            ? name
            : joined(first, last.isEmpty() ? name : last);
    return whole.isEmpty() ? text(line, TicketColumns.ATTENDEE) : whole;
  }

  private String text(TableLine line, TableColumn column) {
    var cell = table.cell(line, column);
    if (cell.type() == TableLine.Type.ERROR || cell.type() == TableLine.Type.DATE) {
      throw new InvalidTextException(
          "%s: the spreadsheet has %s in place of the %s; correct the cell"
              .formatted(table.place(line, column), Characters.quote(cell.text()), column.key()));
    }
    return cell.text();
  }

  static String joined(String first, String second) {
    return (first + " " + second).strip();
  }
}
