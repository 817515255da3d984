package dev.usher.seats.catalog;

import dev.usher.error.ErrorReason;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.core.BookingTable;
import dev.usher.seats.core.EventTable;
import dev.usher.seats.core.EventTable.LiveEvent;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatResourceName;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.promo.PromoCodeTable;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.DeleteEvent;
import dev.usher.seats.proto.DeleteVenue;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.sale.AttemptTable;
import java.util.Optional;

/** Deletes events and venues that nothing refers to, with their plans and pictures. */
final class CatalogDeleteHandler {
  private static final int BOOKINGS_PER_PAGE = 64;

  private final VenueTable venues;
  private final EventTable events;
  private final PictureTable pictures;
  private final BookingTable bookings;
  private final AttemptTable attempts;
  private final PromoCodeTable codes;

  CatalogDeleteHandler(
      VenueTable venues,
      EventTable events,
      PictureTable pictures,
      BookingTable bookings,
      AttemptTable attempts,
      PromoCodeTable codes) {
    this.codes = codes;
    this.venues = venues;
    this.events = events;
    this.pictures = pictures;
    this.bookings = bookings;
    this.attempts = attempts;
  }

  SeatResult deleteEvent(long index, DeleteEvent command) {
    var name = SeatResourceName.event(command.getEventId());
    var found = events.find(command.getEventId());
    if (found.isEmpty()) {
      return SeatResults.refused(SeatResults.notFound(name));
    }
    var event = found.get();
    var problem =
        SeatCommandChecks.revision(name, command.getRevision(), event.row().getRevision())
            .or(() -> use(event).map(use -> inUse(name, use)));
    if (problem.isPresent()) {
      return SeatResults.refused(problem.get());
    }
    events.remove(index, event);
    codes.removeAll(event.id());
    pictures.removeIfUnused(event.row().getPictureId());
    return SeatResults.done();
  }

  private Optional<String> use(LiveEvent event) {
    if (hasBookings(event.id())) {
      return Optional.of("bookings");
    }
    if (attempts.hasAny(event.id())) {
      return Optional.of("unfinished payments");
    }
    return event.seats().map().held().isEmpty()
        ? Optional.empty()
        : Optional.of("held or blocked seats");
  }

  /** An order that was refused before any payment does not count. */
  private boolean hasBookings(String eventId) {
    var after = new ResourceKey(eventId, "");
    while (true) {
      var page = bookings.pageAfter(after, BOOKINGS_PER_PAGE);
      for (var booking : page) {
        if (!booking.getEventId().equals(eventId)) {
          return false;
        }
        boolean wasRefused =
            booking.getState() == BookingRecord.State.STATE_REJECTED
                || booking.getState() == BookingRecord.State.STATE_FENCED;
        if (!wasRefused || !BookingPayments.idAtProvider(booking).isEmpty()) {
          return true;
        }
      }
      if (page.size() < BOOKINGS_PER_PAGE) {
        return false;
      }
      after = BookingTable.keyOf(page.getLast());
    }
  }

  SeatResult deleteVenue(DeleteVenue command) {
    var venueId = command.getVenueId();
    var name = SeatResourceName.venue(venueId);
    var venue = venues.find(venueId);
    if (venue.isEmpty()) {
      return SeatResults.refused(SeatResults.notFound(name));
    }
    var changed = SeatCommandChecks.revision(name, command.getRevision(), venue.get().revision());
    if (changed.isPresent()) {
      return SeatResults.refused(changed.get());
    }
    if (venues.wasUsedAfter(venueId, command.getCheckedRevision())
        || events.all().stream().anyMatch(event -> event.row().getVenueId().equals(venueId))) {
      return SeatResults.refused(inUse(name, "events"));
    }
    venues.remove(venueId);
    return SeatResults.done();
  }

  private static Refusal inUse(String name, String use) {
    return SeatResults.refusal(
        ErrorReason.RESOURCE_IN_USE,
        name + " has " + use + " and cannot be deleted.",
        "name",
        name);
  }
}
