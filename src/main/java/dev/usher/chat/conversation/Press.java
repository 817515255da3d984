package dev.usher.chat.conversation;

import com.google.common.base.Splitter;
import dev.usher.chat.conversation.DialogueReply.SuggestedAction;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A button of the assistant. It travels as the text of a message, such as {@code press:number 3},
 * so every client can send it, and it never passes through the understanding. No press books or
 * cancels: at most it leads to a read-back.
 *
 * @param values what was chosen; a correction without values asks for its options
 */
public record Press(Kind kind, List<String> values) {
  /** Leaves the date of an order open among those of the event's production. */
  public static final String ANY_DATE = "any";

  private static final String PREFIX = "press:";

  public enum Kind {
    /** Takes the id of a kind and its number of tickets, or 0 alone for the full price. */
    KINDS,
    NUMBER,
    /** Takes the id of an event. */
    DATE,
    /** Takes seat ids. */
    SEATS,
    /** Leaves the options of a correction, and changes nothing. */
    BACK,
    PROGRAMME,
    /** Begins an order. May take the id of an event, a number of tickets and {@link #ANY_DATE}. */
    ORDER,
    // The first value of each of the following is a booking, as eventId/bookingId.
    BOOKING,
    CANCEL,
    EXCHANGE,
    RETURN,
    SEND,
    /** Also takes a number of seats. */
    BESIDE;

    public SuggestedAction button(String label, String... values) {
      return SuggestedAction.ofText(label, (code() + " " + String.join(" ", values)).strip());
    }

    private String code() {
      return PREFIX + name().toLowerCase(Locale.ROOT);
    }
  }

  public Press {
    values = List.copyOf(values);
  }

  /** Returns empty for a message in words. */
  public static Optional<Press> parse(String text) {
    var words = Splitter.on(' ').splitToList(text.strip());
    return Stream.of(Kind.values())
        .filter(kind -> kind.code().equals(words.getFirst()))
        .findFirst()
        .map(kind -> new Press(kind, words.subList(1, words.size())));
  }

  /** Returns empty text if the press has no such value. */
  public String value(int index) {
    return index < values.size() ? values.get(index) : "";
  }

  /** Returns 0 unless the value is a number below 1000. */
  public int number(int index) {
    return value(index).matches("[0-9]{1,3}") ? Integer.parseInt(value(index)) : 0;
  }
}
