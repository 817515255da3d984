package dev.usher.environment.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

class CallTracerTest {
  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
  private static final String CALLER = "00f067aa0ba902b7";
  private static final Optional<String> TRACEPARENT =
      Optional.of("00-" + TRACE + "-" + CALLER + "-01");

  private final Map<String, SpanData> spans = new ConcurrentHashMap<>();
  private final CompletableFuture<String> answer = new CompletableFuture<>();

  @AutoClose
  private final CallTracer tracer = CallTracer.exportingTo(new Collector(), "usher", "node-1");

  @Test
  void theCallersTraceContinuesAfterAWait() {
    call(
        tracer,
        TRACEPARENT,
        () ->
            TraceContext.current()
                .step(
                    "COMMIT", "b1", () -> waitFor("first").thenCompose(done -> waitFor("second"))));
    answer.complete("");
    tracer.close();

    assertThat(spans.values()).extracting(SpanData::getTraceId).containsOnly(TRACE);
    assertThat(span("Service/Method").getParentSpanId()).isEqualTo(CALLER);
    assertThat(span("saga COMMIT").getParentSpanId()).isEqualTo(span("Service/Method").getSpanId());
    assertThat(span("wait second").getParentSpanId()).isEqualTo(span("saga COMMIT").getSpanId());
  }

  @Test
  void whatASharedPartDoesIsNotInTheTrace() {
    call(tracer, TRACEPARENT, () -> TraceContext.waitFor("wait", "batch", () -> waitFor("others")));
    answer.complete("");
    tracer.close();

    assertThat(spans).containsOnlyKeys("Service/Method", "wait batch");
  }

  @Test
  void aFailureIsRecordedWithoutItsText() {
    var result = call(tracer, Optional.of("malformed"), () -> waitFor("provider"));
    answer.completeExceptionally(new IllegalStateException("sk_live_secret"));
    tracer.close();

    assertThat(result).isCompletedExceptionally();
    assertThat(spans.toString())
        .contains("REASON", "IllegalStateException")
        .doesNotContain("sk_live");
  }

  @Test
  void logLinesHaveTheCallersTraceIdAlsoWhenTracingIsOff() {
    var logged =
        call(
            CallTracer.OFF,
            TRACEPARENT,
            () -> waitFor("provider").thenApply(done -> MDC.get(TraceContext.LOG_KEY)));
    answer.complete("");

    assertThat(logged).isCompletedWithValue(TRACE);
    assertThat(MDC.get(TraceContext.LOG_KEY)).isNull();
  }

  @Test
  void logLinesOfACallWithoutATraceHaveAnIdOfTheirOwn() {
    var logged =
        call(
            CallTracer.OFF,
            Optional.empty(),
            () -> waitFor("provider").thenApply(done -> MDC.get(TraceContext.LOG_KEY)));

    answer.complete("");

    assertThat(logged.toCompletableFuture().join()).matches("[0-9a-f]{32}");
  }

  private static CompletionStage<String> call(
      CallTracer tracer, Optional<String> traceparent, Supplier<CompletionStage<String>> body) {
    return tracer.trace("Service", "Method", traceparent, failure -> "REASON", body);
  }

  private CompletionStage<String> waitFor(String target) {
    return TraceContext.waitFor("wait", target, () -> answer);
  }

  private SpanData span(String name) {
    return Optional.ofNullable(spans.get(name)).orElseThrow();
  }

  private final class Collector implements SpanExporter {
    @Override
    public CompletableResultCode export(Collection<SpanData> ended) {
      ended.forEach(span -> spans.put(span.getName(), span));
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode flush() {
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode shutdown() {
      return CompletableResultCode.ofSuccess();
    }
  }
}
