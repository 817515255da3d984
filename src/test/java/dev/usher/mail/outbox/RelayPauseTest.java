package dev.usher.mail.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.mail.transport.MailTransport.Delivery;
import dev.usher.mail.transport.MailTransport.Verdict;
import dev.usher.seats.proto.MailOutcome.Result;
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

  private Result refuseAtRcpt(String address) {
    return pause.resultOf(address, new Delivery(Verdict.PROBABLY_REFUSED, "554"));
  }

  @Test
  void aRefusalIsFinalOnlyWhenItIsRepeatedAfterAnAcceptedMail() {
    pause.resultOf("before", Delivery.ACCEPTED);
    for (int i = 0; i < 5; i++) {
      assertThat(refuseAtRcpt("typo")).isEqualTo(Result.RESULT_DEFERRED);
    }
    pause.resultOf("after", Delivery.ACCEPTED);

    assertThat(refuseAtRcpt("typo")).isEqualTo(Result.RESULT_FAILED);
  }

  @Test
  void aRollingQuotaMakesNoRefusalFinalAndPausesAgain() {
    refuse(Verdict.PROBABLY_REFUSED, "a", "b", "c", "d");
    pause.resultOf("lucky", Delivery.ACCEPTED);
    assertThat(refuseAtRcpt("a")).isEqualTo(Result.RESULT_DEFERRED);

    pause.resultOf("a", Delivery.ACCEPTED);
    refuse(Verdict.PROBABLY_REFUSED, "b", "c");
    assertThat(refuseAtRcpt("d")).isEqualTo(Result.RESULT_POSTPONED);
  }

  @Test
  void anAnswerThatAGoodAddressHasGotTooIsNotFinal() {
    refuse(Verdict.PROBABLY_REFUSED, "a", "b");
    pause.resultOf("a", Delivery.ACCEPTED);

    assertThat(refuseAtRcpt("b")).isEqualTo(Result.RESULT_DEFERRED);
  }

  @Test
  void aRefusalIsNotFinalWhileNewRecipientsAreRefusedToo() {
    refuseAtRcpt("a");
    pause.resultOf("b", Delivery.ACCEPTED);
    refuseAtRcpt("c");

    assertThat(refuseAtRcpt("a")).isEqualTo(Result.RESULT_DEFERRED);
  }
}
