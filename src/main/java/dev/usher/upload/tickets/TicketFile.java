package dev.usher.upload.tickets;

import static java.util.stream.Collectors.groupingBy;

import dev.usher.api.imports.v1.EventTickets;
import dev.usher.api.imports.v1.ReadSoldTicketsResponse;
import dev.usher.api.imports.v1.SoldTicket;
import dev.usher.api.table.v1.ImportQuestion;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.text.Names;
import dev.usher.upload.people.PersonColumns;
import dev.usher.upload.proto.KnownEvent;
import dev.usher.upload.proto.UploadJob;
import dev.usher.upload.proto.UploadResult;
import dev.usher.upload.table.ImportTable;
import dev.usher.upload.table.Questions;
import dev.usher.upload.table.TableColumn;
import dev.usher.upload.table.TableLine;
import dev.usher.upload.table.TableMapping;
import dev.usher.upload.table.WordList;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sorts the lines of a table of sold tickets by event. It decides what the columns mean; whether a
 * line can be taken is left to the import.
 */
public final class TicketFile {
  private static final int EXACT_DIGITS = 15;
  private static final Pattern ZERO_DECIMAL = Pattern.compile("^(\\d+)[.,]0$");
  private static final Pattern FORMATTED_NUMBER =
      Pattern.compile("(\\d{1,3}(?:[.,'’\\x{202F}]\\d{3}){1,10}|\\d+)(?:[.,]00?)?");
  private static final Pattern SECTION_WORD = Pattern.compile("(?i)^section:? ");

  private final ImportTable table;
  private final PersonColumns people;
  private final Questions questions;
  private final UploadJob job;
  private final Set<Integer> oldSeatHashes;
  private final boolean hasOneKind;

  /** By the column of a question about places: the lines of each cell that is not yet checked. */
  private final Map<TableColumn, Map<String, List<TableLine>>> unchecked = new HashMap<>();

  private TicketFile(UploadJob job, ImportTable table) {
    this.job = job;
    this.table = table;
    questions = table.questions();
    people = new PersonColumns(table, text -> text);
    oldSeatHashes = new HashSet<>(job.getTickets().getOldSeatHashesList());
    hasOneKind = table.values(table.index(TicketColumns.KIND)).count() <= 1;
  }

  /** Returns and throws as {@link TableMapping#read} does. The events keep the job's order. */
  public static UploadResult read(UploadJob job) {
    if (job.getTickets().getEventsCount() == 0) {
      throw new InvalidTextException("has no event to go to; create the events first");
    }
    var fields = TicketColumns.of(job.getTickets().getOfSubscribers());
    var wanted = List.of(TicketColumns.PRICE, TicketColumns.BARCODE, PersonColumns.EMAIL);
    return TableMapping.read(job, fields, wanted, table -> new TicketFile(job, table).sort());
  }

  private UploadResult.Builder sort() {
    var events = job.getTickets().getEventsList();
    var byEvent = new LinkedHashMap<KnownEvent, EventTickets.Builder>();
    int skipped =
        table.removeTotals(TicketColumns.BARCODE, TicketColumns.SEAT, PersonColumns.EMAIL);
    Function<TableLine, Optional<KnownEvent>> eventOf =
        job.getTickets().getOfSubscribers()
            ? EventMatcher.ofSeries(table, events.getFirst())
            : new EventMatcher(table, events, job.getAttended())::of;
    var eventOfLine = table.lines().stream().map(eventOf).toList();
    if (job.getAttended() && !table.has(TicketColumns.SECTION)) {
      var halls = eventOfLine.stream().flatMap(Optional::stream).distinct();
      var sections =
          halls
              .flatMap(event -> event.getSectionsList().stream())
              .map(Names::key)
              .collect(Collectors.toSet());
      table.findByValues(TicketColumns.SECTION, name -> sections.contains(Names.key(name)));
    }
    var states = new TicketStates(table, job.getHasFigures());
    questions.requireAnswers();
    var shared = new SharedAnswers(table, table.unused(), List.of(TicketColumns.SECTION));
    var overlong = table.overlong();
    for (int i = 0; i < eventOfLine.size(); i++) {
      var line = table.lines().get(i);
      var event = eventOfLine.get(i);
      var ticket =
          overlong.test(line)
              ? event.map(any -> ticket(line).setOverlong(true))
              : event.flatMap(found -> ticket(line, states.isValid(line), found, shared));
      if (ticket.isPresent()) {
        byEvent
            .computeIfAbsent(
                event.orElseThrow(), first -> EventTickets.newBuilder().setEvent(first.getLabel()))
            .addTickets(ticket.get());
      } else {
        skipped++;
      }
    }
    var result = ReadSoldTicketsResponse.newBuilder().setSkippedCount(skipped);
    events.stream().map(byEvent::get).filter(Objects::nonNull).forEach(result::addEvents);
    var survey = table.survey(TicketColumns.PRICE, TicketColumns.NAMING);
    return UploadResult.newBuilder().setTickets(result).setSurvey(survey);
  }

  private Optional<SoldTicket.Builder> ticket(
      TableLine line, boolean isValid, KnownEvent event, SharedAnswers shared) {
    // The sale that a negative line refunds may be known only by its seat and buyer.
    return isValid || table.text(line, TicketColumns.PRICE).matches("\\D*[-−(]\\D*\\d.*")
        ? place(line, event, shared)
            .map(place -> ticket(line).setPlace(place).setCancelled(!isValid))
        : Optional.of(bare(line).setCancelled(true));
  }

  private Optional<String> place(TableLine line, KnownEvent event, SharedAnswers shared) {
    var section = text(line, TicketColumns.SECTION);
    var number = table.has(TicketColumns.SEAT) ? TicketColumns.SEAT : TicketColumns.SEAT_ID;
    var seat = joined(whole(line, TicketColumns.ROW), whole(line, number));
    var oldId = text(line, TicketColumns.SEAT_ID);
    if (!oldId.isEmpty() && oldSeatHashes.contains(oldId.hashCode())) {
      return Optional.of(joined(section, seat));
    }
    if (seat.isEmpty()) {
      return area(
          line, event, section.isEmpty() ? TicketColumns.KIND : TicketColumns.SECTION, shared);
    }
    if (section.isEmpty()) {
      return Optional.of(seat);
    }
    var names =
        Stream.concat(event.getSectionsList().stream(), event.getAreasList().stream()).toList();
    var question =
        Questions.of("TICKET_SECTION", "section", "Which section of the plan is %s?", "*");
    Predicate<String> isArea =
        name -> event.getAreasList().contains(name) && !event.getSectionsList().contains(name);
    return choose(line, TicketColumns.SECTION, names, question, shared)
        .map(name -> isArea.test(name) ? name : joined(name, seat));
  }

  /** A line without a seat may be a programme or a parking space. */
  private Optional<String> area(
      TableLine line, KnownEvent event, TableColumn by, SharedAnswers shared) {
    var text = "Lines with %s have no seat. Which standing area are they for?";
    return hasOneKind && event.getSectionsCount() == 0 && event.getAreasCount() == 1
        ? Optional.of(event.getAreas(0))
        : choose(line, by, event.getAreasList(), Questions.of("TICKET_AREA", "area", text), shared);
  }

  /** The name that a cell or an answer gives. Halls with other names get their own question. */
  private Optional<String> choose(
      TableLine line,
      TableColumn column,
      List<String> names,
      ImportQuestion.Builder question,
      SharedAnswers shared) {
    var cell = text(line, column);
    for (var form : List.of(cell, SECTION_WORD.matcher(cell).replaceFirst(""))) {
      var name = Names.spelledAs(form, names);
      if (names.contains(name)) {
        return Optional.of(name);
      }
    }
    var hall = HexFormat.of().toHexDigits((short) names.hashCode());
    var key = Questions.key(question.getKey(), cell) + "." + hall;
    // The plan's import has divided the section. The seat tells the block, or the line is faulty.
    var block = Names.spelledAs(cell + ", Block 1", names);
    if (names.contains(block) && questions.given(key).isEmpty()) {
      return Optional.of(cell);
    }
    question.setKey(key).setText(question.getText().formatted(Characters.quote(cell)));
    names.reversed().forEach(name -> question.addChoices(0, Questions.choice(name, "")));
    question.addChoices(Questions.choice(Questions.SKIP, ""));
    var lines =
        unchecked
            .computeIfAbsent(
                column,
                first ->
                    table.lines().stream().collect(groupingBy(each -> table.text(each, column))))
            .remove(cell);
    if (lines != null) {
      shared.check(
          question, lines, text -> names.stream().filter(name -> hasWords(name, text)).toList());
    }
    var answer = questions.ask(table.at(line, column, question)).orElse(Questions.SKIP);
    return answer.equals("*") ? Optional.of("") : Optional.of(answer).filter(names::contains);
  }

  private static boolean hasWords(String name, String text) {
    return text.matches(".*\\p{L}{2}.*")
        && (" " + WordList.plain(name) + " ").contains(" " + WordList.plain(text) + " ");
  }

  /** The buyer tells a cancelled ticket from a later one with the same barcode. */
  private SoldTicket.Builder bare(TableLine line) {
    var buyer = people.read(line);
    var name = buyer.getDisplayName();
    var ticket = SoldTicket.newBuilder().setLine(line.number()).setBarcode(barcode(line));
    ticket.setDisplayName(name.isEmpty() ? text(line, TicketColumns.ATTENDEE) : name);
    ticket.setEmail(buyer.getEmail()).setLanguage(buyer.getLanguage());
    return ticket.setPostalAddress(buyer.getPostalAddress()).setTelephone(buyer.getTelephone());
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
    var words = "What does a scanner read for " + Characters.quote(text) + "?";
    var question =
        table.at(line, TicketColumns.BARCODE, Questions.of("TICKET_BARCODE", "barcodes", words));
    question.addChoices(Questions.choice("digits", digits));
    question.addChoices(Questions.choice("listed", text));
    return questions.ask(question).orElse("").equals("digits") ? digits : text;
  }

  /** Some programs write 7 as 7.0. */
  private String whole(TableLine line, TableColumn column) {
    return ZERO_DECIMAL.matcher(text(line, column)).replaceFirst("$1");
  }

  private SoldTicket.Builder ticket(TableLine line) {
    var price = text(line, TicketColumns.PRICE);
    boolean isBareNumber = !price.isEmpty() && Character.isDigit(price.charAt(price.length() - 1));
    return bare(line)
        .setPrice(isBareNumber ? joined(price, text(line, TicketColumns.CURRENCY)) : price)
        .setOldSeatId(text(line, TicketColumns.SEAT_ID))
        .setQuantity(whole(line, TicketColumns.QUANTITY))
        .setKind(text(line, TicketColumns.KIND))
        .setOrder(text(line, TicketColumns.ORDER));
  }

  private String text(TableLine line, TableColumn column) {
    return table.plainText(line, column);
  }

  static String joined(String first, String second) {
    return (first + " " + second).strip();
  }
}
