package dev.usher.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Runs shell commands, such as those of the manual, up to the first one that fails. */
final class Bash {
  private record Result(int exitCode, String output) {}

  private Bash() {}

  static boolean succeeds(String script) {
    return execute(Path.of("."), script).exitCode() == 0;
  }

  /** Returns the output and the error output of a script that must succeed. */
  static String run(Path directory, String script) {
    var result = execute(directory, script);
    assertThat(result.exitCode()).as("%s%n%s", script, result.output()).isZero();
    return result.output();
  }

  private static Result execute(Path directory, String script) {
    try {
      var process =
          new ProcessBuilder("bash", "-eo", "pipefail", "-c", script)
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .start();
      process.getOutputStream().close();
      var output = new String(process.getInputStream().readAllBytes(), UTF_8);
      return new Result(process.onExit().join().exitValue(), output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
