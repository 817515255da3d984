package dev.usher.environment.trace;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Starts the traces of calls and sends their spans to a collector. Thread-safe. */
public final class CallTracer implements AutoCloseable {
  /** The caller's span, as W3C Trace Context defines it. */
  public static final String HEADER = "traceparent";

  /** Makes no spans. Each call still has a trace id for its log lines. */
  public static final CallTracer OFF = new CallTracer(TracerProvider.noop());

  /** Further spans are dropped while the collector is slow. Each takes less than a kilobyte. */
  private static final int MAX_QUEUED_SPANS = 8_192;

  private static final int CLOSE_TIMEOUT_SECONDS = 5;

  private final TracerProvider provider;
  private final Tracer tracer;

  private CallTracer(TracerProvider provider) {
    this.provider = provider;
    this.tracer = provider.get("dev.usher");
  }

  /**
   * @param endpoint for OTLP over HTTP, with its path
   */
  public static CallTracer exportingTo(URI endpoint, String cluster, String node) {
    return exportingTo(
        OtlpHttpSpanExporter.builder().setEndpoint(endpoint.toString()).build(), cluster, node);
  }

  static CallTracer exportingTo(SpanExporter exporter, String cluster, String node) {
    return new CallTracer(
        SdkTracerProvider.builder()
            .addResource(
                Resource.builder()
                    .put("service.name", "usher")
                    .put("service.namespace", cluster)
                    .put("service.instance.id", node)
                    .build())
            .addSpanProcessor(
                BatchSpanProcessor.builder(exporter).setMaxQueueSize(MAX_QUEUED_SPANS).build())
            .build());
  }

  /**
   * Runs a call in a span.
   *
   * @param traceparent the request's {@link #HEADER}; ignored if malformed
   * @param errorType names a failure, without any of its content
   */
  public <T> CompletionStage<T> trace(
      String service,
      String method,
      Optional<String> traceparent,
      Function<Throwable, String> errorType,
      Supplier<CompletionStage<T>> call) {
    // Without tracestate: it is untrusted text, and would be in every span.
    var caller =
        W3CTraceContextPropagator.getInstance()
            .extract(
                Context.root(),
                traceparent.orElse(null),
                (value, key) -> key.equals(HEADER) ? value : null);
    var span =
        tracer
            .spanBuilder(service + "/" + method)
            .setParent(caller)
            .setSpanKind(SpanKind.SERVER)
            .startSpan();
    var own = span.getSpanContext().isValid() ? span : unrecordedSpan();
    var line = LogLine.isOn() ? LogLine.ofCall(method, own.getSpanContext().getTraceId()) : null;
    var context = new TraceContext(tracer, own, line);
    // Continues in the call's context, because an internal error is logged after it.
    return context.runSpan(span, context, call, errorType);
  }

  private static Span unrecordedSpan() {
    var ids = IdGenerator.random();
    return Span.wrap(
        SpanContext.create(
            ids.generateTraceId(),
            ids.generateSpanId(),
            TraceFlags.getDefault(),
            TraceState.getDefault()));
  }

  /** Sends the queued spans, unless the collector takes too long. */
  @Override
  public void close() {
    if (provider instanceof SdkTracerProvider sdk) {
      sdk.shutdown().join(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
  }
}
