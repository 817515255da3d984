package dev.usher.cli.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * What differs between a checkout and the Debian package.
 *
 * @param home the directory with {@code conf}
 */
public record Installation(Path home) {
  public static Installation current() {
    return new Installation(ProcessLauncher.home());
  }

  /** The package has its own Java runtime. */
  public boolean isPackage() {
    return Files.isDirectory(home.resolve("runtime"));
  }

  /** The program that runs the command line, from any directory. */
  String command() {
    return isPackage() ? "usher" : home.resolve("bin/usher").toString();
  }

  /**
   * The directory under which the local cluster keeps its {@code data}. The package's own directory
   * belongs to the package manager, so there it is the user's XDG state directory.
   */
  public Path localClusterDirectory(Map<String, String> environment) {
    if (!isPackage()) {
      return home;
    }
    var state = Path.of(environment.getOrDefault("XDG_STATE_HOME", ""));
    var user = environment.getOrDefault("HOME", System.getProperty("user.home"));
    return (state.isAbsolute() ? state : Path.of(user, ".local", "state")).resolve("usher");
  }

  /**
   * Returns the local cluster's key file. A checkout prefers a cluster in the current directory.
   */
  public Path sandboxKeyFile(Path currentDirectory, Map<String, String> environment) {
    var here = currentDirectory.resolve(ClusterLayoutWriter.PAYMENT_KEY);
    return !isPackage() && Files.exists(here)
        ? here
        : localClusterDirectory(environment).resolve(ClusterLayoutWriter.PAYMENT_KEY);
  }
}
