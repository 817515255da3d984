package dev.usher.seats.sale;

import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.core.EventTable;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatResourceName;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.hold.HoldHandler;
import dev.usher.seats.price.PriceLists;
import dev.usher.seats.proto.AdoptHolds;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.DeleteHold;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import java.util.Optional;

/**
 * The rules for the holds of guests. Anybody can become a new guest, so limits per user do not bind
 * them. Instead all guests together may hold only a share of a hall without paying.
 */
final class GuestHolds {
  private final EventTable events;
  private final HoldHandler holds;
  private final AttemptTable attempts;

  GuestHolds(EventTable events, HoldHandler holds, AttemptTable attempts) {
    this.events = events;
    this.holds = holds;
    this.attempts = attempts;
  }

  /** Empty for an account, for a repeated command, and if an account would be refused too. */
  Optional<Refusal> check(long timeMs, CreateHold command) {
    if (command.getGuestSharePercent() <= 0
        || holds
            .table()
            .find(new ResourceKey(command.getEventId(), command.getHoldId()))
            .isPresent()) {
      return Optional.empty();
    }
    var promo = holds.codes().terms(command.getEventId(), command.getPromoKey());
    return events
        .find(command.getEventId())
        // Otherwise the refusal would tell a known code from an unknown one, and no guess is
        // counted.
        .filter(event -> command.getPromoKey().isEmpty() || !promo.getKey().isEmpty())
        .filter(event -> event.checkOnSale(timeMs, promo).isEmpty())
        .flatMap(event -> check(event, command));
  }

  private Optional<Refusal> check(EventTable.LiveEvent event, CreateHold command) {
    var name = SeatResourceName.event(event.id());
    if (!command.getOfAccount() && needsAccount(event)) {
      return Optional.of(
          SeatResults.refusal(
              ErrorReason.ACCOUNT_REQUIRED,
              "This event limits the seats of each buyer, so it needs an account. Log in, or create"
                  + " one.",
              "name",
              name));
    }
    int held = holds.table().guestSeats(event.id());
    // Counting the seats that are being paid for is slower, and seldom matters.
    if (fits(event, held, command) || fits(event, held - payingSeats(event), command)) {
      return Optional.empty();
    }
    return Optional.of(
        SeatResults.refusal(
            ErrorReason.GUEST_HOLD_LIMIT,
            "Guests hold most of the unsold seats. Log in, or try again in a few minutes.",
            "name",
            name));
  }

  /** Free seats for companions are no reason: each comes only with a space, which is paid for. */
  private boolean needsAccount(EventTable.LiveEvent event) {
    boolean needsSpaces = holds.companions().isEnabled(event);
    return event.row().getSeatLimitPerUser() > 0
        || PriceLists.hasFreeTicket(
            event.priceList(), category -> !needsSpaces || event.plan().isSoldAlone(category));
  }

  /**
   * @param unpaid seats that guests hold without paying
   */
  private boolean fits(EventTable.LiveEvent event, int unpaid, CreateHold command) {
    int wanted = HoldHandler.wantedSeats(command);
    int free = event.seats().freeCount();
    long share = Math.ceilDiv((long) command.getGuestSharePercent() * (free + unpaid), 100);
    return unpaid + (long) wanted <= share
        || wanted > free
        // One party can take a small hall, or the last seats.
        || unpaid <= holds.table().heldSeats(event.id(), command.getUserId());
  }

  private int payingSeats(EventTable.LiveEvent event) {
    return attempts.ofEvent(event.id()).stream()
        .map(attempt -> AttemptTable.holdOf(attempt.getOrder()))
        .distinct()
        .flatMap(key -> holds.table().find(key).stream())
        .filter(HoldRecord::getGuest)
        .mapToInt(HoldRecord::getSeatIdsCount)
        .sum();
  }

  SeatResult adopt(long index, long timeMs, AdoptHolds command) {
    var malformed =
        SeatCommandChecks.ids("guest_id", command.getGuestId(), "user_id", command.getUserId());
    if (malformed.isPresent()) {
      return SeatResults.refused(malformed.get());
    }
    for (var hold : holds.table().ofUser(command.getGuestId())) {
      var key = new ResourceKey(command.getEventId(), hold.getHoldId());
      if (!hold.getGuest()
          || hold.hasLock()
          || (command.getStayInShare() && hold.getUserId().equals(command.getUserId()))
          || !hold.getEventId().equals(key.eventId())
          || !attempts.ofHold(key, command.getGuestId()).isEmpty()) {
        continue;
      }
      if (isWithinLimits(command.getUserId(), hold)) {
        holds
            .table()
            .put(
                hold.toBuilder()
                    .setUserId(command.getUserId())
                    .setGuest(command.getStayInShare())
                    .setRevision(index)
                    .build());
      } else {
        var delete = DeleteHold.newBuilder().setEventId(key.eventId()).setHoldId(key.id());
        holds.delete(index, timeMs, delete.setUserId(hold.getUserId()).build());
      }
    }
    return SeatResults.done();
  }

  private boolean isWithinLimits(String userId, HoldRecord hold) {
    var event = events.get(hold.getEventId());
    return holds.checkAllSeats(event, userId, hold.getSeatIdsCount()).isEmpty()
        && holds.table().heldSeats(event.id(), userId) + hold.getSeatIdsCount()
            <= SeatLimits.HELD_SEATS_FACTOR * event.seatLimit();
  }
}
