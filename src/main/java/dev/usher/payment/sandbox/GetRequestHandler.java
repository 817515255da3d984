package dev.usher.payment.sandbox;

import static dev.usher.payment.sandbox.Request.CUSTOMERS;
import static dev.usher.payment.sandbox.Request.DISPUTES;
import static dev.usher.payment.sandbox.Request.INTENTS;
import static dev.usher.payment.sandbox.Request.METHODS;
import static dev.usher.payment.sandbox.Request.REFUNDS;

import dev.usher.payment.sandbox.FaultInjector.SandboxFault;
import dev.usher.payment.sandbox.FaultInjector.SandboxOperation;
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

  /** Answers a request; empty if the path is unknown. */
  Optional<Response> handle(String path, FormParams params) {
    return switch (path) {
      case INTENTS -> Optional.of(listIntents(params));
      case INTENTS + "/search" -> Optional.of(searchIntents(params));
      case REFUNDS -> Optional.of(listRefunds(params));
      case DISPUTES -> Optional.of(listDisputes(params));
      default ->
          retrieve(path)
              .map(object -> json.write(object, params.list("expand")))
              .map(body -> Response.json(200, body.toString()));
    };
  }

  private Optional<LedgerObject> retrieve(String path) {
    int slash = path.lastIndexOf('/');
    var id = path.substring(slash + 1);
    return switch (path.substring(0, slash)) {
      case INTENTS -> Optional.of(require(LedgerState::intent, "payment_intent", id, "intent"));
      case REFUNDS -> Optional.of(require(LedgerState::refund, "refund", id, "refund"));
      case DISPUTES -> Optional.of(require(LedgerState::dispute, "dispute", id, "dispute"));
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
    var created = params.created();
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
              .filter(intent -> created.test(intent.createdMs()))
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
    var after = params.find("starting_after").orElse("");
    var created = params.created();
    return page(
        REFUNDS,
        params,
        state -> {
          if (!after.isEmpty() && state.refund(after).isEmpty()) {
            throw noSuch("refund", after, "starting_after");
          }
          return after(after, intentId(params).map(state::refundsOf).orElseGet(state::refunds))
              .filter(refund -> created.test(refund.createdMs()));
        });
  }

  private Response listDisputes(FormParams params) {
    var after = params.find("starting_after").orElse("");
    var created = params.created();
    return page(
        DISPUTES,
        params,
        state -> {
          if (!after.isEmpty() && state.dispute(after).isEmpty()) {
            throw noSuch("dispute", after, "starting_after");
          }
          return after(
                  after,
                  intentId(params)
                      .map(id -> state.disputeOf(id).stream())
                      .orElseGet(state::disputes))
              .filter(dispute -> created.test(dispute.createdMs()));
        });
  }

  /** The payment to which a list is restricted. */
  private static Optional<String> intentId(FormParams params) {
    return params
        .find("payment_intent")
        .or(() -> params.find("charge"))
        .map(id -> RefundsAndDisputes.intentId(params));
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
        200, json.page(url, shown, found.size() > limit, params.list("expand")).toString());
  }

  private static ApiException noSuch(String kind, String id, String param) {
    return StripeApiError.missing(400, kind, id, param).toException();
  }
}
