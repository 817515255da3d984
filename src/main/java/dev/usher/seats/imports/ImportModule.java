package dev.usher.seats.imports;

import dev.usher.seats.ImportView;
import dev.usher.seats.core.EntryHandlers;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatCommand.CommandCase;

/** Tickets that another system has sold. */
public record ImportModule(ImportView view, ImportedTicketTable tickets) {
  public static ImportModule declare(SeatCore core, EntryHandlers on) {
    var tickets = new ImportedTicketTable(core.tables());
    var imports = new ImportHandler(core, tickets);
    on.command(
        CommandCase.IMPORT_BOOKINGS,
        SeatCommand::getImportBookings,
        core.books().needsLedger(imports::apply));
    on.command(
        CommandCase.TAKE_BACK_TICKETS,
        SeatCommand::getTakeBackTickets,
        new TakeBackHandler(core, tickets)::apply);
    return new ImportModule(imports, tickets);
  }
}
