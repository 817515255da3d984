package dev.usher.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.error.ErrorReason;
import dev.usher.replica.GroupUnavailableException;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.util.HexFormat;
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

  Trailers trailers(Throwable failure) {
    var rich = toStatus(failure);
    var status = Status.fromCodeValue(rich.getCode()).withDescription(rich.getMessage());
    var details =
        new MetadataBuilder()
            .addBinary(DETAILS, org.apache.pekko.util.ByteString.fromArray(rich.toByteArray()))
            .build();
    return new Trailers(status, details);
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
