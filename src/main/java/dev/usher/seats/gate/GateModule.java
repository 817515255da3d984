package dev.usher.seats.gate;

import dev.usher.seats.RestoreView;
import dev.usher.seats.ScanView;
import dev.usher.seats.core.EntryHandlers;
import dev.usher.seats.core.EntryHandlers.Stage;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatCommand.CommandCase;

/** Admission. */
public record GateModule(ScanView view) {
  public static GateModule declare(SeatCore core, EntryHandlers on, RestoreView restores) {
    var view = new ScanTable(core.tables());
    var redemptions = new RedemptionHandler(core.events(), core.bookings(), core.books(), restores);
    var scans =
        new ScanHandler(
            view, core.events(), core.bookings(), core.books(), redemptions, core.ledger());
    on.command(CommandCase.REDEEM_TICKET, SeatCommand::getRedeemTicket, redemptions::redeem);
    on.command(CommandCase.APPLY_SCANS, scans::apply);
    on.command(CommandCase.UNDO_REDEMPTION, scans::apply);
    on.step(Stage.EXPIRE_SCANS, (index, timeMs) -> view.expire(timeMs));
    return new GateModule(view);
  }
}
