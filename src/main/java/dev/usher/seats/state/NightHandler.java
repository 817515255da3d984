package dev.usher.seats.state;

import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.core.EntryHandlers;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.counter.CounterModule;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.ChangeBookings;
import dev.usher.seats.proto.CorrectKind;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.purchase.Night;
import dev.usher.seats.refund.CreditHandler;
import dev.usher.seats.ticket.TransferHandler;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Changes several bookings of an event in one entry. It checks all parts before it applies the
 * first. That is enough because no part can make a later one refuse: each has a booking of its own,
 * none moves money at a till, and no two take the same seat. The companion rule also reads the
 * buyer's other bookings, but only refuses for seats that the buyer keeps.
 */
record NightHandler(
    EntryHandlers handlers,
    CreditHandler credits,
    TransferHandler transfers,
    CounterModule counter) {

  SeatResult apply(long index, long timeMs, ChangeBookings command) {
    var refusal = check(index, timeMs, command);
    if (refusal.isPresent()) {
      return SeatResults.refused(refusal.get());
    }
    var all = Done.newBuilder();
    for (var part : command.getPartsList()) {
      var result = handlers.applyPart(index, timeMs, part);
      if (result.hasRefusal()) {
        throw new IllegalStateException(
            "a checked part is refused: " + result.getRefusal().getReason());
      }
      all.addParts(result.getDone());
    }
    return SeatResult.newBuilder().setDone(all).build();
  }

  /** Returns the refusal of the first part that has one, and changes nothing. */
  Optional<Refusal> check(long index, long timeMs, ChangeBookings command) {
    if (!areIndependent(command)) {
      return Optional.of(SeatResults.malformed("parts", "must change one night in one way"));
    }
    var freed = new HashSet<String>();
    for (var part : command.getPartsList()) {
      var result = check(index, timeMs, part, freed);
      if (result.hasRefusal()) {
        return Optional.of(result.getRefusal());
      }
      freed.addAll(part.getMoveTickets().getSeatIdsList());
      freed.removeAll(part.getMoveTickets().getNewSeatIdsList());
    }
    return Optional.empty();
  }

  private SeatResult check(long index, long timeMs, SeatCommand part, Set<String> freed) {
    return switch (part.getCommandCase()) {
      case RETURN_TICKETS, CREDIT_TICKETS -> credits.preview(timeMs, part);
      case REISSUE_TICKETS -> transfers.previewReissue(part.getReissueTickets());
      case MOVE_TICKETS -> transfers.previewMove(index, part.getMoveTickets(), freed);
      case CORRECT_KIND -> counter.checkKind().apply(part.getCorrectKind());
      default -> throw new IllegalArgumentException("not a part: " + part.getCommandCase());
    };
  }

  private static boolean areIndependent(ChangeBookings command) {
    var parts = command.getPartsList();
    var bookings =
        parts.stream()
            .flatMap(part -> bookingOf(part).stream())
            .filter(booking -> booking.getEventId().equals(command.getEventId()));
    var newSeatIds =
        parts.stream().flatMap(part -> part.getMoveTickets().getNewSeatIdsList().stream()).toList();
    return parts.size() <= Night.MAX_BOOKINGS
        && parts.stream().map(SeatCommand::getCommandCase).distinct().count() == 1
        && bookings.distinct().count() == parts.size()
        && areDistinct(newSeatIds);
  }

  private static boolean areDistinct(List<String> ids) {
    return Set.copyOf(ids).size() == ids.size();
  }

  /** Returns nothing for a command that cannot be a part. */
  private static Optional<BookingRef> bookingOf(SeatCommand part) {
    return switch (part.getCommandCase()) {
      case RETURN_TICKETS ->
          ref(part.getReturnTickets().getEventId(), part.getReturnTickets().getBookingId());
      case CREDIT_TICKETS ->
          ref(part.getCreditTickets().getEventId(), part.getCreditTickets().getBookingId());
      case REISSUE_TICKETS ->
          ref(part.getReissueTickets().getEventId(), part.getReissueTickets().getBookingId());
      case MOVE_TICKETS ->
          ref(part.getMoveTickets().getEventId(), part.getMoveTickets().getBookingId());
      case CORRECT_KIND -> {
        var correction = part.getCorrectKind().getCorrection();
        yield ref(correction.getEventId(), correction.getBookingId())
            .filter(_ -> movesNoMoney(part.getCorrectKind()));
      }
      default -> Optional.empty();
    };
  }

  private static boolean movesNoMoney(CorrectKind command) {
    return command.getPayLater()
        && command.getPaymentsCount() == 0
        && command.getExpected().getCurrency().isEmpty();
  }

  private static Optional<BookingRef> ref(String eventId, String bookingId) {
    return Optional.of(BookingRefs.of(eventId, bookingId));
  }
}
