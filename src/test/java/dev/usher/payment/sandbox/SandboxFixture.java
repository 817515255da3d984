package dev.usher.payment.sandbox;

import com.stripe.exception.StripeException;
import dev.usher.TestRandom;
import dev.usher.payment.PaymentProvider.AuthorizationRequest;
import dev.usher.payment.PaymentProvider.AuthorizeOutcome;
import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.Card;
import dev.usher.payment.PaymentProvider.Found;
import dev.usher.payment.PaymentProvider.Lookup;
import dev.usher.payment.PaymentProvider.MethodCreated;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.stripe.StripeProvider;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** A running sandbox with a {@code StripeProvider} and a plain HTTP client. */
public final class SandboxFixture implements AutoCloseable {
  public static final String SECRET = "sk_test_a-secret-of-the-tests";
  public static final String CLUSTER = "usher";
  public static final String GOOD_CARD = "4242424242424242";

  public final PaymentSandbox sandbox;
  public final StripeProvider provider;
  public static final URI RETURN_URL = URI.create("http://127.0.0.1/returned");
  private final HttpClient http = HttpClient.newHttpClient();

  private SandboxFixture(PaymentSandbox sandbox, InstantSource clock) {
    this.sandbox = sandbox;
    this.provider =
        new StripeProvider(
            StripeProvider.StripeSettings.of(
                URI.create(sandbox.baseUrl()), SECRET, CLUSTER, RETURN_URL),
            clock);
  }

  public static SandboxFixture open(Path dir) {
    return open(dir, InstantSource.system());
  }

  public static SandboxFixture open(Path dir, InstantSource clock) {
    var ids = TestRandom.of("sandbox");
    return new SandboxFixture(
        PaymentSandbox.start(settings(dir, 0), clock, PaymentSandbox::delay, ids), clock);
  }

  static SandboxFixture of(PaymentSandbox sandbox) {
    return new SandboxFixture(sandbox, InstantSource.system());
  }

  static SandboxSettings settings(Path dir, int port) {
    return new SandboxSettings("127.0.0.1", port, dir, SECRET);
  }

  /** A card that does not expire soon. */
  public static Card card(String number) {
    return new Card(number, 12, 2099, "123");
  }

  /** Stores a good card and returns its id. */
  public String method() {
    return method(GOOD_CARD);
  }

  public String method(String number) {
    var outcome =
        await(provider.createPaymentMethod(card(number), "ann", "method/" + TestRandom.id()));
    return ((MethodCreated) outcome).paymentMethodId();
  }

  /** Stores a good card without a customer and returns its id. */
  public String nobodysMethod() {
    try {
      return new StripeJavaFixture(sandbox).method(GOOD_CARD);
    } catch (StripeException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Activates one of the sandbox's faults.
   *
   * @param operations separated by commas, for example {@code authorize,capture}
   */
  public void fault(String name, String operations) {
    try {
      var response = post("/usher/faults", "", "name", name, "on", operations);
      if (response.statusCode() != 200) {
        throw new AssertionError(response.body());
      }
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** Presses a button on the bank's page, and returns the address to which that leads. */
  public String answerAtBank(String page, boolean approves) {
    try {
      return post(URI.create(page).getPath(), "", "answer", approves ? "approve" : "fail")
          .headers()
          .firstValue("Location")
          .orElseThrow();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** As staff do in the provider's Dashboard. */
  public void refundByHand(String paymentId, long minor) {
    try {
      var response =
          post("/v1/refunds", "", "payment_intent", paymentId, "amount", Long.toString(minor));
      if (response.statusCode() != 200) {
        throw new AssertionError(response.body());
      }
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** The active ones, as JSON. */
  public String faults() {
    try {
      return get("/usher/faults").body();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  public void clearFaults() {
    fault("none", "query");
  }

  public AuthorizeOutcome authorize(String bookingId, int attempt, String methodId) {
    return await(provider.authorize(authorization(bookingId, attempt, methodId)));
  }

  public static AuthorizationRequest authorization(String bookingId, int attempt, String methodId) {
    return new AuthorizationRequest(
        "events/e1/bookings/" + bookingId,
        bookingId,
        "ann",
        attempt,
        4_200,
        "EUR",
        methodId,
        false,
        System.currentTimeMillis(),
        "");
  }

  /** Authorizes a payment with a good card and returns its id. */
  public String authorized(String bookingId) {
    return ((Authorized) authorize(bookingId, 1, method())).paymentId();
  }

  public Payment payment(String paymentId) {
    Optional<Payment> found = found(provider.find(paymentId));
    return found.orElseThrow();
  }

  public static <T> T found(CompletionStage<Lookup<T>> lookup) {
    return ((Found<T>) await(lookup)).value();
  }

  public static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
  }

  /**
   * @param params names and values in turn
   */
  HttpResponse<String> post(String path, String key, String... params) throws Exception {
    var form = new StringBuilder();
    for (int i = 0; i < params.length; i += 2) {
      form.append(i == 0 ? "" : "&").append(encode(params[i])).append('=');
      form.append(encode(params[i + 1]));
    }
    var request = request(path).header("Content-Type", "application/x-www-form-urlencoded");
    if (!key.isEmpty()) {
      request.header("Idempotency-Key", key);
    }
    return http.send(
        request.POST(HttpRequest.BodyPublishers.ofString(form.toString())).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  HttpResponse<String> get(String path) throws Exception {
    return http.send(request(path).build(), HttpResponse.BodyHandlers.ofString());
  }

  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(sandbox.baseUrl() + path))
        .timeout(Duration.ofSeconds(60))
        .header("Authorization", "Bearer " + SECRET);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    provider.close();
    http.shutdownNow();
    sandbox.close();
  }
}
