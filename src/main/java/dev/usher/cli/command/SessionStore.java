package dev.usher.cli.command;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The login session, in {@code session.json} under {@code $USHER_HOME} or {@code ~/.config/usher}.
 * The file has mode 0600 because it contains the session token.
 */
public final class SessionStore {
  private final Path file;

  /** A saved session. {@code toString} omits the token. */
  public record SavedSession(String session, String email, String token) {
    @Override
    public String toString() {
      return session + " of " + email;
    }
  }

  SessionStore(Map<String, String> environment) {
    String home = environment.get("USHER_HOME");
    this.file =
        (home == null || home.isEmpty()
                ? Path.of(environment.getOrDefault("HOME", "."), ".config", "usher")
                : Path.of(home))
            .resolve("session.json");
  }

  public Path file() {
    return file;
  }

  public Optional<SavedSession> load() {
    // Nearly every command reads the file, and an ObjectMapper takes a tenth of its time to start.
    try (var json = new JsonFactory().createParser(Files.readString(file))) {
      var fields = new HashMap<String, String>();
      json.nextToken();
      for (var name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
        json.nextToken();
        fields.put(name, json.getValueAsString(""));
        json.skipChildren();
      }
      String token = fields.getOrDefault("token", "");
      return token.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new SavedSession(
                  fields.getOrDefault("session", ""), fields.getOrDefault("email", ""), token));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new CliException(
          ExitCode.FAILED, "cannot read the session in " + file + "; delete it and log in again");
    }
  }

  public void save(SavedSession saved) {
    var json =
        JsonNodeFactory.instance
            .objectNode()
            .put("session", saved.session())
            .put("email", saved.email())
            .put("token", saved.token());
    try {
      Path directory = file.toAbsolutePath().getParent();
      Files.createDirectories(directory);
      // Created with mode 0600, then renamed, so the token is never readable by others.
      Path temporary =
          Files.createTempFile(
              directory,
              "session",
              ".new",
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(temporary, json.toPrettyString() + "\n");
      Files.move(
          temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new CliException(
          ExitCode.FAILED,
          "cannot save the session to %s (%s); set USHER_HOME to a writable directory"
              .formatted(file, e));
    }
  }

  public void delete() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new CliException(ExitCode.FAILED, "cannot delete " + file + " (" + e + ")");
    }
  }
}
