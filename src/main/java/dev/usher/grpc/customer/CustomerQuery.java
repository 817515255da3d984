package dev.usher.grpc.customer;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import dev.usher.grpc.report.TelephoneQuery;
import dev.usher.text.CustomerNumbers;
import dev.usher.text.Names;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a clerk has typed to find a caller, whose name they have only heard. Every word must occur
 * in a name, an address, a telephone number or a customer number. Müller, Mueller and MULLER all
 * find each other.
 */
final class CustomerQuery {
  /** The better, the later. */
  enum Fit {
    NONE,
    PARTS,
    WHOLE_WORDS,
    /** All of a name or an address, in any order. Or a telephone number. */
    EXACT,
    CUSTOMER_NUMBER
  }

  /** A search folds every name, and normalizing each would take seconds. */
  private static final List<String> LATIN =
      IntStream.range(0, 0x250).mapToObj(CustomerQuery::foldSlowly).toList();

  static final CharMatcher DIGIT = CharMatcher.inRange('0', '9');

  private final List<String> words;

  /** What is left without the words that have letters. */
  private final Optional<TelephoneQuery> number;

  private final boolean isOnlyNumber;
  private final String customerNumberKey;

  CustomerQuery(String typed) {
    // "Hauptstraße" is to find "Hauptstr.", and the other way round it is a part anyway.
    words =
        wordsOf(typed.replaceFirst("(?i)^mailto:", "")).stream()
            .map(word -> word.replaceFirst("strasse$", "str"))
            .toList();
    customerNumberKey = CustomerNumbers.key(typed);
    var whole = TelephoneQuery.parse(typed);
    isOnlyNumber = whole.isPresent();
    number = whole.or(() -> TelephoneQuery.parse(typed.replaceAll("\\S*\\p{L}\\S*", "")));
  }

  Fit fit(KnownUser contact) {
    var ownKeys = contact.user().account().getImportMarks().getKeysList();
    if (ownKeys.contains(customerNumberKey)) {
      return Fit.CUSTOMER_NUMBER;
    } else if (isOnlyNumber && hasNumber(contact)) {
      return Fit.EXACT;
    }
    var texts = contact.texts();
    var folded = new StringBuilder(128).append(' ');
    texts.forEach(text -> fold(text, folded));
    var all = folded.toString();
    var worst = words.isEmpty() ? Fit.NONE : Fit.WHOLE_WORDS;
    for (var word : words) {
      if (all.contains(word)) {
        worst = all.contains(' ' + word + ' ') ? worst : Fit.PARTS;
      } else if (isPostcodeIn(all, word)
          || (!isOnlyNumber && DIGIT.matchesAllOf(word) && hasNumber(contact))) {
        worst = Fit.PARTS;
      } else {
        return Fit.NONE;
      }
    }
    return worst == Fit.WHOLE_WORDS
            && texts.stream().map(CustomerQuery::wordsOf).anyMatch(words::equals)
        ? Fit.EXACT
        : worst;
  }

  private boolean hasNumber(KnownUser contact) {
    return number.isPresent() && contact.telephones().stream().anyMatch(number.get()::matches);
  }

  /** Such as 1012AB for 1012 AB. */
  private static boolean isPostcodeIn(String all, String word) {
    return word.length() >= 5
        && DIGIT.matchesAnyOf(word)
        && !DIGIT.matchesAllOf(word)
        && all.replace(" ", "").contains(word);
  }

  /** Folded and sorted, so "Smith, Ann" has those of "Ann Smith". */
  static List<String> wordsOf(String text) {
    var folded = new StringBuilder();
    fold(text, folded);
    return Splitter.on(' ').omitEmptyStrings().splitToStream(folded).sorted().toList();
  }

  /** Appends the words in lower case, without accents and the e of an umlaut, each with a space. */
  private static void fold(String text, StringBuilder out) {
    char last = ' ';
    for (int i = 0; i < text.length(); ) {
      int c = text.codePointAt(i);
      i += Character.charCount(c);
      var plain = c < LATIN.size() ? LATIN.get(c) : foldSlowly(c);
      for (int j = 0; j < plain.length(); j++) {
        char next = plain.charAt(j);
        if (!(next == 'e' && (last == 'a' || last == 'o' || last == 'u'))) {
          out.append(next);
          last = next;
        }
      }
    }
    out.append(' ');
  }

  private static String foldSlowly(int c) {
    if (c == '\'' || c == '’' || c == 'ʼ' || Character.getType(c) == Character.NON_SPACING_MARK) {
      return "";
    }
    return Character.isLetterOrDigit(c) ? Names.looseKey(Character.toString(c)) : " ";
  }
}
