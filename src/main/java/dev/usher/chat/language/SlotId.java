package dev.usher.chat.language;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of values in a message. Of two equally good readings, the first in this order wins. */
public enum SlotId {
  EVENT,
  SECTION,
  VENUE,
  CITY,
  DATE,
  /** A time of day. */
  TIME,
  MONEY,
  SEAT,
  /** An option of the last list: "the second one". */
  CHOICE,
  QUANTITY;

  /** The name in language files and in the API. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The slot in a template. */
  public String placeholder() {
    return "{" + label() + "}";
  }

  public static Optional<SlotId> of(String label) {
    return Stream.of(values()).filter(id -> id.label().equals(label)).findFirst();
  }
}
