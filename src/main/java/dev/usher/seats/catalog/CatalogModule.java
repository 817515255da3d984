package dev.usher.seats.catalog;

import dev.usher.seats.core.EntryHandlers;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.hold.BlockHandler;
import dev.usher.seats.promo.PromoCodeTable;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatCommand.CommandCase;
import dev.usher.seats.sale.AttemptTable;

/** Venues, and the creation and change of events. */
public record CatalogModule(
    VenueTable venues,
    EventUpdateHandler updates,
    PictureTable pictures,
    PlanCorrectionHandler corrections) {
  public static CatalogModule declare(
      SeatCore core,
      EntryHandlers on,
      AttemptTable attempts,
      PromoCodeTable codes,
      BlockHandler blocks) {
    var events = core.events();
    on.deadline(events::nextStartMs);
    var venues = new VenueTable(core.plans(), core.tables());
    var updates = new EventUpdateHandler(events, core.ledger(), core.version());
    var pictures = new PictureTable(core.tables(), events, updates);
    var deletions =
        new CatalogDeleteHandler(venues, events, pictures, core.bookings(), attempts, codes);

    on.command(
        CommandCase.CREATE_VENUE,
        (index, timeMs, command) -> venues.create(index, command.getCreateVenue()));
    on.command(
        CommandCase.UPDATE_VENUE,
        (index, timeMs, command) -> venues.update(index, command.getUpdateVenue()));
    on.command(
        CommandCase.COPY_VENUE_DETAILS, SeatCommand::getCopyVenueDetails, updates::copyVenue);
    on.command(
        CommandCase.USE_VENUE,
        (index, timeMs, command) -> venues.use(index, command.getUseVenue()));
    on.command(
        CommandCase.DELETE_VENUE,
        (index, timeMs, command) -> deletions.deleteVenue(command.getDeleteVenue()));

    on.command(
        CommandCase.CREATE_EVENT,
        (index, timeMs, command) -> events.create(index, command.getCreateEvent()));
    on.command(
        CommandCase.PUBLISH_EVENT,
        (index, timeMs, command) -> events.publish(index, command.getPublishEvent()));
    on.command(CommandCase.UPDATE_EVENT, SeatCommand::getUpdateEvent, updates::update);
    on.command(CommandCase.SET_EVENT_PICTURE, SeatCommand::getSetEventPicture, pictures::set);
    on.command(
        CommandCase.SET_EVENT_ROOM,
        (index, timeMs, command) -> updates.setRoom(index, command.getSetEventRoom()));
    on.command(
        CommandCase.DELETE_EVENT,
        (index, timeMs, command) -> deletions.deleteEvent(index, command.getDeleteEvent()));
    var corrections = new PlanCorrectionHandler(events, venues, updates, attempts, blocks);
    on.command(
        CommandCase.CORRECT_EVENT_PLAN,
        SeatCommand::getCorrectEventPlan,
        corrections::correctEvents);
    on.command(
        CommandCase.CORRECT_VENUE_PLAN,
        (index, timeMs, command) -> corrections.correctVenue(index, command.getCorrectVenuePlan()));
    return new CatalogModule(venues, updates, pictures, corrections);
  }
}
