package dev.usher.tools.onsale;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.usher.tools.onsale.BrowserConnection.Received;
import java.io.IOException;

/** An error that the page would show, unless it repeats the request. */
final class ShownError extends Exception {
  private static final long serialVersionUID = 1;
  private static final String NO_ANSWER = "no node answers";

  private final boolean isUnavailable;
  private final boolean mustWait;
  private final int place;
  private final long retryMs;

  ShownError(String reason) {
    this(reason, false, false, 0, 0);
  }

  private ShownError(
      String reason, boolean isUnavailable, boolean mustWait, int place, long retryMs) {
    super(reason, null, false, false);
    this.isUnavailable = isUnavailable;
    this.mustWait = mustWait;
    this.place = place;
    this.retryMs = retryMs;
  }

  static ShownError noAnswer() {
    return new ShownError(NO_ANSWER, true, false, 0, 0);
  }

  /** The error of a response that is no success. Its body may be a page of the proxy. */
  static ShownError of(Received response) {
    JsonNode error;
    try {
      error = StrangerBrowser.MAPPER.readTree(response.unpacked());
    } catch (IOException noJson) {
      error = MissingNode.getInstance();
    }
    var named = response.headers().get("retry-after");
    long namedMs = named == null ? 0 : 1_000 * Long.parseLong(named);
    var info = error.at("/details/0/debug");
    return new ShownError(
        info.path("reason").asText(error.path("code").asText(NO_ANSWER)),
        error.path("code").asText("unavailable").equals("unavailable"),
        namedMs > 0 && "rush".equals(response.headers().get("usher-load")),
        info.at("/metadata/place").asInt(),
        namedMs);
  }

  ShownError retryAfter(long pauseMs) {
    return new ShownError(reason(), isUnavailable, mustWait, place, pauseMs);
  }

  String reason() {
    return String.valueOf(getMessage());
  }

  boolean isTemporary() {
    return isUnavailable || mustWait;
  }

  /** The house has no room for the request, and has named a pause. */
  boolean mustWait() {
    return mustWait;
  }

  /** The place in a node's line; 0 for none. */
  int place() {
    return place;
  }

  /** The least pause before the next request. */
  long retryMs() {
    return retryMs;
  }
}
