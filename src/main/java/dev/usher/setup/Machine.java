package dev.usher.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.cli.command.CliException;
import dev.usher.cli.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The files and programs of the machine that is set up.
 *
 * @param root {@code /}, or a test's directory
 */
record Machine(Path root) {
  static final String PUBLIC = "rw-r--r--";

  /**
   * Permissions of a secret: root can read it, and so can the group that {@code usher.service}
   * gives the file when it starts.
   */
  static final String SECRET = "rw-r-----";

  /** The commands that make room for other data, and keep the old. */
  static final String MOVE_DATA_AWAY =
      "  systemctl stop usher\n"
          + "  mv -T --backup=numbered /var/lib/usher/data /var/lib/usher/data.old";

  /** A program's exit code and captured output. */
  record Output(int code, String text) {}

  Path path(String absolute) {
    return Path.of(root.toString(), absolute);
  }

  Path dataDir() {
    return path("/var/lib/usher/data");
  }

  boolean hasData() throws IOException {
    return !list(dataDir()).isEmpty();
  }

  /** The version and the commit of the installed package. */
  String release() throws IOException {
    return Files.readString(path("/usr/lib/usher/release.txt")).strip();
  }

  /** Returns the sorted names in a directory, or none if the directory is missing. */
  static List<String> list(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (var files = Files.list(directory)) {
      return files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
    }
  }

  /** Replaces the file in one step. Returns false if it has this content already. */
  static boolean write(Path file, byte[] content, String permissions) throws IOException {
    if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content)) {
      return false;
    }
    var directory = Files.createDirectories(Objects.requireNonNull(file.getParent()));
    var next = Files.createTempFile(directory, ".setup", "");
    Files.write(next, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    if (permissions.equals(SECRET)) {
      keepGroup(file, next);
    }
    Files.setPosixFilePermissions(next, PosixFilePermissions.fromString(permissions));
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    return true;
  }

  /** A node that runs reads a replaced secret through its group. */
  private static void keepGroup(Path file, Path next) throws IOException {
    if (Files.exists(file)) {
      Files.setAttribute(next, "posix:group", Files.getAttribute(file, "posix:group"));
    }
  }

  /** Runs a program. If it fails, throws an exception with the program's output. */
  static void run(String... command) throws IOException {
    var output = attempt(command);
    if (output.code() != 0) {
      throw new CliException(
          ExitCode.FAILED, "`" + String.join(" ", command) + "` has failed:\n" + output.text());
    }
  }

  static Output attempt(String... command) throws IOException {
    var process = builder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    return finish(process);
  }

  /** Runs a program that may ask questions on the terminal. Captures only its standard output. */
  static Output interact(String... command) throws IOException {
    return finish(
        builder(command).inheritIO().redirectOutput(ProcessBuilder.Redirect.PIPE).start());
  }

  private static ProcessBuilder builder(String... command) {
    var builder = new ProcessBuilder(command);
    // Without these variables, `usher` takes their current values from /etc/default/usher.
    builder.environment().keySet().removeAll(Set.of("USHER_NODES", "USHER_CA", "USHER_API_KEY"));
    builder.environment().put("DEBIAN_FRONTEND", "noninteractive");
    return builder;
  }

  private static Output finish(Process process) throws IOException {
    var text = new String(process.getInputStream().readAllBytes(), UTF_8).stripTrailing();
    return new Output(process.onExit().join().exitValue(), text);
  }
}
