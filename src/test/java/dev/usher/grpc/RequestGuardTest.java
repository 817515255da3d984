package dev.usher.grpc;

import static dev.usher.app.testing.EdgeFixture.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.UnknownFieldSet;
import com.sun.management.ThreadMXBean;
import com.typesafe.config.ConfigFactory;
import dev.usher.api.booking.v1.BookingService;
import dev.usher.api.imports.v1.ImportService;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.GrpcTestClient;
import dev.usher.app.testing.TestAccounts;
import dev.usher.auth.Role;
import dev.usher.grpc.limit.LimitSettings;
import dev.usher.grpc.policy.ApiDescriptors;
import dev.usher.grpc.policy.MethodPolicy;
import dev.usher.grpc.port.ClientPort;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every method in every encoding, and the other routes, called as through a proxy. */
@Tag("slow")
@Isolated("measures what the process allocates")
class RequestGuardTest {
  private enum WireEncoding {
    JSON("json"),
    PROTO("proto"),
    JSON_STREAM("connect+json"),
    PROTO_STREAM("connect+proto"),
    GRPC("grpc"),
    GRPC_WEB("grpc-web+proto"),
    GRPC_WEB_TEXT("grpc-web-text+proto");

    final String type;

    WireEncoding(String subtype) {
      this.type = "application/" + subtype;
    }

    boolean fits(MethodPolicy policy) {
      return policy.method().isServerStreaming() ? this != PROTO : !type.contains("connect");
    }

    Buffer body(String message) {
      var bytes = Buffer.buffer(message.getBytes(ISO_8859_1));
      if (this == JSON || this == PROTO) {
        return bytes;
      }
      var frame = Buffer.buffer(new byte[1]).appendInt(bytes.length()).appendBuffer(bytes);
      return this == GRPC_WEB_TEXT
          ? Buffer.buffer(Base64.getEncoder().encode(frame.getBytes()))
          : frame;
    }
  }

  private static final String LIST = BookingService.name + "/ListSeats";
  private static final String HAMLET =
      "{\"parent\":\"events/hamlet\",\"mapOnly\":true,\"allowStale\":true}";
  private static final String ADDRESS = "x-forwarded-for";
  private static final int BEYOND_DEFAULT_BYTES = 90_000;

  @AutoClose private static final EdgeFixture edge = EdgeFixture.withEvent("hamlet");
  @AutoClose private static final Vertx vertx = Vertx.vertx();
  private static final String STAFF =
      edge.accounts.add("staff", EnumSet.range(Role.CUSTOMER, Role.AUDITOR).toArray(Role[]::new));

  private final List<HttpClient> clients = new ArrayList<>();
  private HttpClient client = client(HttpVersion.HTTP_2);
  private EdgeServer server = edge.server;

  @AfterEach
  void hangUp() {
    clients.forEach(each -> done(each.close()));
  }

  @Test
  void everyRequestCountsFromItsHeadUntilItsCallerHangsUp() {
    limit("calls-per-address = 1, streams-per-address = 1");
    var others =
        Stream.of(
            "",
            "assets/a.js",
            "webhooks/stripe",
            "no.Such/Method",
            ApiDescriptors.REFLECTION_V1ALPHA + "/ServerReflectionInfo");
    var paths = Stream.concat(others, MethodPolicy.all().stream().map(MethodPolicy::name)).toList();
    for (var path : paths) {
      for (var encoding : WireEncoding.values()) {
        var unfinished = post(path, encoding);
        done(unfinished.writeHead());
        var next = post(path, encoding);

        assertThat(answerToPart(next, 1)).as("%s %s", path, encoding).contains("concurrent calls");

        done(unfinished.reset());
        edge.awaitValue(
            () -> answer(post(path, WireEncoding.JSON), Buffer.buffer("{")),
            text -> !text.contains("concurrent calls"));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void aRefusedRequestIsEndedWhileFilesAndOtherAddressesAreServed(HttpVersion version) {
    limit("calls-per-address = 1");
    client = client(version);
    var ended = new CompletableFuture<Throwable>();
    for (int i = 0; i < 2; i++) {
      var request = post(LIST, WireEncoding.JSON).exceptionHandler(ended::complete);
      request.connection().closeHandler(closed -> ended.complete(new Exception("closed")));
      done(request.write("{"));
    }

    await(ended);

    assertThat(listSeats(post(LIST, WireEncoding.JSON))).contains("RATE_LIMITED");
    assertThat(listSeats(post(LIST, WireEncoding.JSON).putHeader(ADDRESS, "192.0.2.2")))
        .startsWith("200");
    assertThat(answer(request(HttpMethod.GET, "?campaign=50%off"), Buffer.buffer()))
        .startsWith("200");
  }

  @Test
  void headersCountAsMemoryOnEveryPath() {
    limit("request-bytes = 200 KiB");
    var filler = "x".repeat(30_000);
    var unfinished =
        request(HttpMethod.GET, "page/config.json").setChunked(true).putHeader("filler", filler);
    done(unfinished.writeHead());

    assertThat(listSeats(post(LIST, WireEncoding.JSON).putHeader("filler", filler)))
        .contains("OVERLOADED");
    done(unfinished.end());
    assertThat(listSeats(post(LIST, WireEncoding.JSON).putHeader("filler", filler)))
        .startsWith("200");
  }

  @Test
  void aCompleteBodyCountsAsMemoryWhileItsCallRuns() {
    var proposed = new CompletableFuture<Duration>();
    server = edge.bindWithSilentSeats(proposed::complete);
    var venue =
        "{\"venueId\":\"yard\",\"venue\":{\"displayName\":\"Yard\"},\"planOptions\":{\"standing\":[{\"displayName\":\"Yard\",\"capacity\":9}]}}";
    var waiting = asStaff(post("usher.catalog.v1.CatalogService/CreateVenue", WireEncoding.JSON));
    var early =
        waiting
            .response()
            .compose(RequestGuardTest::text)
            .toCompletionStage()
            .toCompletableFuture();
    done(waiting.end(venue + " ".repeat(5_600_000)));
    assertThat(await(CompletableFuture.anyOf(proposed, early))).isInstanceOf(Duration.class);

    // Together they are just above the 16 MiB of an address.
    var next = asStaff(post(ImportService.name + "/ReadSoldTickets", WireEncoding.JSON));
    assertThat(answerToPart(next, 11_180_000)).contains("OVERLOADED");
  }

  @Test
  void noLargeBodyIsAwaitedFromACallerWhoMayNotSendIt() {
    limit("");
    for (var policy : MethodPolicy.all()) {
      for (var encoding : WireEncoding.values()) {
        assertThat(answerToPart(post(policy.name(), encoding), BEYOND_DEFAULT_BYTES))
            .as("%s %s", policy.name(), encoding)
            .contains(isLarge(policy) ? "SESSION_REQUIRED" : "MESSAGE_TOO_LARGE");
        if (isLarge(policy)) {
          var declared =
              post(policy.name(), encoding)
                  .setChunked(false)
                  .putHeader("content-length", "200000")
                  .putHeader("authorization", "Bearer " + TestAccounts.ALICE);
          assertThat(answerToPart(declared, BEYOND_DEFAULT_BYTES)).contains("ROLE_REQUIRED");
        }
      }
    }
    assertThat(answerToPart(post("webhooks/stripe", WireEncoding.JSON), 400_000))
        .contains("too large");
  }

  @Test
  void theCookieOfAPageAllowsALargeBody() {
    var request =
        post(ImportService.name + "/ImportTickets", WireEncoding.JSON)
            .putHeader("cookie", "usher_session=" + STAFF)
            .putHeader("usher-page", "1");

    assertThat(answer(request, Buffer.buffer(" ".repeat(200_000) + "{\"last\":1}")))
        .contains("Cannot find field: last");
  }

  @Test
  void noBodyOfEmptyMessagesIsBuilt() {
    limit("");
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    listSeats(asStaff(post(LIST, WireEncoding.JSON)));
    for (var policy : MethodPolicy.all()) {
      for (var encoding : Stream.of(WireEncoding.values()).filter(e -> e.fits(policy)).toList()) {
        var body = encoding.body(emptyMessages(policy, encoding));
        long before = threads.getTotalThreadAllocatedBytes();

        var answer = answer(asStaff(post(policy.name(), encoding)), body);

        assertThat(answer).as("%s %s", policy.name(), encoding).contains("values are allowed");
        assertThat(threads.getTotalThreadAllocatedBytes() - before)
            .as("bytes allocated by caller and node, with garbage: %s %s", policy.name(), encoding)
            .isLessThan((16 << 20) + 20L * body.length());
      }
    }
  }

  @Test
  void watchersLeaveAQuarterOfTheConnectionsToCalls() {
    var shipped = edge.port;
    edge.port =
        new ClientPort.PortOptions(shipped.address(), Optional.empty(), 8, shipped.patience());
    limit("calls-per-address = 1");
    edge.port = shipped;
    client = client(HttpVersion.HTTP_1_1);
    var watches = new ArrayList<HttpClientRequest>();
    for (int i = 0; i < 6; i++) {
      assertThat(watch(watches)).contains("seatingPlan");
    }

    assertThat(watch(watches)).contains("resource_exhausted");
    assertThat(listSeats(post(LIST, WireEncoding.JSON))).startsWith("200");

    done(watches.getFirst().connection().close());
    client = client(HttpVersion.HTTP_2);
    edge.awaitValue(() -> watch(watches), first -> first.contains("seatingPlan"));
    assertThat(watch(watches)).as("on the same connection").contains("seatingPlan");
  }

  /** Returns the first message. */
  private String watch(List<HttpClientRequest> watches) {
    var request = post(BookingService.name + "/WatchSeats", WireEncoding.JSON_STREAM);
    watches.add(request);
    var first = new CompletableFuture<Buffer>();
    request
        .response()
        .onSuccess(response ->
            response.handler(first::complete).exceptionHandler(first::completeExceptionally));
    request.end(WireEncoding.JSON_STREAM.body(HAMLET));
    return await(first).toString(ISO_8859_1);
  }

  /** As many as the method's size allows, in a list of messages or else in an unknown field. */
  private static String emptyMessages(MethodPolicy policy, WireEncoding encoding) {
    var list =
        policy.method().getInputType().getFields().stream()
            .filter(field -> field.isRepeated() && field.getType() == FieldDescriptor.Type.MESSAGE)
            .findFirst();
    int bytes = MethodPolicy.maxRequestBytes(policy.name());
    if (encoding.type.endsWith("json")) {
      return "{\"%s\":[%s{}]}"
          .formatted(list.map(FieldDescriptor::getName).orElse("unknown"), "{},".repeat(bytes / 3));
    }
    var empty =
        UnknownFieldSet.Field.newBuilder()
            .addLengthDelimited(ByteString.EMPTY)
            .build()
            .toByteString(list.map(FieldDescriptor::getNumber).orElse(2_000));
    return empty.toString(ISO_8859_1).repeat(bytes / empty.size());
  }

  private static boolean isLarge(MethodPolicy policy) {
    return MethodPolicy.maxRequestBytes(policy.name()) > MethodPolicy.DEFAULT_REQUEST_BYTES;
  }

  /** Without limits on rates, which would hide the others. */
  private void limit(String setting) {
    var rates = "points-per-address.burst = 1000000000, requests-per-address.burst = 1000000\n";
    server =
        edge.bind(
            LimitSettings.from(
                ConfigFactory.parseString(rates + setting)
                    .withFallback(
                        ConfigFactory.parseResources("usher.conf").getConfig("usher.limits"))));
  }

  @Test
  void aNodeThatRefusesProxiesClosesTheirConnectionsBeforeTheySendAnything() throws IOException {
    edge.refusesProxies = true;
    try (var proxy = new Socket(InetAddress.getLoopbackAddress(), server.address().getPort())) {
      proxy.setSoTimeout(30_000);
      assertThat(proxy.getInputStream().read()).isEqualTo(-1);
    } finally {
      edge.refusesProxies = false;
    }
  }

  private HttpClient client(HttpVersion version) {
    clients.add(
        vertx.createHttpClient(
            new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false),
            new PoolOptions().setHttp1MaxSize(7)));
    return clients.getLast();
  }

  private HttpClientRequest request(HttpMethod method, String path) {
    return done(client.request(method, server.address().getPort(), "127.0.0.1", "/" + path))
        .exceptionHandler(reset -> {})
        .putHeader("grpc-timeout", GrpcTestClient.PATIENT)
        .putHeader(ADDRESS, "192.0.2.1");
  }

  private HttpClientRequest post(String path, WireEncoding encoding) {
    return request(HttpMethod.POST, path).setChunked(true).putHeader("content-type", encoding.type);
  }

  private static HttpClientRequest asStaff(HttpClientRequest request) {
    return request.putHeader("authorization", "Bearer " + STAFF);
  }

  private static String listSeats(HttpClientRequest request) {
    return answer(request, Buffer.buffer(HAMLET));
  }

  private static String answer(HttpClientRequest request, Buffer body) {
    var answer = request.response().compose(RequestGuardTest::text);
    request.end(body);
    return done(answer);
  }

  /** The answer must come before the end of the body. */
  private static String answerToPart(HttpClientRequest request, int bytes) {
    var answer = request.response().compose(RequestGuardTest::text);
    request.write(Buffer.buffer(new byte[bytes]));
    var text = done(answer);
    request.end();
    return text;
  }

  /** Status, the details of a gRPC error, and body. */
  private static Future<String> text(HttpClientResponse response) {
    var details = Optional.ofNullable(response.getHeader(ExceptionMapper.DETAILS)).orElse("");
    var head =
        response.statusCode() + " " + new String(Base64.getDecoder().decode(details), ISO_8859_1);
    return response.body().map(body -> head + body.toString(ISO_8859_1));
  }

  private static <T> T done(Future<T> future) {
    return await(future.toCompletionStage().toCompletableFuture());
  }
}
