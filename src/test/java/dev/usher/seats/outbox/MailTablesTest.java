package dev.usher.seats.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.core.GroupVersion;
import dev.usher.seats.ledger.Ledger;
import dev.usher.seats.proto.AdvanceMail;
import dev.usher.seats.proto.MailCommand;
import dev.usher.seats.proto.MailJob;
import dev.usher.seats.proto.MailOutcome;
import dev.usher.seats.proto.QueueMessage;
import dev.usher.seats.proto.QueueTickets;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.RetryFailedMail;
import dev.usher.seats.proto.StartMail;
import dev.usher.seats.storage.ScratchFile;
import dev.usher.seats.table.Tables;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MailTablesTest {
  private final MailTables mail =
      new MailTables(
          new Tables(),
          new Ledger(ScratchFile.Factory.inTemporaryDirectory(), "A"),
          new GroupVersion());
  private long index;

  @BeforeEach
  void start() {
    apply(MailCommand.newBuilder().setStart(StartMail.getDefaultInstance()));
  }

  /** The reason of the refusal, or empty. */
  private String apply(MailCommand.Builder command) {
    index++;
    return mail.apply(index, index, command.build()).map(Refusal::getReason).orElse("");
  }

  private String resend(int booking) {
    return apply(
        MailCommand.newBuilder()
            .setQueueTickets(
                QueueTickets.newBuilder().setEventId("e").setBookingId("b" + booking)));
  }

  private String message(String text) {
    return apply(
        MailCommand.newBuilder()
            .setQueueMessage(QueueMessage.newBuilder().setEventId("e").setText(text)));
  }

  private void report(MailJob job, MailOutcome.Result result) {
    apply(
        MailCommand.newBuilder()
            .setAdvance(
                AdvanceMail.newBuilder()
                    .addOutcomes(MailOutcome.newBuilder().setJob(job).setResult(result))));
  }

  @Test
  void atMostTenThousandMailsWaitAndEachBookingsTicketsWaitOnce() {
    for (int i = 0; i < MailTables.MAX_WAITING; i++) {
      assertThat(resend(i)).isEmpty();
    }

    assertThat(resend(-1)).isEqualTo("OVERLOADED");
    assertThat(resend(7)).isEmpty();
    assertThat(mail.waitingCount()).isEqualTo(MailTables.MAX_WAITING);
  }

  @Test
  void theOldestFailureIsForgottenAtTheLimit() {
    for (int i = 0; i <= MailTables.MAX_FAILURES; i++) {
      resend(i);
      report(mail.due(index, 1).getFirst().getJob(), MailOutcome.Result.RESULT_FAILED);
    }

    assertThat(mail.failure("e", "b0")).isEmpty();
    assertThat(mail.failure("e", "b1")).isPresent();
  }

  @Test
  void messagesAreBoundedInNumberAndLength() {
    assertThat(message("x".repeat(MailTables.MAX_TEXT_LENGTH + 1))).isEqualTo("MALFORMED_COMMAND");
    for (int i = 0; i < MailTables.MAX_MESSAGES; i++) {
      assertThat(message("x".repeat(MailTables.MAX_TEXT_LENGTH))).isEmpty();
    }
    assertThat(message("x")).isEqualTo("OVERLOADED");
  }

  @Test
  void aRepeatedReportCountsOnce() {
    resend(1);
    var job = mail.due(index, 1).getFirst().getJob();

    report(job, MailOutcome.Result.RESULT_DEFERRED);
    report(job, MailOutcome.Result.RESULT_DEFERRED);

    assertThat(mail.deferred("e", "b1").orElseThrow().getTries()).isEqualTo(1);
  }

  @Test
  void failuresThatFindNoRoomStayFailed() {
    for (int i = 0; i <= MailTables.MAX_QUEUED; i++) {
      resend(i);
      report(mail.due(index, 1).getFirst().getJob(), MailOutcome.Result.RESULT_FAILED);
    }

    apply(MailCommand.newBuilder().setRetryFailed(RetryFailedMail.getDefaultInstance()));

    assertThat(mail.waitingCount()).isEqualTo(MailTables.MAX_QUEUED);
    assertThat(mail.failureCountSince(0)).isEqualTo(1);
  }
}
