package dev.usher.payment.sandbox;

import dev.usher.payment.sandbox.FormParams.BadRequestException;
import dev.usher.payment.sandbox.PostRequestHandler.Decision;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The sandbox's API, independent of the HTTP server. From Stripe's API: payment methods, customers,
 * PaymentIntents and refunds. Its own:
 *
 * <ul>
 *   <li>{@code GET /usher/summary}: counts and sums, see {@link LedgerState.Summary}
 *   <li>{@code /usher/faults}: see {@link FaultInjector}
 *   <li>{@code GET /health}
 *   <li>{@code /card-form}: see {@link CardForm}
 *   <li>{@code /3d-secure/}: see {@link ThreeDSecurePage}
 * </ul>
 */
final class SandboxApi {
  static final String INTENTS = "/v1/payment_intents";
  static final String METHODS = "/v1/payment_methods";
  static final String CUSTOMERS = "/v1/customers";
  static final String REFUNDS = "/v1/refunds";

  private static final int MAX_KEY_LENGTH = 255;

  /**
   * A request.
   *
   * @param form the body of a POST, the query string of a GET
   * @param key the Idempotency-Key
   */
  record Request(
      String method, String path, String form, String authorization, Optional<String> key) {
    boolean isGet() {
      return method.equals("GET");
    }

    boolean isPost() {
      return method.equals("POST");
    }

    @Override
    public String toString() {
      return method + " " + path;
    }
  }

  /**
   * A response.
   *
   * @param headers besides the content type
   */
  record Response(int status, String body, Format format, Map<String, String> headers) {
    enum Format {
      JSON,
      HTML,
      TEXT,
      CSS,
      SCRIPT
    }

    Response {
      headers = Map.copyOf(headers);
    }

    static Response of(StripeApiError error) {
      return json(error.status(), StripeJsonWriter.error(error, null).toString());
    }

    /** The response to a request that failed with an exception. */
    static Response of(Throwable failure) {
      var cause =
          failure instanceof CompletionException e && e.getCause() != null ? e.getCause() : failure;
      return of(
          cause instanceof BadRequestException badRequest
              ? badRequest.error()
              : StripeApiError.ledgerFailed());
    }

    static Response json(int status, String body) {
      return new Response(status, body, Format.JSON, Map.of());
    }

    static Response text(int status, String text) {
      return new Response(status, text, Format.TEXT, Map.of());
    }

    static Response page(int status, String html) {
      return new Response(status, html, Format.HTML, Map.of());
    }

    static Response redirect(String location) {
      return page(303, "").withHeader("Location", location);
    }

    /** The only header besides the content type. */
    Response withHeader(String name, String value) {
      return new Response(status, body, format, Map.of(name, value));
    }
  }

  private final SandboxLedger ledger;
  private final PostRequestHandler commands;
  private final GetRequestHandler queries;
  private final WebhookOutbox.WebhookEvents events;
  private final FaultInjector faults;
  private final StripeJsonWriter json;
  private final ThreeDSecurePage page;
  private final CardForm cardForm;
  private final RequestFingerprint fingerprint;
  private final byte[] secretDigest;
  private final byte[] publishableDigest;

  SandboxApi(
      SandboxLedger ledger,
      PostRequestHandler commands,
      WebhookOutbox.WebhookEvents events,
      FaultInjector faults,
      GetRequestHandler queries,
      StripeJsonWriter json,
      SandboxSettings settings) {
    var secretKey = settings.secretKey();
    this.ledger = ledger;
    this.commands = commands;
    this.queries = queries;
    this.events = events;
    this.faults = faults;
    this.json = json;
    this.page = new ThreeDSecurePage(ledger, this::authenticate);
    this.fingerprint = new RequestFingerprint(secretKey);
    this.secretDigest = sha256("Bearer " + secretKey);
    var publishableKey = "pk_test_" + fingerprint.of("", FormParams.parse(""));
    this.publishableDigest = sha256("Bearer " + publishableKey);
    this.cardForm = new CardForm(settings.allowedOrigins(), publishableKey);
  }

  /** The stage fails with a {@link BadRequestException} when the request is invalid. */
  CompletionStage<Response> handle(Request request) {
    return faults.apply(
        FaultInjector.SandboxOperation.of(request.method(), request.path()),
        new FaultInjector.FaultableRequest() {
          @Override
          public CompletionStage<Response> handle() {
            return route(request);
          }

          @Override
          public CompletionStage<Response> fail(StripeApiError error) {
            return isAuthorized(request) && request.isPost()
                ? write(
                    request,
                    FormParams.parse(request.form()),
                    (state, now) -> Decision.refuse(error))
                : done(Response.of(error));
          }
        });
  }

  private CompletionStage<Response> route(Request request) {
    if (request.isGet() && request.path().equals("/health")) {
      return ledger.read(state -> Response.json(200, "{\"status\":\"ok\"}"));
    }
    if (request.path().startsWith(ThreeDSecurePage.PATH)) {
      return page.handle(request);
    }
    if (request.isGet() && request.path().equals(CardForm.PATH)) {
      return done(cardForm.handle(request));
    }
    var file = StaticFiles.find(request.path());
    if (request.isGet() && file.isPresent()) {
      return done(file.get());
    }
    if (!isAuthorized(request)) {
      return done(Response.of(StripeApiError.unauthorized()));
    }
    var params = FormParams.parse(request.form());
    return switch (request.toString()) {
      case "GET /usher/summary" ->
          ledger
              .read(LedgerState::summary)
              .thenApply(summary -> Response.json(200, StripeJsonWriter.toText(summary)));
      case "GET /usher/faults" -> done(faults.list());
      case "POST /usher/faults" -> done(faults.configure(params));
      default ->
          request.isGet()
              ? queries.handle(request.path(), params).orElseGet(() -> unknownUrl(request))
              : request.isPost() ? post(request, params) : unknownUrl(request);
    };
  }

  /** The publishable key, which every buyer's browser has, can only save cards. */
  private boolean isAuthorized(Request request) {
    byte[] digest = sha256(request.authorization());
    return MessageDigest.isEqual(secretDigest, digest)
        || (MessageDigest.isEqual(publishableDigest, digest)
            && request.isPost()
            && request.path().equals(METHODS));
  }

  private CompletionStage<Response> post(Request request, FormParams params) {
    return switch (request.path()) {
      case METHODS ->
          write(request, params, (state, now) -> commands.createMethod(state, params, now));
      case CUSTOMERS ->
          write(request, params, (state, now) -> commands.createCustomer(state, params, now));
      case INTENTS ->
          write(request, params, (state, now) -> commands.createIntent(state, params, now));
      case REFUNDS -> refund(request, params);
      default -> postToObject(request, params);
    };
  }

  private CompletionStage<Response> refund(Request request, FormParams params) {
    var response = write(request, params, (state, now) -> commands.refund(state, params, now));
    faults
        .refundFailure()
        .ifPresent(
            later ->
                later.thenCompose(
                    elapsed ->
                        ledger.write(
                            new SandboxLedger.WriteRequest(
                                null,
                                "",
                                withEvents((state, now) -> commands.failRefund(state, params))))));
    return response;
  }

  private CompletionStage<Response> postToObject(Request request, FormParams params) {
    var path = request.path().split("/", -1);
    if (path.length != 5 || !path[1].equals("v1")) {
      return unknownUrl(request);
    }
    var id = path[3];
    return switch (path[2] + " " + path[4]) {
      case "payment_methods detach" ->
          write(request, params, (state, now) -> commands.detach(state, id));
      case "payment_intents confirm" ->
          write(request, params, (state, now) -> commands.confirm(state, id, params));
      case "payment_intents capture" ->
          write(request, params, (state, now) -> commands.capture(state, id, params));
      case "payment_intents cancel" ->
          write(request, params, (state, now) -> commands.cancel(state, id));
      default -> unknownUrl(request);
    };
  }

  private CompletionStage<Response> write(
      Request request, FormParams params, BiFunction<LedgerState, Long, Decision> decide) {
    var key = request.key().orElse(null);
    if (key != null && (key.isEmpty() || key.length() > MAX_KEY_LENGTH)) {
      throw new BadRequestException(
          StripeApiError.parameter(
              "", "An Idempotency-Key has 1 to " + MAX_KEY_LENGTH + " characters."));
    }
    return ledger
        .write(
            new SandboxLedger.WriteRequest(
                key, fingerprint.of(request.path(), params), withEvents(decide)))
        .thenApply(
            result -> {
              var error = result.entry().error();
              var response =
                  Response.json(
                      error == null ? 200 : error.status(),
                      json.responseBody(result.entry(), params).toString());
              return result.replayed()
                  ? response.withHeader("Idempotent-Replayed", "true")
                  : response;
            });
  }

  private CompletionStage<SandboxLedger.WriteResult> authenticate(
      String intentId, boolean approved) {
    return ledger.write(
        new SandboxLedger.WriteRequest(
            null,
            "",
            withEvents((state, now) -> commands.authenticate(state, intentId, approved))));
  }

  private BiFunction<LedgerState, Long, Decision> withEvents(
      BiFunction<LedgerState, Long, Decision> decide) {
    return (state, now) -> events.addEvents(decide.apply(state, now), state, now);
  }

  private static CompletionStage<Response> unknownUrl(Request request) {
    return done(Response.of(StripeApiError.unknownUrl(request.method(), request.path())));
  }

  private static CompletionStage<Response> done(Response response) {
    return CompletableFuture.completedFuture(response);
  }

  private static byte[] sha256(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /**
   * Recognizes whether an idempotency key is reused with other parameters. A plain digest of a card
   * number could be reversed by trying all numbers, so this is an HMAC-SHA-256 with the secret key,
   * which the ledger does not contain. After a change of the secret key, older idempotency keys
   * count as reused.
   */
  private static final class RequestFingerprint {
    private final SecretKeySpec key;

    RequestFingerprint(String secretKey) {
      this.key =
          new SecretKeySpec(
              ("usher-sandbox-fingerprint/" + secretKey).getBytes(StandardCharsets.UTF_8),
              "HmacSHA256");
    }

    /** 32 hex digits. */
    String of(String path, FormParams params) {
      try {
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(key);
        mac.update((path + "\n").getBytes(StandardCharsets.UTF_8));
        byte[] digest = mac.doFinal(params.canonical().getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(digest, 0, 16);
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("every JDK has HmacSHA256", e);
      }
    }
  }
}
