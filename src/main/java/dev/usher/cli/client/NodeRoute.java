package dev.usher.cli.client;

import dev.usher.api.health.v1.HealthCheckRequest;
import dev.usher.api.health.v1.HealthCheckResponse.ServingStatus;
import dev.usher.api.health.v1.HealthGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ClientStreamTracer;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * One way to a node, whose calls end when the node {@linkplain SilenceWatch is silent}. Each of
 * several addresses is a route. A single address may be a proxy, so it has many, which a header
 * tells apart. Thread-safe.
 */
final class NodeRoute {
  /** The shipped nginx sends all calls with one value to the same node. */
  private static final Metadata.Key<String> HEADER =
      Metadata.Key.of("usher-route", Metadata.ASCII_STRING_MARSHALLER);

  private static final int QUESTION_SECONDS = 10;

  /** Ends an attempt at a silent node. */
  static final class Silence extends StatusRuntimeException {
    private static final long serialVersionUID = 1;

    /** How many routes further a node answers. */
    final int places;

    Silence(int places) {
      super(Status.UNAVAILABLE.withDescription("the node is silent, and others answer"));
      this.places = places;
    }
  }

  private final NodeChannels channels;
  private final int number;
  private final String name;
  private final SilenceWatch watch = new SilenceWatch(this::ask);

  /** Hears every byte of a response, since a large one delays the answer to a question. */
  private final ClientStreamTracer.Factory listener =
      new ClientStreamTracer.Factory() {
        @Override
        public ClientStreamTracer newClientStreamTracer(
            ClientStreamTracer.StreamInfo info, Metadata headers) {
          return new ClientStreamTracer() {
            @Override
            public void inboundWireSize(long bytes) {
              watch.heard();
            }

            @Override
            public void inboundTrailers(Metadata trailers) {
              watch.heard();
            }
          };
        }
      };

  /**
   * @param name for the header; empty if the address alone chooses the node
   */
  NodeRoute(NodeChannels channels, int number, String name) {
    this.channels = channels;
    this.number = number;
    this.name = name;
  }

  /** The index of its address. */
  int node() {
    return number % channels.nodes().size();
  }

  NodeRoute further(int places) {
    return channels.route(number + places);
  }

  Channel channel() {
    var channel = channels.channel(node());
    if (name.isEmpty()) {
      return channel;
    }
    var headers = new Metadata();
    headers.put(HEADER, name);
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  /** Calls need these options, so that their responses count as signs of life. */
  CallOptions options() {
    return CallOptions.DEFAULT.withStreamTracerFactory(listener);
  }

  /**
   * Runs an attempt, and cancels its calls when it returns.
   *
   * @throws Silence if the node has fallen silent before that
   */
  <T> T unlessSilent(Supplier<T> attempt) {
    return unlessSilent(false, attempt);
  }

  /**
   * @param isWatch the attempt is a stream that stays open, and has keep-alives
   */
  <T> T unlessSilent(boolean isWatch, Supplier<T> attempt) {
    return watched(isWatch, Runnable::run, attempt);
  }

  /** As {@link #unlessSilent(Supplier)}, but the node is not judged while a request is sent. */
  <T> T unlessSilentAfter(Duration transfer, Supplier<T> attempt) {
    var later =
        CompletableFuture.delayedExecutor(
            transfer.toMillis(), TimeUnit.MILLISECONDS, Runnable::run);
    return watched(false, later, attempt);
  }

  private <T> T watched(boolean isWatch, Executor beginWatch, Supplier<T> attempt) {
    var context = Context.current().withCancellation();
    IntConsumer leave = places -> context.cancel(new Silence(places));
    var outer = context.attach();
    var added = CompletableFuture.runAsync(() -> watch.add(leave, isWatch), beginWatch);
    try {
      return attempt.get();
    } catch (StatusRuntimeException e) {
      throw context.cancellationCause() instanceof Silence silence ? silence : e;
    } finally {
      var unused = added.thenRun(() -> watch.remove(leave));
      context.detach(outer);
      context.cancel(null);
    }
  }

  private CompletionStage<Boolean> ask(int places) {
    return CompletableFuture.supplyAsync(further(places)::isReady, Thread::startVirtualThread);
  }

  /** Throws if there is no answer. */
  private boolean isReady() {
    try {
      var health =
          ClientCalls.blockingUnaryCall(
              channel(),
              HealthGrpc.getCheckMethod(),
              CallOptions.DEFAULT.withDeadlineAfter(QUESTION_SECONDS, TimeUnit.SECONDS),
              HealthCheckRequest.getDefaultInstance());
      return health.getStatus() == ServingStatus.SERVING;
    } catch (StatusRuntimeException e) {
      // A refusal, for example at a rate limit, is a sign of life too.
      if (e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED
          || e.getStatus().getCause() != null) {
        throw e;
      }
      return false;
    }
  }
}
