package dev.usher.chat.language;

import java.util.Locale;

/** The assistant's act before a message. The same words can mean different intents after it. */
public enum SystemAct {
  UNKNOWN,
  /** Nothing: this is the first message. */
  OPENING,
  /** Asked for the value of a slot. */
  QUESTION,
  /** Listed options to choose from. */
  OFFER,
  /** Answered a question. */
  ANSWER,
  /** Read back a booking or cancellation and asked for confirmation. */
  CONFIRMATION_REQUEST,
  /** Asked whether to book. */
  BOOKING_SUGGESTION,
  /** Booked or cancelled. */
  DONE,
  /** Could not do what was asked. */
  FAILED,
  /** Asked whether there is anything else. */
  ANYTHING_ELSE;

  /** The name in language files. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
