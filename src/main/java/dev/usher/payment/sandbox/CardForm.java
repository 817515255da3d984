package dev.usher.payment.sandbox;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The form in which buyers enter their card: a page for an {@code iframe}, like Stripe's Elements.
 * This way card numbers never reach a node or its pages. {@code GET /card-form?origin=…&lang=…}
 * needs the origin of the page around it, the only one that may embed the form and gets its
 * messages. Their contract is in docs/reference/sandbox.md.
 */
final class CardForm {
  static final String PATH = "/card-form";

  private static final Pattern ORIGIN =
      Pattern.compile("https?://[a-z0-9]([a-z0-9.-]{0,250}[a-z0-9])?(:[0-9]{1,5})?");

  private static final Pattern LOOPBACK =
      Pattern.compile("https?://(127\\.0\\.0\\.1|localhost)(:[0-9]{1,5})?");

  private static final String PAGE = StaticFiles.read("card-form.html");

  private final List<String> allowedOrigins;
  private final String publishableKey;

  /**
   * @param allowedOrigins in addition to those of this machine
   * @param publishableKey with which the form saves cards
   */
  CardForm(List<String> allowedOrigins, String publishableKey) {
    this.allowedOrigins = List.copyOf(allowedOrigins);
    this.publishableKey = publishableKey;
  }

  static boolean isOrigin(String text) {
    return ORIGIN.matcher(text).matches();
  }

  Response handle(Request request) {
    var params = FormParams.parse(request.form());
    var origin = params.find("origin").orElse("");
    if (!isOrigin(origin)) {
      return Response.text(
          400,
          "The parameter origin must be that of the page around this form: https://HOST[:PORT].");
    }
    if (!LOOPBACK.matcher(origin).matches() && !allowedOrigins.contains(origin)) {
      return Response.text(
          403, origin + " may not embed this form. Add it to usher.sandbox.allowed-origins.");
    }
    var lang = params.find("lang").orElse("en").startsWith("de") ? "de" : "en";
    // Nothing here needs escaping: see ORIGIN.
    return Response.page(
            200,
            PAGE.replace("{{lang}}", lang)
                .replace("{{origin}}", origin)
                .replace("{{key}}", publishableKey))
        .withHeader(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
                + " base-uri 'none'; form-action 'none'; frame-ancestors "
                + origin);
  }
}
