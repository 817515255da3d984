package dev.usher.cli.local;

import dev.usher.tls.TlsCredentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import javax.net.ssl.HttpsURLConnection;

/** Reads the health, metrics and resource usage of a local process. */
final class ProcessProbe {
  private static final int TIMEOUT_MS = (int) Duration.ofSeconds(2).toMillis();
  private static final int MAX_RESPONSE_BYTES = 500;
  private static final int MAX_METRICS_BYTES = 1 << 20;

  enum HealthLevel {
    /** Its operations port answers. */
    LIVE("/live"),
    /** It serves clients and every group has a leader. */
    READY("/ready");

    private final String path;

    HealthLevel(String path) {
      this.path = path;
    }
  }

  private ProcessProbe() {}

  /** Why the process has not reached the level yet; empty once it has. */
  static Optional<String> notReadyReason(ProcessSpec process, HealthLevel level) {
    return process.isSandbox() ? askSandbox(process) : get(process, level);
  }

  /** Value of a metric without labels; empty if the node does not give it in time. */
  static OptionalLong metric(ProcessSpec node, String name) {
    try {
      var connection = open(node, "/metrics");
      try (var body = connection.getInputStream()) {
        return new String(body.readNBytes(MAX_METRICS_BYTES), StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.startsWith(name + " "))
            .mapToLong(line -> (long) Double.parseDouble(line.substring(name.length())))
            .findFirst();
      }
    } catch (IOException e) {
      return OptionalLong.empty();
    }
  }

  /** An open port is not enough: the sandbox binds it before it reads its ledger. */
  private static Optional<String> askSandbox(ProcessSpec process) {
    try {
      var connection =
          (HttpURLConnection)
              URI.create("http://" + process.clientAddress() + "/").toURL().openConnection();
      connection.setConnectTimeout(TIMEOUT_MS);
      connection.setReadTimeout(TIMEOUT_MS);
      try {
        connection.getResponseCode();
        return Optional.empty();
      } finally {
        connection.disconnect();
      }
    } catch (IOException e) {
      return Optional.of("port " + process.clientPort() + " is not answering yet");
    }
  }

  private static HttpURLConnection open(ProcessSpec node, String path) throws IOException {
    var connection =
        (HttpURLConnection) URI.create(node.operationsUrl() + path).toURL().openConnection();
    connection.setConnectTimeout(TIMEOUT_MS);
    connection.setReadTimeout(TIMEOUT_MS);
    if (connection instanceof HttpsURLConnection secure && node.certificate().isPresent()) {
      try (var credentials = TlsCredentials.load(node.certificate().get())) {
        secure.setSSLSocketFactory(credentials.sslContext().getSocketFactory());
      }
    }
    return connection;
  }

  private static Optional<String> get(ProcessSpec process, HealthLevel level) {
    String page = process.operationsUrl() + level.path;
    try {
      var connection = open(process, level.path);
      try {
        if (connection.getResponseCode() == HttpURLConnection.HTTP_OK) {
          return Optional.empty();
        }
        var body = connection.getErrorStream();
        String text =
            body == null
                ? ""
                : new String(body.readNBytes(MAX_RESPONSE_BYTES), StandardCharsets.UTF_8).strip();
        return Optional.of(page + " returned " + connection.getResponseCode() + " " + text);
      } finally {
        connection.disconnect();
      }
    } catch (IOException e) {
      return Optional.of(page + " is not answering yet");
    }
  }

  /** Memory, CPU and disk usage. Unknown values are 0. */
  static final class ResourceUsage {

    private static final long KIBI = 1024;

    /** Linux reports CPU times in hundredths of a second (USER_HZ). */
    private static final long TICK_MS = 10;

    private ResourceUsage() {}

    static long residentBytes(long pid) {
      return sumOfStatus(Path.of("/proc", Long.toString(pid)), "VmRSS:") * KIBI;
    }

    /** How often the live threads of a process have left a processor, by waiting or by force. */
    static long contextSwitches(long pid) {
      try (var threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
        return threads.mapToLong(thread -> sumOfStatus(thread, "voluntary_ctxt_switches:")).sum();
      } catch (IOException | UncheckedIOException unknown) {
        return 0;
      }
    }

    /** Adds the numbers in the lines of {@code status} whose name ends as given. */
    private static long sumOfStatus(Path task, String nameEnd) {
      try (var lines = Files.lines(task.resolve("status"))) {
        return lines
            .map(line -> line.split("\\s+", -1))
            .filter(words -> words[0].endsWith(nameEnd))
            .mapToLong(words -> Long.parseLong(words[1]))
            .sum();
      } catch (IOException | UncheckedIOException unknown) {
        return 0;
      }
    }

    /**
     * CPU time of a process's live threads by thread name, which Linux truncates to 15 characters.
     * Threads with the same name are added up.
     */
    static Map<String, Duration> threadCpu(long pid) {
      var times = new HashMap<String, Duration>();
      try (var threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
        threads.forEach(thread -> addCpu(thread, times));
      } catch (IOException | UncheckedIOException unknown) {
        return Map.of();
      }
      return times;
    }

    /** Format of {@code stat} in proc(5): utime and stime are 12 and 13 fields after the name. */
    private static void addCpu(Path thread, Map<String, Duration> times) {
      try {
        var stat = Files.readString(thread.resolve("stat"));
        int named = stat.lastIndexOf(')');
        var fields = stat.substring(named + 2).split(" ", -1);
        var time =
            Duration.ofMillis((Long.parseLong(fields[11]) + Long.parseLong(fields[12])) * TICK_MS);
        times.merge(stat.substring(stat.indexOf('(') + 1, named), time, Duration::plus);
      } catch (IOException gone) {
        // The thread has ended.
      }
    }

    /** Total size of all files below a directory. */
    static long fileBytes(Path directory) {
      try (var files = Files.walk(directory)) {
        return files.filter(Files::isRegularFile).mapToLong(ResourceUsage::size).sum();
      } catch (IOException | UncheckedIOException unknown) {
        return 0;
      }
    }

    private static long size(Path file) {
      try {
        return Files.size(file);
      } catch (IOException gone) {
        return 0;
      }
    }
  }
}
