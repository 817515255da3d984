package dev.usher.mail.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.mail.transport.MailTransport.Delivery;
import dev.usher.mail.transport.MailTransport.Verdict;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RelayPauseTest {
  private Instant now = Instant.EPOCH;
  private final RelayPause pause = new RelayPause(() -> now);

  private void refuse(Verdict verdict, String... addresses) {
    Stream.of(addresses).forEach(to -> pause.resultOf(to, new Delivery(verdict, "554")));
  }

  @Test
  void refusalsInAnyWordsPauseAtTheThirdRecipient() {
    refuse(Verdict.UNEXPLAINED, "a", "a", "b");
    refuse(Verdict.DEFERRED, "x", "y", "z");
    assertThat(pause.problem()).isEmpty();

    refuse(Verdict.UNEXPLAINED, "c");
    assertThat(pause.problem()).contains("554");
  }

  @Test
  void recipientsThatOthersHaveOvertakenPauseAgainOnlyForAQuota() {
    refuse(Verdict.UNEXPLAINED, "a", "b", "c");
    pause.resultOf("d", Delivery.ACCEPTED);
    refuse(Verdict.UNEXPLAINED, "a", "b", "c");
    assertThat(pause.problem()).isEmpty();

    refuse(Verdict.LIMITED, "a", "b", "c");
    assertThat(pause.problem()).isNotEmpty();
  }

  @Test
  void aNodeWithNothingLeftToSendStopsAlerting() {
    refuse(Verdict.LIMITED, "a");
    now = now.plusSeconds(300);

    assertThat(pause.problem()).isEmpty();
  }
}
