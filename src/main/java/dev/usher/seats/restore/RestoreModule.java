package dev.usher.seats.restore;

import dev.usher.seats.RestoreView;
import dev.usher.seats.core.EntryHandlers;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.hold.HoldModule;
import dev.usher.seats.proto.BlockLostSeats;
import dev.usher.seats.proto.DeleteHold;
import dev.usher.seats.proto.LostPaymentRecord;
import dev.usher.seats.proto.OpenGroup;
import dev.usher.seats.proto.OpeningRecord;
import dev.usher.seats.proto.RestoreCommand;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.sale.SaleModule;
import dev.usher.seats.table.RowTable;
import dev.usher.seats.table.Tables;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The opening of a restored group, and the payments that were made after its backup. */
public final class RestoreModule implements RestoreView {
  private static final String LAST = "last";

  /** A voucher's code has room for numbers up to 33,554,431. */
  private static final int MAX_SKIPPED_VOUCHER_NUMBERS = 30_000_000;

  private final SeatCore core;
  private final HoldModule hold;
  private final SaleModule sale;
  private final RowTable<String, OpeningRecord> opening;
  private final LostPaymentTable lost;

  private RestoreModule(SeatCore core, HoldModule hold, SaleModule sale) {
    this.core = core;
    this.hold = hold;
    this.sale = sale;
    this.opening =
        core.tables()
            .declare("opening", OpeningRecord.parser(), row -> LAST, Tables.Limit.ofRows(1));
    this.lost = new LostPaymentTable(core.tables());
  }

  public static RestoreModule declare(
      SeatCore core, EntryHandlers on, HoldModule hold, SaleModule sale) {
    var module = new RestoreModule(core, hold, sale);
    on.command(SeatCommand.CommandCase.RESTORE, SeatCommand::getRestore, module::apply);
    return module;
  }

  public LostPaymentTable lostPayments() {
    return lost;
  }

  private SeatResult apply(long index, long timeMs, RestoreCommand command) {
    return switch (command.getStepCase()) {
      case BLOCK -> block(index, timeMs, command.getBlock());
      case RECORD -> lost.record(command.getRecord());
      case RESOLVE -> lost.resolve(command.getResolve());
      case REFUND -> lost.refund(command.getRefund());
      case OPEN -> open(index, command.getOpen());
      case STEP_NOT_SET -> SeatResults.refused(SeatResults.malformed("step", "missing"));
    };
  }

  /**
   * Blocks the seats of a lost payment, and deletes other buyers' holds on them. The block comes
   * first, so that no waiting list is offered the seats of those holds.
   */
  private SeatResult block(long index, long timeMs, BlockLostSeats command) {
    var event = core.events().find(command.getEventId()).orElse(null);
    if (event == null || event.row().hasCancellation() || event.isPastArchiveTime(timeMs)) {
      return SeatResults.done();
    }
    var seatIds = new HashSet<>(command.getSeatIdsList());
    var seats = new BitSet();
    seatIds.stream().map(event.plan()::position).filter(Objects::nonNull).forEach(seats::set);
    hold.blocks().keepOffSale(index, timeMs, event, BLOCK_LABEL, seats);
    var paying =
        sale.attempts()
            .find(new ResourceKey(event.id(), command.getBookingId()))
            .map(attempt -> attempt.getOrder().getHoldId())
            .orElse("");
    for (var each : hold.holds().table().ofEvent(event.id())) {
      if (!each.hasLock()
          && !each.getHoldId().equals(paying)
          && !Collections.disjoint(seatIds, each.getSeatIdsList())) {
        var delete =
            DeleteHold.newBuilder()
                .setEventId(event.id())
                .setHoldId(each.getHoldId())
                .setUserId(each.getUserId());
        sale.unfinished().deleteHold(index, timeMs, delete.build());
      }
    }
    return SeatResults.done();
  }

  private SeatResult open(long index, OpenGroup command) {
    if (openedRevision() <= command.getRestoredRevision()) {
      long skipped =
          (long) lastOpening().getSkippedVoucherNumbers() + command.getSkippedVoucherNumbers();
      opening.put(
          OpeningRecord.newBuilder()
              .setRevision(index)
              .setSkippedVoucherNumbers(
                  Math.clamp(
                      skipped,
                      lastOpening().getSkippedVoucherNumbers(),
                      MAX_SKIPPED_VOUCHER_NUMBERS))
              .setLastPaymentMillis(command.getLastPaymentMillis())
              .build());
      core.ledger().startSeries(command.getReceiptSeries());
    }
    return SeatResults.done();
  }

  @Override
  public OpeningRecord lastOpening() {
    return opening.find(LAST).orElse(OpeningRecord.getDefaultInstance());
  }

  @Override
  public Optional<LostPaymentRecord> lostPayment(String paymentId) {
    return lost.find(paymentId);
  }

  @Override
  public List<LostPaymentRecord> lostPaymentsAfter(String paymentId, int limit) {
    return lost.openAfter(paymentId, limit);
  }
}
