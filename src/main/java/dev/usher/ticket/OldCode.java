package dev.usher.ticket;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The barcode of an imported ticket. Usher keeps only its digest. {@code gate/old-code.js} computes
 * the same.
 */
public final class OldCode {
  public static final int MAX_LENGTH = 500;

  private static final int DIGEST_BYTES = 12;
  private static final Pattern SPACE = Pattern.compile("[\\s\\xA0]");
  private static final Pattern SIGNS = Pattern.compile("[^A-Za-z0-9]+");
  private static final Pattern OUTER_SIGNS = Pattern.compile("^-|-$");
  private static final Pattern LEADING_ZEROS = Pattern.compile("^0+(?=[0-9]+$)");

  private OldCode() {}

  /**
   * Ignores what scanners, keyboard layouts and spreadsheets change: case, spaces, which signs
   * separate the parts, and the zeros before a number. Empty if the text cannot be a barcode.
   */
  public static Optional<String> digest(String text) {
    if (text.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    var parts = SIGNS.matcher(SPACE.matcher(text).replaceAll("")).replaceAll("-");
    var plain = LEADING_ZEROS.matcher(OUTER_SIGNS.matcher(parts).replaceAll("")).replaceFirst("");
    return plain.isEmpty() ? Optional.empty() : Optional.of(sha256(plain.toUpperCase(Locale.ROOT)));
  }

  private static String sha256(String plain) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(plain.getBytes(StandardCharsets.US_ASCII));
      return HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
