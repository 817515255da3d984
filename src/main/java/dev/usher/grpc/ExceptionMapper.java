package dev.usher.grpc;

import com.google.common.net.PercentEscaper;
import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.Durations;
import com.google.rpc.Code;
import com.google.rpc.RetryInfo;
import dev.usher.error.ErrorReason;
import dev.usher.replica.GroupUnavailableException;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.util.HexFormat;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.SchedulerException;
import org.apache.pekko.grpc.Trailers;
import org.apache.pekko.grpc.internal.MissingParameterException;
import org.apache.pekko.grpc.javadsl.MetadataBuilder;
import org.apache.pekko.japi.Function;
import org.apache.pekko.stream.AbruptStreamTerminationException;

/**
 * Converts every failure of a call into an error of the public API. Never throws: Pekko's own
 * mapper throws on a {@link StatusRuntimeException} without trailers, which closes the connection
 * with all its calls.
 */
public final class ExceptionMapper implements Function<ActorSystem, Function<Throwable, Trailers>> {
  /** Trailer with the {@code google.rpc.Status} of an error. */
  public static final String DETAILS = "grpc-status-details-bin";

  static final String PUSHBACK = "grpc-retry-pushback-ms";

  /**
   * Pekko percent-decodes a description before it encodes it. That garbles a text with a percent
   * sign, unless the text is encoded already.
   */
  private static final PercentEscaper DESCRIPTIONS =
      new PercentEscaper(" !\"#$&'()*+,-./:;<=>?@[\\]^_`{|}", false);

  private final RandomGenerator random;
  private final RequestMetrics metrics;

  public ExceptionMapper(RandomGenerator random, RequestMetrics metrics) {
    this.random = random;
    this.metrics = metrics;
  }

  @Override
  public Function<Throwable, Trailers> apply(ActorSystem system) {
    return this::trailers;
  }

  /** Code, message and details of a failure. Counts it. */
  public com.google.rpc.Status toStatus(Throwable failure) {
    var error = toCallException(unwrap(failure));
    metrics.failed(error.reason());
    return error.status();
  }

  public Trailers trailers(Throwable failure) {
    var error = toStatus(failure);
    // HTTP/2 forbids a space at the end of a header's value. Python's client rejects details whose
    // message differs from the header's.
    var message = error.getMessageBytes().toStringUtf8().strip();
    var rich = error.toBuilder().setMessage(message).build();
    var status = Status.fromCodeValue(rich.getCode()).withDescription(DESCRIPTIONS.escape(message));
    var details =
        new MetadataBuilder()
            .addBinary(DETAILS, org.apache.pekko.util.ByteString.fromArray(rich.toByteArray()));
    pushbackMs(rich).ifPresent(millis -> details.addText(PUSHBACK, Long.toString(millis)));
    return new Trailers(status, details.build());
  }

  /**
   * When a client's retry policy may repeat the call (gRFC A6); -1 for a limit that waiting does
   * not lift. The default delay is not sent: it would replace the client's backoff, and use up all
   * attempts within one election.
   */
  private static OptionalLong pushbackMs(com.google.rpc.Status error) {
    for (var detail : error.getDetailsList()) {
      if (detail.is(RetryInfo.class)) {
        long millis = retryDelayMs(detail);
        return millis > ApiErrors.RETRY_DELAY.toMillis()
            ? OptionalLong.of(Math.min(millis, Integer.MAX_VALUE))
            : OptionalLong.empty();
      }
    }
    return error.getCode() == Code.RESOURCE_EXHAUSTED_VALUE
        ? OptionalLong.of(-1)
        : OptionalLong.empty();
  }

  private static long retryDelayMs(Any retryInfo) {
    try {
      return Math.ceilDiv(
          Durations.toMicros(RetryInfo.parseFrom(retryInfo.getValue()).getRetryDelay()), 1_000);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("malformed error details", e);
    }
  }

  private ApiErrors.CallException toCallException(Throwable cause) {
    return switch (cause) {
      case ApiErrors.CallException error -> error;
      case MissingParameterException missing -> invalidRequest("has no message");
      case InvalidProtocolBufferException malformed ->
          invalidRequest("is not a valid message of this method");
      case UnsupportedOperationException unknown ->
          ApiErrors.of(ErrorReason.METHOD_UNKNOWN, "The service does not have this method.");
      // CallAuthorizer handles these two for stages, but not for streams.
      case GroupUnavailableException unavailable -> ApiErrors.unavailable(unavailable);
      case TimeoutException late -> ApiErrors.outcomeUnknown();
      // The node is shutting down: its timers, threads or streams have stopped.
      case SchedulerException stopped -> ApiErrors.outcomeUnknown();
      case RejectedExecutionException stopped -> ApiErrors.outcomeUnknown();
      case AbruptStreamTerminationException stopped -> ApiErrors.outcomeUnknown();
      case CancellationException cancelled -> ApiErrors.callCancelled();
      case StatusRuntimeException foreign -> fromStatus(foreign.getStatus(), foreign);
      case StatusException foreign -> fromStatus(foreign.getStatus(), foreign);
      default -> internal(cause);
    };
  }

  /** Removes the wrappers that futures put around a failure. */
  public static Throwable unwrap(Throwable failure) {
    var cause = failure;
    while ((cause instanceof CompletionException || cause instanceof ExecutionException)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  private static ApiErrors.CallException invalidRequest(String problem) {
    return ApiErrors.invalidField(ErrorReason.FIELD_INVALID, "", "the request " + problem);
  }

  /** A status from a library, for example from the decoder of a compressed frame. */
  private ApiErrors.CallException fromStatus(Status status, Throwable cause) {
    return switch (status.getCode()) {
      case INVALID_ARGUMENT, OUT_OF_RANGE -> invalidRequest("cannot be decoded");
      case RESOURCE_EXHAUSTED ->
          ApiErrors.of(ErrorReason.MESSAGE_TOO_LARGE, "The request is too large.");
      case UNIMPLEMENTED ->
          ApiErrors.of(
              ErrorReason.ENCODING_UNSUPPORTED,
              "This message encoding is not supported. Send messages uncompressed.");
      default -> internal(cause);
    };
  }

  private ApiErrors.CallException internal(Throwable cause) {
    return ApiErrors.internal(HexFormat.of().toHexDigits(random.nextLong()), cause);
  }
}
