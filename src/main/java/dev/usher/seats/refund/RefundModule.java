package dev.usher.seats.refund;

import dev.usher.seats.catalog.EventUpdateHandler;
import dev.usher.seats.core.EntryHandlers;
import dev.usher.seats.core.EntryHandlers.Stage;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.hold.CompanionRule;
import dev.usher.seats.outbox.MailTables;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatCommand.CommandCase;
import dev.usher.seats.sale.AttemptHandler;
import java.util.OptionalLong;

/** Returns, credits and cancellations. */
public record RefundModule(CreditHandler credits, EventCancellationHandler cancellations) {
  public static RefundModule declare(
      SeatCore core,
      EntryHandlers on,
      CompanionRule companions,
      AttemptHandler unfinished,
      EventUpdateHandler updates,
      MailTables mail) {
    var credits = new CreditHandler(core.events(), core.books(), companions, mail);
    var cancellations =
        new EventCancellationHandler(
            core.tables(),
            core.events(),
            updates,
            unfinished,
            core.bookings(),
            core.books(),
            credits);
    on.command(CommandCase.RETURN_TICKETS, credits::apply);
    on.command(CommandCase.CREDIT_TICKETS, credits::apply);
    on.command(CommandCase.TAKE_CREDIT, SeatCommand::getTakeCredit, credits::takeCredit);
    on.command(
        CommandCase.CANCEL_BOOKING,
        SeatCommand::getCancelBooking,
        (index, timeMs, command) ->
            unfinished
                .cancel(index, timeMs, command)
                .orElseGet(() -> credits.cancel(index, timeMs, command)));
    on.command(CommandCase.CANCEL_EVENT, SeatCommand::getCancelEvent, cancellations::cancel);
    on.step(
        Stage.CREDIT_CANCELLED_EVENTS,
        cancellations::advance,
        timeMs -> cancellations.hasWalks() ? OptionalLong.of(timeMs) : OptionalLong.empty());
    var sites = new SiteRefundHandler(core.books());
    on.command(CommandCase.RECORD_SITE_REFUND, SeatCommand::getRecordSiteRefund, sites::record);
    return new RefundModule(credits, cancellations);
  }
}
