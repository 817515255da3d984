package dev.usher.auth;

import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.raft.Bytes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Validates email addresses; creates tokens and ids. */
final class CredentialFormat {
  private static final int MAX_EMAIL_LENGTH = 254;
  private static final int TOKEN_BYTES = 32;
  private static final int ID_BYTES = 16;

  /** A plausibility check only: one @, no white space, a dot in the domain. */
  private static final Pattern EMAIL =
      Pattern.compile("[^\\s@\\p{Cntrl}]{1,64}@[^\\s@.\\p{Cntrl}]+(\\.[^\\s@.\\p{Cntrl}]+)+");

  private CredentialFormat() {}

  static String normalize(String email) {
    return email.strip().toLowerCase(Locale.ROOT);
  }

  static boolean isEmail(String normalized) {
    return normalized.length() <= MAX_EMAIL_LENGTH && EMAIL.matcher(normalized).matches();
  }

  /** 256 random bits in base64url. */
  static Secret token(SecureRandom random) {
    var bytes = new byte[TOKEN_BYTES];
    random.nextBytes(bytes);
    return new Secret(Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
  }

  /** A prefix and 128 random bits in hex. */
  static String id(String prefix, SecureRandom random) {
    var bytes = new byte[ID_BYTES];
    random.nextBytes(bytes);
    return prefix + HexFormat.of().formatHex(bytes);
  }

  /** The SHA-256 that the directory stores. A random token needs no salt. */
  static Bytes digest(Secret token) {
    return digest(List.of(token.value()));
  }

  /** SHA-256 of a list of strings, each with its length, so that lists cannot collide. */
  static Bytes fingerprint(List<String> parts) {
    return digest(parts.stream().map(part -> part.length() + ":" + part).toList());
  }

  private static Bytes digest(List<String> parts) {
    try {
      var sha256 = MessageDigest.getInstance("SHA-256");
      parts.forEach(part -> sha256.update(part.getBytes(StandardCharsets.UTF_8)));
      return Bytes.wrap(sha256.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
