package dev.usher.auth;

import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.raft.Bytes;
import dev.usher.text.Characters;
import dev.usher.text.EmailAddresses;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.text.Normalizer.Form;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Normalizes email addresses and passwords; creates tokens and ids. */
public final class CredentialFormat {
  static final String API_KEY_PREFIX = "usk_";

  private static final int TOKEN_BYTES = 32;
  private static final int ID_BYTES = 16;

  private CredentialFormat() {}

  /** The form in which an address is stored. What is no address is only trimmed. */
  static String normalize(String email) {
    return EmailAddresses.find(email).orElseGet(() -> asReleasesStored(email));
  }

  static boolean isEmail(String normalized) {
    return EmailAddresses.find(normalized).isPresent();
  }

  /**
   * The account of an address as somebody typed it. Releases kept brackets, invisible characters
   * and decomposed accents, so one address can have several accounts; the exact spelling wins.
   */
  public static Optional<User> account(AccountDirectoryView view, String typed) {
    return spellings(typed).stream().flatMap(each -> view.userByEmail(each).stream()).findFirst();
  }

  /** The forms in which the address may be stored. */
  static List<String> spellings(String typed) {
    var clean = normalize(typed);
    // The email fields of some browsers have sent an international domain in its ASCII form.
    var ascii = EmailAddresses.forSmtp(clean).orElse(clean);
    return Stream.of(asReleasesStored(typed), clean, Characters.normalize(clean, Form.NFD), ascii)
        .distinct()
        .toList();
  }

  private static String asReleasesStored(String email) {
    return email.strip().toLowerCase(Locale.ROOT);
  }

  /** The same letters and spaces give the same password on every keyboard (RFC 8265). */
  static Secret normalize(Secret password) {
    return new Secret(Characters.normalize(password.value().replaceAll("\\p{Zs}", " "), Form.NFC));
  }

  /** 256 random bits in base64url. */
  static Secret token(RandomGenerator random) {
    var bytes = new byte[TOKEN_BYTES];
    random.nextBytes(bytes);
    return new Secret(Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
  }

  /**
   * @param random cryptographically strong
   */
  public static Secret apiKey(RandomGenerator random) {
    return new Secret(API_KEY_PREFIX + token(random).value());
  }

  /** A prefix and 128 random bits in hex. */
  static String id(String prefix, SecureRandom random) {
    var bytes = new byte[ID_BYTES];
    random.nextBytes(bytes);
    return prefix + HexFormat.of().formatHex(bytes);
  }

  /** The SHA-256 that the directory stores. A random token needs no salt. */
  public static Bytes digest(Secret token) {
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
