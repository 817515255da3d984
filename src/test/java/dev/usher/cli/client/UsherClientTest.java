package dev.usher.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.rpc.BadRequest;
import com.google.rpc.Code;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.health.v1.HealthCheckRequest;
import dev.usher.api.health.v1.HealthCheckResponse;
import dev.usher.api.health.v1.HealthCheckResponse.ServingStatus;
import dev.usher.api.health.v1.HealthGrpc;
import dev.usher.cli.client.FakeNode.Answering;
import dev.usher.cli.local.FreePorts;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsherClientTest {
  private static final CreateBookingRequest REQUEST =
      CreateBookingRequest.newBuilder().setParent("events/hamlet").setRequestId("r-1").build();
  private static final Booking BOOKING =
      Booking.newBuilder().setName("events/hamlet/bookings/b1").build();
  private static final Duration DEADLINE = Duration.ofMinutes(10);

  /** Without a short attempt timeout, which could expire on a busy machine. */
  private static UsherClient patient(NodeChannels connections, UsherClient.ClientClock waiting) {
    return UsherClient.of(connections, DEADLINE, waiting).withAttemptTimeout(DEADLINE);
  }

  private static FakeNode booking() throws IOException {
    return FakeNode.start(
        new Answering<>(BookingServiceGrpc.getCreateBookingMethod(), request -> BOOKING));
  }

  private static FakeNode refusing(Code code, String reason) throws IOException {
    return FakeNode.start(
        new Answering<>(
            BookingServiceGrpc.getCreateBookingMethod(),
            request -> {
              throw FakeNode.error(code, reason, "no");
            }));
  }

  private static NodeAddress nobody() throws IOException {
    return new NodeAddress("127.0.0.1", FreePorts.take(1).getFirst());
  }

  @Test
  void aNodeThatRefusesConnectionsIsPassedOver() throws IOException {
    try (var node = booking();
        var connections = new NodeChannels(List.of(nobody(), node.address()))) {
      var client = patient(connections, new JumpingClock());
      assertThat(client.call(BookingServiceGrpc.getCreateBookingMethod(), REQUEST))
          .isEqualTo(BOOKING);
      assertThat(client.lastNode()).isEqualTo(node.address());
    }
  }

  @Test
  void aCallAndAStreamLeaveASilentNodeLongBeforeTheirTimeouts() throws IOException {
    var health = HealthCheckResponse.newBuilder().setStatus(ServingStatus.SERVING).build();
    try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        var node =
            FakeNode.start(
                new Answering<>(BookingServiceGrpc.getCreateBookingMethod(), request -> BOOKING),
                new Answering<>(HealthGrpc.getWatchMethod(), request -> health),
                new Answering<>(HealthGrpc.getCheckMethod(), request -> health));
        var connections =
            new NodeChannels(
                List.of(new NodeAddress("127.0.0.1", silent.getLocalPort()), node.address()))) {
      var client = patient(connections, new JumpingClock());
      var messages = new ArrayList<HealthCheckResponse>();

      assertThat(client.call(BookingServiceGrpc.getCreateBookingMethod(), REQUEST))
          .isEqualTo(BOOKING);
      client.startingAt(0).stream(
          HealthGrpc.getWatchMethod(), HealthCheckRequest.getDefaultInstance(), messages::add);

      assertThat(client.lastNode()).isEqualTo(node.address());
      assertThat(messages).containsExactly(health);
      assertThat(node.received()).containsOnlyOnce(REQUEST);
    }
  }

  @Test
  void aLongCallWithALargeRequestLeavesASilentNode() throws IOException {
    var health = HealthCheckResponse.newBuilder().setStatus(ServingStatus.SERVING).build();
    var large = REQUEST.toBuilder().setRequestId("r".repeat(17_000)).build();
    try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        var node =
            FakeNode.start(
                new Answering<>(BookingServiceGrpc.getCreateBookingMethod(), request -> BOOKING),
                new Answering<>(HealthGrpc.getCheckMethod(), request -> health));
        var connections =
            new NodeChannels(
                List.of(new NodeAddress("127.0.0.1", silent.getLocalPort()), node.address()))) {
      var client =
          patient(connections, new JumpingClock()).withAttemptTimeout(UsherClient.WHILE_IT_WORKS);

      assertThat(client.call(BookingServiceGrpc.getCreateBookingMethod(), large))
          .isEqualTo(BOOKING);
    }
  }

  @Test
  void aClientForManyCallsWaitsAtARateLimit() throws IOException {
    var calls = new AtomicInteger();
    try (var node =
            FakeNode.start(
                new Answering<>(
                    BookingServiceGrpc.getCreateBookingMethod(),
                    request -> {
                      if (calls.incrementAndGet() < 3) {
                        throw FakeNode.error(Code.RESOURCE_EXHAUSTED, "RATE_LIMITED", "no");
                      }
                      return BOOKING;
                    }));
        var connections = new NodeChannels(List.of(node.address()))) {
      var clock = new JumpingClock();
      var client = patient(connections, clock).waitingAtRateLimit().withToken("token");

      assertThat(client.call(BookingServiceGrpc.getCreateBookingMethod(), REQUEST))
          .isEqualTo(BOOKING);
      assertThat(clock.pauses()).hasSize(2);
    }
  }

  @Test
  void theSameRequestGoesToTheNextNodeWhenOneHasNoLeader() throws IOException {
    try (var first = refusing(Code.UNAVAILABLE, "NO_LEADER");
        var second = booking();
        var connections = new NodeChannels(List.of(first.address(), second.address()))) {
      var client = patient(connections, new JumpingClock());
      assertThat(client.call(BookingServiceGrpc.getCreateBookingMethod(), REQUEST))
          .isEqualTo(BOOKING);
      assertThat(first.received()).containsOnly(REQUEST);
      assertThat(second.received()).containsOnly(REQUEST);
    }
  }

  @Test
  void aDefiniteRefusalIsNotAskedElsewhere() throws IOException {
    try (var first = refusing(Code.FAILED_PRECONDITION, "SEAT_UNAVAILABLE");
        var second = booking();
        var connections = new NodeChannels(List.of(first.address(), second.address()))) {
      var client = patient(connections, new JumpingClock());
      var failure =
          catchThrowableOfType(
              CallFailedException.class,
              () -> client.call(BookingServiceGrpc.getCreateBookingMethod(), REQUEST));
      assertThat(failure.reason()).isEqualTo("SEAT_UNAVAILABLE");
      assertThat(failure.code()).isEqualTo(Status.Code.FAILED_PRECONDITION);
      assertThat(second.received()).isEmpty();
    }
  }

  @Test
  void itGoesRoundUntilALeaderIsElected() throws IOException {
    var asked = new AtomicInteger();
    try (var node =
            FakeNode.start(
                new Answering<>(
                    BookingServiceGrpc.getCreateBookingMethod(),
                    request -> {
                      if (asked.incrementAndGet() < 5) {
                        throw FakeNode.error(Code.UNAVAILABLE, "NO_LEADER", "electing");
                      }
                      return BOOKING;
                    }));
        var connections = new NodeChannels(List.of(node.address(), nobody()))) {
      var clock = new JumpingClock();
      var client = patient(connections, clock);
      assertThat(client.call(BookingServiceGrpc.getCreateBookingMethod(), REQUEST))
          .isEqualTo(BOOKING);
      assertThat(clock.pauses()).hasSize(4).isSorted();
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 2000", "5, 5000"})
  void pausesGrowAndAreAtLeastWhatAProxyHasNamed(int namedSeconds, long lastPauseMs)
      throws IOException {
    var asked = new AtomicInteger();
    var headers = new Metadata();
    headers.put(
        Metadata.Key.of("retry-after", Metadata.ASCII_STRING_MARSHALLER), "" + namedSeconds);
    try (var node =
            FakeNode.start(
                new Answering<>(
                    BookingServiceGrpc.getCreateBookingMethod(),
                    request -> {
                      if (asked.incrementAndGet() <= 10) {
                        throw Status.UNAVAILABLE.asRuntimeException(headers);
                      }
                      return BOOKING;
                    }));
        var connections = new NodeChannels(List.of(node.address()))) {
      var clock = new JumpingClock();

      patient(connections, clock).call(BookingServiceGrpc.getCreateBookingMethod(), REQUEST);

      assertThat(clock.pauses())
          .isSorted()
          .allMatch(pause -> pause.toSeconds() >= namedSeconds)
          .endsWith(Duration.ofMillis(lastPauseMs));
    }
  }

  @Test
  @Tag("slow")
  void afterTheDeadlineItSaysWhatTheLastNodeSaid() throws IOException {
    try (var node = refusing(Code.UNAVAILABLE, "NO_LEADER");
        var connections = new NodeChannels(List.of(node.address()))) {
      var client = patient(connections, new JumpingClock());
      var failure =
          catchThrowableOfType(
              CallFailedException.class,
              () -> client.call(BookingServiceGrpc.getCreateBookingMethod(), REQUEST));
      assertThat(failure.code()).isEqualTo(Status.Code.UNAVAILABLE);
      assertThat(failure.reason()).isEqualTo("NO_LEADER");
      assertThat(failure).hasMessageContaining("600000 ms");
    }
  }

  @Test
  void aNodeThatComesBackIsFoundAgain() throws IOException {
    var first = booking();
    int port = first.address().port();
    try (var connections = new NodeChannels(List.of(first.address()))) {
      var client = UsherClient.of(connections, DEADLINE);
      assertThat(client.call(BookingServiceGrpc.getCreateBookingMethod(), REQUEST))
          .isEqualTo(BOOKING);
      first.close();
      var failure =
          catchThrowableOfType(
              CallFailedException.class,
              () ->
                  client
                      .withDeadline(Duration.ofMillis(200))
                      .call(BookingServiceGrpc.getCreateBookingMethod(), REQUEST));
      assertThat(failure.code()).isEqualTo(Status.Code.UNAVAILABLE);
      try (var again =
          FakeNode.startAt(
              port, new Answering<>(BookingServiceGrpc.getCreateBookingMethod(), r -> BOOKING))) {
        assertThat(client.call(BookingServiceGrpc.getCreateBookingMethod(), REQUEST))
            .isEqualTo(BOOKING);
        assertThat(again.received()).contains(REQUEST);
      }
    }
  }

  @Test
  void aSilentNodeIsReportedInPlainWords() throws IOException {
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var connections =
            new NodeChannels(List.of(NodeAddress.parse("127.0.0.1:" + silent.getLocalPort())))) {
      var client = UsherClient.of(connections, Duration.ofMillis(200));

      assertThatThrownBy(() -> client.call(BookingServiceGrpc.getCreateBookingMethod(), REQUEST))
          .hasMessage("no success within 200 ms (nodes tried: 1); last error: no answer in time");
    }
  }

  @Test
  void theFaultsOfARequestAreKept() throws IOException {
    var bad =
        BadRequest.newBuilder()
            .addFieldViolations(
                BadRequest.FieldViolation.newBuilder()
                    .setField("zones[0].rows[3]")
                    .setDescription("has no seats"))
            .build();
    try (var node =
            FakeNode.start(
                new Answering<>(
                    BookingServiceGrpc.getCreateBookingMethod(),
                    request -> {
                      throw FakeNode.error(Code.INVALID_ARGUMENT, "INVALID", "bad plan", bad);
                    }));
        var connections = new NodeChannels(List.of(node.address()))) {
      var failure =
          catchThrowableOfType(
              CallFailedException.class,
              () ->
                  UsherClient.of(connections, DEADLINE)
                      .call(BookingServiceGrpc.getCreateBookingMethod(), REQUEST));
      assertThat(failure.violations())
          .containsExactly(new CallFailedException.Violation("zones[0].rows[3]", "has no seats"));
    }
  }
}
