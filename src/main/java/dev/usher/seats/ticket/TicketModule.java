package dev.usher.seats.ticket;

import dev.usher.seats.core.EntryHandlers;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.hold.CompanionRule;
import dev.usher.seats.outbox.MailTables;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatCommand.CommandCase;

/** Gives sold tickets another holder, seat or code. */
public record TicketModule(TransferHandler transfers) {
  public static TicketModule declare(
      SeatCore core, EntryHandlers on, CompanionRule companions, MailTables mail) {
    var transfers =
        new TransferHandler(core.events(), core.books(), companions, mail, core.version());
    on.command(CommandCase.TRANSFER_TICKETS, SeatCommand::getTransferTickets, transfers::transfer);
    on.command(CommandCase.MOVE_TICKETS, SeatCommand::getMoveTickets, transfers::move);
    on.command(CommandCase.REISSUE_TICKETS, SeatCommand::getReissueTickets, transfers::reissue);
    on.command(CommandCase.REDIRECT_TICKETS, SeatCommand::getRedirectTickets, transfers::redirect);
    return new TicketModule(transfers);
  }
}
