package dev.usher.seats.outbox;

import dev.usher.seats.SeatLimits;
import dev.usher.seats.core.Bookkeeper;
import dev.usher.seats.core.EntryHandlers;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.RecordErasedBuyers;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatCommand.CommandCase;
import dev.usher.ticket.BookingName;
import java.util.Optional;

/** How far mail and webhooks have followed the ledger. */
public record OutboxModule(MailTables mail, WebhookCursors webhooks) {
  public static OutboxModule declare(SeatCore core, EntryHandlers on) {
    var mail = new MailTables(core.tables(), core.ledger(), core.version());
    var webhooks = new WebhookCursors(core.tables(), core.ledger());
    on.command(
        CommandCase.MAIL,
        (index, timeMs, command) ->
            core.books().ifLedger(() -> mail.apply(index, timeMs, command.getMail())));
    on.command(
        CommandCase.WEBHOOK_CURSOR,
        (index, timeMs, command) ->
            core.books().ifLedger(() -> webhooks.apply(command.getWebhookCursor())));
    on.command(
        CommandCase.RECORD_ERASED_BUYERS,
        (index, timeMs, command) ->
            core.books()
                .ifLedger(
                    () -> recordErased(index, timeMs, command.getRecordErasedBuyers(), core)));
    core.books()
        .afterRecord((timeMs, record, before, after) -> {
          mail.queueAll(timeMs, MailRules.toFormerHolders(record, before, after));
          mail.queueAll(timeMs, MailRules.aboutFailure(record, before, after, core.version()));
        });
    return new OutboxModule(mail, webhooks);
  }

  private static Optional<Refusal> recordErased(
      long index, long timeMs, RecordErasedBuyers command, SeatCore core) {
    var ids = command.getUserIdsList();
    if (ids.size() > SeatLimits.MAX_ERASED_PER_ENTRY
        || ids.stream().anyMatch(id -> id.length() > SeatLimits.MAX_ID_LENGTH)) {
      return SeatCommandChecks.malformed("user_ids", "too many or too long");
    }
    for (var id : ids) {
      var record = Bookkeeper.record(LedgerRecord.Type.TYPE_BUYER_ERASED).setErasedUserId(id);
      record.getEventBuilder().setEventId(BookingName.ORDERS);
      core.ledger().append(index, timeMs, record);
    }
    return Optional.empty();
  }
}
