package dev.usher.payment.sandbox;

import dev.usher.payment.sandbox.LedgerObject.PaymentIntent;
import dev.usher.payment.sandbox.LedgerObject.PaymentIntentStatus;
import dev.usher.payment.stripe.StripeCurrency;
import java.math.BigDecimal;
import java.net.URI;
import java.util.Locale;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the card issuer's 3-D Secure page, and for those of the other ways to pay: two
 * buttons approve or fail the authentication. Needs no login, as the payment's id is not guessable.
 * Then redirects the buyer to the payment's {@code return_url} with {@code payment_intent} and
 * {@code redirect_status}, as Stripe does.
 */
final class ThreeDSecurePage {
  static final String PATH = "/3d-secure/";

  private static final String BUTTONS =
      """
      <form method="post">
        <button name="answer" value="approve">Approve</button>
        <button name="answer" value="fail">Fail</button>
      </form>
      """;

  private final SandboxLedger ledger;
  private final BiConsumer<String, Boolean> authenticate;

  /**
   * @param authenticate takes the payment's id and whether the buyer approved
   */
  ThreeDSecurePage(SandboxLedger ledger, BiConsumer<String, Boolean> authenticate) {
    this.ledger = ledger;
    this.authenticate = authenticate;
  }

  Response handle(Request request) {
    var id = request.path().substring(PATH.length());
    if (request.isPost() && ledger.read(state -> state.intent(id)).isPresent()) {
      authenticate.accept(id, isApproved(request));
    }
    return ledger
        .read(state -> state.intent(id))
        .map(intent -> request.isPost() ? redirect(intent) : show(intent))
        .orElseGet(() -> Response.page(404, html(null, "There is no such payment.", "")));
  }

  private static boolean isApproved(Request request) {
    var answer = FormParams.parse(request.form()).find("answer").orElse("");
    boolean approved = answer.equals("approve");
    if (!approved && !answer.equals("fail")) {
      throw StripeApiError.parameter("answer", "Must be approve or fail.").toException();
    }
    return approved;
  }

  private static Response show(PaymentIntent intent) {
    return intent.status() == PaymentIntentStatus.REQUIRES_ACTION
        ? Response.page(200, html(intent.type(), "Pay " + amount(intent) + "?", BUTTONS))
        : Response.page(
            409,
            html(intent.type(), "This payment needs no authentication. " + statusText(intent), ""));
  }

  private static Response redirect(PaymentIntent intent) {
    var back = intent.returnUrl();
    if (back == null || !isWeb(back)) {
      return Response.page(200, html(intent.type(), statusText(intent), ""));
    }
    boolean failed = intent.status() == PaymentIntentStatus.REQUIRES_PAYMENT_METHOD;
    return Response.redirect(
        back
            + (back.contains("?") ? "&" : "?")
            + "payment_intent="
            + intent.id()
            + "&redirect_status="
            + (failed ? "failed" : "succeeded"));
  }

  private static boolean isWeb(String url) {
    try {
      var scheme = URI.create(url).getScheme();
      return scheme != null && scheme.matches("https?");
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static String statusText(PaymentIntent intent) {
    return switch (intent.status()) {
      case REQUIRES_CAPTURE, SUCCEEDED -> "The payment is authorized. You can close this page.";
      case REQUIRES_PAYMENT_METHOD -> "The payment was declined. You can close this page.";
      case CANCELED -> "The payment was canceled. You can close this page.";
      case REQUIRES_ACTION, REQUIRES_CONFIRMATION, PROCESSING -> "The payment is not finished.";
    };
  }

  private static String amount(PaymentIntent intent) {
    var code = intent.currency().toUpperCase(Locale.ROOT);
    int decimals = StripeCurrency.of(code).map(StripeCurrency::decimals).orElse(0);
    return BigDecimal.valueOf(intent.amountMinor(), decimals).toPlainString() + " " + code;
  }

  /** Returns the page. It needs no escaping, since no argument contains text from a request. */
  private static String html(@Nullable String type, String text, String more) {
    var title = StripeRules.redirect(type).map(StripeRules.Redirect::name).orElse("3-D Secure");
    return """
    <!doctype html>
    <html lang="en" class="bank">
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width">
    <title>%s, payment sandbox</title>
    <link rel="stylesheet" href="/assets/sandbox.css">
    <main>
    <h1>%s</h1>
    <p>%s</p>
    %s<p class="hint">Test mode: your bank's page would be here.</p>
    </main>
    </html>
    """
        .formatted(title, title, text, more);
  }
}
