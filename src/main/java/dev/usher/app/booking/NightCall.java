package dev.usher.app.booking;

import com.google.protobuf.Message;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.ResourceNames.EventResource;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.ChangeBookings;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.NightAct;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.purchase.Night;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A call about tickets, with one part for each booking of their {@link Night}. One log entry makes
 * all parts. Their records in the ledger have the call's id, so a repeated call finds them, also if
 * they have taken bookings out of the night.
 *
 * <p>A call without {@code whole_night} has one part, unless it names a seat of another booking.
 */
public final class NightCall {
  private static final int HASH_BYTES = 16;

  /**
   * @param seatIds the seats that the call has named in this booking; none for all
   * @param tickets the same, but never left out
   * @param records what an earlier call with this request id has written for the part
   */
  public record Part(
      String bookingId, List<String> seatIds, List<String> tickets, List<LedgerRecord> records) {
    public boolean isDone() {
      return !records.isEmpty();
    }
  }

  /**
   * What a method needs of its parts.
   *
   * @param changes matches the tickets that the call would change. A booking without any is left
   *     out, since it would refuse the call.
   * @param order arranges the parts, which come oldest first
   */
  public record Rules(Predicate<TicketLine> changes, UnaryOperator<List<Part>> order) {
    public static Rules changing(Predicate<TicketLine> changes) {
      return new Rules(changes, UnaryOperator.identity());
    }
  }

  private final EventResource name;
  private final List<Part> parts;
  private final Optional<NightAct> act;
  private final CallContext call;

  private NightCall(
      EventResource name, List<Part> parts, Optional<NightAct> act, CallContext call) {
    this.name = name;
    this.parts = parts;
    this.act = act;
    this.call = call;
  }

  /** Parses seats, of which a call for a whole night may name more than a booking has. */
  public static List<String> parseSeats(
      List<String> names, String eventId, String field, boolean wholeNight, CallContext call) {
    return wholeNight
        ? ResourceNames.parseSeats(names, eventId, field, Night.MAX_TICKETS, call.fields())
        : ResourceNames.parseSeats(names, eventId, field, call.fields());
  }

  private static NightCall alone(EventResource name, List<String> seatIds, CallContext call) {
    var part = new Part(name.id(), seatIds, seatIds, List.of());
    return new NightCall(name, List.of(part), Optional.empty(), call);
  }

  /**
   * Plans a call, or finds the parts of the call that it repeats.
   *
   * @param request all that a repetition must have in common with the first call
   */
  public static NightCall plan(
      EventResource name,
      List<String> seatIds,
      boolean wholeNight,
      Message request,
      Function<Night, Rules> rules,
      CallContext call) {
    if (!wholeNight && (seatIds.isEmpty() || !call.fields().isEmpty())) {
      return alone(name, seatIds, call);
    }
    var named =
        call.readBooking(BookingRefs.of(name.eventId(), name.id()))
            .filter(booking -> wholeNight || Nights.mayBeElsewhere(seatIds, booking));
    if (named.isEmpty()) {
      return alone(name, seatIds, call);
    }
    var night = Nights.read(named.get(), call);
    var id = hash(call.requestKey());
    var digest = hash(HexFormat.of().formatHex(request.toByteArray()));
    var ledger =
        call.readStale(
            name.eventId(),
            view ->
                night.withEnded().stream()
                    .flatMap(each ->
                        view.ledger().ofBooking(name.eventId(), each.getBookingId()).stream())
                    .toList());
    var records = ledger.stream().filter(record -> record.getAct().getId().equals(id)).toList();
    if (records.isEmpty()) {
      if (!wholeNight && seatIds.stream().allMatch(each -> isOwn(each, night, ledger))) {
        return alone(name, seatIds, call);
      }
      var parts = split(night, seatIds, rules.apply(night));
      var act = NightAct.newBuilder().setId(id).setDigest(digest);
      if (!ClusterFeature.WHOLE_NIGHTS.isOn(call.seats().groupOf(name.eventId()))) {
        parts.forEach(part ->
            act.addStepsBuilder().setBookingId(part.bookingId()).addAllSeatIds(part.seatIds()));
      }
      return new NightCall(name, parts, Optional.of(act.build()), call);
    }
    var act = records.getFirst().getAct();
    if (!act.getDigest().equals(digest)) {
      throw ApiErrors.of(
          ErrorReason.REQUEST_ID_REUSED,
          "This request id was already used for another request; use a new one.");
    }
    return new NightCall(name, recorded(act, records, night), Optional.of(act), call);
  }

  /**
   * Whether a seat is the named booking's. A seat that is valid nowhere in the night is so if that
   * booking has had it, since the call may repeat a move away from it.
   */
  private static boolean isOwn(String seatId, Night night, List<LedgerRecord> ledger) {
    var namedId = night.named().getBookingId();
    boolean isValid =
        night.bookings().stream().anyMatch(each -> each.getSeatIdsList().contains(seatId));
    boolean hasHadIt =
        ledger.stream()
            .filter(record -> record.getBookingId().equals(namedId))
            .flatMap(record -> record.getLinesList().stream())
            .anyMatch(line -> line.getSeatId().equals(seatId));
    return ownerOf(seatId, night).getBookingId().equals(namedId) || (!isValid && hasHadIt);
  }

  private static boolean isNamed(BookingRecord booking, EventResource name) {
    return booking.getBookingId().equals(name.id());
  }

  private static String hash(String text) {
    return HexFormat.of().formatHex(RequestIds.sha256(text), 0, HASH_BYTES);
  }

  private static List<Part> split(Night night, List<String> seatIds, Rules rules) {
    var all = new ArrayList<Part>();
    var changing = new ArrayList<Part>();
    var candidates =
        !seatIds.isEmpty()
            ? night.withEnded()
            : night.bookings().isEmpty() ? List.of(night.named()) : night.bookings();
    for (var booking : candidates) {
      var own = seatIds.stream().filter(id -> ownerOf(id, night).equals(booking)).toList();
      if (seatIds.isEmpty() || !own.isEmpty()) {
        var part = partOf(booking, own);
        all.add(part);
        // A seat that the booking does not have stays, so that the booking refuses it.
        if (part.tickets().stream()
            .anyMatch(id -> lineOf(booking, id).stream().allMatch(rules.changes()))) {
          changing.add(part);
        }
      }
    }
    return rules.order().apply(changing.isEmpty() ? all : changing);
  }

  private static Part partOf(BookingRecord booking, List<String> seatIds) {
    var tickets = seatIds.isEmpty() ? booking.getSeatIdsList() : seatIds;
    return new Part(booking.getBookingId(), seatIds, tickets, List.of());
  }

  /** A seat is valid in one booking, but several may have returned it. */
  private static BookingRecord ownerOf(String seatId, Night night) {
    return night.bookings().stream()
        .filter(each -> each.getSeatIdsList().contains(seatId))
        .findFirst()
        .or(() ->
            night.withEnded().stream().filter(each -> lineOf(each, seatId).isPresent()).findFirst())
        .orElse(night.named());
  }

  private static Optional<TicketLine> lineOf(BookingRecord booking, String seatId) {
    return booking.getLinesList().stream()
        .filter(line -> line.getSeatId().equals(seatId))
        .findAny();
  }

  /**
   * Returns the parts that an earlier call has made, followed by those that it has left. Only a
   * call before cluster version 12 can have left any.
   */
  private static List<Part> recorded(NightAct act, List<LedgerRecord> records, Night night) {
    var byBooking =
        records.stream()
            .sorted(Comparator.comparingLong(LedgerRecord::getNumber))
            .collect(
                Collectors.groupingBy(
                    LedgerRecord::getBookingId, LinkedHashMap::new, Collectors.toList()));
    var parts = new ArrayList<Part>();
    byBooking.forEach((bookingId, own) -> {
      var tickets =
          own.stream()
              .flatMap(record -> record.getLinesList().stream())
              .map(LedgerLine::getSeatId)
              .distinct()
              .toList();
      parts.add(new Part(bookingId, tickets, tickets, own));
    });
    for (var step : act.getStepsList()) {
      if (!byBooking.containsKey(step.getBookingId())) {
        var ref = BookingRefs.of(night.named().getEventId(), step.getBookingId());
        parts.add(partOf(night.purchase().member(ref).orElseThrow(), step.getSeatIdsList()));
      }
    }
    return parts;
  }

  public List<Part> all() {
    return parts;
  }

  /** Returns the parts that no earlier call has made. */
  public List<Part> left() {
    return parts.stream().filter(part -> !part.isDone()).toList();
  }

  /** Returns the seats of the other parts that the same entry makes. */
  public List<String> ticketsBeside(Part part) {
    return left().stream()
        .filter(other -> !other.equals(part) && isOneEntry())
        .flatMap(other -> other.tickets().stream())
        .toList();
  }

  private boolean isOneEntry() {
    return ClusterFeature.WHOLE_NIGHTS.isOn(call.seats().groupOf(name.eventId()));
  }

  /** Returns the mark for the parts' commands; empty if their records get none. */
  public Optional<NightAct> act() {
    return act;
  }

  /** Returns the refusal that {@link #run} would get now, unless the log has its result already. */
  public Optional<Refusal> check(Function<Part, SeatCommand> commandOf) {
    var change = join(left().stream().map(commandOf).toList());
    return change.getPartsCount() == 0
        ? Optional.empty()
        : call.read(name.eventId(), view -> view.check(change));
  }

  /**
   * Makes the parts that are left, and returns a result for each of {@link #all}. A part that was
   * done before has only its booking.
   */
  public List<Done> run(Function<Part, SeatCommand> commandOf) {
    var results = new ArrayList<Done>();
    parts.stream()
        .filter(Part::isDone)
        .forEach(part -> results.add(Done.newBuilder().setBooking(read(part.bookingId())).build()));
    var left = left();
    if (left.size() > 1 && isOneEntry()) {
      var change =
          SeatCommand.newBuilder().setChangeBookings(join(left.stream().map(commandOf).toList()));
      results.addAll(call.propose(keyOf(left.getFirst()), change.build()).getPartsList());
      return results;
    }
    if (left.size() > 1) {
      // Nodes of the previous release take one booking at a time, so all are checked before.
      check(commandOf)
          .ifPresent(refusal -> {
            throw ApiErrors.refusal(refusal);
          });
    }
    for (var part : left) {
      Supplier<Done> made = () -> call.propose(keyOf(part), commandOf.apply(part));
      results.add(results.isEmpty() ? made.get() : ApiErrors.readBack(made));
    }
    return results;
  }

  private ChangeBookings join(List<SeatCommand> commands) {
    return ChangeBookings.newBuilder().setEventId(name.eventId()).addAllParts(commands).build();
  }

  /** The first entry has the call's key, so that the log notices its use for another night. */
  private String keyOf(Part part) {
    return part.equals(parts.getFirst())
        ? call.requestKey()
        : RequestIds.idempotencyKey(
            call.userId(), "NightStep", act.orElseThrow().getId() + "/" + part.bookingId());
  }

  /** Returns the booking that the call has named: one of these, or else as it is stored. */
  public BookingRecord named(List<BookingRecord> changed) {
    return changed.stream()
        .filter(each -> isNamed(each, name))
        .findFirst()
        .orElseGet(() -> read(name.id()));
  }

  private BookingRecord read(String bookingId) {
    return ApiErrors.readBack(() -> call.readBooking(BookingRefs.of(name.eventId(), bookingId)))
        .orElseThrow();
  }
}
