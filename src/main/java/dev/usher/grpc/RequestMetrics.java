package dev.usher.grpc;

import dev.usher.error.ErrorReason;
import dev.usher.grpc.policy.MethodPolicy;
import io.grpc.Status;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Rate, errors and latency of requests. {@code usher_grpc_requests_seconds} has unary calls by
 * method and status; {@code usher_grpc_errors_total} has the errors of all calls, streams included,
 * by reason.
 */
public final class RequestMetrics {
  private static final Duration[] LATENCY_BUCKETS =
      LongStream.of(1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  private record Series(String method, Status.Code status) {}

  private final MeterRegistry registry;

  // Looking a timer up in the registry costs more than recording.
  private final Map<Series, Timer> timers = new ConcurrentHashMap<>();

  public RequestMetrics(MeterRegistry registry) {
    this.registry = registry;
    // Alert rules read these, and see no increase in a series that begins with its first error.
    errors(ErrorReason.INTERNAL);
    errors(ErrorReason.OVERLOADED);
  }

  Timer.Sample start() {
    return Timer.start(registry);
  }

  /** Records a unary call. A stream is ignored: its status comes at its end. */
  void responded(String method, HttpResponse response, Timer.Sample started) {
    if (response.entity().isStrict()) {
      // The client supplies the method name: only known ones may become label values.
      var label = MethodPolicy.find(method).isPresent() ? method : "unknown";
      started.stop(timers.computeIfAbsent(new Series(label, status(response)), this::timer));
    }
  }

  void failed(ErrorReason reason) {
    errors(reason).increment();
  }

  private Counter errors(ErrorReason reason) {
    return Counter.builder("usher.grpc.errors")
        .description("Calls that failed, by the reason of the error.")
        .tag("reason", reason.name())
        .register(registry);
  }

  /** An error is sent as headers alone; a response with a message has its OK in the trailers. */
  private static Status.Code status(HttpResponse response) {
    return response
        .getHeader("grpc-status")
        .map(HttpHeader::value)
        .map(code -> Status.fromCodeValue(Integer.parseInt(code)).getCode())
        .orElse(Status.Code.OK);
  }

  private Timer timer(Series series) {
    return Timer.builder("usher.grpc.requests")
        .description("Unary calls, from the request's headers to the response.")
        .tag("method", series.method())
        .tag("status", series.status().name())
        .serviceLevelObjectives(LATENCY_BUCKETS)
        .register(registry);
  }
}
