package dev.usher.chat.understanding;

import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.Tokenizer;
import java.util.List;

/**
 * A slot value in a message.
 *
 * @param values in canonical form; several when the words are ambiguous, for example the name of an
 *     event with two dates. An event is its id; a date is a day or {@code first/last}; a seat is
 *     {@code row-number} or {@code section-row-number}; a choice is its number or {@code last}; a
 *     section that is not wanted begins with {@code !}
 * @param begin offset in the message, in UTF-16 units
 * @param end exclusive
 */
public record Entity(
    SlotId slot, List<String> values, int firstToken, int tokenCount, int begin, int end) {
  public Entity {
    values = List.copyOf(values);
  }

  /** A value that follows from the conversation, and has no position in the message. */
  public static Entity implied(SlotId slot, List<String> values) {
    return new Entity(slot, values, 0, 0, 0, 0);
  }

  public String value() {
    return values.getFirst();
  }

  int endToken() {
    return firstToken + tokenCount;
  }

  Entity withValues(List<String> others) {
    return new Entity(slot, others, firstToken, tokenCount, begin, end);
  }

  /** Empty for a value that does not stand in this text. */
  public List<String> wordsIn(String text) {
    return end > text.length() ? List.of() : Tokenizer.words(text.substring(begin, end));
  }

  Entity withBegin(int offset) {
    return new Entity(slot, values, firstToken, tokenCount, offset, end);
  }

  Entity withEnd(int offset) {
    return new Entity(slot, values, firstToken, tokenCount, begin, offset);
  }

  /** Whether the other entity covers all tokens of this one, and more. */
  boolean isInside(Entity other) {
    return other.tokenCount > tokenCount
        && other.firstToken <= firstToken
        && endToken() <= other.endToken();
  }

  boolean overlaps(Entity other) {
    return firstToken < other.endToken() && other.firstToken < endToken();
  }

  boolean covers(Tokenizer.Token token) {
    return begin <= token.begin() && token.begin() < end;
  }
}
