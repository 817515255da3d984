package dev.usher.text;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer.Form;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads an email address as people type it, or paste it from a mail program, link or list. */
public final class EmailAddresses {
  /** RFC 5321, section 4.5.3.1. */
  public static final int MAX_LENGTH = 254;

  private static final int MAX_PASTED_LENGTH = 1_000;
  private static final String MAILTO = "mailto:";
  private static final String OPENING = "<([\"'“„‘«";
  private static final String CLOSING = ">)]\"'”“’»";

  private static final Pattern NAMED = Pattern.compile("(\"[^\"]*\" ?|[^<>@]*)<([^<>]*)>");
  private static final String ATOM = "[^\\s@.,;:<>()\\[\\]\\\\\"\\p{C}\\x{FFFD}]+";
  private static final String LABEL = "[\\p{L}\\p{N}\\p{M}_-]+";

  /** A plausibility check: only the mail server knows whether an address exists. */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?=[^@]{1,64}@)" + ATOM + "(\\.+" + ATOM + ")*\\.*@" + LABEL + "(\\." + LABEL + ")+");

  private EmailAddresses() {}

  /**
   * The address alone, in lower case and NFC.
   *
   * @throws InvalidTextException unless the text has exactly one plausible address
   */
  public static String read(String text) {
    return find(text)
        .orElseThrow(
            () -> new InvalidTextException("must be one address such as name@example.org"));
  }

  /** Like {@link #read}, but empty instead of an exception. */
  public static Optional<String> find(String text) {
    if (text.length() > MAX_PASTED_LENGTH) {
      return Optional.empty();
    }
    var address = unwrap(Characters.singleSpaced(text).replace('＠', '@'));
    var named = NAMED.matcher(address);
    if (named.matches()) {
      address = unwrap(named.group(2));
    }
    if (address.regionMatches(true, 0, MAILTO, 0, MAILTO.length())) {
      address = unwrap(decode(address.substring(MAILTO.length()).split("\\?", 2)[0]));
    }
    return Optional.of(Characters.normalize(address.toLowerCase(Locale.ROOT), Form.NFC))
        .filter(found -> found.length() <= MAX_LENGTH && ADDRESS.matcher(found).matches());
  }

  /** Removes the punctuation of a list or sentence, and pairs of brackets and quotes. */
  private static String unwrap(String text) {
    int begin = 0;
    int end = text.length();
    while (end - begin > 1) {
      char first = text.charAt(begin);
      char last = text.charAt(end - 1);
      int pair = OPENING.indexOf(first);
      if (" ,;.".indexOf(last) >= 0) {
        end--;
      } else if (" ,;".indexOf(first) >= 0) {
        begin++;
      } else if (pair >= 0 && CLOSING.charAt(pair) == last) {
        begin++;
        end--;
      } else {
        break;
      }
    }
    return text.substring(begin, end);
  }

  private static String decode(String link) {
    try {
      return URLDecoder.decode(link.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notEncoded) {
      return link;
    }
  }
}
