package dev.usher.app.payment;

import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.grpc.CallContext;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The addresses to which a request may have its buyer sent back. Any other would let a stranger
 * lead buyers from their bank, or from the shop, to a page of the stranger's.
 *
 * @param allowedOrigins the origins that the operator has allowed, and that of the proxy
 * @param defaultShopUrl the shop's address while the house's settings name none
 */
public record ReturnAddresses(Set<String> allowedOrigins, String defaultShopUrl) {
  private static final String FIELD = "return_uri";

  /** Checks the field {@code return_uri}, which may be empty, and returns it in ASCII. */
  public String parse(String typed, CallContext call) {
    if (typed.isEmpty()) {
      return "";
    }
    var uri = webAddress(typed).filter(found -> found.getRawFragment() == null).orElse(null);
    if (uri == null) {
      call.fields().add(FIELD, "must be an http or https address without a user or a fragment");
      return "";
    }
    var ascii = uri.toASCIIString();
    call.fields().limited(FIELD, ascii, AccountDirectoryLimits.MAX_RETURN_URI_LENGTH);
    var origin = originOf(uri);
    if (Stream.concat(allowedOrigins.stream(), Stream.of(defaultShopUrl, shopUrl(call)))
        .flatMap(allowed -> webAddress(allowed).stream())
        .noneMatch(allowed -> originOf(allowed).equals(origin))) {
      call.fields()
          .add(FIELD, "must lie within the shop's origin, or one of usher.web.allowed-origins");
    }
    return ascii;
  }

  /** Returns the shop's address, without a slash at the end. */
  public String shopUrl(CallContext call) {
    var chosen = call.readDirectory(view -> view.house().current().getShopUri());
    return chosen.isEmpty() ? defaultShopUrl : chosen;
  }

  private static Optional<URI> webAddress(String text) {
    try {
      return Optional.of(new URI(text))
          .filter(uri -> uri.getHost() != null && uri.getRawUserInfo() == null)
          .filter(uri -> isSecure(uri) || "http".equalsIgnoreCase(uri.getScheme()));
    } catch (URISyntaxException malformed) {
      return Optional.empty();
    }
  }

  private static boolean isSecure(URI uri) {
    return "https".equalsIgnoreCase(uri.getScheme());
  }

  private static String originOf(URI uri) {
    int usualPort = isSecure(uri) ? 443 : 80;
    int port = uri.getPort() < 0 ? usualPort : uri.getPort();
    return (uri.getScheme() + "://" + uri.getHost() + ":" + port).toLowerCase(Locale.ROOT);
  }
}
