package dev.usher.payment.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.stripe.net.Webhook;
import dev.usher.payment.PaymentWebhookHandler;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Events that were signed by Stripe's Java client. */
@Isolated("reads the log")
class StripeWebhookHandlerTest {
  private static final String SECRET = "whsec_a-secret-of-the-tests";
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");

  private final AtomicReference<Instant> now = new AtomicReference<>(NOW);
  private final List<String> news = new ArrayList<>();
  private final InstantSource clock = now::get;
  private final PaymentWebhookHandler webhooks = new StripeWebhookHandler(SECRET, clock, news::add);

  private static String event(String id) {
    return """
    {"id":"%s","object":"event","type":"payment_intent.succeeded",
     "data":{"object":{"id":"pi_1","object":"payment_intent","status":"succeeded",
     "metadata":{"booking_id":"b1"}}}}
    """
        .formatted(id);
  }

  private static String signed(String body) throws Exception {
    return Webhook.Signature.generateSignatureHeader(body, SECRET, NOW.getEpochSecond());
  }

  private boolean receive(String signature, String body) {
    return webhooks.receive(signature, body.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void anEventNotifiesTheListenerOfItsBooking() throws Exception {
    assertThat(receive(signed(event("evt_1")), event("evt_1"))).isTrue();

    assertThat(news).containsExactly("b1");
  }

  @Test
  void aSuccessOfAWayThatPaysFirstIsReportedWithItsPayment() throws Exception {
    var listener =
        new PaymentWebhookHandler.PaymentListener() {
          @Override
          public void paymentChanged(String bookingId) {}

          @Override
          public void paidFirst(String bookingName, String paymentId) {
            news.add(bookingName + " " + paymentId);
          }
        };

    for (var way : List.of("paypal", "ideal")) {
      var body =
          event("evt_1")
              .replace("\"b1\"", "\"b1\",\"booking\":\"orders/b1\",\"way_to_pay\":\"" + way + "\"");
      new StripeWebhookHandler(SECRET, clock, listener)
          .receive(signed(body), body.getBytes(StandardCharsets.UTF_8));
    }

    assertThat(news).containsExactly("orders/b1 pi_1");
  }

  @Test
  void anEventForNobodyIsAcceptedUnreadAndNotCountedAsSeen() throws Exception {
    var waiting = new AtomicBoolean();
    var listener =
        new PaymentWebhookHandler.PaymentListener() {
          @Override
          public void paymentChanged(String bookingId) {
            news.add(bookingId);
          }

          @Override
          public CompletionStage<Boolean> isWaiting() {
            return CompletableFuture.completedFuture(waiting.get());
          }
        };
    var handler = new StripeWebhookHandler(SECRET, clock, listener);
    byte[] body = event("evt_1").getBytes(StandardCharsets.UTF_8);

    assertThat(handler.receive(signed(event("evt_1")), body)).isTrue();
    assertThat(news).isEmpty();
    assertThat(handler.receive("", body)).as("the signature is still verified").isFalse();
    waiting.set(true);
    assertThat(handler.receive(signed(event("evt_1")), body)).isTrue();
    assertThat(news).containsExactly("b1");
  }

  @Test
  void refusalsAreLoggedOnceAMinuteWithTheirNumber() {
    var logged = new ListAppender<ILoggingEvent>();
    var logger = (Logger) LoggerFactory.getLogger(StripeWebhookHandler.class);
    logged.start();
    logger.addAppender(logged);
    try {
      for (int i = 0; i < 100; i++) {
        receive("t=1,v1=00", "{}");
      }
      now.set(NOW.plusSeconds(60));
      receive("t=1,v1=00", "{}");
    } finally {
      logger.detachAppender(logged);
    }

    assertThat(logged.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .containsExactly(
            "webhook=refused signature=MALFORMED events=1",
            "webhook=refused signature=MALFORMED events=100");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"refund.failed", "refund.created", "charge.refunded", "charge.dispute.closed"})
  void aRefundOrDisputeNamesItsPaymentOnceWhoeverWaits(String type) throws Exception {
    var listener =
        new PaymentWebhookHandler.PaymentListener() {
          @Override
          public void paymentChanged(String bookingId) {}

          @Override
          public void paymentReversed(String paymentId) {
            news.add(paymentId);
          }

          @Override
          public CompletionStage<Boolean> isWaiting() {
            return CompletableFuture.completedFuture(false);
          }
        };
    var handler = new StripeWebhookHandler(SECRET, clock, listener);
    var body =
        """
        {"id":"evt_5","type": "%s","data":{"object":{"payment_intent":"pi_1","metadata":{}}}}
        """
            .formatted(type);

    handler.receive(signed(body), body.getBytes(StandardCharsets.UTF_8));
    handler.receive(signed(body), body.getBytes(StandardCharsets.UTF_8));

    assertThat(news).containsExactly("pi_1");
  }

  @Test
  void aDuplicateEventIsIgnored() throws Exception {
    assertThat(receive(signed(event("evt_1")), event("evt_1"))).isTrue();
    assertThat(receive(signed(event("evt_1")), event("evt_1"))).isTrue();
    assertThat(receive(signed(event("evt_2")), event("evt_2"))).isTrue();

    assertThat(news).hasSize(2);
  }

  @Test
  void signaturesAreValidForFiveMinutesInBothDirections() throws Exception {
    var signature = signed(event("evt_1"));
    now.set(NOW.plus(Duration.ofMinutes(5)));
    assertThat(receive(signature, event("evt_1"))).isTrue();
    now.set(NOW.plus(Duration.ofMinutes(5)).plusMillis(1));
    assertThat(receive(signature, event("evt_1"))).isFalse();
    now.set(NOW.minus(Duration.ofMinutes(5)).minusMillis(1));
    assertThat(receive(signature, event("evt_1"))).isFalse();
  }

  @Test
  void eventsWithoutAValidSignatureAreRefused() throws Exception {
    var body = event("evt_9");
    var foreign =
        Webhook.Signature.generateSignatureHeader(body, "whsec_other", NOW.getEpochSecond());

    assertThat(receive(foreign, body)).isFalse();
    assertThat(receive(signed(body), body.replace("succeeded", "canceled"))).isFalse();
    assertThat(receive(signed(body).replaceFirst("t=\\d+", "t=1780315201"), body)).isFalse();
    assertThat(receive("", body)).isFalse();
    assertThat(receive("t=,v1=zz", body)).isFalse();
    assertThat(receive("t=1", body)).isFalse();
    assertThat(receive(signed(body) + ",".repeat(2_000), body)).isFalse();
    assertThat(receive(signed(body), body)).as("the id was not used up").isTrue();
    assertThat(news).containsExactly("b1");
  }

  @Test
  void oneValidSignatureOfSeveralIsEnough() throws Exception {
    var good = signed(event("evt_1"));
    var both = good.replace("v1=", "v1=" + "0".repeat(64) + ",v1=");

    assertThat(receive(both, event("evt_1"))).isTrue();
  }

  @Test
  void aSignedEventWithoutABookingIsAcceptedAndIgnored() throws Exception {
    var body =
        "{\"id\":\"evt_4\",\"data\":{\"object\":{\"object\":\"customer\",\"id\":\"cus_1\"}}}";

    assertThat(receive(signed(body), body)).isTrue();
    assertThat(receive(signed("no json"), "no json")).isTrue();
    assertThat(news).isEmpty();
  }

  @Test
  void aBodyThatIsTooLongIsRefused() throws Exception {
    var body = " ".repeat(PaymentWebhookHandler.MAX_BODY_BYTES + 1);

    assertThat(receive(signed(body), body)).isFalse();
  }

  @Test
  void aNodeWithoutASecretRefusesEveryEvent() throws Exception {
    var body = event("evt_1").getBytes(StandardCharsets.UTF_8);

    assertThat(PaymentWebhookHandler.disabled().receive(signed(event("evt_1")), body)).isFalse();
  }
}
