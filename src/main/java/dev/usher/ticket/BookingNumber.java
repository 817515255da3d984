package dev.usher.ticket;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The short number of a booking, such as {@code 7KQ2-M9XD}, to read out on the telephone. It is the
 * first 40 bits of the SHA-256 of {@code EVENT/BOOKING} in Crockford's base 32. It is no secret,
 * and two bookings can share one: about once in 5,000 events of 20,000 bookings.
 */
public final class BookingNumber {
  private static final String DIGITS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
  private static final int LENGTH = 8;
  private static final int BITS_PER_DIGIT = 5;
  private static final Pattern IGNORED = Pattern.compile("[\\h\\v\\p{Pd}\\p{Cf}\u2212#]");

  private BookingNumber() {}

  /** Returns the first 32 bits of a booking's number, for an index. */
  public static int hashOf(String eventId, String bookingId) {
    return ByteBuffer.wrap(sha256(eventId + "/" + bookingId)).getInt();
  }

  /** Returns the first 32 bits of a number that {@link #parse} has returned. */
  public static int hashOf(String number) {
    long bits =
        number
            .replace("-", "")
            .chars()
            .asLongStream()
            .reduce(
                0, (earlier, digit) -> (earlier << BITS_PER_DIGIT) | DIGITS.indexOf((int) digit));
    return (int) (bits >>> (LENGTH * BITS_PER_DIGIT - Integer.SIZE));
  }

  public static String of(String eventId, String bookingId) {
    long bits = ByteBuffer.wrap(sha256(eventId + "/" + bookingId)).getLong();
    var digits = new StringBuilder(LENGTH + 1);
    for (int i = 0; i < LENGTH; i++, bits <<= BITS_PER_DIGIT) {
      digits.append(DIGITS.charAt((int) (bits >>> (Long.SIZE - BITS_PER_DIGIT))));
    }
    return digits.insert(LENGTH / 2, '-').toString();
  }

  /**
   * A typed number as {@link #of} prints it. Ignores case, spaces and dashes, and reads O as 0, and
   * I and L as 1.
   */
  public static Optional<String> parse(String typed) {
    var digits =
        IGNORED
            .matcher(typed)
            .replaceAll("")
            .toUpperCase(Locale.ROOT)
            .replace('O', '0')
            .replace('I', '1')
            .replace('L', '1');
    return digits.length() == LENGTH && digits.chars().allMatch(c -> DIGITS.indexOf(c) >= 0)
        ? Optional.of(digits.substring(0, LENGTH / 2) + "-" + digits.substring(LENGTH / 2))
        : Optional.empty();
  }

  private static byte[] sha256(String text) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
