package dev.usher.payment.stripe;

import static dev.usher.payment.PaymentSetupCheck.Status.FAILED;
import static dev.usher.payment.PaymentSetupCheck.Status.OK;
import static dev.usher.payment.PaymentSetupCheck.Status.SKIPPED;
import static dev.usher.payment.PaymentSetupCheck.Status.WARNING;
import static dev.usher.payment.stripe.StripeKeyCheck.PUBLISHABLE_KEY;
import static dev.usher.payment.stripe.StripeRequestTrial.cause;

import dev.usher.environment.Environment;
import dev.usher.payment.PaymentProvider.AuthorizationRequest;
import dev.usher.payment.PaymentProvider.AuthorizeOutcome;
import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.payment.PaymentProvider.OutcomeUnknown;
import dev.usher.payment.PaymentProvider.PaymentLabel;
import dev.usher.payment.PaymentProvider.RequiresAction;
import dev.usher.payment.PaymentProvider.Settled;
import dev.usher.payment.PaymentSetupCheck;
import dev.usher.payment.PaymentWebhookHandler;
import dev.usher.payment.stripe.StripeHttpClient.HttpResult.Inconclusive;
import dev.usher.payment.stripe.StripeHttpClient.HttpResult.JsonResponse;
import dev.usher.ticket.WayToPay;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Checks the keys, the webhook and each form of request. With a live key it changes nothing but
 * PaymentIntents that nobody pays. Safe for any thread.
 */
public final class StripeSetupCheck implements PaymentSetupCheck {
  /**
   * What the node is set to.
   *
   * @param mode empty for the sandbox
   * @param ways besides a card
   * @param eventWait how long a webhook event may take
   */
  public record Setup(
      Optional<StripeMode> mode,
      Optional<String> publishableKey,
      boolean hasWebhookSecret,
      boolean acceptsCardNumbers,
      Duration eventWait,
      List<WayToPay> ways) {}

  static final String ID_PREFIX = "setup-check-";
  private static final Pattern ID = Pattern.compile(ID_PREFIX + "[0-9a-f-]{36}");
  private static final int MAX_RUNS = 4;

  private static final String SEARCH = "search";
  private static final String WEBHOOK = "webhook";
  private static final String READS = "reads";

  private final StripeProvider provider;
  private final StripeKeyCheck keys;
  private final Setup setup;
  private final Environment environment;
  private final Semaphore runs = new Semaphore(MAX_RUNS);

  /**
   * The webhook event that each running check waits for, by the check's id. It completes with
   * whether the event had a valid signature.
   */
  private final Map<String, CompletableFuture<Boolean>> events = new ConcurrentHashMap<>();

  private volatile long lastEventMs;

  public StripeSetupCheck(StripeProvider provider, Setup setup) {
    this.provider = provider;
    this.keys = new StripeKeyCheck(provider, setup.publishableKey());
    this.setup = setup;
    this.environment = provider.http().environment();
  }

  public StripeKeyCheck keys() {
    return keys;
  }

  /**
   * A handler that also notices the events of checks.
   *
   * @param tellOthers calls {@link #eventArrived} on the other nodes, where the check may run
   */
  public PaymentWebhookHandler watch(PaymentWebhookHandler handler, Consumer<String> tellOthers) {
    return (signature, body) -> {
      boolean valid = handler.receive(signature, body);
      if (valid) {
        lastEventMs = environment.millis();
      }
      if (valid || !events.isEmpty()) {
        var id = ID.matcher(new String(body, StandardCharsets.ISO_8859_1));
        if (id.find()) {
          complete(id.group(), valid);
          // Anyone can send invalid events, so they stay on this node.
          if (valid) {
            tellOthers.accept(id.group());
          }
        }
      }
      return valid;
    };
  }

  /** When this node last got an event with a valid signature; 0 if it has got none. */
  public long lastEventMs() {
    return lastEventMs;
  }

  /** Another node has accepted an event. Ignores the ids of bookings. */
  public void eventArrived(String id) {
    complete(id, true);
  }

  private void complete(String id, boolean valid) {
    var event = events.get(id);
    if (event != null) {
      event.complete(valid);
    }
  }

  @Override
  public CompletionStage<List<Finding>> run(String userId, long amountMinor, String currency) {
    if (!runs.tryAcquire()) {
      return CompletableFuture.completedFuture(
          List.of(new Finding(PAYMENT, FAILED, "Other checks are running; try again later.")));
    }
    var id = ID_PREFIX + new UUID(environment.random().nextLong(), environment.random().nextLong());
    var request =
        new AuthorizationRequest(
            "",
            id,
            userId,
            1,
            amountMinor,
            currency,
            "pm_card_visa",
            true,
            environment.millis(),
            "",
            CardUse.ONCE,
            PaymentLabel.NONE,
            "");
    var event = new CompletableFuture<Boolean>();
    events.put(id, event);
    return CompletableFuture.supplyAsync(() -> check(request, event), environment.virtualThreads())
        .whenComplete((findings, failure) -> {
          events.remove(id);
          runs.release();
        });
  }

  /** Runs all checks, and blocks its virtual thread meanwhile. */
  private List<Finding> check(AuthorizationRequest request, CompletableFuture<Boolean> event) {
    var findings = new ArrayList<Finding>();
    findings.add(keys.checkSecretKey());
    if (findings.getLast().status() == FAILED) {
      return skip(
          findings, PERMISSIONS, PAYMENT, PUBLISHABLE_KEY, SEARCH, WEBHOOK, READS, OTHER_PAYMENTS);
    }
    findings.add(keys.checkPermissions(true));
    findings.addAll(checkCards(request, event));
    setup.ways().forEach(way -> findings.add(checkWay(way, request)));
    return findings;
  }

  /** Pays by card, and runs the checks that need this payment. */
  private List<Finding> checkCards(AuthorizationRequest request, CompletableFuture<Boolean> event) {
    var findings = new ArrayList<Finding>();
    var outcome = isLive() ? createWithoutCard(request) : await(provider.authorize(request));
    if (!(outcome instanceof Authorized(var paymentId))) {
      findings.add(new Finding(PAYMENT, FAILED, "The test payment failed: " + cause(outcome)));
      return skip(findings, PUBLISHABLE_KEY, SEARCH, WEBHOOK, READS, OTHER_PAYMENTS);
    }
    findings.add(cancel(paymentId, request.bookingId()));
    findings.add(keys.checkPublishableKey(paymentId, setup.mode().isPresent()));
    var trial = new StripeRequestTrial(provider, request);
    findings.add(checkSearch(trial.searches(paymentId)));
    findings.add(checkWebhook(event));
    findings.add(
        finding(READS, trial.reads(paymentId), "Payments, refunds and disputes can be read."));
    findings.add(
        isLive()
            ? new Finding(
                OTHER_PAYMENTS, SKIPPED, "They would move money. Try them with a test key.")
            : finding(
                OTHER_PAYMENTS,
                trial.payments(setup.acceptsCardNumbers()),
                "New and saved cards, interactive or not, captures and refunds work."));
    return findings;
  }

  /**
   * Starts and cancels a payment by this way. It moves no money, since nobody opens the payment's
   * page.
   */
  private Finding checkWay(WayToPay way, AuthorizationRequest model) {
    var unfit = way.whyNot(model.amountMinor(), model.currency());
    if (unfit.isPresent()) {
      return new Finding(way.id(), SKIPPED, unfit.get());
    }
    var id = model.bookingId() + "-" + way.id();
    var request =
        new AuthorizationRequest(
            "",
            id,
            model.userId(),
            1,
            model.amountMinor(),
            model.currency(),
            way.paymentMethodId(),
            true,
            model.firstRequestedMs(),
            "",
            CardUse.ONCE,
            new PaymentLabel("", "check@example.org", ""),
            "");
    var outcome = await(provider.authorize(request));
    if (!(outcome instanceof RequiresAction(var paymentId, var page))) {
      return new Finding(
          way.id(),
          FAILED,
          "Turn it on in Stripe's Dashboard, or take it out of usher.payment.ways: "
              + cause(outcome));
    }
    var cancelled = await(provider.voidAuthorization(paymentId, id));
    return cancelled instanceof Settled
        ? new Finding(way.id(), OK, paymentId + " got a page for the buyer, and was cancelled.")
        : new Finding(way.id(), FAILED, paymentId + " was not cancelled: " + cause(cancelled));
  }

  private static Finding finding(String subject, List<String> failures, String ifNone) {
    return failures.isEmpty()
        ? new Finding(subject, OK, ifNone)
        : new Finding(subject, FAILED, "Failed at " + String.join("; ", failures));
  }

  private static List<Finding> skip(List<Finding> findings, String... subjects) {
    for (var subject : subjects) {
      findings.add(new Finding(subject, SKIPPED, "Not tried."));
    }
    return findings;
  }

  private boolean isLive() {
    return setup.mode().equals(Optional.of(StripeMode.LIVE));
  }

  private AuthorizeOutcome createWithoutCard(AuthorizationRequest request) {
    var amount = StripeCurrency.toStripe(request.amountMinor(), request.currency());
    if (amount.isEmpty()) {
      return StripeAuthorizations.notChargeable(request.currency());
    }
    return switch (keys.createWithoutCard(
        request.bookingId(), request.userId(), amount.getAsLong(), request.currency())) {
      case JsonResponse response when response.isSuccess() ->
          new Authorized(response.body().path("id").asText());
      case JsonResponse response -> response.toRejected();
      case Inconclusive failure -> new OutcomeUnknown(failure.message());
    };
  }

  private Finding cancel(String paymentId, String id) {
    if (!(await(provider.voidAuthorization(paymentId, id)) instanceof Settled)) {
      return new Finding(
          PAYMENT,
          FAILED,
          "%1$s was made, but its void failed. Run: usher payment cancel %1$s"
              .formatted(paymentId));
    }
    return new Finding(
        PAYMENT,
        OK,
        isLive()
            ? paymentId + " was created and cancelled. No card is tried in live mode."
            : paymentId + " was authorized with a test card and voided.");
  }

  private static Finding checkSearch(List<String> failures) {
    return !failures.isEmpty()
        ? new Finding(
            SEARCH,
            WARNING,
            "Bookings work without it, but one user's payments cannot be listed. The search "
                + failures.getFirst()
                + ".")
        : new Finding(SEARCH, OK, "The account can search its payments.");
  }

  private Finding checkWebhook(CompletableFuture<Boolean> event) {
    if (!setup.hasWebhookSecret()) {
      return new Finding(
          WEBHOOK,
          WARNING,
          "Buyers wait longer after 3-D Secure. Set usher.payment.webhook-secret-file.");
    }
    var valid =
        environment
            .orElseAfter(
                event.thenApply(arrived -> Optional.of(arrived)),
                setup.eventWait(),
                Optional.<Boolean>empty())
            .join();
    if (valid.isEmpty()) {
      return new Finding(
          WEBHOOK,
          FAILED,
          "No valid event arrived in %d s. The endpoint must be https://YOUR-SHOP/webhooks/stripe and get payment_intent.canceled. A node that logs webhook=refused has the wrong secret."
              .formatted(setup.eventWait().toSeconds()));
    }
    return valid.orElseThrow()
        ? new Finding(WEBHOOK, OK, "The payment's event arrived with a valid signature.")
        : new Finding(
            WEBHOOK,
            FAILED,
            "The event arrived with an invalid signature. Correct the file in"
                + " usher.payment.webhook-secret-file, or this node's clock.");
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
