package dev.usher.text;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Reads promo codes as people type and paste them. */
public final class PromoCodeKeys {
  /** Spaces, dashes, the minus sign, and control and invisible characters. */
  private static final Pattern IGNORED = Pattern.compile("[\\p{Z}\\p{Pd}\\u2212\\p{Cc}\\p{Cf}]");

  private PromoCodeKeys() {}

  /** The same for all spellings that differ in case, width, spaces and dashes. May be empty. */
  public static String of(String typed) {
    var folded = Normalizer.normalize(typed, Normalizer.Form.NFKC);
    // By way of lower case, so that the capital sharp s becomes SS too.
    return IGNORED.matcher(folded).replaceAll("").toLowerCase(Locale.ROOT).toUpperCase(Locale.ROOT);
  }
}
