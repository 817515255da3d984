package dev.usher.grpc;

import dev.usher.error.ErrorReason;
import dev.usher.grpc.limit.CallLimiter;
import dev.usher.grpc.limit.ClientAddress;
import dev.usher.grpc.policy.MethodPolicy;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.grpc.javadsl.GrpcExceptionHandler;
import org.apache.pekko.grpc.javadsl.GrpcMarshalling;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * Entry point of all calls: passes each gRPC request to its service. Rejects unknown methods (those
 * without a {@link MethodPolicy}), compressed or large messages, callers above their {@linkplain
 * CallLimiter limits}, and new calls while the node drains. In a rush, calls {@linkplain
 * WaitingCalls wait}.
 */
public final class RequestRouter {
  /** Pekko serves this version of the reflection protocol. */
  public static final String REFLECTION = "grpc.reflection.v1alpha.ServerReflection";

  /** Flag and length before each message (gRPC over HTTP/2, "Length-Prefixed-Message"). */
  public static final int FRAME_HEADER_BYTES = 5;

  /** One service's handler, as generated. */
  @FunctionalInterface
  public interface Handler {
    CompletionStage<HttpResponse> apply(HttpRequest request) throws Exception;
  }

  private final Map<String, Handler> services;
  private final DrainControl drainControl;
  private final CallLimiter limits;
  private final WaitingCalls lines;
  private final ExceptionMapper exceptionMapper;
  private final RequestMetrics metrics;
  private final ActorSystem<?> system;

  /**
   * @param services handlers by full service name
   */
  public RequestRouter(
      Map<String, Handler> services,
      DrainControl drainControl,
      WaitingCalls lines,
      ExceptionMapper exceptionMapper,
      RequestMetrics metrics,
      ActorSystem<?> system) {
    // Reads all policies, so that a node with an incomplete one does not start.
    MethodPolicy.all().stream()
        .filter(policy -> !services.containsKey(policy.method().getService().getFullName()))
        .findFirst()
        .ifPresent(
            policy -> {
              throw new IllegalArgumentException(policy.name() + " is not served");
            });
    this.services = Map.copyOf(services);
    this.drainControl = drainControl;
    this.limits = lines.limits();
    this.lines = lines;
    this.exceptionMapper = exceptionMapper;
    this.metrics = metrics;
    this.system = system;
  }

  public CompletionStage<HttpResponse> handle(HttpRequest request) throws Exception {
    var started = metrics.start();
    var method = methodOf(request);
    return serve(method, request)
        .whenComplete(
            (response, failure) -> {
              if (failure == null) {
                metrics.responded(method, response, started);
              }
            });
  }

  public ClientAddress clientOf(HttpRequest request) {
    return limits.clientOf(request);
  }

  /** Counts a request that is not a call, such as one for a page. Empty if it may be served. */
  public Optional<CallLimiter.Refusal> countRequest(HttpRequest request) {
    var client = limits.clientOf(request);
    // A visit begins with its page.
    limits.visits().numberOf(client);
    return limits.countCall("", client);
  }

  private static String methodOf(HttpRequest request) {
    var path = request.getUri().path();
    return path.startsWith("/") ? path.substring(1) : path;
  }

  private CompletionStage<HttpResponse> serve(String method, HttpRequest request) throws Exception {
    int slash = method.indexOf('/');
    var service = slash < 0 ? method : method.substring(0, slash);
    var handler = services.get(service);
    if (handler == null || !(service.equals(REFLECTION) || MethodPolicy.find(method).isPresent())) {
      return reject(
          request, ApiErrors.of(ErrorReason.METHOD_UNKNOWN, "There is no method " + method + "."));
    }
    if (isCompressed(request)) {
      // A few kilobytes can decompress to gigabytes, and the decoder has no limit.
      return reject(request, ApiErrors.compressed());
    }
    var client = limits.clientOf(request);
    var refusal = limits.countCall(method, client);
    if (refusal.isPresent()) {
      return reject(request, ApiErrors.rateLimited(refusal.get()));
    }
    HttpRequest limited;
    try {
      limited =
          withLimits(request, method)
              .removeHeader(ClientAddress.HEADER)
              .addHeader(RawHeader.create(ClientAddress.HEADER, client.toHeader()));
    } catch (ApiErrors.CallException invalidTimeout) {
      return reject(request, invalidTimeout);
    }
    // Pekko would compress all responses, which wastes time on small ones.
    if (!MethodPolicy.declaredFor(method).getLargeResponse()) {
      limited = limited.removeHeader("grpc-accept-encoding");
    }
    var admitted =
        lines.inLine(
            MethodPolicy.declaredFor(method),
            client,
            started -> drainControl.admit(service, started, handler, this::reject),
            (waited, error) -> {
              limits.uncountCost(method, client);
              return reject(waited, error);
            });
    return (client.isLimited() ? counted(client, admitted) : admitted).apply(limited);
  }

  /** Counts calls while they are in progress. */
  private Handler counted(ClientAddress client, Handler handler) {
    return request -> {
      var refusal = limits.startCall(client);
      if (refusal.isPresent()) {
        return reject(request, ApiErrors.rateLimited(refusal.get()));
      }
      try {
        return handler.apply(request).whenComplete((response, failure) -> limits.endCall(client));
      } catch (Exception e) {
        limits.endCall(client);
        throw e;
      }
    };
  }

  /**
   * Limits the size of the body and the time it may take to arrive, so that an unfinished request
   * does not count as an active call forever. Reflection streams have no time limit.
   */
  private HttpRequest withLimits(HttpRequest request, String method) {
    if (request.entity() instanceof HttpEntity.Strict strict && isSmall(strict, method)) {
      return request;
    }
    if (method.startsWith(REFLECTION)) {
      return request.transformEntityDataBytes(withinSizeLimit(request));
    }
    var header = request.getHeader(CallContext.CallDeadline.HEADER).map(HttpHeader::value);
    return request.transformEntityDataBytes(
        withinLimits(
            request,
            CallContext.CallDeadline.parseTimeout(header, CallContext.CallDeadline.MAX_TIMEOUT)));
  }

  /** Reads the whole body of a call within the same limits. */
  public CompletionStage<ByteString> readBody(HttpRequest request) {
    var method = methodOf(request);
    if (request.entity() instanceof HttpEntity.Strict strict && isSmall(strict, method)) {
      return CompletableFuture.completedFuture(strict.getData());
    }
    return request
        .entity()
        .getDataBytes()
        .via(withinLimits(request, CallContext.CallDeadline.MAX_TIMEOUT))
        .runFold(ByteString.emptyByteString(), (body, chunk) -> body.concat(chunk), system);
  }

  private static boolean isSmall(HttpEntity.Strict entity, String method) {
    return entity.getData().size() <= maxEntityBytes(method);
  }

  /** gRPC-Web in text mode is base64, four bytes for three, and JSON needs about as much more. */
  private static long maxEntityBytes(String method) {
    return (MethodPolicy.maxRequestBytes(method) + FRAME_HEADER_BYTES) * 4L / 3 + 4;
  }

  private Flow<ByteString, ByteString, NotUsed> withinSizeLimit(HttpRequest request) {
    return Flow.of(ByteString.class)
        .mapError(Throwable.class, callerIsGone -> ApiErrors.callCancelled())
        .via(new SizeLimit(methodOf(request), limits.clientOf(request), limits));
  }

  private Flow<ByteString, ByteString, NotUsed> withinLimits(
      HttpRequest request, Duration timeout) {
    return withinSizeLimit(request)
        .completionTimeout(timeout)
        .mapError(TimeoutException.class, late -> ApiErrors.deadlineExceeded());
  }

  private static boolean isCompressed(HttpRequest request) {
    return request
        .getHeader("grpc-encoding")
        .filter(header -> !header.value().equals("identity"))
        .isPresent();
  }

  /** Responds in the request's protocol, gRPC or gRPC-Web. */
  private CompletionStage<HttpResponse> reject(HttpRequest request, ApiErrors.CallException error) {
    return GrpcMarshalling.<HttpResponse>negotiated(
            request,
            (reader, writer) ->
                CompletableFuture.completedFuture(
                    GrpcExceptionHandler.standard(error, exceptionMapper, writer, system)))
        .orElseGet(
            () ->
                CompletableFuture.completedFuture(
                    HttpResponse.create()
                        .withStatus(StatusCodes.UNSUPPORTED_MEDIA_TYPE)
                        .withEntity("Send gRPC, gRPC-Web or JSON.\n")));
  }

  /**
   * Passes a request's bytes up to a limit. Above it they are discarded, and the stream fails when
   * the request is complete: failing immediately would reset the HTTP/2 stream, and the caller
   * would see CANCELLED instead of the reason. Above {@link #DISCARD_FACTOR} times the limit it
   * does fail immediately, as when too many bytes are in memory.
   */
  private static final class SizeLimit extends GraphStage<FlowShape<ByteString, ByteString>> {
    private static final int DISCARD_FACTOR = 8;

    private final Inlet<ByteString> in = Inlet.create("SizeLimit.in");
    private final Outlet<ByteString> out = Outlet.create("SizeLimit.out");
    private final String method;
    private final ClientAddress client;
    private final CallLimiter limits;

    SizeLimit(String method, ClientAddress client, CallLimiter limits) {
      this.method = method;
      this.client = client;
      this.limits = limits;
    }

    @Override
    public FlowShape<ByteString, ByteString> shape() {
      return FlowShape.of(in, out);
    }

    @Override
    public GraphStageLogic createLogic(Attributes inheritedAttributes) {
      return new Logic();
    }

    private final class Logic extends GraphStageLogic {
      private final long maxBytes = maxEntityBytes(method);
      private long bytes;

      /**
       * The part of {@link #bytes} that was forwarded. It stays in memory until the message is
       * complete.
       */
      private long heldBytes;

      Logic() {
        super(SizeLimit.this.shape());
        setHandlers(
            in,
            out,
            new AbstractInOutHandler() {
              @Override
              public void onPush() {
                receive(grab(in));
              }

              @Override
              public void onPull() {
                pull(in);
              }

              @Override
              public void onUpstreamFinish() {
                if (bytes > maxBytes) {
                  failStage(tooLarge());
                } else {
                  completeStage();
                }
              }
            });
      }

      private void receive(ByteString chunk) {
        bytes += chunk.size();
        if (bytes <= maxBytes) {
          if (limits.holdBytes(client, chunk.size())) {
            heldBytes += chunk.size();
            push(out, chunk);
          } else {
            failStage(ApiErrors.overloaded());
          }
        } else if (bytes <= DISCARD_FACTOR * maxBytes) {
          pull(in);
        } else {
          failStage(tooLarge());
        }
      }

      private RuntimeException tooLarge() {
        return ApiErrors.messageTooLarge(MethodPolicy.maxRequestBytes(method));
      }

      @Override
      public void postStop() {
        limits.releaseBytes(client, heldBytes);
      }
    }
  }
}
