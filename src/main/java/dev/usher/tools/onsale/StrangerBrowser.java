package dev.usher.tools.onsale;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.usher.cli.client.NodeAddress;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.io.support.ClassicRequestBuilder;

/**
 * The browser of one visitor, with an address, a cookie and connections of its own. As the pages
 * do, it waits in line, and goes to the next node when one does not answer. For one thread.
 */
final class StrangerBrowser implements AutoCloseable {
  static final ObjectMapper MAPPER = new ObjectMapper();

  // These are the times of rpc.js and line.js.
  private static final long ATTEMPT_MS = 8_000;
  private static final long MIN_GRACE_MS = 500;
  private static final long MAX_GRACE_MS = 60_000;
  private static final long SILENCE_MS = 45_000;
  private static final long MS_PER_PLACE = 20;
  private static final long MAX_MORE_MS = 40_000;
  private static final long GIVE_UP_MS = 30_000;
  private static final long PAUSE_MS = 200;

  /** How long a person waits in front of a blank page. */
  private static final long PAGE_MS = 120_000;

  private static final Pattern LOGO = Pattern.compile("rel=\"icon\" href=\"([^\"]+)");
  private static final ContentType STREAM = ContentType.create("application/connect+json");
  private static final int END_OF_STREAM = 2;

  /** An error that the page would show. */
  static final class ShownError extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean isUnavailable;
    private final int place;

    ShownError(String reason) {
      this(reason, false, 0);
    }

    private ShownError(String reason, boolean isUnavailable, int place) {
      super(reason, null, false, false);
      this.isUnavailable = isUnavailable;
      this.place = place;
    }

    static ShownError of(JsonNode error) {
      var info = error.at("/details/0/debug");
      return new ShownError(
          info.path("reason").asText(error.path("code").asText()),
          error.path("code").asText().equals("unavailable"),
          info.at("/metadata/place").asInt());
    }

    String reason() {
      return String.valueOf(getMessage());
    }
  }

  @FunctionalInterface
  private interface Attempt<T> {
    T make(long timeoutMs) throws IOException, ShownError;
  }

  private final List<NodeAddress> nodes;
  private final String address;
  private final RushTally tally;
  private int node;
  private long graceMs = MIN_GRACE_MS;
  private BrowserConnection calls;
  private BrowserConnection stream;
  private String cookie = "";

  /**
   * @param number gives it an address in the range for benchmarks (RFC 2544), which it names as a
   *     proxy would
   */
  StrangerBrowser(List<NodeAddress> nodes, int firstNode, int number, RushTally tally) {
    this.nodes = nodes;
    this.node = firstNode % nodes.size();
    this.address = "198.%d.%d.%d".formatted(18 + (number >> 16), (number >> 8) & 255, number & 255);
    this.tally = tally;
    this.calls = new BrowserConnection(nodes.get(node));
    this.stream = new BrowserConnection(nodes.get(node));
  }

  void logIn(String token) {
    cookie = "usher_session=" + token;
  }

  JsonNode callCached(String method, Map<String, ?> message)
      throws ShownError, InterruptedException {
    return retry(timeoutMs -> json(sendGet(calls, cached(method, message), timeoutMs + graceMs)));
  }

  /**
   * @param withFiles a browser opens more connections for a page's files, and keeps them for later
   *     calls. Here the logo stands for all files.
   */
  String openPage(String path, boolean withFiles) throws ShownError, InterruptedException {
    return retry(
        timeoutMs -> {
          var html = new String(BrowserConnection.body(sendGet(calls, path, PAGE_MS)), UTF_8);
          var logo = LOGO.matcher(html);
          if (withFiles && logo.find()) {
            EntityUtils.consume(sendGet(stream, logo.group(1), PAGE_MS).getEntity());
          }
          return html;
        });
  }

  /** Receives a response without unpacking it, which in a real sale costs the visitor's device. */
  byte[] downloadCached(String method, Map<String, ?> message)
      throws ShownError, InterruptedException {
    var path = cached(method, message);
    return retry(
        timeoutMs ->
            EntityUtils.toByteArray(sendGet(calls, path, timeoutMs + graceMs).getEntity()));
  }

  private ClassicHttpResponse sendGet(BrowserConnection connection, String path, long timeoutMs)
      throws IOException, ShownError {
    var response = connection.send(withHeaders(ClassicRequestBuilder.get(path)), timeoutMs);
    if (response.getCode() != 200) {
      EntityUtils.consume(response.getEntity());
      throw new ShownError("HTTP " + response.getCode(), response.getCode() == 503, 0);
    }
    return response;
  }

  /** The address of a call whose response may be cached. */
  private static String cached(String method, Map<String, ?> message) {
    var json = MAPPER.valueToTree(message).toString();
    return path(method) + "?encoding=json&message=" + URLEncoder.encode(json, UTF_8);
  }

  /**
   * @param method such as {@code booking.BookingService/CreateHold}
   */
  JsonNode call(String method, Map<String, ?> message) throws ShownError, InterruptedException {
    return retry(
        timeoutMs -> {
          var request =
              withHeaders(ClassicRequestBuilder.post(path(method)))
                  .addHeader("connect-timeout-ms", Long.toString(timeoutMs))
                  .setEntity(MAPPER.writeValueAsBytes(message), ContentType.APPLICATION_JSON);
          var response = calls.send(request, timeoutMs + graceMs);
          var setCookie = response.getFirstHeader("Set-Cookie");
          if (setCookie != null) {
            cookie = setCookie.getValue().substring(0, setCookie.getValue().indexOf(';'));
          }
          return json(response);
        });
  }

  private static JsonNode json(ClassicHttpResponse response) throws IOException, ShownError {
    var json = MAPPER.readTree(BrowserConnection.body(response));
    if (response.getCode() != 200) {
      throw ShownError.of(json);
    }
    return json;
  }

  /** Returns a stream's first message. The node goes on sending until {@link #closeStream}. */
  JsonNode watch(String method, Map<String, ?> message) throws ShownError, InterruptedException {
    return retry(
        timeoutMs -> {
          var json = MAPPER.writeValueAsBytes(message);
          var frame = ByteBuffer.allocate(5 + json.length).put((byte) 0).putInt(json.length);
          var request =
              withHeaders(ClassicRequestBuilder.post(path(method)))
                  .setEntity(frame.put(json).array(), STREAM);
          var response = stream.send(request, SILENCE_MS);
          if (response.getCode() != 200) {
            return json(response);
          }
          var frames = new DataInputStream(response.getEntity().getContent());
          int flags = frames.readByte();
          var first = MAPPER.readTree(frames.readNBytes(frames.readInt()));
          if (flags == END_OF_STREAM) {
            closeStream();
            throw ShownError.of(first.path("error"));
          }
          return first;
        });
  }

  void closeStream() {
    stream.close();
    stream = new BrowserConnection(nodes.get(node));
  }

  private static String path(String method) {
    int dot = method.indexOf('.');
    return "/usher." + method.substring(0, dot) + ".v1" + method.substring(dot);
  }

  private ClassicRequestBuilder withHeaders(ClassicRequestBuilder request) {
    request
        .addHeader("X-Forwarded-For", address)
        .addHeader("Accept-Encoding", "gzip")
        .addHeader("usher-page", "1");
    return cookie.isEmpty() ? request : request.addHeader("Cookie", cookie);
  }

  private <T> T retry(Attempt<T> attempt) throws ShownError, InterruptedException {
    long moreMs = 0;
    long startNanos = System.nanoTime();
    while (true) {
      ShownError error;
      try {
        var answer = attempt.make(ATTEMPT_MS + moreMs);
        graceMs = MIN_GRACE_MS;
        return answer;
      } catch (IOException e) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        if (e instanceof SocketTimeoutException) {
          tally.hungUp();
          graceMs = Math.min(MAX_GRACE_MS, 2 * graceMs + ATTEMPT_MS);
        }
        error = new ShownError("no node answers", true, 0);
      } catch (ShownError e) {
        graceMs = MIN_GRACE_MS;
        error = e;
      }
      if (error.place > 0) {
        tally.placeShown();
        moreMs = Math.min(MAX_MORE_MS, error.place * MS_PER_PLACE);
        startNanos = System.nanoTime();
        continue;
      }
      if (!error.isUnavailable) {
        throw error;
      }
      node = (node + 1) % nodes.size();
      calls.close();
      calls = new BrowserConnection(nodes.get(node));
      closeStream();
      if (Duration.ofNanos(System.nanoTime() - startNanos).toMillis() > GIVE_UP_MS + moreMs) {
        throw error;
      }
      Thread.sleep(PAUSE_MS);
    }
  }

  @Override
  public void close() {
    calls.close();
    stream.close();
  }
}
