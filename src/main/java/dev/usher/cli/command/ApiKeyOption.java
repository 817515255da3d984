package dev.usher.cli.command;

import dev.usher.text.TextFiles;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** An API key in place of the login. No option takes the key itself: other users see arguments. */
final class ApiKeyOption {
  @Option(
      names = "--api-key-file",
      paramLabel = "FILE",
      description =
          "Use the API key in this file instead of the login (default: $USHER_API_KEY_FILE, or the"
              + " key in $USHER_API_KEY).",
      order = 104)
  Optional<Path> file = Optional.empty();

  Optional<String> key(Map<String, String> environment) {
    return file.or(() -> variable(environment, "USHER_API_KEY_FILE").map(Path::of))
        .map(path -> checked(read(path), path.toString()))
        .or(() -> variable(environment, "USHER_API_KEY").map(key -> checked(key, "USHER_API_KEY")));
  }

  private static Optional<String> variable(Map<String, String> environment, String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
  }

  private static String read(Path path) {
    if (path.toString().startsWith("usk_")) {
      throw CliException.usage("this is a key, not the name of a file; put it into USHER_API_KEY");
    }
    try {
      return TextFiles.readSecret(path);
    } catch (NoSuchFileException e) {
      throw CliException.usage("the API key's file " + path + " does not exist");
    } catch (IOException e) {
      throw CliException.usage("cannot read the API key in " + path + ": " + e.getMessage());
    }
  }

  private static String checked(String text, String source) {
    var key = text.strip();
    if (!key.matches("usk_[A-Za-z0-9_-]+")) {
      throw CliException.usage(source + " must hold only an API key, which begins with usk_");
    }
    return key;
  }
}
