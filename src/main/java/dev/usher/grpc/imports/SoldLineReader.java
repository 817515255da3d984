package dev.usher.grpc.imports;

import dev.usher.api.booking.v1.Seat;
import dev.usher.api.imports.v1.LineProblem;
import dev.usher.api.imports.v1.SoldTicket;
import dev.usher.directory.proto.CreateRecipient;
import dev.usher.grpc.MoneyCodec;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.Violations;
import dev.usher.grpc.account.BuyerRpcHandler;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.plan.StandingAreas;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.OldTicket;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.text.AmountReader;
import dev.usher.text.Characters;
import dev.usher.text.EmailAddresses;
import dev.usher.text.InvalidTextException;
import dev.usher.text.Names;
import dev.usher.text.SeatWords;
import dev.usher.ticket.OldCode;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads the words of one event's sold tickets, in their order. For one thread. */
final class SoldLineReader {
  private static final int MAX_TEXT_LENGTH = 200;
  private static final int KEY_BYTES = 12;

  /** As a spreadsheet shows a long number: 4.00638E+12. */
  private static final Pattern ROUNDED =
      Pattern.compile("[0-9]([.,][0-9]+E\\+?|E\\+)[0-9]+", Pattern.CASE_INSENSITIVE);

  private static final class FaultException extends Exception {
    private static final long serialVersionUID = 1;

    private final LineFault fault;
    private final String value;

    FaultException(LineFault fault, String value) {
      super(null, null, false, false);
      this.fault = fault;
      this.value = value;
    }
  }

  private final ImportDates dates;
  private final SeatGroupView.Event event;
  private final Consumer<LineProblem> problems;
  private final SeatWords seats;
  private final Map<String, String> areaIds = new HashMap<>();
  private final Map<String, String> kinds = new HashMap<>();
  private final Map<String, Integer> withoutBarcode = new HashMap<>();

  SoldLineReader(ImportDates dates, Consumer<LineProblem> problems) {
    var plan = dates.first().plan().definition();
    this.dates = dates;
    this.event = dates.first().event();
    this.problems = problems;
    this.seats =
        new SeatWords(
            plan.getSeatsList().stream()
                .limit(StandingAreas.numberedSeats(plan))
                .map(SoldLineReader::named)
                .toList());
    plan.getStandingAreasList()
        .forEach(area -> areaIds.put(Names.key(area.getDisplayName()), area.getAreaId()));
    plan.getStandingAreasList().forEach(area -> areaIds.put(area.getAreaId(), area.getAreaId()));
    kinds.put(TicketPrice.FULL, "");
    for (var kind : event.priceList().getKindsList()) {
      kinds.put(Names.key(kind.getDisplayName()), kind.getKindId());
      kinds.put(kind.getKindId(), kind.getKindId());
    }
  }

  private static Seat named(PlanSeat seat) {
    return Seat.newBuilder()
        .setName(seat.getSeatId())
        .setSection(seat.getSection())
        .setRow(seat.getRow())
        .setNumber(seat.getNumber())
        .setRowLabel(seat.getRowLabel())
        .setSeatLabel(seat.getSeatLabel())
        .build();
  }

  /** Empty after it has reported the line's first fault. */
  Optional<SoldLine> read(SoldTicket in) {
    try {
      if (!Set.of("", "1").contains(text(in.getQuantity()))) {
        throw new FaultException(LineFault.QUANTITY, in.getQuantity());
      }
      var kind = text(in.getKind());
      var ticket =
          place(text(in.getPlace()))
              .setKind(
                  kinds.getOrDefault(
                      Names.key(kind), LineFault.beginning(kind, SeatLimits.MAX_LABEL_LENGTH)));
      ticket.setPriceMinor(price(in, ticket));
      var order = text(in.getOrder());
      var buyer = buyer(in);
      var barcode = Characters.trim(in.getBarcode());
      var owner = order.isEmpty() ? buyer.getEmail() + " " + buyer.getDisplayName() : order;
      ticket
          .setCoded(!barcode.isEmpty())
          .setKey(barcode.isEmpty() ? nextKey(owner, ticket.getPlaceId()) : digest(barcode));
      return Optional.of(new SoldLine(in, ticket.build(), order, buyer));
    } catch (FaultException e) {
      problems.accept(e.fault.at(in, e.value));
      return Optional.empty();
    }
  }

  private static String text(String cell) throws FaultException {
    try {
      if (cell.length() <= MAX_TEXT_LENGTH) {
        return Names.readOptional(Characters.singleSpaced(cell));
      }
    } catch (InvalidTextException e) {
      // The same fault as a long one.
    }
    throw new FaultException(LineFault.TEXT_INVALID, cell);
  }

  private OldTicket.Builder place(String text) throws FaultException {
    var areaId = areaIds.get(Names.key(text));
    if (areaId != null) {
      return OldTicket.newBuilder().setPlaceId(areaId).setStanding(true);
    }
    var found = seats.withId(text).map(List::of).orElseGet(() -> seats.find(text));
    if (found.size() != 1) {
      throw new FaultException(
          found.isEmpty() ? LineFault.SEAT_UNKNOWN : LineFault.SEAT_AMBIGUOUS, text);
    }
    return OldTicket.newBuilder().setPlaceId(found.getFirst().getName());
  }

  private long price(SoldTicket in, OldTicket.Builder ticket) throws FaultException {
    var text = in.getPrice();
    if (text.isEmpty() && dates.isSeries()) {
      return dates
          .seriesPrice(ticket)
          .orElseThrow(
              () ->
                  new FaultException(
                      LineFault.PRICE_MISSING, (in.getPlace() + " " + in.getKind()).strip()));
    }
    try {
      return MoneyCodec.parse(AmountReader.read(text, event.currency()), "price", new Violations())
          .map(MoneyCodec.Amount::minor)
          .filter(minor -> minor <= SeatLimits.MAX_PRICE_MINOR)
          .orElseThrow(() -> new FaultException(LineFault.PRICE_INVALID, text));
    } catch (InvalidTextException e) {
      throw new FaultException(LineFault.PRICE_INVALID, text);
    }
  }

  private static String digest(String barcode) throws FaultException {
    if (ROUNDED.matcher(barcode).matches()) {
      throw new FaultException(LineFault.BARCODE_ROUNDED, barcode);
    }
    return OldCode.digest(barcode)
        .orElseThrow(() -> new FaultException(LineFault.BARCODE_INVALID, barcode));
  }

  /** A ticket without a barcode is known again as the nth of its owner at its place. */
  private String nextKey(String owner, String placeId) {
    var both = placeId + " " + Names.key(owner);
    int nth = withoutBarcode.merge(both, 1, Integer::sum);
    return HexFormat.of().formatHex(RequestIds.sha256(both, Integer.toString(nth)), 0, KEY_BYTES);
  }

  /** A wrong address keeps nobody from the seat that they have paid for. */
  private CreateRecipient buyer(SoldTicket in) throws FaultException {
    var buyer =
        CreateRecipient.newBuilder()
            .setDisplayName(text(in.getDisplayName()))
            .setLanguage(BuyerRpcHandler.language(in.getLanguage(), new Violations()));
    try {
      buyer.setEmail(
          Characters.trim(in.getEmail()).isEmpty() ? "" : EmailAddresses.read(in.getEmail()));
    } catch (InvalidTextException e) {
      problems.accept(LineFault.EMAIL_INVALID.at(in, in.getEmail()));
    }
    return buyer.build();
  }
}
