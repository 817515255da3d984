package dev.usher.grpc.web;

import java.net.URI;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** The headers that tell a browser what a page may load, call and frame. */
final class PagePolicy {
  // From Stripe's integration security guide, for Stripe.js and for Link in its card form.
  private static final String STRIPE_SCRIPTS = " https://js.stripe.com https://*.js.stripe.com";
  private static final String LINK = " https://link.com https://*.link.com";

  private final WebSettings settings;

  PagePolicy(WebSettings settings) {
    this.settings = settings;
  }

  /**
   * @param mayBeFramed only for a page on which nothing can be bought or changed
   */
  List<HttpHeader> headers(List<String> nodes, boolean mayBeFramed) {
    var opener =
        switch (settings.cardForm()) {
          case WebSettings.CardForm.Sandbox sandbox -> "same-origin";
          // Wallets and Link open windows that report back to the page.
          case WebSettings.CardForm.Stripe stripe -> "same-origin-allow-popups";
        };
    return List.of(
        RawHeader.create("Content-Security-Policy", contentSecurityPolicy(nodes, mayBeFramed)),
        RawHeader.create("Cross-Origin-Opener-Policy", opener),
        RawHeader.create("Referrer-Policy", "strict-origin"),
        RawHeader.create("X-Content-Type-Options", "nosniff"));
  }

  /** Frames show the card form, then the bank's page, which leads to the return page. */
  private String contentSecurityPolicy(List<String> nodes, boolean mayBeFramed) {
    var own = "'self' " + String.join(" ", nodes);
    var frames = own + settings.returnUrl().map(url -> " " + origin(url)).orElse("");
    return "default-src 'none'; style-src 'self'; font-src 'self'; manifest-src 'self';"
        + " base-uri 'none'; form-action 'self';"
        + (mayBeFramed ? "" : " frame-ancestors 'none';")
        + switch (settings.cardForm()) {
          case WebSettings.CardForm.Sandbox sandbox ->
              " img-src 'self' data: blob:;"
                  + (" connect-src " + own + ";")
                  + " script-src 'self';"
                  + (" frame-src " + frames + " " + origin(sandbox.url()));
          case WebSettings.CardForm.Stripe stripe ->
              " img-src 'self' data: blob: https://*.link.com;"
                  + (" connect-src " + own + " https://api.stripe.com" + LINK + ";")
                  + (" script-src 'self'" + STRIPE_SCRIPTS + ";")
                  + (" frame-src " + frames + STRIPE_SCRIPTS + " https://hooks.stripe.com" + LINK);
        };
  }

  private static String origin(URI url) {
    return url.getScheme() + "://" + url.getRawAuthority();
  }
}
