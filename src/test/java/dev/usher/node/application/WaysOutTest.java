package dev.usher.node.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.usher.backup.RestoreMarker;
import dev.usher.backup.SalesClosure;
import dev.usher.backup.SalesClosure.State;
import dev.usher.backup.copy.MemoryBucket;
import dev.usher.directory.proto.WebhookState;
import dev.usher.environment.Environment;
import dev.usher.mail.transport.Mail;
import dev.usher.mail.transport.MailTransport;
import dev.usher.payment.stripe.StripeTransport;
import dev.usher.raft.GroupId;
import dev.usher.replica.statemachine.LocalReplica;
import dev.usher.seats.state.SeatGroupState;
import dev.usher.webhook.AddressRule;
import dev.usher.webhook.WebhookMessage;
import dev.usher.webhook.WebhookTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaysOutTest {
  private boolean hasLeft;

  @ParameterizedTest
  @CsvSource({
    "provider, GET, , true",
    "provider, POST, , false",
    "provider, DELETE, , false",
    "target, , , false",
    "webhook, , , false",
    "heartbeat, , , false",
    "mail, tickets, buyer@example.org, false",
    "mail, new-password, clerk@example.org, false",
    "mail, tickets, admin@example.org, false",
    "mail, doctor, operator@example.org, false",
    "mail, doctor, admin@example.org, true"
  })
  void aClosedMachineOnlyReadsAndTellsItsAdministrator(
      String way, String kind, String to, boolean leavesWhenClosed) {
    for (var state : List.of(State.OPEN, State.RESTORED, State.BEHIND, State.REPLACED)) {
      var marker =
          Optional.of(new RestoreMarker(Map.of(), 0, 0, 0, "house"))
              .filter(any -> state == State.RESTORED);
      var seats = new LocalReplica<>(new GroupId("seats-0"), new SeatGroupState());
      try (var closure = new SalesClosure(marker, List.of(seats), Environment.system())) {
        if (state.isFinal()) {
          closure.closeForGood(state);
        }
        hasLeft = false;

        var refusal = catchThrowable(() -> send(way, kind, to, closure));

        assertThat(hasLeft)
            .as("%s: %s", state, refusal)
            .isEqualTo(state == State.OPEN || leavesWhenClosed);
      }
    }
  }

  private void send(String way, String kind, String to, SalesClosure closure)
      throws IOException, MailTransport.RelayException {
    var outside = outside().silencedBy(closure, Optional.of("admin@example.org"));
    switch (way) {
      case "provider" ->
          outside.provider().send(new StripeTransport.Request(kind, "/v1/refunds", Map.of(), ""));
      case "target" -> hasLeft = new MemoryBucket().store().silencedBy(closure).probe().isEmpty();
      case "webhook" ->
          outside
              .webhooks()
              .post(
                  WebhookState.getDefaultInstance(), new WebhookMessage("1", "{}"), Duration.ZERO);
      case "heartbeat" -> closure.unlessSilent(() -> hasLeft = true).run();
      default ->
          outside
              .mail()
              .orElseThrow()
              .open()
              .send(new Mail(kind + ".1", new Mail.Sender("", "", ""), to, "", "", "", List.of()));
    }
  }

  private <T> T arrive(T answer) {
    hasLeft = true;
    return answer;
  }

  @SuppressWarnings("NullAway") // the parts that are no way out are not used
  private Surroundings outside() {
    MailTransport relay = () -> mail -> arrive(MailTransport.Delivery.ACCEPTED);
    var receiver =
        new WebhookTransport() {
          @Override
          public AddressRule rule() {
            return new AddressRule(List.of());
          }

          @Override
          public Optional<String> post(
              WebhookState endpoint, WebhookMessage message, Duration timeout) {
            return arrive(Optional.empty());
          }
        };
    return new Surroundings(
        Environment.system(),
        request -> arrive(new StripeTransport.Response(200, "{}", "", false)),
        Optional.of(relay),
        receiver,
        null,
        null,
        null,
        null);
  }
}
