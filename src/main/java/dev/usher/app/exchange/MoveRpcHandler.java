package dev.usher.app.exchange;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.exchange.v1.MoveTicketRequest;
import dev.usher.app.booking.HolderViews;
import dev.usher.app.booking.NightCall;
import dev.usher.app.booking.NightCall.Part;
import dev.usher.app.seatmap.LostSeats;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.MoveTickets;
import dev.usher.seats.proto.SeatCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Moves tickets to other seats of their event. */
final class MoveRpcHandler {
  private MoveRpcHandler() {}

  static Booking move(MoveTicketRequest in, CallContext call) {
    var name = ResourceNames.parseEventResource(in.getName(), "bookings", "name", call.fields());
    var eventId = name.eventId();
    boolean isNight = in.getWholeNight();
    var from = NightCall.parseSeats(in.getSeatsList(), eventId, "seats", isNight, call);
    var to = NightCall.parseSeats(in.getNewSeatsList(), eventId, "new_seats", isNight, call);
    if (in.getNewSeatsCount() != in.getSeatsCount()) {
      call.fields()
          .add("new_seats", "needs one seat for each of the " + in.getSeatsCount() + " tickets");
    } else if (in.getSeatsCount() > 0 && in.getNewSeatsList().equals(in.getSeatsList())) {
      call.fields().add("new_seats", "the tickets have these seats already");
    }
    call.checkWithRequestId();
    LostSeats.requireNone(eventId, to, call);
    UnaryOperator<String> newSeat = id -> to.get(from.indexOf(id));
    var rules =
        new NightCall.Rules(
            line -> !newSeat.apply(line.getSeatId()).equals(line.getSeatId()),
            all -> leavingFirst(all, newSeat));
    var parts = NightCall.plan(name, from, isNight, in, _ -> rules, call);
    Function<Part, SeatCommand> commandOf =
        part -> {
          var command =
              MoveTickets.newBuilder()
                  .setEventId(eventId)
                  .setBookingId(part.bookingId())
                  .setStaffUserId(call.userId())
                  .addAllSeatIds(part.seatIds())
                  .addAllNewSeatIds(part.seatIds().stream().map(newSeat).toList())
                  .setAllowCompanionAlone(in.getAllowCompanionAlone());
          parts.act().ifPresent(command::setAct);
          return SeatCommand.newBuilder().setMoveTickets(command).build();
        };
    var moved = parts.run(commandOf);
    var named = parts.named(moved.stream().map(Done::getBooking).toList());
    return HolderViews.of(named, call.userId(), true).orElseThrow();
  }

  /**
   * Lets a booking leave its seats before another one takes them. Bookings that would swap seats
   * have no such order, and the log refuses them.
   */
  private static List<Part> leavingFirst(List<Part> parts, UnaryOperator<String> newSeat) {
    var waiting = new ArrayList<>(parts);
    var ordered = new ArrayList<Part>();
    while (!waiting.isEmpty()) {
      var next =
          waiting.stream()
              .filter(
                  part -> waiting.stream().noneMatch(other -> needsSeatOf(part, other, newSeat)))
              .findFirst()
              .orElse(waiting.getFirst());
      waiting.remove(next);
      ordered.add(next);
    }
    return ordered;
  }

  private static boolean needsSeatOf(Part part, Part other, UnaryOperator<String> newSeat) {
    return !part.equals(other)
        && part.seatIds().stream().map(newSeat).anyMatch(other.seatIds()::contains);
  }
}
