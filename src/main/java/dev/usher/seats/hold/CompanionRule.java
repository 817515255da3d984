package dev.usher.seats.hold;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.core.BookingTable;
import dev.usher.seats.core.EventTable;
import dev.usher.seats.core.GroupVersion;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.MoveTickets;
import dev.usher.seats.proto.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A buyer has a companion seat only with its wheelchair space, from cluster version 5 on. Callers
 * skip it for staff. A held space is enough to hold the seat but not to book it, because that hold
 * may lapse.
 */
public final class CompanionRule {
  private final GroupVersion version;
  private final HoldTable holds;
  private final BookingTable bookings;

  CompanionRule(HoldTable holds, BookingTable bookings, GroupVersion version) {
    this.version = version;
    this.holds = holds;
    this.bookings = bookings;
  }

  /** An event from before the rule has no revision of its creation. */
  public boolean isEnabled(EventTable.LiveEvent event) {
    return version.has(ClusterFeature.COMPANION_RULE)
        && (event.row().getCreateRevision() > 0 || !version.has(ClusterFeature.EARLIER_TERMS));
  }

  /** Holds of staff are exempt, and so are those from before the rule: they have no lines. */
  public static boolean appliesTo(HoldRecord hold) {
    return !hold.getByStaff() && hold.getLinesCount() > 0;
  }

  Optional<Refusal> checkHold(EventTable.LiveEvent event, String userId, List<String> seatIds) {
    return check(
        event,
        seatIds,
        space ->
            holds.hasSeat(event.id(), userId, space)
                || bookings.seatIdsOf(userId, event.id()).contains(space),
        "Choose both.");
  }

  public Optional<Refusal> checkBooking(
      EventTable.LiveEvent event, String userId, List<String> seatIds) {
    return check(
        event,
        seatIds,
        space -> bookings.seatIdsOf(userId, event.id()).contains(space),
        "Book both, or the space first.");
  }

  /** The buyer's other bookings of the event count too. */
  public Optional<Refusal> checkReturn(
      EventTable.LiveEvent event, BookingRecord booking, List<String> returned) {
    var plan = event.plan();
    boolean returnsSpace =
        returned.stream().map(plan::position).anyMatch(plan.companionSpaces()::containsValue);
    if (!returnsSpace) {
      return Optional.empty();
    }
    var kept =
        bookings.seatIdsOf(booking.getUserId(), event.id()).stream()
            .filter(id -> !returned.contains(id))
            .sorted()
            .toList();
    return check(
        event,
        kept,
        space -> !returned.contains(space),
        "Return both, or the companion seat first.");
  }

  /** Neither the friend nor the sender may be left with a companion seat alone. */
  public Optional<Refusal> checkTransfer(
      EventTable.LiveEvent event, BookingRecord booking, String senderId, List<String> sent) {
    var own =
        booking.getUserId().equals(senderId)
            ? bookings.seatIdsOf(senderId, event.id())
            : TicketHolders.seatsOf(booking, senderId);
    var kept = own.stream().filter(id -> !sent.contains(id)).sorted().toList();
    return check(event, sent, space -> false, "Send both.")
        .or(() -> check(event, kept, space -> !sent.contains(space), "Send both."));
  }

  /** Only this booking counts, since one from the counter may have no buyer. */
  public Optional<Refusal> checkMove(
      EventTable.LiveEvent event, BookingRecord booking, MoveTickets move) {
    var from = move.getSeatIdsList();
    var to = move.getNewSeatIdsList();
    var kept = booking.getSeatIdsList().stream().filter(id -> !from.contains(id)).toList();
    var advice = "Move both, or allow the companion seat alone.";
    return check(event, to, kept::contains, advice)
        .or(() -> check(event, kept, space -> to.contains(space) || !from.contains(space), advice));
  }

  private Optional<Refusal> check(
      EventTable.LiveEvent event, List<String> seatIds, Predicate<String> hasSpace, String advice) {
    var plan = event.plan();
    if (!isEnabled(event) || plan.companionSpaces().isEmpty()) {
      return Optional.empty();
    }
    for (var seatId : seatIds) {
      var position = plan.companionSpaces().get(plan.requirePosition(seatId));
      if (position == null) {
        continue;
      }
      var space = plan.seat(position).getSeatId();
      if (!seatIds.contains(space) && !hasSpace.test(space)) {
        return Optional.of(
            SeatResults.refusal(
                ErrorReason.COMPANION_NEEDS_SPACE,
                "The companion seat %s comes only with the wheelchair space %s. %s"
                    .formatted(seatId, space, advice),
                "seat",
                seatId,
                "space",
                space));
      }
    }
    return Optional.empty();
  }
}
