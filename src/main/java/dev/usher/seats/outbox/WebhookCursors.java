package dev.usher.seats.outbox;

import dev.usher.error.ErrorReason;
import dev.usher.seats.ledger.LedgerView;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.WebhookCursor;
import dev.usher.seats.proto.WebhookCursorCommand;
import dev.usher.seats.table.RowTable;
import dev.usher.seats.table.Tables;
import java.util.List;
import java.util.Optional;

/**
 * The cursors of webhook endpoints (G23). Within a run a cursor never goes back, and a step that is
 * repeated, or that a former leader proposes late, changes nothing.
 */
public final class WebhookCursors {
  /** More than there are endpoints: the cursors of deleted ones are removed a little later. */
  static final int MAX_CURSORS = 64;

  static final int MAX_CURSOR_BYTES = 1 << 10;

  private final LedgerView ledger;
  private final RowTable<String, WebhookCursor> rows;

  public WebhookCursors(Tables tables, LedgerView ledger) {
    this.ledger = ledger;
    this.rows =
        tables.declare(
            "webhook_cursors",
            WebhookCursor.parser(),
            WebhookCursor::getEndpointId,
            Tables.Limit.ofRows(MAX_CURSORS));
  }

  /** Empty if the command was accepted. */
  public Optional<Refusal> apply(WebhookCursorCommand command) {
    return switch (command.getChangeCase()) {
      case PUT -> put(command.getPut());
      case REMOVE -> {
        rows.remove(command.getRemove());
        yield Optional.empty();
      }
      case CHANGE_NOT_SET -> refused(ErrorReason.MALFORMED_COMMAND, "change: missing");
    };
  }

  private Optional<Refusal> put(WebhookCursor cursor) {
    if (cursor.getSerializedSize() > MAX_CURSOR_BYTES
        || cursor.getLedgerNumber() < 0
        || cursor.getLedgerNumber() > ledger.lastNumber()) {
      return refused(ErrorReason.MALFORMED_COMMAND, "put: too large, or outside the ledger");
    }
    if (!rows.hasRoomFor(cursor)) {
      return refused(ErrorReason.INTEGRATION_LIMIT, "There are too many webhook cursors.");
    }
    if (rows.find(cursor.getEndpointId()).map(before -> follows(cursor, before)).orElse(true)) {
      rows.put(cursor);
    }
    return Optional.empty();
  }

  private static boolean follows(WebhookCursor cursor, WebhookCursor before) {
    return cursor.getRun() == before.getRun()
        ? cursor.getStep() == before.getStep() + 1
            && cursor.getLedgerNumber() >= before.getLedgerNumber()
        : cursor.getRun() > before.getRun();
  }

  private static Optional<Refusal> refused(ErrorReason reason, String message) {
    return Optional.of(Refusal.newBuilder().setReason(reason.name()).setMessage(message).build());
  }

  public List<WebhookCursor> all() {
    return List.copyOf(rows.all());
  }
}
