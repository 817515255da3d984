package dev.usher.grpc.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.health.v1.Health;
import dev.usher.api.health.v1.HealthCheckRequest;
import dev.usher.api.health.v1.HealthCheckResponse;
import dev.usher.api.health.v1.HealthCheckResponse.ServingStatus;
import dev.usher.grpc.policy.MethodPolicy;
import dev.usher.grpc.testing.EdgeFixture;
import grpc.reflection.v1alpha.reflection.ServerReflectionRequest;
import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status.Code;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.apache.pekko.grpc.ServiceDescription;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HealthAndReflectionTest {
  @AutoClose private static final EdgeFixture edge = new EdgeFixture();

  @AfterEach
  void wellAgain() {
    edge.ready = true;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "usher.booking.v1.BookingService", "grpc.health.v1.Health"})
  void eachServiceIsServedWhenTheNodeIsReady(String service) {
    assertThat(check(service)).isEqualTo(ServingStatus.SERVING);
    edge.ready = false;
    assertThat(check(service)).isEqualTo(ServingStatus.NOT_SERVING);
  }

  @Test
  void anUnknownServiceIsNotFound() {
    var error = edge.client.callExpectingError(Health.name + "/Check", request("no.Service"), "");
    assertThat(error.code()).isEqualTo(Code.NOT_FOUND);
  }

  @Test
  void aWatchTellsEveryChangeOnce() {
    var watch =
        edge.client.stream(
            Health.name + "/Watch", request(""), HealthCheckResponse.getDefaultInstance(), "");
    assertThat(watch.next().getStatus()).isEqualTo(ServingStatus.SERVING);
    edge.ready = false;
    assertThat(watch.next().getStatus()).isEqualTo(ServingStatus.NOT_SERVING);
    edge.ready = true;
    assertThat(watch.next().getStatus()).isEqualTo(ServingStatus.SERVING);
  }

  @Test
  void aWatchOfAnUnknownServiceSaysSoAndStaysOpen() {
    var watch =
        edge.client.stream(
            Health.name + "/Watch",
            request("no.Service"),
            HealthCheckResponse.getDefaultInstance(),
            "");
    assertThat(watch.next().getStatus()).isEqualTo(ServingStatus.SERVICE_UNKNOWN);
  }

  /** After an outage, all clients behind one proxy give up at once. */
  @Test
  void aThousandCancelledCallsLeaveTheirConnectionOpen() {
    for (int i = 0; i < 1_100; i++) {
      var call = Context.current().withCancellation();
      call.run(
          () ->
              edge.client.stream(
                      Health.name + "/Watch",
                      request(""),
                      HealthCheckResponse.getDefaultInstance(),
                      "")
                  .next());
      call.cancel(null);
    }
    assertThat(check("")).isEqualTo(ServingStatus.SERVING);
  }

  @Test
  void reflectionListsEveryService() {
    assertThat(reflect("{list}"))
        .contains(
            MethodPolicy.SERVICES.stream().map(ServiceDescription::name).toArray(String[]::new));
  }

  @Test
  void reflectionDescribesAMethodsFile() {
    assertThat(reflect("usher.booking.v1.BookingService")).contains("CreateBookingRequest");
  }

  @ParameterizedTest
  @ValueSource(strings = {"google.rpc.ErrorInfo", "google.rpc.RetryInfo", "google.rpc.BadRequest"})
  void reflectionDescribesTheDetailsOfErrors(String type) {
    assertThat(reflect(type)).contains("google/rpc/error_details.proto");
  }

  private static ServingStatus check(String service) {
    return edge.client
        .call(
            Health.name + "/Check", request(service), HealthCheckResponse.getDefaultInstance(), "")
        .getStatus();
  }

  private static HealthCheckRequest request(String service) {
    return HealthCheckRequest.newBuilder().setService(service).build();
  }

  /** The first response to a reflection request, as text. */
  private static String reflect(String symbol) {
    var request =
        symbol.equals("{list}")
            ? ServerReflectionRequest.defaultInstance().withListServices("")
            : ServerReflectionRequest.defaultInstance().withFileContainingSymbol(symbol);
    var method =
        io.grpc.MethodDescriptor.<byte[], byte[]>newBuilder()
            .setType(MethodType.BIDI_STREAMING)
            .setFullMethodName("grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo")
            .setRequestMarshaller(new Raw())
            .setResponseMarshaller(new Raw())
            .build();
    var responses =
        ClientCalls.blockingServerStreamingCall(
            edge.client.with(new Metadata()),
            method.toBuilder().setType(MethodType.SERVER_STREAMING).build(),
            CallOptions.DEFAULT,
            request.toByteArray());
    return new String(responses.next(), StandardCharsets.ISO_8859_1);
  }

  private static final class Raw implements io.grpc.MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] value) {
      return new ByteArrayInputStream(value);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try {
        return stream.readAllBytes();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
