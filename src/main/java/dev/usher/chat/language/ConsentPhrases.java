package dev.usher.chat.language;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** The phrases of an answer to a read-back, word for word. Immutable. */
public final class ConsentPhrases {
  /** What a phrase contributes to an answer. */
  public enum Kind {
    /** Means yes wherever it stands. */
    YES,
    /** A yes to a question, but also an acknowledgement: "ok". */
    ASSENT,
    /** A yes to a booking only as the whole message: "deal", but not "great deal". */
    ALONE,
    /** Agrees with a booking, and objects to a cancellation: "those work for us". */
    APPROVAL,
    /** Names the purchase. */
    BOOKING,
    /** Names the cancellation. */
    CANCELLATION,
    THANKS,
    /** Is no yes to a booking, and objects to a cancellation: "great". */
    PRAISE,
    FILLER,
    /** Repeats something that was read back. */
    VALUE,
    /** The day of the performance: "for Friday". */
    DATE,
    /** The day of the performance or the time of a verb: "Hamlet tomorrow". */
    LOOSE_DATE,
    /** Makes any message no yes: "yeah, yeah". */
    DOUBT,
    /** Asks for time. */
    LATER
  }

  private final Map<Kind, Set<List<String>>> phrases;
  private final int longest;

  ConsentPhrases(Map<Kind, Set<List<String>>> phrases) {
    this.phrases = Map.copyOf(phrases);
    this.longest =
        phrases.values().stream().flatMap(Set::stream).mapToInt(List::size).max().orElse(0);
  }

  public boolean has(Kind kind, List<String> words) {
    return phrases.getOrDefault(kind, Set.of()).contains(words);
  }

  /** The number of words of the longest phrase. */
  public int longest() {
    return longest;
  }
}
