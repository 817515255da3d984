package dev.usher.seats.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.ledger.Ledger;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.WebhookCursor;
import dev.usher.seats.proto.WebhookCursorCommand;
import dev.usher.seats.storage.ScratchFile;
import dev.usher.seats.table.Tables;
import org.junit.jupiter.api.Test;

class WebhookCursorsTest {
  private final WebhookCursors cursors =
      new WebhookCursors(new Tables(), new Ledger(ScratchFile.Factory.inTemporaryDirectory(), "A"));

  private static WebhookCursor.Builder cursor(long run, long step) {
    return WebhookCursor.newBuilder().setEndpointId("w").setRun(run).setStep(step);
  }

  private String put(WebhookCursor.Builder cursor) {
    return cursors
        .apply(WebhookCursorCommand.newBuilder().setPut(cursor).build())
        .map(Refusal::getReason)
        .orElse("OK");
  }

  @Test
  void onlyTheNextStepOrALaterRunReplacesACursor() {
    put(cursor(2, 1));
    put(cursor(2, 2));
    put(cursor(2, 2).setFailures(1));
    put(cursor(2, 4));
    put(cursor(1, 3));
    assertThat(cursors.all()).containsExactly(cursor(2, 2).build());

    put(cursor(3, 1));
    assertThat(cursors.all()).containsExactly(cursor(3, 1).build());
  }

  @Test
  void cursorsAreBoundedAndWithinTheLedger() {
    assertThat(put(cursor(1, 1).setLedgerNumber(1))).isEqualTo("MALFORMED_COMMAND");
    assertThat(put(cursor(1, 1).setLastError("x".repeat(WebhookCursors.MAX_CURSOR_BYTES))))
        .isEqualTo("MALFORMED_COMMAND");
    for (int i = 0; i < WebhookCursors.MAX_CURSORS; i++) {
      assertThat(put(cursor(1, 1).setEndpointId("w" + i))).isEqualTo("OK");
    }
    assertThat(put(cursor(1, 1))).isEqualTo("INTEGRATION_LIMIT");
  }
}
