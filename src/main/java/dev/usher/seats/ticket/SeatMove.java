package dev.usher.seats.ticket;

import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoveTickets;
import dev.usher.seats.proto.TicketIssue;
import dev.usher.seats.proto.TicketLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Moves tickets within their booking. A line keeps its price and gets the new seat. Its record
 * takes the value from one seat and gives it to the other, so each seat stays the sum of its
 * records (G13), and the record as a whole is worth nothing.
 *
 * <p>A booking has one line for a seat. If a ticket moves to a seat that the booking has returned,
 * the returned line takes a seat that the move leaves.
 */
public final class SeatMove {
  private final BookingRecord booking;
  private final MoveTickets command;

  /** The new seat of every line that changes, by its old one. */
  private final Map<String, String> newSeats = new LinkedHashMap<>();

  /**
   * @param command with as many new seats as old ones, and none that a ticket which stays has
   */
  public SeatMove(BookingRecord booking, MoveTickets command) {
    this.booking = booking;
    this.command = command;
    for (int i = 0; i < command.getSeatIdsCount(); i++) {
      newSeats.put(command.getSeatIds(i), command.getNewSeatIds(i));
    }
    var left = freedSeats().iterator();
    for (var line : booking.getLinesList()) {
      if (line.getReturned() && command.getNewSeatIdsList().contains(line.getSeatId())) {
        newSeats.put(line.getSeatId(), left.next());
      }
    }
  }

  /** The seats that the booking gains. */
  public static List<String> takenSeats(MoveTickets command) {
    return without(command.getNewSeatIdsList(), command.getSeatIdsList());
  }

  /** The seats that the booking gives up. */
  public List<String> freedSeats() {
    return without(command.getSeatIdsList(), command.getNewSeatIdsList());
  }

  private static List<String> without(List<String> seatIds, List<String> others) {
    return seatIds.stream().filter(id -> !others.contains(id)).toList();
  }

  /** One for each holder of the tickets, without time and revision. */
  public List<TicketIssue> issues() {
    var issues = new LinkedHashMap<String, TicketIssue.Builder>();
    for (var seatId : command.getSeatIdsList()) {
      issues
          .computeIfAbsent(
              TicketHolders.holderOf(booking, seatId),
              holder -> TicketIssue.newBuilder().setHolderId(holder).setByStaff(true))
          .addPreviousSeatIds(seatId)
          .addSeatIds(newSeat(seatId));
    }
    return issues.values().stream().map(TicketIssue.Builder::build).toList();
  }

  /** The booking after the move. */
  public BookingRecord.Builder moved(long index, long timeMs) {
    var moved = booking.toBuilder().clearSeatIds();
    booking.getSeatIdsList().forEach(id -> moved.addSeatIds(newSeat(id)));
    moved.getLinesBuilderList().forEach(line -> line.setSeatId(newSeat(line.getSeatId())));
    for (var exchange : moved.getExchangesBuilderList()) {
      var seatIds = exchange.getSeatIdsList().stream().map(this::newSeat).toList();
      exchange.clearSeatIds().addAllSeatIds(seatIds);
    }
    for (var issue : issues()) {
      moved.addIssues(issue.toBuilder().setTimeMillis(timeMs).setRevision(index));
    }
    return moved;
  }

  /**
   * One for each issue. The first also has the returned lines that change their seats.
   *
   * @param categoryOf a seat's category by its id
   */
  public List<LedgerRecord.Builder> records(UnaryOperator<String> categoryOf) {
    var records = new ArrayList<LedgerRecord.Builder>();
    for (var issue : issues()) {
      var seatIds = new ArrayList<>(issue.getPreviousSeatIdsList());
      if (records.isEmpty()) {
        seatIds.addAll(without(List.copyOf(newSeats.keySet()), command.getSeatIdsList()));
      }
      var record =
          LedgerRecord.newBuilder()
              .setType(LedgerRecord.Type.TYPE_SEAT_MOVE)
              .setActor(LedgerRecord.Actor.ACTOR_STAFF)
              .setStaffUserId(command.getStaffUserId())
              .setIssue(booking.getIssuesCount() + records.size() + 1);
      if (command.hasAct()) {
        record.setAct(command.getAct());
      }
      seatIds.forEach(id -> record.addAllLines(outAndIn(line(id), categoryOf)));
      records.add(record);
    }
    return records;
  }

  private List<LedgerLine> outAndIn(TicketLine line, UnaryOperator<String> categoryOf) {
    var moved = line.toBuilder().setSeatId(newSeat(line.getSeatId())).build();
    return List.of(
        TicketLines.change(
            line, TicketLines.returned(line, false), categoryOf.apply(line.getSeatId())),
        TicketLines.change(
            TicketLines.returned(moved, false), moved, categoryOf.apply(moved.getSeatId())));
  }

  private TicketLine line(String seatId) {
    return booking.getLinesList().stream()
        .filter(line -> line.getSeatId().equals(seatId))
        .findFirst()
        .orElseThrow();
  }

  private String newSeat(String seatId) {
    return newSeats.getOrDefault(seatId, seatId);
  }
}
