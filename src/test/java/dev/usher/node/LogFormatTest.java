package dev.usher.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.usher.environment.trace.LogLine;
import dev.usher.environment.trace.TraceContext;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;

/** The logging configuration of a node, logback.xml. */
@Isolated("replaces System.err")
class LogFormatTest {
  private static final String CARD = "4242424242424242";

  @Test
  void aJsonLineHasMessageAndFailureWithoutCardNumbers() throws Exception {
    var line =
        standardError(
            Map.of("USHER_LOG", "json"),
            context ->
                context
                    .getLogger("test")
                    .warn("booking={} step=authorize", "b1", new IllegalStateException(CARD)));

    var json = new ObjectMapper().readTree(line);
    assertThat(line.lines()).hasSize(1);
    assertThat(json.path("level").asText()).isEqualTo("WARN");
    assertThat(json.path("formattedMessage").asText()).isEqualTo("booking=b1 step=authorize");
    assertThat(json.path("throwable").path("message").asText()).isEqualTo("[digits]");
  }

  @Test
  void linesAreTextByDefault() throws Exception {
    assertThat(standardError(Map.of(), context -> context.getLogger("test").info("card {}", CARD)))
        .endsWith(" INFO  test card [digits]\n");
  }

  @Test
  void aTraceIdIsNotTakenForACardNumber() throws Exception {
    var id = "ab0123456789012345678cdef0123456";
    Lines traced =
        context -> {
          context.getMDCAdapter().put(TraceContext.LOG_KEY, id);
          context.getLogger("test").info("card {}", CARD);
        };

    assertThat(standardError(Map.of(), traced)).endsWith(" trace_id=" + id + " card [digits]\n");
    assertThat(standardError(Map.of("USHER_LOG", "json"), traced))
        .contains(id)
        .doesNotContain(CARD);
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "json"})
  void aBookingsIdIsNotTakenForACardNumber(String format) throws Exception {
    var id = "bab0123456789012345678cdef0123456";
    Lines lines = context -> context.getLogger("test").info("booking={} b{} {}", id, CARD, CARD);

    assertThat(standardError(Map.of("USHER_LOG", format), lines))
        .contains("booking=" + id + " b[digits] [digits]");
  }

  @Test
  void theLevelAppliesOnlyToUshersLoggers() throws Exception {
    Lines lines =
        context -> {
          context.getLogger("org.apache.fontbox").debug("a font");
          context.getLogger(LogLine.LOGGER).debug("a call");
        };

    assertThat(standardError(Map.of("USHER_LOG_LEVEL", "DEBUG"), lines).lines())
        .singleElement()
        .asString()
        .endsWith("a call");
    assertThat(standardError(Map.of(), lines)).isEmpty();
  }

  @Test
  void aHigherLevelQuietsTheLibrariesToo() throws Exception {
    Lines lines = context -> context.getLogger("org.apache.fontbox").info("a font");

    assertThat(standardError(Map.of(), lines)).contains("a font");
    assertThat(standardError(Map.of("USHER_LOG_LEVEL", "WARN"), lines)).isEmpty();
  }

  @Test
  void aLogFileIsRotatedAndBounded(@TempDir Path directory) throws Exception {
    var file = directory.resolve("node.log");
    var settings =
        Map.of(
            "USHER_LOG", "file", "USHER_LOG_FILE", file.toString(), "USHER_LOG_FILE_SIZE", "1KB");
    log(
        settings,
        context -> {
          for (int i = 0; i < 200; i++) {
            context.getLogger("test").info("line {}", i);
          }
        });

    try (var files = Files.list(directory)) {
      assertThat(files.map(found -> found.getFileName().toString()))
          .containsExactlyInAnyOrder("node.log", "node.log.1", "node.log.2", "node.log.3");
    }
  }

  private interface Lines {
    void write(LoggerContext context);
  }

  private static String standardError(Map<String, String> settings, Lines lines) throws Exception {
    var captured = new ByteArrayOutputStream();
    var before = System.err;
    System.setErr(new PrintStream(captured, true, StandardCharsets.UTF_8));
    try {
      log(settings, lines);
    } finally {
      System.setErr(before);
    }
    return captured.toString(StandardCharsets.UTF_8);
  }

  /** Logs with the settings, and returns when all lines are written. */
  private static void log(Map<String, String> settings, Lines lines) throws Exception {
    var context = new LoggerContext();
    context.setMDCAdapter(new LogbackMDCAdapter());
    settings.forEach(context::putProperty);
    var configurator = new JoranConfigurator();
    configurator.setContext(context);
    configurator.doConfigure(Path.of("src/main/resources/logback.xml").toFile());
    lines.write(context);
    // Writes what is queued; the context would stop the appenders behind it first.
    context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("ASYNC").stop();
    context.stop();
  }
}
