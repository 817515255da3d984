package dev.usher.payment.stripe;

import static dev.usher.payment.sandbox.SandboxFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.usher.payment.PaymentProvider.AuthorizeOutcome;
import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.Declined;
import dev.usher.payment.PaymentProvider.MethodCreated;
import dev.usher.payment.PaymentProvider.MethodOutcome;
import dev.usher.payment.PaymentProvider.NotSent;
import dev.usher.payment.PaymentProvider.OutcomeUnknown;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.payment.PaymentProvider.RequestRejected;
import dev.usher.payment.PaymentProvider.Settled;
import dev.usher.payment.PaymentProvider.SettlementOutcome;
import dev.usher.payment.sandbox.SandboxFixture;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** The outcomes of errors, from a server with prepared responses. */
class StripeFailureTest {
  private static final String AUTHORIZED = "{\"id\":\"pi_1\",\"status\":\"requires_capture\"}";

  private static final String METHOD =
      "{\"id\":\"pm_1\",\"card\":{\"brand\":\"visa\",\"last4\":\"4242\"}}";
  private static final String CUSTOMER = "{\"id\":\"cus_1\"}";

  private record Answer(int status, String body, boolean replayed) {}

  private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
  private final Queue<String> keys = new ConcurrentLinkedQueue<>();
  private final Queue<String> paths = new ConcurrentLinkedQueue<>();
  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private HttpServer server;
  private StripeProvider provider;

  @BeforeEach
  void open() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    var url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    var retries = List.of(Duration.ofMillis(1), Duration.ofMillis(1));
    provider =
        new StripeProvider(
            new StripeProvider.StripeSettings(
                url,
                SandboxFixture.SECRET,
                SandboxFixture.CLUSTER,
                SandboxFixture.RETURN_URL,
                Duration.ofSeconds(30),
                retries),
            InstantSource.system(),
            metrics);
  }

  @AfterEach
  void close() {
    provider.close();
    server.stop(0);
  }

  /** Closes the connection if no response is prepared. */
  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      paths.add(exchange.getRequestURI().toString());
      keys.add(String.valueOf(exchange.getRequestHeaders().getFirst("Idempotency-Key")));
      var answer = answers.poll();
      if (answer != null) {
        byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
        if (answer.replayed()) {
          exchange.getResponseHeaders().add("Idempotent-Replayed", "true");
        }
        exchange.getResponseHeaders().add("Request-Id", "req_1");
        exchange.sendResponseHeaders(answer.status(), body.length);
        exchange.getResponseBody().write(body);
      }
    }
  }

  private void willAnswer(int status, String body) {
    answers.add(new Answer(status, body, false));
  }

  private void willRepeatAnError() {
    answers.add(new Answer(500, error("api_error", "x"), true));
  }

  private static String intent(String id, String attempt) {
    return """
    {"id": "%s", "status": "requires_capture", "amount": 4200, "currency": "eur",
     "metadata": {"booking": "events/e1/bookings/b1", "booking_id": "b1", "attempt": "%s"}}
    """
        .formatted(id, attempt);
  }

  private static String list(boolean more, String intent) {
    return "{\"has_more\":%s,\"data\":[%s]}".formatted(more, intent);
  }

  private AuthorizeOutcome authorizeWithACustomersCard() {
    return await(provider.authorize(SandboxFixture.authorization("b1", 1, "pm_1.cus_1")));
  }

  private static String error(String type, String code) {
    return "{\"error\":{\"type\":\"%s\",\"code\":\"%s\",\"message\":\"m\"}}".formatted(type, code);
  }

  private AuthorizeOutcome authorize() {
    return await(provider.authorize(SandboxFixture.authorization("b1", 1, "pm_1")));
  }

  private MethodOutcome createMethod(String key) {
    return await(
        provider.createPaymentMethod(SandboxFixture.card(SandboxFixture.GOOD_CARD), "ann", key));
  }

  private SettlementOutcome capture() {
    return await(provider.capture("pi_1", "b1"));
  }

  @Test
  void aServerErrorIsAnUnknownOutcomeAndNotRepeated() {
    willAnswer(500, error("api_error", "x"));
    willAnswer(200, AUTHORIZED);

    assertThat(authorize()).isInstanceOf(OutcomeUnknown.class);
    assertThat(keys).containsExactly("b1/authorize/1");
  }

  @Test
  void anAttemptWithAReplayedErrorIsLookedUpAmongTheCustomersPayments() {
    willRepeatAnError();
    willAnswer(200, list(true, intent("pi_3", "2")));
    willAnswer(200, list(false, intent("pi_2", "1")));

    assertThat(authorizeWithACustomersCard()).isEqualTo(new Authorized("pi_2"));
    assertThat(paths)
        .containsExactly(
            "/v1/payment_intents",
            "/v1/payment_intents?limit=100&expand%5B%5D=data.latest_charge&customer=cus_1",
            "/v1/payment_intents?limit=100&expand%5B%5D=data.latest_charge&starting_after=pi_3&customer=cus_1");
  }

  /** As when a saga continues on another node, which has another return address. */
  @Test
  void anAttemptWithOtherParametersIsLookedUpAmongTheCustomersPayments() {
    willAnswer(400, error("idempotency_error", "idempotency_key_reused"));
    willAnswer(200, list(false, intent("pi_2", "1")));

    assertThat(authorizeWithACustomersCard()).isEqualTo(new Authorized("pi_2"));
  }

  @Test
  void anAttemptThatFailedOnAnotherNodeIsNotCalledAnotherOrder() {
    willAnswer(400, error("idempotency_error", "idempotency_key_reused"));
    // The customer's list, everybody's list, and the search.
    for (int i = 0; i < 3; i++) {
      willAnswer(200, list(false, ""));
    }

    assertThat(authorizeWithACustomersCard())
        .isInstanceOfSatisfying(
            RequestRejected.class, no -> assertThat(no.code()).isEqualTo("attempt_failed"));
  }

  @Test
  void thePaymentOfAnotherOrderIsNotUsed() {
    willAnswer(400, error("idempotency_error", "idempotency_key_reused"));
    willAnswer(200, list(false, intent("pi_2", "1").replace("events/e1", "events/e2")));

    assertThat(authorizeWithACustomersCard())
        .isInstanceOfSatisfying(
            RequestRejected.class, no -> assertThat(no.code()).isEqualTo("request_id_reused"));
  }

  @Test
  void anAttemptWithAReplayedErrorAndAFailedLookupIsAnUnknownOutcome() {
    willRepeatAnError();
    willAnswer(503, "");

    assertThat(authorizeWithACustomersCard()).isInstanceOf(OutcomeUnknown.class);
  }

  @Test
  void aRequestWhoseKeyIsInUseIsRepeatedWithTheSameKey() {
    willAnswer(409, error("idempotency_error", "idempotency_key_in_use"));
    willAnswer(409, error("idempotency_error", "idempotency_key_in_use"));
    willAnswer(200, AUTHORIZED);

    assertThat(authorize()).isEqualTo(new Authorized("pi_1"));
    assertThat(keys).containsOnly("b1/authorize/1").hasSize(3);
  }

  @Test
  void anAuthorizationAboveTheRateLimitIsNotSentAndNotRepeatedAtOnce() {
    willAnswer(429, error("api_error", "rate_limit"));
    willAnswer(200, AUTHORIZED);

    assertThat(authorize()).isInstanceOf(NotSent.class);
    assertThat(keys).hasSize(1);
  }

  @Test
  void aKeyThatStaysInUseIsAnUnknownOutcome() {
    for (int i = 0; i < 3; i++) {
      willAnswer(409, error("idempotency_error", "idempotency_key_in_use"));
    }

    assertThat(authorize()).isInstanceOf(OutcomeUnknown.class);
    assertThat(keys).hasSize(3);
  }

  @Test
  void aLostConnectionIsAnUnknownOutcomeAfterTheRetries() {
    assertThat(authorize()).isInstanceOf(OutcomeUnknown.class);
    assertThat(keys).containsOnly("b1/authorize/1").hasSizeGreaterThanOrEqualTo(3);
  }

  @Test
  void everyRequestIsRecordedWithItsResourceAndStatus() {
    willAnswer(200, AUTHORIZED);

    await(provider.find("pi_1"));
    await(provider.find("pi_1"));

    var answered =
        metrics.get("usher.provider.requests").tags("resource", "payment_intents", "status", "200");
    var lost =
        metrics
            .get("usher.provider.requests")
            .tags("resource", "payment_intents", "status", "none");
    assertThat(answered.timer().count()).isEqualTo(1);
    assertThat(lost.timer().count()).as("one, and two repetitions").isEqualTo(3);
  }

  @Test
  void aResponseWithoutJsonIsAnUnknownOutcome() {
    willAnswer(200, "<html>proxy</html>");

    assertThat(authorize()).isInstanceOf(OutcomeUnknown.class);
  }

  @ParameterizedTest
  @CsvSource({
    "401,api_key_invalid,api_key_refused",
    "403,secret_key_required,api_key_refused",
    "402,testmode_charges_only,testmode_charges_only",
    "400,amount_too_small,amount_too_small"
  })
  void anErrorThatIsNoCardErrorIsRejectedAndLoggedWithItsRequestId(
      int status, String code, String reported) {
    var logger = (Logger) LoggerFactory.getLogger(StripeHttpClient.class);
    var lines = new ListAppender<ILoggingEvent>();
    lines.start();
    logger.addAppender(lines);
    willAnswer(status, error("invalid_request_error", code));
    willAnswer(status, error("invalid_request_error", code));
    try {
      assertThat(((RequestRejected) authorize()).code()).isEqualTo(reported);
      assertThat(((RequestRejected) createMethod("k")).code()).isEqualTo(reported);
    } finally {
      logger.detachAppender(lines);
    }

    assertThat(lines.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .contains(
            "provider-request=POST resource=payment_intents status=%d code=%s request-id=req_1"
                .formatted(status, code));
  }

  /** A rejected capture would take the seats from a buyer whose money is reserved. */
  @Test
  void aCaptureWithARefusedKeyIsTriedAgain() {
    willAnswer(403, error("invalid_request_error", "secret_key_required"));
    willAnswer(200, AUTHORIZED);

    assertThat(capture()).isInstanceOf(OutcomeUnknown.class);
  }

  @Test
  void aRejectionDoesNotNameTheCustomerOfACard() {
    willAnswer(400, "{\"error\":{\"message\":\"pm_1 belongs to cus_Ab1.\"}}");

    assertThat(((RequestRejected) authorize()).message()).isEqualTo("pm_1 belongs to cus_….");
  }

  private static String otherIntent(String id, long ageSeconds) {
    return "{\"id\":\"%s\",\"created\":%d}"
        .formatted(id, System.currentTimeMillis() / 1000 - ageSeconds);
  }

  private List<Payment> findWithoutACustomer() {
    return SandboxFixture.found(
        provider.findByBooking(SandboxFixture.authorization("b1", 1, "pm_1")));
  }

  @Test
  void anAccountWithoutSearchFindsAPaymentInItsList() {
    willAnswer(200, list(true, otherIntent("pi_3", 0)));
    willAnswer(400, error("invalid_request_error", "search_unavailable"));
    willAnswer(200, list(true, intent("pi_2", "1")));

    assertThat(findWithoutACustomer()).extracting(Payment::paymentId).containsExactly("pi_2");
  }

  @Test
  void anAccountWithoutSearchFindsItsOrphansInItsList() {
    var own = intent("pi_2", "1").replace("\"attempt\"", "\"cluster\": \"usher\", \"attempt\"");
    willAnswer(400, error("invalid_request_error", "search_unavailable"));
    willAnswer(200, list(true, otherIntent("pi_4", 0)));
    willAnswer(200, list(false, intent("pi_3", "1") + "," + own));

    assertThat(SandboxFixture.found(provider.uncapturedAuthorizations(System.currentTimeMillis())))
        .extracting(Payment::paymentId)
        .containsExactly("pi_2");
  }

  @Test
  void theListIsNotReadBeyondTheTimeOfTheFirstRequest() {
    willAnswer(200, list(true, otherIntent("pi_3", 3_600)));
    willAnswer(400, error("invalid_request_error", "search_unavailable"));

    assertThat(findWithoutACustomer()).isEmpty();
    assertThat(paths).hasSize(2);
  }

  @Test
  void aBusyAccountThatCanSearchReadsOnePageOfItsList() {
    willAnswer(200, list(true, otherIntent("pi_3", 0)));
    willAnswer(200, list(false, intent("pi_2", "1")));

    assertThat(findWithoutACustomer()).hasSize(1);
    assertThat(List.copyOf(paths).getLast()).startsWith("/v1/payment_intents/search");
  }

  @Test
  void aCardErrorIsADeclineWithTheMostSpecificCode() {
    willAnswer(
        402,
        "{\"error\":{\"type\":\"card_error\",\"code\":\"card_declined\","
            + "\"decline_code\":\"lost_card\",\"message\":\"no\"}}");

    assertThat(authorize()).isEqualTo(new Declined("lost_card", "no"));
  }

  @Test
  void aRefusedCaptureOfACapturedPaymentIsSettled() {
    willAnswer(400, error("invalid_request_error", "payment_intent_unexpected_state"));
    willAnswer(200, "{\"id\":\"pi_1\",\"status\":\"succeeded\",\"amount_received\":5}");

    assertThat(capture()).isInstanceOf(Settled.class);
  }

  @Test
  void aRefusedCaptureOfAVoidedPaymentIsRejected() {
    willAnswer(400, error("invalid_request_error", "payment_intent_unexpected_state"));
    willAnswer(200, "{\"id\":\"pi_1\",\"status\":\"canceled\"}");

    assertThat(capture()).isEqualTo(new RequestRejected("payment_intent_unexpected_state", "m"));
  }

  @Test
  void aRefusedCaptureThatCannotBeLookedUpIsAnUnknownOutcome() {
    willAnswer(400, error("invalid_request_error", "payment_intent_unexpected_state"));
    willAnswer(503, "");

    assertThat(capture()).isInstanceOf(OutcomeUnknown.class);
  }

  @ParameterizedTest
  @CsvSource({
    "requires_payment_method,{},DECLINED",
    "requires_payment_method,null,REQUIRES_ACTION",
    "requires_confirmation,null,REQUIRES_ACTION",
    "a_status_of_the_future,null,REQUIRES_ACTION",
    "processing,null,REQUIRES_ACTION"
  })
  void onlyAFailedAttemptIsADecline(String status, String error, PaymentState state) {
    willAnswer(
        200,
        "{\"id\":\"pi_1\",\"status\":\"%s\",\"last_payment_error\":%s}".formatted(status, error));

    assertThat(SandboxFixture.found(provider.find("pi_1")).orElseThrow().state()).isEqualTo(state);
  }

  @Test
  void anIdempotencyKeyThatIsNoValidHeaderIsReplacedByItsDigest() {
    willAnswer(200, METHOD);
    willAnswer(200, CUSTOMER);
    assertThat(createMethod("ann/\r\nX-Evil: 1/ü")).isInstanceOf(MethodCreated.class);

    assertThat(keys)
        .hasSize(2)
        .doesNotHaveDuplicates()
        .allMatch(key -> key.matches("[0-9a-f]{64}"));
  }

  /** A repetition uses the same keys for both requests. */
  @Test
  void aCardWithoutACustomerAfterAnErrorIsAnUnknownOutcome() {
    willAnswer(200, METHOD);
    willAnswer(500, "");
    assertThat(createMethod("k")).isInstanceOf(OutcomeUnknown.class);
    willAnswer(200, METHOD);
    willAnswer(200, CUSTOMER);
    assertThat(createMethod("k")).isEqualTo(new MethodCreated("pm_1.cus_1", "visa", "4242", 0, 0));

    assertThat(keys).containsExactly("k", "k/customer", "k", "k/customer");
  }

  /** Stripe checks a card with its issuer when it is attached to a customer. */
  @Test
  void aCardThatIsDeclinedWhenItIsAttachedIsDeclined() {
    willAnswer(200, METHOD);
    willAnswer(402, error("card_error", "card_declined"));

    assertThat(createMethod("k")).isEqualTo(new Declined("card_declined", "m"));
  }

  @Test
  void aDeletionWithAServerErrorIsAnUnknownOutcome() {
    willAnswer(500, "");
    assertThat(await(provider.deletePaymentMethod("pm_1.cus_1")))
        .isInstanceOf(OutcomeUnknown.class);
    willAnswer(401, error("invalid_request_error", "api_key_invalid"));
    assertThat(await(provider.deletePaymentMethod("pm_1.cus_1")))
        .isInstanceOf(OutcomeUnknown.class);
  }
}
