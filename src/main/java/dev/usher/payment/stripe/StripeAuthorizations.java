package dev.usher.payment.stripe;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Splitter;
import dev.usher.environment.Environment;
import dev.usher.payment.PaymentProvider.AuthorizationRequest;
import dev.usher.payment.PaymentProvider.AuthorizeOutcome;
import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.payment.PaymentProvider.Declined;
import dev.usher.payment.PaymentProvider.Found;
import dev.usher.payment.PaymentProvider.Lookup;
import dev.usher.payment.PaymentProvider.LookupFailed;
import dev.usher.payment.PaymentProvider.NotSent;
import dev.usher.payment.PaymentProvider.OutcomeUnknown;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.payment.PaymentProvider.RequestRejected;
import dev.usher.payment.PaymentProvider.RequiresAction;
import dev.usher.payment.PaymentProvider.Voided;
import dev.usher.payment.stripe.StripeHttpClient.HttpResult;
import dev.usher.payment.stripe.StripeHttpClient.HttpResult.Inconclusive;
import dev.usher.payment.stripe.StripeHttpClient.HttpResult.JsonResponse;
import dev.usher.payment.stripe.StripePaymentMethods.StripePaymentMethodId;
import dev.usher.payment.stripe.StripeQueries.PaymentIntentReader;
import dev.usher.ticket.WayToPay;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/**
 * Creates PaymentIntents, and finds those whose response was lost. Stripe's search lags behind and
 * is not offered to every account, so no lookup depends on it: lists are up to date.
 */
final class StripeAuthorizations {
  private static final Duration RATE_LIMIT_PAUSE = Duration.ofSeconds(1);

  /** A list is read this far beyond the time of the first request, because clocks differ. */
  private static final Duration CLOCK_MARGIN = Duration.ofMinutes(5);

  private static final int MAX_PAGES = 50;
  private static final int MAX_METADATA_LENGTH = 500;

  /** Without a search, orphans are looked for among the newest 1,000 payments. */
  private static final int MAX_ORPHAN_PAGES = 10;

  private static final int MAX_ORPHANS = 100;

  /**
   * Matches the email addresses that are sent to Stripe. An address that Stripe refuses would fail
   * the payment, so an unusual one is left out.
   */
  private static final Pattern PLAIN_ADDRESS =
      Pattern.compile("[\\w+-]+(\\.[\\w+-]+)*@([a-z0-9-]+\\.)+[a-z]{2,}");

  /** Card authorizations expire after this time. */
  private static final Duration AUTHORIZATION_LIFETIME = Duration.ofDays(7);

  private static final RequestRejected ATTEMPT_FAILED =
      new RequestRejected(
          "attempt_failed",
          "The payment service failed and reserved nothing; use a new request_id.");

  private static final RequestRejected OTHER_ORDER =
      new RequestRejected(
          "request_id_reused", "This request_id was used for a different request; use a new one.");

  private static final RequestRejected TOO_OLD =
      new RequestRejected(
          RequestRejected.TOO_OLD,
          "The payment was not made, and its request is too old to make it now; use a new"
              + " request_id.");

  private static final RequestRejected NOT_A_NEW_CARD =
      new RequestRejected("payment_method_invalid", "A new card needs the provider's id, pm_….");

  private final StripeHttpClient http;
  private final StripeQueries queries;
  private final URI returnUrl;
  private final Environment environment;

  StripeAuthorizations(
      StripeHttpClient http, StripeQueries queries, URI returnUrl, Environment environment) {
    this.http = http;
    this.queries = queries;
    this.returnUrl = returnUrl;
    this.environment = environment;
  }

  CompletionStage<AuthorizeOutcome> authorize(AuthorizationRequest request) {
    long ageMs = environment.millis() - request.firstRequestedMs();
    if (ageMs >= StripeProvider.ATTEMPT_LIFETIME.toMillis()) {
      return findIntents(request, savedCustomer(request))
          .thenApply(found -> lookupOutcome(request, found, TOO_OLD));
    }
    var amount = StripeCurrency.toStripe(request.amountMinor(), request.currency());
    if (amount.isEmpty()) {
      return done(notChargeable(request.currency()));
    }
    // Stripe refuses a saved card without its customer, so a new card's id must not name one.
    if (request.cardUse() != CardUse.SAVED
        && WayToPay.ofPaymentMethod(request.paymentMethodId()) == WayToPay.CARD
        && !StripeQueries.isId(request.paymentMethodId())) {
      return done(NOT_A_NEW_CARD);
    }
    return request.cardUse() == CardUse.SAVE
        ? postWithNewCustomer(request, amount.getAsLong())
        : post(request, amount.getAsLong(), savedCustomer(request));
  }

  static RequestRejected notChargeable(String currency) {
    return new RequestRejected(
        "amount_not_chargeable",
        "The payment service cannot charge this amount in " + currency + ".");
  }

  private static String key(AuthorizationRequest request) {
    return request.bookingId() + "/authorize/" + request.attempt();
  }

  /** Returns Stripe's customer of a saved card; empty for a new card. */
  private static String savedCustomer(AuthorizationRequest request) {
    return request.cardUse() == CardUse.SAVED
        ? StripePaymentMethodId.parse(request.paymentMethodId()).customer()
        : "";
  }

  /**
   * Creates a customer for a card that is to be saved, and then the payment. The idempotency key
   * gives every repetition the same customer, and so the same parameters.
   */
  private CompletionStage<AuthorizeOutcome> postWithNewCustomer(
      AuthorizationRequest request, long amount) {
    var owner = Map.of("metadata[user]", request.userId());
    return http.post(StripePaymentMethods.CUSTOMERS, owner, key(request) + "/customer")
        .thenCompose(result ->
            switch (result) {
              case JsonResponse response when response.isSuccess() ->
                  post(request, amount, response.body().path("id").asText());
              case Inconclusive failed when failed.replayed() -> done(ATTEMPT_FAILED);
              case HttpResult failure -> done(authorizeOutcome(failure));
            });
  }

  /**
   * Creates the PaymentIntent. Stripe answers a key with the same server error for 24 hours, and
   * refuses it if the parameters differ, as those of another node or release may. The list then
   * shows whether the payment exists.
   *
   * @param customer empty for none
   */
  private CompletionStage<AuthorizeOutcome> post(
      AuthorizationRequest request, long amount, String customer) {
    Function<Lookup<List<JsonNode>>, AuthorizeOutcome> outcome =
        found -> lookupOutcome(request, found, ATTEMPT_FAILED);
    return http.post(StripeQueries.INTENTS, params(request, amount, customer), key(request))
        .thenCompose(result ->
            switch (result) {
              case Inconclusive failed when failed.replayed() ->
                  readList(request, customer).thenApply(outcome);
              case JsonResponse response when response.isKeyReused() ->
                  findUseOfKey(request, customer).thenApply(outcome);
              case HttpResult other -> done(authorizeOutcome(other));
            });
  }

  /**
   * Finds the payment that has used the idempotency key. Another order may have used it with the
   * card of another customer, so the whole account is searched if this customer has none.
   */
  private CompletionStage<Lookup<List<JsonNode>>> findUseOfKey(
      AuthorizationRequest request, String customer) {
    return readList(request, customer)
        .thenCompose(listed ->
            listed instanceof Found<List<JsonNode>>(var intents) && intents.isEmpty()
                ? findIntents(request, "")
                : done(listed));
  }

  private Map<String, String> params(AuthorizationRequest request, long amount, String customer) {
    var params = new LinkedHashMap<String, String>();
    params.put("amount", Long.toString(amount));
    params.put("currency", request.currency().toLowerCase(Locale.ROOT));
    var way = WayToPay.ofPaymentMethod(request.paymentMethodId());
    if (way == WayToPay.CARD) {
      addCard(params, request, customer);
    } else {
      params.put("payment_method_data[type]", way.id());
      if (PLAIN_ADDRESS.matcher(request.label().email()).matches()) {
        params.put("payment_method_data[billing_details][email]", request.label().email());
      }
      params.put("return_url", returnUrlOf(request));
      params.put("metadata[way_to_pay]", way.id());
    }
    params.put("allowed_payment_method_types[]", way.id());
    params.put("capture_method", way.paysFirst() ? "automatic" : "manual");
    params.put("confirm", "true");
    params.put("description", (request.label().number() + " " + description(request)).strip());
    params.put("metadata[cluster]", queries.reader().clusterName());
    params.put("metadata[user]", request.userId());
    if (!request.bookingName().isEmpty()) {
      params.put("metadata[booking]", request.bookingName());
    }
    // After a restore, these say who has bought what the log lacks.
    if (!request.label().email().isEmpty()) {
      params.put("metadata[email]", request.label().email());
    }
    int number = 0;
    for (var piece :
        Splitter.fixedLength(MAX_METADATA_LENGTH)
            .omitEmptyStrings()
            .split(request.label().seats())) {
      params.put("metadata[" + StripeQueries.SEATS_KEY + ++number + "]", piece);
    }
    params.put("metadata[booking_id]", request.bookingId());
    params.put("metadata[attempt]", Integer.toString(request.attempt()));
    if (!request.orderDigest().isEmpty()) {
      params.put("metadata[order_digest]", request.orderDigest());
    }
    return params;
  }

  private void addCard(Map<String, String> params, AuthorizationRequest request, String customer) {
    params.put("payment_method", StripePaymentMethodId.parse(request.paymentMethodId()).method());
    if (!customer.isEmpty()) {
      params.put("customer", customer);
    }
    if (request.cardUse() == CardUse.SAVE) {
      params.put("setup_future_usage", "on_session");
    }
    if (request.interactive()) {
      params.put(
          "return_url",
          request.returnUri().isEmpty() ? returnUrl.toString() : returnUrlOf(request));
    } else {
      params.put("error_on_requires_action", "true");
    }
  }

  /**
   * Returns the URL to which the buyer comes back. It names the purchase, since the buyer may come
   * back in a browser that knows nothing of it.
   */
  private String returnUrlOf(AuthorizationRequest request) {
    var page = request.returnUri().isEmpty() ? returnUrl : URI.create(request.returnUri());
    return page
        + (page.getRawQuery() == null ? "?" : "&")
        + "purchase="
        + URLEncoder.encode(request.bookingName(), StandardCharsets.UTF_8);
  }

  /**
   * Returns the description that Stripe's Dashboard shows. The ids are separate words, so that a
   * search finds each.
   */
  private static String description(AuthorizationRequest request) {
    var name = request.bookingName().split("/", -1);
    if (name[0].equals("orders")) {
      return "Order " + request.bookingId();
    }
    return name.length > 1
        ? "Tickets for " + name[1] + ", booking " + request.bookingId()
        : "Payment without a booking, " + request.bookingId();
  }

  private AuthorizeOutcome authorizeOutcome(HttpResult result) {
    return switch (result) {
      case Inconclusive refused when refused.rateLimited() ->
          new NotSent(environment.jitter(RATE_LIMIT_PAUSE));
      case Inconclusive inconclusive -> new OutcomeUnknown(inconclusive.message());
      case JsonResponse response when response.isSuccess() -> authorizeOutcome(response.body());
      case JsonResponse response when response.isDecline() -> response.toDeclined();
      case JsonResponse response when response.isRejected() || response.isKeyRefused() ->
          response.toRejected();
      case JsonResponse response -> response.toUnknown();
    };
  }

  private static AuthorizeOutcome authorizeOutcome(JsonNode intent) {
    var id = intent.path("id").asText();
    var status = intent.path("status").asText();
    return switch (status) {
      case "requires_capture" -> new Authorized(id);
      case "requires_action" -> requiresAction(id, PaymentIntentReader.nextActionUri(intent));
      default -> new OutcomeUnknown("the payment is in state " + status);
    };
  }

  private static AuthorizeOutcome requiresAction(String id, Optional<String> nextActionUri) {
    return nextActionUri
        .<AuthorizeOutcome>map(uri -> new RequiresAction(id, uri))
        .orElseGet(() -> new OutcomeUnknown("the payment requires an action but has no page"));
  }

  private AuthorizeOutcome lookupOutcome(
      AuthorizationRequest request, Lookup<List<JsonNode>> lookup, RequestRejected ifMissing) {
    var attempt = Integer.toString(request.attempt());
    return switch (lookup) {
      case LookupFailed<List<JsonNode>>(var message) -> new OutcomeUnknown(message);
      case Found<List<JsonNode>>(var intents) ->
          intents.stream()
              .filter(intent -> metadata(intent, "attempt").equals(attempt))
              .findFirst()
              .map(intent ->
                  isOf(request, intent)
                      ? authorizeOutcome(queries.reader().toPayment(intent))
                      : OTHER_ORDER)
              .orElse(ifMissing);
    };
  }

  /**
   * Whether a PaymentIntent was made for this request. A booking's id depends only on its user and
   * request id, so the payment may belong to another order.
   */
  private boolean isOf(AuthorizationRequest request, JsonNode intent) {
    var payment = queries.reader().toPayment(intent);
    var digest = metadata(intent, "order_digest");
    return payment.bookingName().equals(request.bookingName())
        && payment.amountMinor() == request.amountMinor()
        && payment.currency().equals(request.currency())
        && (digest.isEmpty() || digest.equals(request.orderDigest()));
  }

  private static AuthorizeOutcome authorizeOutcome(Payment payment) {
    return switch (payment.state()) {
      case AUTHORIZED, CAPTURED, REFUNDED -> new Authorized(payment.paymentId());
      case REQUIRES_ACTION -> requiresAction(payment.paymentId(), payment.nextActionUri());
      case DECLINED ->
          new Declined(payment.declineCode().orElse("generic_decline"), "the payment was declined");
      case VOIDED -> new Voided(payment.paymentId());
    };
  }

  CompletionStage<Lookup<List<Payment>>> findByBooking(AuthorizationRequest request) {
    return findIntents(request, savedCustomer(request))
        .thenApply(found ->
            found.map(intents -> intents.stream().map(queries.reader()::toPayment).toList()));
  }

  /**
   * Reads one page of the list, then searches. Only an account that cannot search has its whole
   * list read: during an on-sale that takes many requests.
   */
  private CompletionStage<Lookup<List<JsonNode>>> findIntents(
      AuthorizationRequest request, String customer) {
    return ifFound(
        queries.listIntents(customer, ""),
        page -> {
          var listed = ofBooking(request, page);
          return listed.isEmpty() ? search(request, customer, page) : done(new Found<>(listed));
        });
  }

  private CompletionStage<Lookup<List<JsonNode>>> search(
      AuthorizationRequest request, String customer, JsonNode firstPage) {
    return queries
        .searchIntents(request.bookingId())
        .thenCompose(result ->
            result instanceof Found<JsonNode>(var page)
                ? done(new Found<>(ofBooking(request, page)))
                : readFrom(request, customer, firstPage, 1));
  }

  private CompletionStage<Lookup<List<JsonNode>>> readList(
      AuthorizationRequest request, String customer) {
    return ifFound(queries.listIntents(customer, ""), page -> readFrom(request, customer, page, 1));
  }

  /** Reads on until a page has the attempt's payment, or no later page can have it. */
  private CompletionStage<Lookup<List<JsonNode>>> readFrom(
      AuthorizationRequest request, String customer, JsonNode page, int pageNumber) {
    var found = ofBooking(request, page);
    var attempt = Integer.toString(request.attempt());
    if (found.stream().anyMatch(intent -> metadata(intent, "attempt").equals(attempt))
        || !page.path("has_more").asBoolean()
        || (customer.isEmpty()
            && oldestMs(page) < request.firstRequestedMs() - CLOCK_MARGIN.toMillis())) {
      return done(new Found<>(found));
    }
    if (pageNumber == MAX_PAGES) {
      return done(new LookupFailed<>("the account has too many newer payments to list them"));
    }
    return ifFound(
        queries.listIntents(customer, PaymentIntentReader.lastId(page)),
        next -> readFrom(request, customer, next, pageNumber + 1));
  }

  CompletionStage<Lookup<List<Payment>>> uncaptured(long createdBeforeMs) {
    return queries
        .uncapturedAuthorizations(createdBeforeMs)
        .thenCompose(result ->
            result instanceof Found<?>
                ? done(result)
                : listUncaptured(createdBeforeMs, new ArrayList<>(), "", 1));
  }

  private CompletionStage<Lookup<List<Payment>>> listUncaptured(
      long createdBeforeMs, List<Payment> found, String startingAfter, int pageNumber) {
    return ifFound(
        queries.listIntents("", startingAfter),
        page -> {
          // As in the search, a payment that names no cluster is left alone: it may be another's.
          StreamSupport.stream(page.path("data").spliterator(), false)
              .filter(intent -> metadata(intent, "cluster").equals(queries.reader().clusterName()))
              .map(queries.reader()::toPayment)
              .filter(payment -> payment.state() == PaymentState.AUTHORIZED)
              .filter(payment -> !payment.bookingName().isEmpty())
              // Stripe counts whole seconds.
              .filter(payment -> payment.createTimeMs() + 1000 <= createdBeforeMs)
              .limit((long) MAX_ORPHANS - found.size())
              .forEach(found::add);
          boolean isLast =
              !page.path("has_more").asBoolean()
                  || pageNumber == MAX_ORPHAN_PAGES
                  || oldestMs(page) < createdBeforeMs - AUTHORIZATION_LIFETIME.toMillis();
          return isLast
              ? done(new Found<>(List.copyOf(found)))
              : listUncaptured(
                  createdBeforeMs, found, PaymentIntentReader.lastId(page), pageNumber + 1);
        });
  }

  private static long oldestMs(JsonNode page) {
    var data = page.path("data");
    return data.path(data.size() - 1).path("created").asLong() * 1000;
  }

  private static List<JsonNode> ofBooking(AuthorizationRequest request, JsonNode page) {
    var found = new ArrayList<JsonNode>();
    for (var intent : page.path("data")) {
      if (metadata(intent, "booking_id").equals(request.bookingId())) {
        found.add(intent);
      }
    }
    return found;
  }

  private static String metadata(JsonNode intent, String key) {
    return intent.path("metadata").path(key).asText();
  }

  private static <T> CompletionStage<Lookup<T>> ifFound(
      CompletionStage<Lookup<JsonNode>> lookup,
      Function<JsonNode, CompletionStage<Lookup<T>>> next) {
    return lookup.thenCompose(result ->
        switch (result) {
          case LookupFailed<JsonNode>(var message) -> done(new LookupFailed<>(message));
          case Found<JsonNode>(var page) -> next.apply(page);
        });
  }

  private static <T> CompletionStage<T> done(T outcome) {
    return CompletableFuture.completedFuture(outcome);
  }
}
