package dev.usher.upload.tickets;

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
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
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

  private TicketFile(UploadJob job) {
    this.job = job;
    questions = new Questions(job.getAnswersMap());
    var columns = TicketColumns.of(job.getTickets().getOfSubscribers());
    table = ImportTable.read(job.getFile().toByteArray(), columns, questions);
    people = new PersonColumns(table, questions, text -> text);
    oldSeatHashes = new HashSet<>(job.getTickets().getOldSeatHashesList());
    hasOneKind = table.values(table.index(TicketColumns.KIND)).count() <= 1;
  }

  /**
   * Has the events in the order of the job.
   *
   * @throws InvalidTextException if the file cannot be read
   * @throws Questions.OpenException unless the answers make it clear
   */
  public static UploadResult read(UploadJob job) {
    var file = new TicketFile(job);
    file.questions.requireAnswers();
    if (file.table.lines().isEmpty()) {
      throw new InvalidTextException("has no lines below its headings");
    }
    if (job.getTickets().getEventsCount() == 0) {
      throw new InvalidTextException("has no event to go to; create the events first");
    }
    var tickets = file.sort(job.getTickets().getEventsList());
    file.questions.requireAnswers();
    return UploadResult.newBuilder()
        .setTickets(tickets.putAllColumns(file.table.headings()))
        .setSurvey(file.table.survey(TicketColumns.PRICE, TicketColumns.NAMING))
        .build();
  }

  private void askForMissing(List<KnownEvent> events) {
    if (!job.getTickets().getOfSubscribers()) {
      table.askIfMissing(TicketColumns.PRICE, ImportTable.AMOUNT);
    }
    if (job.getAttended()) {
      var sections = new HashSet<String>();
      events.forEach(
          event -> event.getSectionsList().forEach(name -> sections.add(Names.key(name))));
      if (!table.has(TicketColumns.SECTION)) {
        table.findByValues(TicketColumns.SECTION, name -> sections.contains(Names.key(name)));
      }
      table.askIfMissing(TicketColumns.BARCODE, "(?!\\d{4}-\\d\\d-)(?=.*\\d)[\\w-]{6,}");
      table.askIfMissing(PersonColumns.EMAIL, ".+@.+");
      if (table.isMostly(table.index(TicketColumns.SEAT), "[\\d\\W]{1,7}")) {
        table.askIfMissing(TicketColumns.ROW, "\\w{1,3}");
      } else if (!sections.isEmpty() && !table.has(TicketColumns.SEAT_ID)) {
        table.askIfMissing(TicketColumns.SEAT, "(?!\\d{4}-)(.{0,60}[^\\d.,:])?\\d{1,4}");
      }
    }
    questions.requireAnswers();
  }

  private ReadSoldTicketsResponse.Builder sort(List<KnownEvent> events) {
    var byEvent = new LinkedHashMap<KnownEvent, EventTickets.Builder>();
    int count = table.lines().size();
    table.removeTotals(TicketColumns.BARCODE, TicketColumns.SEAT, PersonColumns.EMAIL);
    Function<TableLine, Optional<KnownEvent>> eventOf =
        job.getTickets().getOfSubscribers()
            ? EventMatcher.ofSeries(table, questions, events.getFirst())
            : new EventMatcher(table, questions, events, job.getAttended())::of;
    var eventOfLine = table.lines().stream().map(eventOf).toList();
    askForMissing(eventOfLine.stream().flatMap(Optional::stream).distinct().toList());
    var states = new TicketStates(table, questions, job.getHasFigures());
    int taken = 0;
    for (int i = 0; i < eventOfLine.size(); i++) {
      var line = table.lines().get(i);
      var event = eventOfLine.get(i).orElse(null);
      if (event == null) {
        continue;
      }
      boolean isValid = states.isValid(line);
      // The sale that a negative line refunds may be known only by its seat and buyer.
      var ticket =
          isValid || table.text(line, TicketColumns.PRICE).matches("\\D*[-−(]\\D*\\d.*")
              ? place(line, event).map(place -> ticket(line).setPlace(place).setCancelled(!isValid))
              : Optional.of(bare(line).setCancelled(true));
      if (ticket.isPresent()) {
        byEvent
            .computeIfAbsent(event, first -> EventTickets.newBuilder().setEvent(event.getLabel()))
            .addTickets(ticket.get());
        taken++;
      }
    }
    var result = ReadSoldTicketsResponse.newBuilder().setSkippedCount(count - taken);
    events.stream().map(byEvent::get).filter(Objects::nonNull).forEach(result::addEvents);
    return result;
  }

  private Optional<String> place(TableLine line, KnownEvent event) {
    var section = text(line, TicketColumns.SECTION);
    var number = table.has(TicketColumns.SEAT) ? TicketColumns.SEAT : TicketColumns.SEAT_ID;
    var seat = joined(whole(line, TicketColumns.ROW), whole(line, number));
    var oldId = text(line, TicketColumns.SEAT_ID);
    if (!oldId.isEmpty() && oldSeatHashes.contains(oldId.hashCode())) {
      return Optional.of(joined(section, seat));
    }
    if (seat.isEmpty()) {
      return area(line, event, section.isEmpty() ? TicketColumns.KIND : TicketColumns.SECTION);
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
    return choose(line, TicketColumns.SECTION, names, question)
        .map(name -> isArea.test(name) ? name : joined(name, seat));
  }

  /** A line without a seat may be a programme or a parking space. */
  private Optional<String> area(TableLine line, KnownEvent event, TableColumn by) {
    var text = "Lines with %s have no seat. Which standing area are they for?";
    return hasOneKind && event.getSectionsCount() == 0 && event.getAreasCount() == 1
        ? Optional.of(event.getAreas(0))
        : choose(line, by, event.getAreasList(), Questions.of("TICKET_AREA", "area", text));
  }

  /** The name that a cell or an answer gives. Halls with other names get their own question. */
  private Optional<String> choose(
      TableLine line, TableColumn column, List<String> names, ImportQuestion.Builder question) {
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
    var answer = questions.ask(table.at(line, column, question)).orElse(Questions.SKIP);
    return answer.equals("*") ? Optional.of("") : Optional.of(answer).filter(names::contains);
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
    var buyer = people.read(line);
    var name = buyer.getDisplayName();
    return bare(line)
        .setPrice(isBareNumber ? joined(price, text(line, TicketColumns.CURRENCY)) : price)
        .setOldSeatId(text(line, TicketColumns.SEAT_ID))
        .setQuantity(whole(line, TicketColumns.QUANTITY))
        .setKind(text(line, TicketColumns.KIND))
        .setOrder(text(line, TicketColumns.ORDER))
        .setLanguage(buyer.getLanguage())
        .setEmail(buyer.getEmail())
        .setDisplayName(name.isEmpty() ? text(line, TicketColumns.ATTENDEE) : name)
        .setPostalAddress(buyer.getPostalAddress())
        .setTelephone(buyer.getTelephone());
  }

  private String text(TableLine line, TableColumn column) {
    return table.plainText(line, column);
  }

  static String joined(String first, String second) {
    return (first + " " + second).strip();
  }
}
