package dev.usher.cli;

import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.text.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A password from a file, standard input or the terminal. */
final class PasswordInput {
  /** The password, then what releases made of the same file: they kept its BOM and spaces. */
  private final List<String> readings;

  private PasswordInput(List<String> readings) {
    this.readings = readings;
  }

  /**
   * @param file {@code -} for standard input; empty to prompt
   */
  static PasswordInput read(CliContext cli, Optional<String> file, String prompt) {
    var readings =
        file.isPresent()
            ? readings(cli, file.get())
            : cli.terminal().askSecret(prompt).stream().toList();
    if (readings.isEmpty() || readings.getFirst().isEmpty()) {
      throw CliException.usage("missing password; run this on a terminal, or use --password-file");
    }
    return new PasswordInput(readings);
  }

  private static List<String> readings(CliContext cli, String file) {
    try {
      var bytes =
          file.equals("-")
              ? cli.terminal().readLine().orElse("").getBytes(StandardCharsets.UTF_8)
              : TextFiles.readBytes(Path.of(file), TextFiles.MAX_SECRET_BYTES);
      var line = TextFiles.strictUtf8(bytes).flatMap(text -> text.lines().findFirst()).orElse("");
      return Stream.concat(
              Stream.of(TextFiles.secret(bytes)),
              Stream.of(line, line.strip()).filter(old -> !old.isEmpty() && old.indexOf(0) < 0))
          .distinct()
          .toList();
    } catch (FileSystemException e) {
      throw CliException.usage("cannot read the password file " + file);
    } catch (IOException e) {
      throw CliException.usage("cannot read the password file " + file + ": " + e.getMessage());
    }
  }

  /** For a new password. */
  String value() {
    return readings.getFirst();
  }

  /** Makes a call that checks an existing password, which a release may have stored. */
  <T> T tryWith(Function<String, T> call) {
    for (var reading : readings.subList(0, readings.size() - 1)) {
      try {
        return call.apply(reading);
      } catch (CallFailedException e) {
        if (!e.reason().equals("CREDENTIALS_INVALID")) {
          throw e;
        }
      }
    }
    return call.apply(readings.getLast());
  }
}
