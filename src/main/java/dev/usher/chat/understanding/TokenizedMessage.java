package dev.usher.chat.understanding;

import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.Tokenizer.Token;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The tokens of a message, with the lookups that the grammars share. */
final class TokenizedMessage {
  private static final String QUOTES = "\"'\u201c\u201e\u00ab\u00bb\u2018";
  private static final String SENTENCE_ENDS = ".!?\u2026\n:";

  private static final int MAX_PHRASE_LENGTH = 4;

  private final String message;
  private final List<Token> tokens;

  /** Cache of {@link #phrase}, by index and length: all grammars look up the same phrases. */
  private final @Nullable String[] phrases;

  TokenizedMessage(String message, List<Token> tokens) {
    this.message = message;
    this.tokens = tokens;
    this.phrases = new String[tokens.size() * MAX_PHRASE_LENGTH];
  }

  String message() {
    return message;
  }

  List<Token> tokens() {
    return tokens;
  }

  int size() {
    return tokens.size();
  }

  /** The text of a token; empty before the first and after the last. */
  String at(int index) {
    return index >= 0 && index < tokens.size() ? tokens.get(index).text() : "";
  }

  /** The text without a possessive ending: "Hamlet's". */
  String plain(int index) {
    String word = at(index);
    int apostrophe = word.lastIndexOf('\'');
    return apostrophe > 0 && apostrophe >= word.length() - 2 ? word.substring(0, apostrophe) : word;
  }

  /** Whether a word is in quotes, the only one, or capitalized within a sentence. */
  boolean isWrittenAsName(int index) {
    int begin = tokens.get(index).begin();
    if (tokens.size() == 1) {
      return true;
    }
    int before = begin - 1;
    while (before >= 0 && Character.isWhitespace(message.charAt(before))) {
      before--;
    }
    boolean quoted =
        before >= 0 && before == begin - 1 && QUOTES.indexOf(message.charAt(before)) >= 0;
    boolean sentence = before < 0 || SENTENCE_ENDS.indexOf(message.charAt(before)) >= 0;
    return quoted || (!sentence && Character.isUpperCase(message.codePointAt(begin)));
  }

  boolean in(int index, Set<String> words) {
    return words.contains(at(index));
  }

  /** The length in tokens of the longest of these phrases at an index; 0 when none is there. */
  int longestPhrase(int index, Set<String> phrases) {
    for (int length = Math.min(MAX_PHRASE_LENGTH, size() - index); length > 0; length--) {
      if (phrases.contains(phrase(index, length))) {
        return length;
      }
    }
    return 0;
  }

  /** Tokens joined by spaces; {@code length} is at most {@link #MAX_PHRASE_LENGTH}. */
  String phrase(int index, int length) {
    if (length == 1) {
      return at(index);
    }
    int key = index * MAX_PHRASE_LENGTH + length - 1;
    String phrase = phrases[key];
    if (phrase == null) {
      phrase = phrase(index, length - 1) + ' ' + at(index + length - 1);
      phrases[key] = phrase;
    }
    return phrase;
  }

  /** A whole number in digits, at most {@code digits} of them. */
  OptionalInt number(int index, int digits) {
    String text = at(index);
    if (text.isEmpty() || text.length() > digits) {
      return OptionalInt.empty();
    }
    int number = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < '0' || c > '9') {
        return OptionalInt.empty();
      }
      number = number * 10 + c - '0';
    }
    return OptionalInt.of(number);
  }

  /** A year of four digits. */
  OptionalInt year(int index) {
    return at(index).length() == 4 ? number(index, 4) : OptionalInt.empty();
  }

  boolean isMark(int index) {
    return index >= 0 && index < tokens.size() && tokens.get(index).isMark();
  }

  /** The position of the list with this name, from 1; 0 when none has it. */
  static int index(List<List<String>> names, String name) {
    for (int i = 0; i < names.size(); i++) {
      if (names.get(i).contains(name)) {
        return i + 1;
      }
    }
    return 0;
  }

  /** A number in digits or words. */
  OptionalInt number(int index, int length, Map<String, Integer> names) {
    var named = names.get(phrase(index, length));
    if (named != null) {
      return OptionalInt.of(named);
    }
    return length == 1 ? number(index, 3) : OptionalInt.empty();
  }

  Entity entity(SlotId slot, String value, int first, int length) {
    return entity(slot, List.of(value), first, length);
  }

  Entity entity(SlotId slot, List<String> values, int first, int length) {
    return new Entity(
        slot,
        values,
        first,
        length,
        tokens.get(first).begin(),
        tokens.get(first + length - 1).end());
  }

  /** The text between a token and the previous token; empty at either end of the message. */
  String gapBefore(int index) {
    return index <= 0 || index >= size()
        ? ""
        : message.substring(tokens.get(index - 1).end(), tokens.get(index).begin());
  }

  /** Whether one of the phrases ends right before this token. */
  boolean follows(int index, Set<String> leads) {
    for (int length = Math.min(MAX_PHRASE_LENGTH, index); length > 0; length--) {
      if (leads.contains(phrase(index - length, length))) {
        return true;
      }
    }
    return false;
  }

  /** Whether the value that begins here is not wanted: "not in the front", "instead of Friday". */
  boolean isRejected(int index, Lexicon lexicon) {
    for (int at = index; at > 0 && gapBefore(at).isBlank(); at--) {
      if (follows(at, lexicon.rejections())) {
        return true;
      }
      if (!in(at - 1, lexicon.rejectionFillers())
          && !in(at - 1, lexicon.articles())
          && !in(at - 1, lexicon.prepositions())) {
        return false;
      }
    }
    return false;
  }
}
