package dev.usher.grpc.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The staff pages translate what the server says against a field by phrases of its English. */
class ServerFaultsTest {
  private static final Path TABLE = Path.of("src/main/resources/web/staff/server-faults.js");
  private static final Pattern ROW = Pattern.compile("(?m)^  \\[\\s*(['\"])(.+?)\\1,");

  @Test
  void theServerStillSaysEachPhraseThatHasATranslation() throws IOException {
    var phrases = ROW.matcher(Files.readString(TABLE)).results().map(row -> row.group(2)).toList();
    var server = new StringBuilder();
    try (var files = Files.walk(Path.of("src/main/java"))) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        server.append(Files.readString(file));
      }
    }

    assertThat(phrases).contains("is required", "is in the past");
    assertThat(phrases.stream().filter(phrase -> server.indexOf(phrase) < 0)).isEmpty();
  }
}
