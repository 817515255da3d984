package dev.usher.backup.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.environment.Directories;
import dev.usher.environment.Environment;
import dev.usher.error.FailureText;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reads a generation back in a child process, so that the node's heap never holds a second state.
 * The child ends with the node.
 *
 * @param scratch a directory that only the check uses
 */
public record CheckProcess(Path sheetFile, Path scratch) implements ContinuousCopy.ReadBack {
  private static final Duration TIME_LIMIT = Duration.ofHours(2);
  private static final int EXIT_OUT_OF_MEMORY = 3;
  private static final int MAX_MESSAGE_BYTES = 1_000;

  @Override
  public void check(Generation generation) throws IOException {
    Directories.delete(scratch);
    Files.createDirectory(scratch);
    var process =
        new ProcessBuilder(command(generation))
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      if (!process.waitFor(TIME_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
        throw new IOException("it took more than " + TIME_LIMIT.toHours() + " hours");
      }
      var message =
          new String(process.getInputStream().readNBytes(MAX_MESSAGE_BYTES), UTF_8).strip();
      if (process.exitValue() == EXIT_OUT_OF_MEMORY) {
        throw new IOException("it needs a larger heap than the node has");
      }
      if (process.exitValue() != 0) {
        throw new IOException(message.isEmpty() ? "exit code " + process.exitValue() : message);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      process.destroyForcibly().onExit().join();
      Directories.delete(scratch);
    }
  }

  private List<String> command(Generation generation) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        // The heap grows only as far as the state needs.
        "-Xms32m",
        "-Xmn16m",
        "-Xmx" + Runtime.getRuntime().maxMemory(),
        "-XX:+UseSerialGC",
        "-XX:+ExitOnOutOfMemoryError",
        "-XX:TieredStopAtLevel=1",
        "-XX:-UsePerfData",
        "-cp",
        System.getProperty("java.class.path"),
        CheckProcess.class.getName(),
        sheetFile.toString(),
        scratch.toString(),
        generation.toString());
  }

  /** Runs the check in the child process. It prints only the cause of a failure. */
  public static void main(String[] args) {
    var out = new PrintStream(System.out, true, UTF_8);
    System.setOut(System.err);
    ProcessHandle.current()
        .parent()
        .ifPresent(
            node -> {
              var unused = node.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
            });
    try {
      var store = new CopyStore(RecoverySheet.read(Path.of(args[0])));
      new CopyReader(store, Environment.system().virtualThreads(), Path.of(args[1]))
          .check(Generation.parse(args[2]).orElseThrow());
      System.exit(0);
    } catch (IOException | RuntimeException e) {
      out.println(FailureText.describe(e));
      System.exit(1);
    }
  }
}
