package dev.usher.auth.audit;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Checks that no line of an {@link AuditLog} was changed, added or removed since it was written.
 * Cannot detect lines removed from either end, or a recomputed chain: for that, compare {@link
 * #lastSha256} with a copy kept elsewhere.
 *
 * @param firstTime of the oldest record that rotation has left; empty without records
 * @param lastSha256 of the last line; the next line will contain it
 * @param problem file and line of the first break; empty if the log is intact
 */
public record AuditLogVerification(
    long records, String firstTime, String lastTime, String lastSha256, Optional<String> problem) {

  private static final ObjectMapper MAPPER = new ObjectMapper();

  /**
   * @param directory of one log
   */
  public static AuditLogVerification of(Path directory) throws IOException {
    var check = new AuditLogVerification(0, "", "", "", Optional.empty());
    for (var file : AuditLog.AuditFiles.list(directory)) {
      check = check.after(file, AuditLog.AuditFiles.completeLines(file).lines().toList());
      if (check.problem().isPresent()) {
        return check;
      }
    }
    return check;
  }

  private AuditLogVerification after(Path file, List<String> lines) {
    var check = this;
    int number = 0;
    for (var line : lines) {
      number++;
      JsonNode record;
      try {
        record = MAPPER.readTree(line);
      } catch (JsonProcessingException e) {
        return check.broken(file, number, "is not a record");
      }
      // Rotation has deleted the line before the first one.
      if (check.records > 0 && !record.path("previousSha256").asText().equals(check.lastSha256)) {
        return check.broken(file, number, "does not follow the line before it");
      }
      var time = record.path("time").asText();
      check =
          new AuditLogVerification(
              check.records + 1,
              check.records == 0 ? time : check.firstTime,
              time,
              sha256(line),
              Optional.empty());
    }
    return check;
  }

  private AuditLogVerification broken(Path file, int line, String what) {
    return new AuditLogVerification(
        records,
        firstTime,
        lastTime,
        lastSha256,
        Optional.of(file + ", line " + line + " " + what));
  }

  /** Hashes a line without its terminator. One character is one byte. */
  static String sha256(String line) {
    try {
      var sha256 = MessageDigest.getInstance("SHA-256");
      return HexFormat.of().formatHex(sha256.digest(line.getBytes(StandardCharsets.ISO_8859_1)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
