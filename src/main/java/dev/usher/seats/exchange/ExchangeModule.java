package dev.usher.seats.exchange;

import dev.usher.seats.ExchangeView;
import dev.usher.seats.core.EntryHandlers;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatCommand.CommandCase;
import dev.usher.seats.refund.RefundModule;
import dev.usher.seats.ticket.TransferHandler;

/** Exchanges, on the side of the tickets that are given back. */
public record ExchangeModule(ExchangeView view) {
  public static ExchangeModule declare(
      SeatCore core, EntryHandlers on, RefundModule refunds, TransferHandler transfers) {
    var view =
        new ExchangeHandler(
            refunds.cancellations().locks(),
            core.books(),
            refunds.credits(),
            transfers,
            refunds.cancellations());
    on.command(CommandCase.EXCHANGE, SeatCommand::getExchange, view::apply);
    return new ExchangeModule(view);
  }
}
