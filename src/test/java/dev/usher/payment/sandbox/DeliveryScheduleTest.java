package dev.usher.payment.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.payment.sandbox.LedgerObject.WebhookEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeliveryScheduleTest {
  private final WebhookSender.DeliverySchedule line = new WebhookSender.DeliverySchedule(16);
  private final List<String> planned = new ArrayList<>();

  @Test
  void aHealthyEndpointGetsManyEventsAtOnceOldestFirst() {
    var waiting = events(20);

    assertThat(due(waiting, 0)).containsExactlyElementsOf(ids(waiting.subList(0, 16)));
    assertThat(due(waiting, 0)).isEmpty();

    line.succeeded(0);
    line.remove("evt-0");
    assertThat(due(waiting.subList(1, 20), 0)).containsExactly("evt-16");
  }

  @Test
  void afterAFailureAnEndpointGetsOneEventAtATime() {
    var waiting = events(20);
    due(waiting, 0).forEach(id -> line.failed(id, 0));

    assertThat(due(waiting, 0)).containsExactly("evt-16");
    assertThat(due(waiting, 0)).isEmpty();
  }

  @Test
  void theBackoffOfAnEventDoubles() {
    var waiting = events(1);
    due(waiting, 0);
    line.failed("evt-0", 0);

    assertThat(due(waiting, 999)).isEmpty();
    assertThat(due(waiting, 1_000)).containsExactly("evt-0");
    line.failed("evt-0", 1_000);
    assertThat(due(waiting, 2_999)).isEmpty();
    assertThat(due(waiting, 3_000)).containsExactly("evt-0");
  }

  @Test
  void afterASuccessAllPendingEventsAreDue() {
    var waiting = events(17);
    due(waiting, 0).forEach(id -> line.failed(id, 0));
    due(waiting, 0);
    line.succeeded(10);
    line.remove("evt-16");

    assertThat(due(waiting.subList(0, 16), 10)).hasSize(16);
  }

  @Test
  void eventsThatAreNoLongerPendingAreForgotten() {
    due(events(20), 0);
    planned.clear();
    due(List.of(), 0);
    due(events(20), 0);

    // Those in flight are still known; the four others were planned again.
    assertThat(planned).containsExactly("evt-16", "evt-17", "evt-18", "evt-19");
  }

  private List<String> due(List<WebhookEvent> waiting, long nowMs) {
    return line
        .takeDue(
            waiting,
            event -> {
              planned.add(event.id());
              return new WebhookSender.DeliverySchedule.PlannedDelivery(0, 0, 1);
            },
            nowMs)
        .stream()
        .map(due -> due.event().id())
        .toList();
  }

  private static List<WebhookEvent> events(int count) {
    return IntStream.range(0, count).mapToObj(DeliveryScheduleTest::event).toList();
  }

  private static WebhookEvent event(int number) {
    var intent =
        new LedgerObject.PaymentIntent(
            "pi_1",
            0,
            LedgerObject.PaymentIntentStatus.REQUIRES_CAPTURE,
            100,
            "eur",
            null,
            null,
            Map.of(),
            0,
            0,
            null,
            false,
            null,
            null,
            null,
            false,
            null);
    return new WebhookEvent("evt-" + number, 0, "payment_intent.created", intent, null, null);
  }

  private static List<String> ids(List<WebhookEvent> events) {
    return events.stream().map(WebhookEvent::id).toList();
  }
}
