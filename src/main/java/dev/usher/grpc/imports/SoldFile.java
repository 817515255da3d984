package dev.usher.grpc.imports;

import com.google.common.base.Suppliers;
import dev.usher.api.imports.v1.EventTickets;
import dev.usher.api.imports.v1.ReadSoldTicketsRequest;
import dev.usher.api.imports.v1.ReadSoldTicketsResponse;
import dev.usher.api.imports.v1.SoldTicket;
import dev.usher.api.table.v1.ImportMapping;
import dev.usher.api.table.v1.ImportSums;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ledger.ScanPool;
import dev.usher.seats.SeatLimits;
import dev.usher.text.Characters;
import dev.usher.upload.proto.UploadResult;
import dev.usher.upload.table.Questions;
import dev.usher.upload.table.TableMapping;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One call of ReadSoldTickets after its file is read: gives each seat a line of its own with its
 * price, and proves the whole file by the old system's figures before any event is imported.
 */
final class SoldFile {
  private static final int MAX_TICKETS = 100_000;
  private static final String LISTED = "listed";

  /** A line that one of these leaves out belongs elsewhere. Any other counts as cancelled. */
  private static final Set<String> OF_EVENTS = Set.of("event", "date", "time");

  private final ReadSoldTicketsRequest in;
  private final UploadResult file;
  private final Map<String, ImportDates> targets;
  private final CallContext call;
  private final Questions questions;
  private final ImportTally tally;
  private final Map<String, OldSeats> seatsByPlan = new HashMap<>();
  private final ReadSoldTicketsResponse.Builder response;
  private int ticketCount;

  /**
   * @param targets by the name of the event or series
   */
  SoldFile(
      ReadSoldTicketsRequest in,
      UploadResult file,
      Map<String, ImportDates> targets,
      CallContext call) {
    this.in = in;
    this.file = file;
    this.targets = targets;
    this.call = call;
    questions = new Questions(in.getAnswersMap());
    var first =
        file.getTickets().getEventsList().stream()
            .map(this::datesOf)
            .findFirst()
            .orElse(targets.values().iterator().next());
    tally = new ImportTally(file, questions, "price", first.currency());
    response = file.getTickets().toBuilder().clearEvents().putAllColumns(file.getColumnsMap());
  }

  private ImportDates datesOf(EventTickets event) {
    return Objects.requireNonNull(targets.get(event.getEvent().getName()));
  }

  ReadSoldTicketsResponse prove() {
    for (var event : file.getTickets().getEventsList()) {
      var tickets = tickets(event.getTicketsList(), datesOf(event));
      if (!tickets.isEmpty()) {
        response.addEventsBuilder().setEvent(event.getEvent()).addAllTickets(tickets);
      }
    }
    response.setMapping(mapping());
    if (questions.open().isEmpty()) {
      response.setSums(tally.compare(in.getExpected(), call.fields()));
    }
    if (!questions.open().isEmpty()
        || response.getSums().getVerdict() == ImportSums.Verdict.VERDICT_DIFFER) {
      response.clearEvents();
    }
    response.setImportName(PastImports.ofTickets(in.getSeries(), in.getFile()));
    return response.addAllQuestions(questions.open()).build();
  }

  /** Has the first valid tickets of the file, whichever their events are. */
  private ImportMapping.Builder mapping() {
    var mapping =
        TableMapping.forStored(
            file,
            "event",
            "seat",
            "name",
            in.getSeries().isEmpty() ? "kind" : "address",
            "email",
            "barcode",
            "price");
    var first = new TreeMap<Integer, Stream<String>>();
    for (var event : response.getEventsList()) {
      var label = event.getEvent();
      var start =
          Instant.ofEpochSecond(label.getStartTime().getSeconds())
              .atZone(ZoneId.of(label.getTimeZone()));
      var title =
          label.getDisplayName() + (in.getSeries().isEmpty() ? ", %tF %<tR".formatted(start) : "");
      var valid = event.getTicketsList().stream().filter(each -> !each.getCancelled()).toList();
      mapping.addShowsBuilder().setTitle(title).setCount(valid.size());
      for (var each : valid.stream().limit(TableMapping.SHOWN_LINES).toList()) {
        var price = ImportTally.shown(each.getPrice(), datesOf(event).currency());
        var detail = in.getSeries().isEmpty() ? each.getKind() : each.getPostalAddress();
        first.putIfAbsent(
            each.getLine(),
            Stream.of(
                title,
                each.getPlace(),
                each.getDisplayName(),
                detail,
                each.getEmail(),
                each.getBarcode(),
                price));
      }
    }
    first.forEach((line, values) -> TableMapping.addLine(mapping, line, values));
    return mapping;
  }

  private List<SoldTicket> tickets(List<SoldTicket> lines, ImportDates dates) {
    var plan = dates.first().plan();
    Supplier<OldSeats> seats =
        () -> seatsByPlan.computeIfAbsent(plan.id(), id -> new OldSeats(plan.definition()));
    var reader = Suppliers.memoize(() -> new SoldLineReader(dates, seats.get(), problem -> {}));
    var marked =
        lines.stream()
            .map(
                line ->
                    tally.leftOutBy(line.getLine()).isEmpty()
                        ? line
                        : line.toBuilder().setCancelled(true).build())
            .toList();
    var refunded = RefundedSales.among(marked);
    var firsts = new HashMap<List<String>, SoldTicket>();
    var tickets = new ArrayList<SoldTicket>();
    for (int i = 0; i < lines.size(); i++) {
      ScanPool.requireWanted(call);
      var line = marked.get(i);
      var leftOutBy = tally.leftOutBy(line.getLine());
      if (refunded.sales().contains(line)) {
        tally.addUnsummed(line.getLine());
        tickets.add(line);
      } else if (lines.get(i).getCancelled()
          || (leftOutBy.isEmpty() && refunded.refunds().contains(line))) {
        tally.addCancelled();
        tickets.add(line.toBuilder().setCancelled(true).build());
      } else {
        var each = priced(line, places(line, seats), dates, reader);
        if (Collections.disjoint(leftOutBy, OF_EVENTS)) {
          tickets.addAll(
              leftOutBy.isEmpty()
                  ? each.stream().map(ticket -> withOwnBarcode(ticket, firsts)).toList()
                  : List.of(line));
        } else {
          response.setSkippedCount(response.getSkippedCount() + 1);
        }
      }
    }
    return tickets;
  }

  /**
   * A barcode admits once, so of one purchase's tickets with the same barcode only the first keeps
   * it. Two lines with the same place may be one that is listed twice, unless the old system's
   * count proves them.
   *
   * @param firsts by barcode and purchase, the first ticket
   */
  private SoldTicket withOwnBarcode(SoldTicket ticket, Map<List<String>, SoldTicket> firsts) {
    var purchase =
        ticket.getOrder().isEmpty()
            ? ticket.getEmail() + ticket.getDisplayName()
            : ticket.getOrder();
    var first = firsts.putIfAbsent(List.of(ticket.getBarcode(), purchase), ticket);
    boolean isParty =
        first != null
            && (first.getLine() == ticket.getLine()
                || (!purchase.isEmpty()
                    && (in.getExpected().hasCount()
                        || !first.getPlace().equals(ticket.getPlace()))));
    return isParty ? ticket.toBuilder().clearBarcode().build() : ticket;
  }

  /** A quantity must agree with the seats, or the line stays whole and is faulty. */
  private static List<String> places(SoldTicket line, Supplier<OldSeats> seats) {
    var place = Characters.singleSpaced(line.getPlace());
    int quantity =
        line.getQuantity().matches("\\d{1,3}") ? Integer.parseInt(line.getQuantity()) : 0;
    if (quantity > 1
        && quantity <= SeatLimits.MAX_SEATS_PER_BOOKING
        && seats.get().area(place).isPresent()) {
      return Collections.nCopies(quantity, place);
    }
    if (OldSeats.mayBeSeveral(place) && seats.get().withOldId(line.getOldSeatId()).isEmpty()) {
      for (int step = 1; step <= 2; step++) {
        var names = seats.get().split(place, step);
        if (names.size() > 1 && (quantity <= 1 || quantity == names.size())) {
          return names;
        }
      }
    }
    return List.of(line.getPlace());
  }

  /** One ticket for each place, which the tally counts. */
  private List<SoldTicket> priced(
      SoldTicket line, List<String> places, ImportDates dates, Supplier<SoldLineReader> reader) {
    int count = places.size();
    ticketCount += count;
    if (ticketCount > MAX_TICKETS) {
      throw ApiErrors.invalidField(
          ErrorReason.FIELD_INVALID,
          "file",
          "has more than " + MAX_TICKETS + " seats; import it in parts");
    }
    boolean hasPrices = !file.getSurvey().getAmount().isEmpty();
    var price =
        hasPrices
            ? tally.reduced(line.getLine(), line.getPrice(), dates.currency())
            : chosenPrice(dates);
    var minor = ImportTally.minor(price, dates.currency());
    boolean isShared = hasPrices && count > 1 && minor.orElse(0) > 0 && isPriceOfLine(line);
    var barcodes = List.of(line.getBarcode().split(" ?[,;] ?"));
    var tickets = new ArrayList<SoldTicket>();
    var sum = OptionalLong.of(0);
    for (int i = 0; i < count; i++) {
      var ticket = line.toBuilder().setPlace(places.get(i)).setPrice(price);
      if (count > 1) {
        ticket.clearQuantity().clearOldSeatId();
        ticket.setBarcode(barcodes.size() == count ? barcodes.get(i) : line.getBarcode());
      }
      var own = minor;
      if (isShared) {
        own = OptionalLong.of((minor.orElseThrow() + count - 1 - i) / count);
        ticket.setPrice(ImportTally.text(own.orElseThrow(), dates.currency()));
      } else if (price.isEmpty() && (dates.isSeries() || !hasPrices)) {
        own = reader.get().listedMinor(ticket.build());
        if (own.isPresent() && !dates.isSeries()) {
          ticket.setPrice(ImportTally.text(own.getAsLong(), dates.currency()));
        }
      }
      sum =
          sum.isPresent() && own.isPresent()
              ? OptionalLong.of(sum.getAsLong() + own.getAsLong())
              : OptionalLong.empty();
      tickets.add(ticket.build());
    }
    tally.add(line.getLine(), count, sum, false);
    return tickets;
  }

  /** For a file without prices. Empty for those of the event or series. */
  private String chosenPrice(ImportDates dates) {
    var question =
        Questions.of(
                "NO_PRICE",
                "price",
                "The file has no price. Take the event's listed prices, or one amount for each"
                    + " ticket?",
                LISTED,
                "0")
            .setTakesText(true);
    var answer = questions.given("price").orElse(dates.isSeries() ? LISTED : "");
    if (answer.equalsIgnoreCase(LISTED)) {
      return "";
    } else if (ImportTally.minor(answer, dates.currency()).isEmpty()) {
      questions.leaveOpen(question);
      return "0";
    }
    return answer;
  }

  private boolean isPriceOfLine(SoldTicket line) {
    var text = "The line has several seats. Is %s the price of the line, or of each seat?";
    var question =
        Questions.of(
            "PRICE_OF",
            "price-of",
            text.formatted(Characters.quote(line.getPrice())),
            "line",
            "seat");
    question.addLines(line.getLine()).setSubject(line.getPrice());
    return questions.ask(question).orElse("").equals("line");
  }
}
