package dev.usher.chat.language;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The intents of users. Every language describes each intent, under its name in lower case. The
 * order is part of the format of the {@code .model} files.
 */
public enum IntentId {
  FIND_EVENTS,
  EVENT_INFO,
  ASK_PRICE,
  CHECK_AVAILABILITY,
  /** Events or seats other than the proposed ones. */
  REQUEST_ALTERNATIVES,
  BOOK_TICKETS,
  MY_BOOKINGS,
  CANCEL_BOOKING,
  CANCELLATION_POLICY,
  CHANGE_BOOKING,
  TRANSFER_OR_SELL,
  PAY,
  PAYMENT_METHODS,
  PAYMENT_ISSUE,
  REFUND_REQUEST,
  REFUND_POLICY,
  REFUND_STATUS,
  DELIVERY,
  PRIVACY_POLICY,
  /** Asks how booking works, and orders nothing. */
  HOW_TO_BOOK,
  /** Asks about logging in, accounts or passwords. */
  LOG_IN,
  /** Asks whether a seat can be sold twice. */
  SEAT_GUARANTEE,
  /** Asks how seats are chosen, and orders nothing. */
  CHOOSE_SEATS,
  /** Asks how to log out, or why a session has ended. */
  LOG_OUT,
  /** Asks when a card is charged, or whether paying is safe. */
  CARD_CHARGE,
  /** Asks how long any refund takes. */
  REFUND_TIME,
  HUMAN_AGENT,
  HELP,
  SMALLTALK,
  GREET,
  THANK,
  GOODBYE,
  AFFIRM,
  DENY,
  /** Neither yes nor no. */
  UNSURE,
  /** Wants to hear the last reply again. */
  REPEAT,
  ABORT,
  /** Only slot values: answers a question or corrects a value. */
  INFORM,
  OUT_OF_SCOPE;

  /** Whether the assistant only answers, and changes nothing. */
  public boolean isQuestion() {
    return switch (this) {
      case BOOK_TICKETS, REQUEST_ALTERNATIVES, INFORM, CANCEL_BOOKING, REFUND_REQUEST -> false;
      case GREET, THANK, GOODBYE, AFFIRM, DENY, UNSURE, REPEAT, ABORT, OUT_OF_SCOPE -> false;
      default -> true;
    };
  }

  /** Whether it asks how the shop works, whatever the event. */
  public boolean explainsShop() {
    return switch (this) {
      case HOW_TO_BOOK, LOG_IN, SEAT_GUARANTEE, CHOOSE_SEATS, LOG_OUT, CARD_CHARGE, REFUND_TIME ->
          true;
      default -> false;
    };
  }

  /** The name in language files and in the API. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<IntentId> of(String label) {
    return Stream.of(values()).filter(id -> id.label().equals(label)).findFirst();
  }
}
