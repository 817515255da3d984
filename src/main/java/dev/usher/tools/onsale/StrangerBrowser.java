package dev.usher.tools.onsale;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.usher.tools.onsale.BrowserConnection.Received;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The browser of one visitor, with an address, a cookie and connections of its own. As the pages
 * do, it waits in line, and goes to the next node when one is silent or does not answer. For one
 * thread.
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
  private static final long FIRST_PAUSE_MS = 100;
  private static final long MAX_PAUSE_MS = 2_000;
  private static final long MIN_ATTEMPT_MS = 2_000;

  /** How long a person waits in front of a blank page. */
  private static final long PAGE_MS = 120_000;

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

  private final BrowserNetwork network;
  private final VisitedShop shop;
  private final String address;
  private final RushTally tally;
  private final int firstNode;
  private int node;

  /** A proxy keeps the page at one node until this changes. */
  private int route = 1;

  private long graceMs = MIN_GRACE_MS;
  private BrowserConnection calls;
  private BrowserConnection stream;
  private BrowserQuestions questions;
  private String cookie = "";
  private List<String> otherPages = List.of();

  /**
   * @param number gives it an address in the range for benchmarks (RFC 2544), which it names as a
   *     proxy would
   */
  StrangerBrowser(
      BrowserNetwork network, VisitedShop shop, int firstNode, int number, RushTally tally) {
    this.network = network;
    this.shop = shop;
    this.firstNode = firstNode % shop.servers().size();
    this.node = this.firstNode;
    this.address = "198.%d.%d.%d".formatted(18 + (number >> 16), (number >> 8) & 255, number & 255);
    this.tally = tally;
    aimAtNode();
  }

  private void aimAtNode() {
    var server = shop.servers().get(node);
    calls = new BrowserConnection(network, server, shop.usesTls());
    stream = shop.usesTls() ? calls : new BrowserConnection(network, server, false);
    beginRoute();
  }

  private void beginRoute() {
    int first = route;
    questions =
        new BrowserQuestions(
            network,
            shop,
            node,
            calls,
            places -> request("").addHeader("usher-page", Integer.toString(first + places)));
  }

  void returnToFirstNode() {
    if (node != firstNode) {
      node = firstNode;
      close();
      aimAtNode();
    }
  }

  void logIn(String token) {
    cookie = "usher_session=" + token;
  }

  JsonNode callCached(String method, Map<String, ?> message)
      throws ShownError, InterruptedException {
    try {
      var answer = json(read(() -> sendGet(cached(method, message), ATTEMPT_MS + graceMs)));
      graceMs = MIN_GRACE_MS;
      return answer;
    } catch (IOException | ShownError e) {
      if (e instanceof SocketTimeoutException) {
        graceMs = Math.min(MAX_GRACE_MS, 2 * graceMs + ATTEMPT_MS);
      }
      return call(method, message);
    }
  }

  /**
   * Over TLS it loads the page's files, as a first visit does. Without, the logo stands for them.
   *
   * @param withLogo it comes on a second connection, which is kept for the stream
   */
  int openPage(String path, boolean withLogo) throws ShownError, InterruptedException {
    return retry(
        timeoutMs -> {
          var files = network.filesOf(sendGet(path, PAGE_MS));
          if (!shop.usesTls()) {
            return download(withLogo ? files.logo() : List.of());
          }
          otherPages = files.ofOtherPages();
          return download(files.own());
        });
  }

  int loadOtherPages() throws ShownError, InterruptedException {
    return retry(timeoutMs -> download(otherPages));
  }

  private int download(List<String> files) throws IOException, ShownError {
    return requireOk(stream.download(files.stream().map(this::request).toList(), PAGE_MS));
  }

  /** Receives a response without unpacking it, which in a real sale costs the visitor's device. */
  int downloadCached(String method, Map<String, ?> message)
      throws ShownError, InterruptedException {
    var path = cached(method, message);
    return retry(
        timeoutMs ->
            requireOk(read(() -> calls.download(List.of(request(path)), timeoutMs + graceMs))));
  }

  /** A proxy finds a node for a cached read by itself. */
  private <T> T read(BrowserQuestions.Exchange<T> exchange) throws IOException, ShownError {
    return shop.servers().size() > 1 ? questions.during(exchange) : exchange.make();
  }

  private Received sendGet(String path, long timeoutMs) throws IOException, ShownError {
    var response = calls.send(request(path), new byte[0], timeoutMs);
    questions.noteLoad(response);
    requireOk(response.status());
    return response;
  }

  private static int requireOk(int status) throws ShownError {
    if (status > 200) {
      throw new ShownError("HTTP " + status, status >= 502, 0);
    }
    return status;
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
              post(method, "application/json")
                  .addHeader("connect-timeout-ms", Long.toString(timeoutMs));
          var response =
              questions.during(
                  () ->
                      calls.send(request, MAPPER.writeValueAsBytes(message), timeoutMs + graceMs));
          questions.heard(response);
          var setCookie = response.headers().get("set-cookie");
          if (setCookie != null) {
            cookie = setCookie.substring(0, setCookie.indexOf(';'));
          }
          return json(response);
        });
  }

  private static JsonNode json(Received response) throws IOException, ShownError {
    var json = MAPPER.readTree(response.unpacked());
    if (response.status() != 200) {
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
          var response =
              stream.openStream(
                  post(method, "application/connect+json"),
                  frame.put(json).array(),
                  SILENCE_MS,
                  questions::heard);
          questions.heard(response);
          if (response.status() != 200) {
            return json(response);
          }
          var body = response.body();
          var first =
              MAPPER.readTree(body.getBytes(BrowserConnection.FRAME_HEADER_BYTES, body.length()));
          if (body.getByte(0) == END_OF_STREAM) {
            closeStream();
            throw ShownError.of(first.path("error"));
          }
          questions.streamOpened();
          return first;
        });
  }

  void closeStream() {
    questions.streamClosed();
    stream.closeStream();
  }

  private static String path(String method) {
    int dot = method.indexOf('.');
    return "/usher." + method.substring(0, dot) + ".v1" + method.substring(dot);
  }

  private RequestOptions request(String path) {
    return new RequestOptions()
        .setURI(path)
        .addHeader("x-forwarded-for", address)
        .addHeader("accept-encoding", "gzip");
  }

  private RequestOptions post(String method, String type) {
    var request =
        request(path(method))
            .setMethod(HttpMethod.POST)
            .addHeader("content-type", type)
            .addHeader("usher-page", Integer.toString(route));
    return cookie.isEmpty() ? request : request.addHeader("cookie", cookie);
  }

  private <T> T retry(Attempt<T> attempt) throws ShownError, InterruptedException {
    long moreMs = 0;
    long startNanos = System.nanoTime();
    long pauseMs = FIRST_PAUSE_MS;
    while (true) {
      long attemptNanos = System.nanoTime();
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
          questions.setBusy(true);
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
        Thread.sleep(
            Duration.ofMillis(MIN_ATTEMPT_MS).minusNanos(System.nanoTime() - attemptNanos));
        startNanos = System.nanoTime();
        pauseMs = FIRST_PAUSE_MS;
        continue;
      }
      if (!error.isUnavailable) {
        throw error;
      }
      route += questions.placesToGo();
      node = (node + questions.placesToGo()) % shop.servers().size();
      boolean isBusy = questions.isBusy();
      if (shop.servers().size() > 1) {
        close();
        aimAtNode();
      } else {
        questions.streamClosed();
        beginRoute();
      }
      questions.setBusy(isBusy);
      if (Duration.ofNanos(System.nanoTime() - startNanos).toMillis() > GIVE_UP_MS + moreMs) {
        throw error;
      }
      Thread.sleep(ThreadLocalRandom.current().nextLong(pauseMs / 2, pauseMs));
      pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
    }
  }

  @Override
  public void close() {
    questions.streamClosed();
    calls.close();
    stream.close();
  }
}
