package dev.usher.seats.hold;

import dev.usher.seats.core.EntryHandlers;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatCommand.CommandCase;

/**
 * Seats that are kept from sale: holds with their promo codes, and blocks. Their deadlines are
 * declared by the waiting lists.
 */
public record HoldModule(HoldHandler holds, BlockHandler blocks) {
  public static HoldModule declare(SeatCore core, EntryHandlers on) {
    var blocks = new BlockHandler(core.events(), core.tables());
    var holds =
        new HoldHandler(core.events(), core.bookings(), blocks, core.tables(), core.version());
    on.command(CommandCase.BLOCK_SEATS, SeatCommand::getBlockSeats, blocks::block);
    on.command(
        CommandCase.UNBLOCK_SEATS,
        (index, timeMs, command) -> blocks.unblock(index, command.getUnblockSeats()));
    on.command(CommandCase.EXTEND_HOLD, SeatCommand::getExtendHold, holds::extend);
    return new HoldModule(holds, blocks);
  }
}
