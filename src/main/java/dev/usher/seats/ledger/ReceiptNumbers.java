package dev.usher.seats.ledger;

import dev.usher.seats.proto.ReceiptNumber;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The printed form of receipt numbers, such as {@code A-000128}. */
public final class ReceiptNumbers {
  private static final int LETTERS = 26;
  private static final Pattern PRINTED = Pattern.compile("([A-Z][A-Z0-9]{0,31})-([0-9]{1,18})");

  private ReceiptNumbers() {}

  /** The first series of a seat group: A for group 0, B for group 1, and AA after Z. */
  public static String firstSeries(int group) {
    var last = Character.toString('A' + group % LETTERS);
    return group < LETTERS ? last : firstSeries(group / LETTERS - 1) + last;
  }

  public static String format(ReceiptNumber receipt) {
    return String.format(Locale.ROOT, "%s-%06d", receipt.getSeries(), receipt.getNumber());
  }

  /**
   * Reads a printed receipt number. It accepts small letters, and numbers without their leading
   * zeros.
   */
  public static Optional<ReceiptNumber> parse(String text) {
    var parts = PRINTED.matcher(text.strip().toUpperCase(Locale.ROOT));
    return parts.matches()
        ? Optional.of(
            ReceiptNumber.newBuilder()
                .setSeries(parts.group(1))
                .setNumber(Long.parseLong(parts.group(2)))
                .build())
        : Optional.empty();
  }
}
