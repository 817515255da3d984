package dev.usher.seats.sale;

import dev.usher.seats.core.BookingTransitions;
import dev.usher.seats.core.EntryHandlers;
import dev.usher.seats.core.EntryHandlers.Stage;
import dev.usher.seats.core.ResendHandler;
import dev.usher.seats.core.ReversalHandler;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.hold.HoldHandler;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatCommand.CommandCase;

/**
 * The online sale, from a hold to its captured payment. It has the commands of holds that an
 * unfinished payment concerns.
 */
public record SaleModule(
    AttemptTable attempts,
    AttemptHandler unfinished,
    BookingRejections rejections,
    CommitBookingHandler commit,
    SalesCounts counts) {
  public static SaleModule declare(SeatCore core, EntryHandlers on, HoldHandler holds) {
    var attempts = new AttemptTable(core.tables());
    var counts = new SalesCounts(core);
    var rejections = new BookingRejections(holds, core.bookings(), attempts, counts);
    var commit = new CommitBookingHandler(core, holds, attempts, rejections);
    var unfinished = new AttemptHandler(holds, core.bookings(), attempts, commit, rejections);
    var guests = new GuestHolds(core.events(), holds, attempts);
    var reversals = new ReversalHandler(core.books(), core.version());
    var transitions = new BookingTransitions(core, reversals);

    on.command(
        CommandCase.CREATE_HOLD,
        SeatCommand::getCreateHold,
        (index, timeMs, command) ->
            guests
                .check(timeMs, command)
                .map(SeatResults::refused)
                .orElseGet(() -> holds.create(index, timeMs, command)));
    on.command(CommandCase.ADOPT_HOLDS, SeatCommand::getAdoptHolds, guests::adopt);
    on.command(CommandCase.UPDATE_HOLD, SeatCommand::getUpdateHold, unfinished::updateHold);
    on.command(CommandCase.SHORTEN_HOLD, SeatCommand::getShortenHold, unfinished::shortenHold);
    on.command(CommandCase.DELETE_HOLD, SeatCommand::getDeleteHold, unfinished::deleteHold);

    on.command(CommandCase.RECORD_ATTEMPT, SeatCommand::getRecordAttempt, unfinished::record);
    on.command(CommandCase.COMMIT_BOOKING, SeatCommand::getCommitBooking, commit::commit);
    on.command(CommandCase.REFUSE_BOOKING, SeatCommand::getRefuseBooking, unfinished::refuse);
    on.command(
        CommandCase.FENCE,
        SeatCommand::getFence,
        (index, timeMs, command) ->
            unfinished
                .fence(index, timeMs, command)
                .orElseGet(() -> transitions.fence(index, timeMs, command)));
    on.step(Stage.EXPIRE_ATTEMPTS, unfinished::expire, timeMs -> attempts.nextDeadlineMs());

    on.command(
        CommandCase.RECORD_CAPTURE, SeatCommand::getRecordCapture, transitions::recordCapture);
    on.command(
        CommandCase.RECORD_CAPTURES, SeatCommand::getRecordCaptures, transitions::recordCaptures);
    on.command(CommandCase.RECORD_VOID, SeatCommand::getRecordVoid, transitions::recordVoid);
    on.command(CommandCase.RELEASE_UNPAID, SeatCommand::getReleaseUnpaid, transitions::release);
    on.command(CommandCase.RECORD_REFUND, SeatCommand::getRecordRefund, transitions::recordRefund);
    on.command(
        CommandCase.RECORD_FAILED_REFUND,
        SeatCommand::getRecordFailedRefund,
        transitions::recordFailedRefund);
    on.command(CommandCase.RECORD_REVERSALS, SeatCommand::getRecordReversals, reversals::record);
    on.command(
        CommandCase.WRITE_OFF_SETTLEMENT,
        SeatCommand::getWriteOffSettlement,
        transitions::writeOff);
    var resends = new ResendHandler(core.books());
    on.command(CommandCase.RESEND_REFUNDS, SeatCommand::getResendRefunds, resends::resend);
    on.command(CommandCase.CLEAR_REFUND, SeatCommand::getClearRefund, resends::clear);
    return new SaleModule(attempts, unfinished, rejections, commit, counts);
  }
}
