package dev.usher.payment.sandbox;

import java.util.HashMap;
import java.util.Map;

/**
 * A response of the sandbox, independent of the HTTP server.
 *
 * @param headers besides the content type
 */
record Response(int status, String body, Format format, Map<String, String> headers) {
  enum Format {
    JSON,
    HTML,
    TEXT,
    CSS,
    SCRIPT
  }

  Response {
    headers = Map.copyOf(headers);
  }

  static Response of(StripeApiError error) {
    return json(error.status(), StripeJsonWriter.error(error, null).toString());
  }

  static Response json(int status, String body) {
    return new Response(status, body, Format.JSON, Map.of());
  }

  static Response text(int status, String text) {
    return new Response(status, text, Format.TEXT, Map.of());
  }

  static Response page(int status, String html) {
    return new Response(status, html, Format.HTML, Map.of());
  }

  static Response redirect(String location) {
    return page(303, "").withHeader("Location", location);
  }

  Response withHeader(String name, String value) {
    var all = new HashMap<>(headers);
    all.put(name, value);
    return new Response(status, body, format, all);
  }
}
