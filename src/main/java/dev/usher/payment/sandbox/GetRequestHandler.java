package dev.usher.payment.sandbox;

import static dev.usher.payment.sandbox.SandboxApi.CUSTOMERS;
import static dev.usher.payment.sandbox.SandboxApi.INTENTS;
import static dev.usher.payment.sandbox.SandboxApi.METHODS;
import static dev.usher.payment.sandbox.SandboxApi.REFUNDS;

import dev.usher.payment.sandbox.FaultInjector.SandboxFault;
import dev.usher.payment.sandbox.FaultInjector.SandboxOperation;
import dev.usher.payment.sandbox.SandboxApi.Response;
import dev.usher.payment.sandbox.StripeApiError.ApiException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Answers GET requests: retrieve, list and search. */
final class GetRequestHandler {
  private static final long DEFAULT_PAGE_SIZE = 10;
  private static final int MAX_PAGE_SIZE = 100;
  private static final int MAX_SEARCHES_PER_SECOND = 20;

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
  Optional<Response> handle(String path, FormParams params) {
    return switch (path) {
      case INTENTS -> Optional.of(listIntents(params));
      case INTENTS + "/search" -> Optional.of(searchIntents(params));
      case REFUNDS -> Optional.of(listRefunds(params));
      default ->
          retrieve(path)
              .map(object -> json.write(object, params.expands("latest_charge")))
              .map(body -> Response.json(200, body.toString()));
    };
  }

  private Optional<LedgerObject> retrieve(String path) {
    int slash = path.lastIndexOf('/');
    var id = path.substring(slash + 1);
    return switch (path.substring(0, slash)) {
      case INTENTS -> Optional.of(require(LedgerState::intent, "payment_intent", id, "intent"));
      case REFUNDS -> Optional.of(require(LedgerState::refund, "refund", id, "refund"));
      case METHODS ->
          Optional.of(require(LedgerState::method, "PaymentMethod", id, "payment_method"));
      case CUSTOMERS -> Optional.of(require(LedgerState::customer, "customer", id, "customer"));
      default -> Optional.empty();
    };
  }

  private <T> T require(
      BiFunction<LedgerState, String, Optional<T>> find, String kind, String id, String param) {
    return ledger
        .read(state -> find.apply(state, id))
        .orElseThrow(() -> StripeApiError.missing(404, kind, id, param).toException());
  }

  private Response listIntents(FormParams params) {
    var after = params.find("starting_after").orElse("");
    var customer = params.find("customer");
    return page(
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
  private Response searchIntents(FormParams params) {
    var query = LedgerState.SearchQuery.parse(params.require("query"));
    var after = params.find("page").orElse("");
    var stale = faults.consume(SandboxFault.SEARCH_STALE);
    if (stale.isPresent() && !searches.allows(SandboxOperation.QUERY, MAX_SEARCHES_PER_SECOND)) {
      return Response.of(StripeApiError.tooManyRequests());
    }
    long asOfMs =
        stale.map(f -> nowMs.getAsLong() - f.duration().toMillis()).orElse(Long.MAX_VALUE);
    return page(INTENTS + "/search", params, state -> after(after, state.search(query, asOfMs)));
  }

  private Response listRefunds(FormParams params) {
    boolean ofOnePayment =
        params.find("payment_intent").isPresent() || params.find("charge").isPresent();
    var intentId = ofOnePayment ? PostRequestHandler.intentIdOfRefund(params) : "";
    var after = params.find("starting_after").orElse("");
    long sinceMs = 1000 * params.findNumber("created[gte]", 0, Integer.MAX_VALUE).orElse(0L);
    return page(
        REFUNDS,
        params,
        state -> {
          if (!after.isEmpty() && state.refund(after).isEmpty()) {
            throw noSuch("refund", after, "starting_after");
          }
          var refunds = ofOnePayment ? state.refundsOf(intentId) : state.refunds();
          return after(after, refunds.filter(refund -> refund.createdMs() >= sinceMs));
        });
  }

  /** The objects that follow the one with this id; all if the id is empty. */
  private static <T extends LedgerObject> Stream<T> after(String id, Stream<T> objects) {
    return id.isEmpty() ? objects : objects.dropWhile(each -> !each.id().equals(id)).skip(1);
  }

  private <T extends LedgerObject> Response page(
      String url, FormParams params, Function<LedgerState, Stream<T>> query) {
    long limit = params.findNumber("limit", 1, MAX_PAGE_SIZE).orElse(DEFAULT_PAGE_SIZE);
    List<T> found = ledger.read(state -> query.apply(state).limit(limit + 1).toList());
    var shown = found.stream().limit(limit).toList();
    return Response.json(
        200,
        json.page(url, shown, found.size() > limit, params.expands("data.latest_charge"))
            .toString());
  }

  private static ApiException noSuch(String kind, String id, String param) {
    return StripeApiError.missing(400, kind, id, param).toException();
  }
}
