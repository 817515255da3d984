package dev.usher.grpc.port;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;

/**
 * Translates the head of a request into Pekko's model. Pekko's parsers cost more than the rest of a
 * request, so their results are kept, and headers stay text. Thread-safe.
 */
final class RequestHeads {

  static final int MAX_HEADERS = 128;
  private static final int MAX_KEPT_CHARACTERS = 128 << 10;
  private static final Pattern STRAY_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");

  private final LoadingCache<String, Uri> uris = remember(RequestHeads::parseUri);
  private final LoadingCache<String, ContentType> types = remember(RequestHeads::parseType);

  private static <T> LoadingCache<String, T> remember(Function<String, T> parser) {
    return Caffeine.newBuilder()
        .maximumWeight(MAX_KEPT_CHARACTERS)
        .<String, T>weigher((text, parsed) -> text.length())
        .executor(Runnable::run)
        .build(parser::apply);
  }

  /**
   * @throws IllegalArgumentException with a sentence for the caller
   */
  HttpRequest read(HttpServerRequest request) {
    var headers = new ArrayList<HttpHeader>();
    request.headers().forEach((name, value) -> headers.add(RawHeader.create(name, value)));
    if (headers.size() > MAX_HEADERS) {
      throw new IllegalArgumentException("A request can have " + MAX_HEADERS + " headers.");
    }
    var method =
        HttpMethods.lookup(request.method().name())
            .orElseThrow(() -> new IllegalArgumentException("Use GET or POST."));
    return HttpRequest.create().withMethod(method).withUri(uri(request)).withHeaders(headers);
  }

  private Uri uri(HttpServerRequest request) {
    var authority = request.authority();
    var path = request.path();
    if (authority == null || authority.host().isEmpty() || path == null || !path.startsWith("/")) {
      throw new IllegalArgumentException("A request needs a host and a path.");
    }
    var query = request.query();
    try {
      return uris.get(
          (request.isSSL() ? "https://" : "http://")
              + authority.host()
              + (authority.port() > 0 ? ":" + authority.port() : "")
              + path
              + (query == null ? "" : "?" + query));
    } catch (IllegalUriException e) {
      throw new IllegalArgumentException("The address is malformed.", e);
    }
  }

  /** People write links such as {@code /?campaign=50%off}, so a query never hides a page. */
  private static Uri parseUri(String text) {
    int query = text.indexOf('?');
    if (query < 0) {
      return Uri.create(text);
    }
    var page = text.substring(0, query);
    try {
      return Uri.create(page + STRAY_PERCENT.matcher(text.substring(query)).replaceAll("%25"));
    } catch (IllegalUriException e) {
      return Uri.create(page);
    }
  }

  ContentType contentType(HttpServerRequest request) {
    var text = request.getHeader("content-type");
    return text == null ? ContentTypes.NO_CONTENT_TYPE : types.get(text);
  }

  private static ContentType parseType(String text) {
    try {
      return ContentTypes.parse(text);
    } catch (IllegalArgumentException e) {
      return ContentTypes.APPLICATION_OCTET_STREAM;
    }
  }
}
