package dev.usher.auth;

import dev.usher.auth.AuthActorMessages.Refused;
import dev.usher.auth.AuthActorMessages.Secret;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Password rules, following NIST SP 800-63B: a minimum length, and no easily guessed passwords. No
 * rules about kinds of characters, which only make passwords harder to remember.
 */
final class PasswordPolicy {
  static final int MIN_LENGTH = 8;

  /** For staff without a second factor. */
  static final int MIN_STAFF_LENGTH = 15;

  static final int MAX_LENGTH = 128;

  private static final String COMMON_PASSWORDS = "/auth/common-passwords.txt";

  /** In lower case. */
  private static final Set<String> COMMON = load();

  private PasswordPolicy() {}

  private static Set<String> load() {
    var file = Objects.requireNonNull(PasswordPolicy.class.getResourceAsStream(COMMON_PASSWORDS));
    try (var reader = new BufferedReader(new InputStreamReader(file, StandardCharsets.UTF_8))) {
      return reader
          .lines()
          .filter(line -> !line.startsWith("#"))
          .collect(Collectors.toUnmodifiableSet());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether the password has a valid length. Other passwords are not hashed. */
  static boolean hasValidLength(Secret password) {
    int length = length(password);
    return length >= MIN_LENGTH && length <= MAX_LENGTH;
  }

  /** In characters. Very long input is not counted to its end. */
  private static int length(Secret password) {
    var text = password.value();
    // A code point takes at most two chars.
    return text.length() > 2 * MAX_LENGTH ? text.length() : text.codePointCount(0, text.length());
  }

  /** Whether the password is too short for an account with these roles and no second factor. */
  static boolean isTooShortForStaff(Secret password, Collection<String> roles) {
    return roles.stream().anyMatch(role -> !role.equals(Role.CUSTOMER.name()))
        && length(password) < MIN_STAFF_LENGTH;
  }

  /**
   * Checks a new password.
   *
   * @param email in lower case
   * @param hasSecondFactor of the account
   * @return why it is refused
   */
  static Optional<Refused> check(
      Secret typed, String email, Collection<String> roles, boolean hasSecondFactor) {
    var password = CredentialFormat.normalize(typed);
    if (!hasValidLength(password)) {
      return Optional.of(
          AuthErrors.passwordWeak("must have " + MIN_LENGTH + " to " + MAX_LENGTH + " characters"));
    }
    if (!hasSecondFactor && isTooShortForStaff(password, roles)) {
      return Optional.of(
          AuthErrors.passwordWeak(
              "must have at least "
                  + MIN_STAFF_LENGTH
                  + " characters, because the account has other roles than CUSTOMER and no second"
                  + " factor"));
    }
    var text = password.value().toLowerCase(Locale.ROOT);
    if (COMMON.contains(text) || text.equals(email) || text.codePoints().distinct().count() == 1) {
      return Optional.of(
          AuthErrors.passwordWeak(
              "is too easy to guess; choose another, for example several" + " words"));
    }
    return Optional.empty();
  }
}
