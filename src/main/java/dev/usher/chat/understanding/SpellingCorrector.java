package dev.usher.chat.understanding;

import com.google.common.base.Strings;
import dev.usher.chat.language.Tokenizer.Token;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Corrects unknown words that are one typo away from a known one, or two known words with no space
 * between them. Words are indexed with one letter removed, so the cost of a lookup doesn't depend
 * on the size of the vocabulary.
 */
final class SpellingCorrector {
  private static final int MIN_TYPO_LENGTH = 4;
  private static final int MIN_JOINED_LENGTH = 4;

  private final Set<String> vocabulary;

  /** The words of the vocabulary, sorted and indexed by each form with one letter removed. */
  private final Map<String, List<String>> shortened = new HashMap<>();

  SpellingCorrector(Collection<String> vocabulary) {
    this.vocabulary = Set.copyOf(vocabulary);
    for (var word : vocabulary.stream().sorted().toList()) {
      if (word.length() >= MIN_TYPO_LENGTH && word.charAt(0) != '{') {
        for (int i = 0; i < word.length(); i++) {
          shortened.computeIfAbsent(without(word, i), rest -> new ArrayList<>(1)).add(word);
        }
      }
    }
  }

  boolean isKnown(String word) {
    return vocabulary.contains(word);
  }

  /**
   * Corrects the tokens of a message.
   *
   * @param name identifies words of names on sale, which stay as they are
   */
  List<Token> correct(List<Token> tokens, Predicate<String> name) {
    var corrected = new ArrayList<Token>(tokens.size() + 2);
    for (var token : tokens) {
      if (token.isMark()
          || isKnown(token.text())
          || hasDigits(token.text())
          || name.test(token.text())) {
        corrected.add(token);
      } else {
        correctToken(token, corrected);
      }
    }
    return corrected;
  }

  private void correctToken(Token token, List<Token> corrected) {
    String word = closestWord(token.text());
    int cut = word.isEmpty() ? splitPosition(token.text()) : 0;
    if (!word.isEmpty()) {
      corrected.add(new Token(word, token.begin(), token.end()));
    } else if (cut > 0 && token.text().length() == token.end() - token.begin()) {
      int middle = token.begin() + cut;
      corrected.add(new Token(token.text().substring(0, cut), token.begin(), middle));
      corrected.add(new Token(token.text().substring(cut), middle, token.end()));
    } else {
      corrected.add(token);
    }
  }

  /**
   * A word that is one typo away, or empty. Prefers swapped letters, then a missing one, then one
   * too many, then a wrong one.
   */
  private String closestWord(String typed) {
    if (typed.length() < MIN_TYPO_LENGTH) {
      return "";
    }
    String best = "";
    int bestRank = Integer.MAX_VALUE;
    for (int i = -1; i < typed.length(); i++) {
      String rest = i < 0 ? typed : without(typed, i);
      if (i >= 0 && rest.length() >= MIN_TYPO_LENGTH && isKnown(rest) && bestRank > 2) {
        best = rest;
        bestRank = 2;
      }
      for (var word : shortened.getOrDefault(rest, List.of())) {
        int rank = rank(typed, word);
        if (rank < bestRank) {
          best = word;
          bestRank = rank;
        }
      }
    }
    return best;
  }

  /** Whether the words are equal or one typo apart (Damerau–Levenshtein). */
  static boolean areClose(String typed, String word) {
    return typed.equals(word) || rank(typed, word) < Integer.MAX_VALUE;
  }

  /** The kind of typo between two different words, in the order of {@link #closestWord}. */
  private static int rank(String typed, String word) {
    int at = Strings.commonPrefix(typed, word).length();
    if (typed.length() < word.length()) {
      return without(word, at).equals(typed) ? 1 : Integer.MAX_VALUE;
    }
    String rest = without(typed, at);
    if (typed.length() > word.length()) {
      return rest.equals(word) ? 2 : Integer.MAX_VALUE;
    }
    if (rest.equals(without(word, at))) {
      return 3;
    }
    boolean swapped = typed.charAt(at) == word.charAt(at + 1) && rest.equals(without(word, at + 1));
    return swapped ? 0 : Integer.MAX_VALUE;
  }

  /** Where to split into two known words; 0 when that isn't possible. */
  private int splitPosition(String joined) {
    int best = 0;
    for (int at = 1; at < joined.length() && joined.length() >= MIN_JOINED_LENGTH; at++) {
      boolean words = isKnown(joined.substring(0, at)) && isKnown(joined.substring(at));
      // prefer the split whose shorter word is longest
      if (words && Math.min(at, joined.length() - at) > Math.min(best, joined.length() - best)) {
        best = at;
      }
    }
    return best;
  }

  private static boolean hasDigits(String text) {
    return text.chars().anyMatch(c -> c >= '0' && c <= '9');
  }

  static String without(String word, int at) {
    return word.substring(0, at) + word.substring(at + 1);
  }
}
