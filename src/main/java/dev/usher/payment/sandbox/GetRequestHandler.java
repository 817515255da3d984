package dev.usher.payment.sandbox;

import dev.usher.payment.sandbox.LedgerObject.PaymentIntent;
import dev.usher.payment.sandbox.LedgerObject.Refund;
import dev.usher.payment.sandbox.SandboxApi.Response;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Answers GET requests: retrieve, list and search. */
final class GetRequestHandler {
  private static final int DEFAULT_PAGE_SIZE = 10;
  private static final int MAX_PAGE_SIZE = 100;
  private static final int MAX_SEARCHES_PER_SECOND = 20;
  private static final String INTENTS = SandboxApi.INTENTS;
  private static final String REFUNDS = SandboxApi.REFUNDS;
  private static final String METHODS = SandboxApi.METHODS;
  private static final String CUSTOMERS = SandboxApi.CUSTOMERS;

  private final SandboxLedger ledger;
  private final StripeJsonWriter json;
  private final FaultInjector.ActiveFaults faults;
  private final LongSupplier nowMs;
  private final FaultInjector.RequestRate searches;

  /**
   * @param nowMs milliseconds since 1970
   */
  GetRequestHandler(
      SandboxLedger ledger,
      StripeJsonWriter json,
      FaultInjector.ActiveFaults faults,
      LongSupplier nowMs) {
    this.ledger = ledger;
    this.json = json;
    this.faults = faults;
    this.nowMs = nowMs;
    this.searches = new FaultInjector.RequestRate(nowMs);
  }

  /** Empty if the path is unknown. */
  Optional<CompletionStage<Response>> handle(String path, FormParams params) {
    return switch (path) {
      case INTENTS -> Optional.of(intents(params));
      case INTENTS + "/search" -> Optional.of(search(params));
      case REFUNDS -> Optional.of(refunds(params));
      default -> {
        int last = path.lastIndexOf('/');
        var id = path.substring(last + 1);
        yield switch (path.substring(0, last)) {
          case INTENTS ->
              Optional.of(
                  retrieve(
                      "payment_intent",
                      id,
                      "intent",
                      state -> state.intent(id),
                      params.expands("latest_charge")));
          case REFUNDS ->
              Optional.of(
                  retrieve("refund", id, "refund", state -> state.refunds().find(id), false));
          case METHODS ->
              Optional.of(
                  retrieve(
                      "PaymentMethod", id, "payment_method", state -> state.method(id), false));
          case CUSTOMERS ->
              Optional.of(retrieve("customer", id, "customer", state -> state.customer(id), false));
          default -> Optional.empty();
        };
      }
    };
  }

  private CompletionStage<Response> retrieve(
      String kind,
      String id,
      String param,
      Function<LedgerState, Optional<? extends LedgerObject>> find,
      boolean expand) {
    return ledger
        .<Optional<LedgerObject>>read(state -> find.apply(state).map(found -> found))
        .thenApply(
            found ->
                found
                    .map(object -> Response.json(200, json.write(object, expand).toString()))
                    .orElseGet(() -> Response.of(StripeApiError.missing(404, kind, id, param))));
  }

  private CompletionStage<Response> intents(FormParams params) {
    var after = params.find("starting_after").orElse("");
    var customer = params.find("customer");
    return page(
        "list",
        INTENTS,
        params,
        state -> {
          if (customer.isPresent() && customer.flatMap(state::customer).isEmpty()) {
            throw noSuch("customer", customer.get(), "customer");
          }
          return state
              .newestFirst(after)
              .orElseThrow(() -> noSuch("payment_intent", after, "starting_after"))
              .filter(intent -> customer.isEmpty() || customer.get().equals(intent.customerId()));
        });
  }

  /** The token of a page is the last payment id of the previous page. */
  private CompletionStage<Response> search(FormParams params) {
    var query = LedgerState.SearchQuery.parse(params.require("query"));
    var after = params.find("page").orElse("");
    var stale = faults.consume(FaultInjector.SandboxFault.SEARCH_STALE);
    if (stale.isPresent()
        && !searches.allows(FaultInjector.SandboxOperation.QUERY, MAX_SEARCHES_PER_SECOND)) {
      return CompletableFuture.completedFuture(Response.of(StripeApiError.tooManyRequests()));
    }
    long asOfMs =
        stale.map(f -> nowMs.getAsLong() - f.duration().toMillis()).orElse(Long.MAX_VALUE);
    return page(
        "search_result",
        INTENTS + "/search",
        params,
        state ->
            after.isEmpty()
                ? state.search(query, asOfMs)
                : state
                    .search(query, asOfMs)
                    .dropWhile(intent -> !intent.id().equals(after))
                    .skip(1));
  }

  private CompletionStage<Response> page(
      String kind,
      String url,
      FormParams params,
      Function<LedgerState, Stream<PaymentIntent>> query) {
    boolean expand = params.expands("data.latest_charge");
    return list(kind, url, params, query, expand);
  }

  private CompletionStage<Response> refunds(FormParams params) {
    boolean ofOnePayment =
        params.find("payment_intent").isPresent() || params.find("charge").isPresent();
    var intentId = ofOnePayment ? PostRequestHandler.intentIdOfRefund(params) : "";
    var after = params.find("starting_after").orElse("");
    long createdMs =
        params.find("created[gte]").isPresent()
            ? 1000 * params.requireNumber("created[gte]", 0, Integer.MAX_VALUE)
            : 0;
    return list(
        "list",
        REFUNDS,
        params,
        state -> {
          var all =
              (ofOnePayment ? state.refunds().of(intentId).reversed() : state.refunds().all())
                  .stream().filter(refund -> refund.createdMs() >= createdMs).toList();
          if (after.isEmpty()) {
            return all.stream();
          }
          if (state.refunds().find(after).isEmpty()) {
            throw noSuch("refund", after, "starting_after");
          }
          return all.stream().dropWhile((Refund refund) -> !refund.id().equals(after)).skip(1);
        },
        false);
  }

  private <T extends LedgerObject> CompletionStage<Response> list(
      String kind,
      String url,
      FormParams params,
      Function<LedgerState, Stream<T>> query,
      boolean expand) {
    int limit =
        params.find("limit").isPresent()
            ? (int) params.requireNumber("limit", 1, MAX_PAGE_SIZE)
            : DEFAULT_PAGE_SIZE;
    return ledger
        .<List<T>>read(state -> query.apply(state).limit(limit + 1L).toList())
        .thenApply(
            found -> {
              var shown = found.subList(0, Math.min(limit, found.size()));
              boolean more = found.size() > limit;
              var next = more ? Optional.of(shown.getLast().id()) : Optional.<String>empty();
              return Response.json(
                  200,
                  StripeJsonWriter.list(
                          kind, url, shown, next, more, object -> json.write(object, expand))
                      .toString());
            });
  }

  private static FormParams.BadRequestException noSuch(String kind, String id, String param) {
    return new FormParams.BadRequestException(StripeApiError.missing(400, kind, id, param));
  }
}
