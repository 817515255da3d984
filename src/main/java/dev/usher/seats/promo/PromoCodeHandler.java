package dev.usher.seats.promo;

import dev.usher.error.ErrorReason;
import dev.usher.seats.core.EventTable;
import dev.usher.seats.core.EventTable.LiveEvent;
import dev.usher.seats.core.SeatResourceName;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.event.EventRows;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.PromoTerms;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.SetPromoCode;
import java.util.Optional;

/** The rules of promo codes that depend on the event. {@link PromoCodeTable} has the others. */
public final class PromoCodeHandler {
  private final EventTable events;
  private final PromoCodeTable codes;

  PromoCodeHandler(EventTable events, PromoCodeTable codes) {
    this.events = events;
    this.codes = codes;
  }

  SeatResult set(long index, long timeMs, SetPromoCode command) {
    var eventId = command.getCode().getEventId();
    return events
        .find(eventId)
        .map(event -> check(event, timeMs, command))
        .orElseGet(() -> Optional.of(SeatResults.notFound(SeatResourceName.event(eventId))))
        .map(SeatResults::refused)
        .orElseGet(() -> codes.set(index, timeMs, command));
  }

  private static Optional<Refusal> check(LiveEvent event, long timeMs, SetPromoCode command) {
    var name = SeatResourceName.event(event.id());
    var terms = command.getCode().getTerms();
    if (event.row().hasCancellation() || event.isPastArchiveTime(timeMs)) {
      return Optional.of(
          SeatResults.refusal(
              ErrorReason.EVENT_CLOSED,
              name + " is cancelled or archived, so it gets no promo codes.",
              "name",
              name));
    }
    if (!terms.getBlock().isEmpty() && event.seats().seatsOfBlock(terms.getBlock()).isEmpty()) {
      return Optional.of(
          SeatResults.refusal(
              ErrorReason.RESOURCE_NOT_FOUND,
              name + " has no block '" + terms.getBlock() + "'.",
              "name",
              name + "/blocks"));
    }
    return terms.getDiscountMinor() == 0 || command.getCurrency().equals(event.currency())
        ? Optional.empty()
        : PromoCodeRules.invalid(
            "discount.amount", "must be in " + event.currency() + ", the event's currency");
  }

  /** Refuses other terms for a hold if they would not have opened its presale or its seats. */
  public static Optional<Refusal> checkReplacement(
      LiveEvent event, long timeMs, HoldRecord hold, PromoTerms next) {
    var terms = hold.getPromo();
    boolean needsPresale =
        terms.getOpensPresale()
            && !next.getOpensPresale()
            && EventRows.saleState(event.row(), timeMs) == EventRows.SaleState.NOT_STARTED;
    boolean needsBlock =
        !terms.getBlock().isEmpty()
            && !terms.getBlock().equals(next.getBlock())
            && !hold.getByStaff()
            && hold.getSeatIdsList().stream()
                .map(id -> event.seats().blockOf(event.plan().requirePosition(id)))
                .anyMatch(terms.getBlock()::equals);
    if (!needsPresale && !needsBlock) {
      return Optional.empty();
    }
    return Optional.of(
        SeatResults.refusal(
            ErrorReason.PROMO_CODE_NEEDED,
            "The promo code %s has opened %s, so the hold keeps it."
                .formatted(terms.getSpelling(), needsPresale ? "the presale" : "these seats"),
            "name",
            SeatResourceName.hold(new ResourceKey(event.id(), hold.getHoldId()))));
  }
}
