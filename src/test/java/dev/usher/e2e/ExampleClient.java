package dev.usher.e2e;

import static dev.usher.e2e.EndToEndFixture.LONG_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.usher.api.customer.v1.CustomerServiceGrpc;
import dev.usher.api.customer.v1.ImportCustomersRequest;
import dev.usher.cli.client.UsherClient;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;

/** A running example of docs/examples, started by its documented command for a new account. */
public final class ExampleClient implements AutoCloseable {
  private static final Map<String, String> REQUIREMENTS =
      Map.of(
          "java", "command -v mvn",
          "node", "command -v npm",
          "python", "python3 -c 'import grpc_status, grpc_tools'");

  /** The languages whose examples can run on this machine. */
  public static final List<String> LANGUAGES =
      REQUIREMENTS.keySet().stream()
          .filter(language -> Bash.succeeds("test -d target/api && " + REQUIREMENTS.get(language)))
          .sorted()
          .toList();

  private final String language;
  private final Path log;
  private final Process process;
  private final PrintStream input;

  public ExampleClient(
      String language, UsherClient operator, Map<String, String> environment, Path logDirectory)
      throws IOException {
    this.language = language;
    log = Files.createTempFile(logDirectory, language, ".log");
    var command = new ProcessBuilder("docs/examples/run", language).redirectError(log.toFile());
    var variables = command.environment();
    variables.keySet().removeIf(name -> name.startsWith("USHER_"));
    variables.putAll(environment);
    variables.put("USHER_TOKEN", newSession(operator));
    variables.put("XDG_CACHE_HOME", Path.of("target/cache").toAbsolutePath().toString());
    process = command.start();
    input = new PrintStream(process.getOutputStream(), true, UTF_8);
  }

  /** Reports the test as skipped if it has left a language out. Call it last. */
  public static void assumeAllLanguagesRan() {
    assumeTrue(
        LANGUAGES.size() == REQUIREMENTS.size(),
        "needs mvn package, npm and the packages of docs/examples/python/requirements.txt");
  }

  private static String newSession(UsherClient operator) {
    var request =
        ImportCustomersRequest.newBuilder()
            .setCreateSessions(true)
            .addEmails(UUID.randomUUID() + "@load.invalid");
    return operator
        .call(CustomerServiceGrpc.getImportCustomersMethod(), request.build())
        .getCustomers(0)
        .getToken();
  }

  /** Orders the seat {@code events/EVENT/seats/SEAT}, without waiting for the outcome. */
  public void order(String requestId, String seat, String card) {
    var name = seat.split("/", -1);
    input.println(String.join(" ", requestId, name[1], name[3], card));
  }

  /** Waits for the outcome of the next order. */
  public String outcome() {
    var line = new FutureTask<>(process.inputReader(UTF_8)::readLine);
    Thread.ofPlatform().daemon().start(line);
    assertThat(line).as(this::errors).succeedsWithin(LONG_TIMEOUT).isNotNull();
    return line.resultNow();
  }

  /** Ends the input, and waits for the exit code. */
  public int finish() {
    input.close();
    assertThat(process.onExit()).as(this::errors).succeedsWithin(LONG_TIMEOUT);
    return process.exitValue();
  }

  String errors() {
    try {
      return language + ": " + Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }
}
