package dev.usher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.usher.api.policy.v1.Policy;
import dev.usher.grpc.policy.MethodPolicy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Alert rules, dashboard, runbook and the list of metrics belong together. */
@Tag("smoke")
class MonitoringFilesTest {
  private static final Path ALERTS = Path.of("dist/prometheus/alerts.yml");
  private static final Path DASHBOARD = Path.of("dist/grafana/usher.json");

  @Test
  void everyAlertHasAnEntryInTheRunbookAndViceVersa() throws IOException {
    assertThat(find("### (Usher\\w+)", Path.of("docs/runbook.md")))
        .isEqualTo(find("- alert: (\\w+)", ALERTS));
  }

  @Test
  void alertsAndDashboardUseDocumentedMetrics() throws IOException {
    var documented = find("`(usher_[a-z_]+)`", Path.of("docs/operating/monitoring.md"));
    for (var file : List.of(ALERTS, DASHBOARD)) {
      var used = find("\\b(usher_[a-z_]+?)(?:_bucket|_count)?\\b", file);
      assertThat(used).isNotEmpty();
      assertThat(documented).as("metrics of %s", file).containsAll(used);
    }
  }

  @Test
  void alertAndDashboardTimeEveryMethodThatPays() throws IOException {
    var listed = find("method=~\\\\?\"\\.\\*/\\(([\\w|]+)\\)", ALERTS);
    assertThat(find("method=~\\\\?\"\\.\\*/\\(([\\w|]+)\\)", DASHBOARD))
        .isEqualTo(listed)
        .hasSize(1);
    var names = List.of(listed.getFirst().split("\\|"));
    var methods = MethodPolicy.all();
    assertThat(methods).extracting(each -> each.method().getName()).containsAll(names);
    assertThat(methods)
        .filteredOn(each -> each.declared().getLine() == Policy.Line.LINE_PAYMENT)
        .extracting(each -> each.method().getName())
        .filteredOn(name -> !name.equals("CreatePaymentMethod"))
        .isNotEmpty()
        .isSubsetOf(names);
  }

  /** Skipped where Prometheus is not installed. */
  @Test
  @Tag("slow")
  void alertRulesPassTheirTests() throws IOException, InterruptedException {
    assumeTrue(isOnPath("promtool"), "promtool is not installed");
    var promtool =
        new ProcessBuilder("promtool", "test", "rules", "dist/prometheus/alerts.test.yml")
            .redirectErrorStream(true)
            .start();
    var output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(promtool.waitFor()).as(output).isZero();
  }

  private static boolean isOnPath(String program) {
    return Pattern.compile(":")
        .splitAsStream(System.getenv().getOrDefault("PATH", ""))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
  }

  private static List<String> find(String pattern, Path file) throws IOException {
    return Pattern.compile(pattern)
        .matcher(Files.readString(file))
        .results()
        .map((MatchResult found) -> found.group(1))
        .distinct()
        .toList();
  }
}
