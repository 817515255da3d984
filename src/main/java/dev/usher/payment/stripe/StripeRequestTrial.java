package dev.usher.payment.stripe;

import dev.usher.payment.PaymentProvider.AuthorizationRequest;
import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.Card;
import dev.usher.payment.PaymentProvider.CardSource;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.payment.PaymentProvider.Declined;
import dev.usher.payment.PaymentProvider.Deleted;
import dev.usher.payment.PaymentProvider.EnteredAtProvider;
import dev.usher.payment.PaymentProvider.Found;
import dev.usher.payment.PaymentProvider.LookupFailed;
import dev.usher.payment.PaymentProvider.MethodCreated;
import dev.usher.payment.PaymentProvider.NotSent;
import dev.usher.payment.PaymentProvider.OutcomeUnknown;
import dev.usher.payment.PaymentProvider.PaymentLabel;
import dev.usher.payment.PaymentProvider.RequestRejected;
import dev.usher.payment.PaymentProvider.RequiresAction;
import dev.usher.payment.PaymentProvider.Settled;
import dev.usher.payment.PaymentProvider.Voided;
import dev.usher.payment.Reversal;
import dev.usher.payment.stripe.StripeHttpClient.HttpResult;
import dev.usher.payment.stripe.StripeHttpClient.HttpResult.Inconclusive;
import dev.usher.payment.stripe.StripeHttpClient.HttpResult.JsonResponse;
import dev.usher.payment.stripe.StripePaymentMethods.StripePaymentMethodId;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * Sends each form of request that Usher has, through the code that sends it for buyers. Each trial
 * blocks, and returns what has failed. For one thread.
 */
final class StripeRequestTrial {
  private final StripeProvider provider;
  private final AuthorizationRequest model;
  private final List<String> failures = new ArrayList<>();
  private int attempts;

  /**
   * @param model the check's first payment, whose amount and test card the others take
   */
  StripeRequestTrial(StripeProvider provider, AuthorizationRequest model) {
    this.provider = provider;
    this.model = model;
    this.attempts = model.attempt();
  }

  /** Tries each form of search. It changes nothing at the provider. */
  List<String> searches(String paymentId) {
    var user = Optional.of(model.userId());
    expect("by booking", Found.class, provider.findByBooking(model.bookingId()));
    expect("by user", Found.class, provider.list(user, 1, ""));
    expect("next page", Found.class, provider.list(user, 1, paymentId));
    expect(
        "for orphans",
        Found.class,
        provider.queries().uncapturedAuthorizations(model.firstRequestedMs()));
    return takeFailures();
  }

  /** Tries each form of read and list. It changes nothing at the provider. */
  List<String> reads(String paymentId) {
    expect("reading a payment", Found.class, provider.find(paymentId));
    expect("listing payments", Found.class, provider.list(Optional.empty(), 1, paymentId));
    for (var kind : Reversal.Kind.values()) {
      var what = "listing " + kind.name().toLowerCase(Locale.ROOT) + "s";
      for (var of : List.of(paymentId, "")) {
        expect(
            what,
            Found.class,
            provider.reversals(new Reversal.Query(kind, of, model.firstRequestedMs(), "")));
      }
    }
    return takeFailures();
  }

  /**
   * Tries each form of payment, so call it only with a test key. It voids or refunds its payments,
   * and deletes its cards.
   */
  List<String> payments(boolean withCardNumbers) {
    for (boolean interactive : List.of(true, false)) {
      pay(CardUse.ONCE, model.paymentMethodId(), interactive)
          .ifPresent(id ->
              captureAndRefund(
                  id, interactive ? OptionalLong.empty() : OptionalLong.of(model.amountMinor())));
      enterCard().ifPresent(card -> payAndSave(card, interactive));
    }
    enterCard()
        .flatMap(card -> save("saving a card", new EnteredAtProvider(card)))
        .ifPresent(this::delete);
    if (withCardNumbers) {
      int year = Instant.ofEpochMilli(model.firstRequestedMs()).atZone(ZoneOffset.UTC).getYear();
      save("saving a card by its number", new Card("4242424242424242", 12, year + 1, "123"))
          .ifPresent(this::delete);
    }
    return takeFailures();
  }

  private void payAndSave(String card, boolean interactive) {
    var first = pay(CardUse.SAVE, card, interactive);
    var saved = first.flatMap(id -> save("keeping a payment's card", new EnteredAtProvider(card)));
    first.ifPresent(this::cancel);
    saved.ifPresent(id -> {
      pay(CardUse.SAVED, id, interactive).ifPresent(this::cancel);
      var customer = StripePaymentMethodId.parse(id).customer();
      expect(
          "listing a card's payments", Found.class, provider.queries().listIntents(customer, ""));
      delete(id);
    });
  }

  /** Creates a new card, as the card form does, by reading the id of a test card. */
  private Optional<String> enterCard() {
    var result =
        provider
            .http()
            .get(StripePaymentMethods.METHODS + "/" + model.paymentMethodId(), Map.of())
            .join();
    if (result instanceof JsonResponse card && card.isSuccess()) {
      return Optional.of(card.body().path("id").asText());
    }
    failures.add("reading a test card: " + cause(result));
    return Optional.empty();
  }

  private Optional<String> pay(CardUse use, String card, boolean interactive) {
    var what =
        switch (use) {
          case ONCE -> "paying with a new card";
          case SAVE -> "paying with a card to save";
          case SAVED -> "paying with a saved card";
        };
    var request =
        new AuthorizationRequest(
            "",
            model.bookingId(),
            model.userId(),
            ++attempts,
            model.amountMinor(),
            model.currency(),
            card,
            interactive,
            model.firstRequestedMs(),
            "",
            use,
            PaymentLabel.NONE,
            "");
    return expect(
            what + (interactive ? "" : ", not interactive"),
            Authorized.class,
            provider.authorize(request))
        .map(Authorized::paymentId);
  }

  private void captureAndRefund(String id, OptionalLong amount) {
    if (expect("capturing " + id, Settled.class, provider.capture(id, model.bookingId(), amount))
        .isEmpty()) {
      cancel(id);
      return;
    }
    expect(
        "refunding " + id,
        Settled.class,
        provider.refund(id, model.bookingId(), model.amountMinor(), attempts));
  }

  private void cancel(String id) {
    expect("voiding " + id, Settled.class, provider.voidAuthorization(id, model.bookingId()));
  }

  private Optional<String> save(String what, CardSource card) {
    var key = model.bookingId() + "/card/" + ++attempts;
    return expect(
            what, MethodCreated.class, provider.createPaymentMethod(card, model.userId(), key))
        .map(MethodCreated::paymentMethodId);
  }

  private void delete(String card) {
    expect("deleting a card", Deleted.class, provider.deletePaymentMethod(card));
  }

  private <T> Optional<T> expect(String what, Class<T> success, CompletionStage<?> call) {
    var outcome = call.toCompletableFuture().join();
    if (success.isInstance(outcome)) {
      return Optional.of(success.cast(outcome));
    }
    failures.add(what + ": " + cause(outcome));
    return Optional.empty();
  }

  private List<String> takeFailures() {
    var taken = failures.stream().distinct().toList();
    failures.clear();
    return taken;
  }

  /**
   * @param failure an outcome of the provider, or an {@link HttpResult}
   */
  static String cause(Object failure) {
    return switch (failure) {
      case JsonResponse response -> response.toUnknown().message();
      case Inconclusive none -> none.message();
      case RequestRejected(var code, var message) -> message + " (" + code + ")";
      case Declined(var code, var message) -> message + " (" + code + ")";
      case Voided(var id) -> id + " has been cancelled";
      case OutcomeUnknown(var message) -> message;
      case LookupFailed<?>(var message) -> message;
      case NotSent busy -> "the account is at its rate limit";
      case RequiresAction(var id, var page) ->
          "the account's rules ask for 3-D Secure. Run: usher payment cancel " + id;
      default -> throw new IllegalArgumentException("no failure: " + failure);
    };
  }
}
