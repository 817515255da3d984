package dev.usher.text;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Reads promo codes as people type and paste them. */
public final class PromoCodeKeys {
  public static final int MIN_LENGTH = 3;

  /** Spaces, dashes, the minus sign, and control and invisible characters. */
  private static final Pattern IGNORED = Pattern.compile("[\\p{Z}\\p{Pd}\\u2212\\p{Cc}\\p{Cf}]");

  private static final Pattern PUNCTUATION = Pattern.compile("^[\"'„“‚‘«»(]+|[\"'“”‘’«»).,;:!?]+$");

  private PromoCodeKeys() {}

  /** The same for all spellings that differ in case, width, spaces and dashes. May be empty. */
  public static String of(String typed) {
    var folded = Normalizer.normalize(typed, Normalizer.Form.NFKC);
    // By way of lower case, so that the capital sharp s becomes SS too.
    return IGNORED.matcher(folded).replaceAll("").toLowerCase(Locale.ROOT).toUpperCase(Locale.ROOT);
  }

  /**
   * Of a key: also the same for Ü and UE, and with a sentence's punctuation around it. The log
   * decides by it, so it must not change.
   */
  public static String loose(String key) {
    return PUNCTUATION
        .matcher(key)
        .replaceAll("")
        .replace("Ä", "AE")
        .replace("Ö", "OE")
        .replace("Ü", "UE");
  }
}
