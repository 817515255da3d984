package dev.usher.chat.language;

import dev.usher.text.Characters;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Every sentence of the assistant, with the variables that its text may use, in the order in which
 * their values are given.
 */
public enum ReplyId {
  GREETING,
  THANKS,
  GOODBYE,
  HELP,
  REFUND_POLICY,
  CANCELLATION_POLICY,
  CHANGE_BOOKING,
  TRANSFER_OR_SELL,
  PAY,
  PAYMENT_METHODS,
  DELIVERY,
  PRIVACY_POLICY,
  HUMAN_AGENT,
  SMALLTALK,
  UNSURE,
  REPEAT("text"),
  WHICH_INTENT("first", "second"),
  OUT_OF_SCOPE,
  FALLBACK_AGAIN,
  FALLBACK_BOX_OFFICE,
  NOT_CONVERSATION_OWNER,
  TOO_LONG,
  READ_FAILED,
  BUSY,
  LANGUAGE_CHANGED,
  HOLD_NEEDS_SESSION,
  BOOKINGS_NEED_SESSION,
  BOX_OFFICE_CONTACT("contact"),

  NO_EVENTS,
  NO_EVENTS_MATCH,
  EVENT_NOT_FOUND("name"),
  PLACE_NOT_FOUND("name"),
  NOT_AT_THAT_TIME,
  CHEAPEST_FIRST,
  EVENTS_FOUND("lines"),
  EVENT_LINE("event", "date", "venue", "price"),
  EVENT_LINE_CITY("event", "date", "venue", "price", "city"),
  MORE_EVENTS("count"),
  WHICH_EVENT("lines"),
  OTHER_DAYS("lines", "event"),
  CHOICE_LINE("number", "line"),
  EVENT_GONE,
  EVENT_CANCELLED("event", "date"),
  SALE_NOT_STARTED("event", "date", "opens"),
  SALE_PAUSED("event", "date"),
  SALE_ENDED("event", "date"),
  LISTED_CANCELLED,
  LISTED_NOT_STARTED("opens"),
  LISTED_PAUSED,
  LISTED_ENDED,

  VISITOR_ANSWER("lines"),
  VISITOR_LENGTH("event", "minutes", "end"),
  VISITOR_DOORS("event", "time"),
  VISITOR_ADDRESS("venue", "text"),
  VISITOR_PARKING("venue", "text"),
  VISITOR_ACCESS("venue", "text"),
  VISITOR_UNKNOWN,
  VISITOR_MORE,
  SEAT_PLACE("seats", "side", "number", "rows"),
  SEAT_PLACE_PLAIN("seats"),
  ON_THE_LEFT,
  IN_THE_MIDDLE,
  ON_THE_RIGHT,
  NEXT_TO_AISLE("seats"),
  NOT_NEXT_TO_AISLE,
  SIDE_BY_SIDE,

  AVAILABILITY("event", "date", "free", "lines"),
  SEATS_FREE("event", "seats"),
  AVAILABLE_ENOUGH("event", "tickets", "free"),
  NOT_ENOUGH("event", "tickets", "free"),
  CATEGORY_FREE("category", "free", "price"),
  SOLD_OUT("event"),
  WAITLIST("event_id"),
  ONE_FREE,
  MANY_FREE("count"),
  ONE_TICKET,
  MANY_TICKETS("count"),
  PRICES("event", "lines"),
  PRICES_WITHOUT_SALE("event", "lines"),
  KIND_LINE("kind", "kind_id", "prices", "proof"),
  KIND_PROOF,
  KINDS_EXIST("kinds"),
  NO_KINDS("event"),
  CHOOSE_KINDS("event", "date", "tickets", "seats", "total", "until", "event_id", "hold", "lines"),
  CATEGORY_PRICE("category", "price"),
  PRICE_FROM("price"),
  PRICE_SOME_FREE("price"),
  FREE_OF_CHARGE,

  ASK("question"),
  ASK_AVAILABILITY("event"),
  REFUSED("sentence"),
  UNAVAILABLE("sentence"),
  TOO_MANY("event", "tickets"),
  SEAT_UNKNOWN("event", "seats"),
  SEAT_AMBIGUOUS("seats", "sections"),
  SEATS_TAKEN("seats"),
  SECTION_UNKNOWN("event", "section", "sections"),
  SECTION_FULL("event", "tickets", "free", "section"),
  NOT_TOGETHER,
  BEST_ALTERNATIVE,
  OVER_BUDGET("price"),
  NOT_FURTHER_FORWARD,
  NOT_FURTHER_BACK,
  NO_AISLE_SEAT,
  WHEELCHAIR_PLACES("seats"),
  SAME_SEATS,
  WISH_UNSUPPORTED,
  ACCESSIBLE_UNKNOWN("event"),
  ACCESSIBLE_TOO_FEW("event", "tickets"),
  CONFIRM_BOOKING(
      "event", "date", "venue", "tickets", "seats", "until", "prices", "total", "payment"),
  CONFIRM_FREE_BOOKING("event", "date", "venue", "tickets", "seats", "until"),
  CONFIRM_BOOKING_AGAIN("event", "date", "tickets", "seats", "total", "until"),
  TOTAL("total"),
  BOOKING_PAUSED("total", "until"),
  BUTTON_PAY("total"),
  BUTTON_BOOK_FREE,
  BUTTON_CANCEL("total"),
  BUTTON_CANCEL_FREE,
  LINK_CHECKOUT,
  LINK_WAITLIST,
  LINK_OTHER_PAYMENT,
  LINK_PAYMENT,
  LINK_BOOKING,
  PRICE_EACH("price"),
  PRICE_OF_SOME("count", "price"),
  PRICE_OF_SOME_FREE("count"),
  CARD("brand", "digits"),
  CARD_LINE("brand", "digits"),
  WHICH_CARD("event", "date", "tickets", "seats", "total", "until", "event_id", "hold", "lines"),
  NO_SUCH_CARD,
  NO_PAYMENT_METHOD("event", "date", "tickets", "seats", "total", "until", "event_id", "hold"),
  FREE_AT_CHECKOUT("event", "date", "tickets", "seats", "total", "until", "event_id", "hold"),
  CARD_CHANGED,
  HOLD_EXPIRED,
  HOLD_EXPIRED_MEANWHILE,
  CONFIRMATION_OUTDATED,
  RESUME_TASK,
  NEXT_REQUEST,
  REQUEST_QUEUED,
  NO_OTHER_SEATS,
  NOTHING_TO_CONFIRM,
  NOTHING_TO_DENY,
  OFFER_DECLINED,
  ABORTED,
  NOTHING_TO_ABORT,
  BOOKED("booking", "event", "date", "seats", "total"),
  BOOKED_FREE("booking", "event", "date", "seats"),
  BOOKED_MEANWHILE,
  BOOKED_COMMITTED("booking", "event", "date", "seats", "total"),
  BOOKING_ENDED("booking"),
  PAYMENT_UNKNOWN("event", "total"),
  PAYMENT_AUTHORIZING("event", "total", "address"),
  DECLINED("decline"),
  PAYMENT_STOP_HINT,
  PAYMENT_CANCEL_HINT("booking"),
  PAYMENT_STOPPED,
  PAYMENT_ENDED,
  PAYMENT_STATUS("created", "line", "charged"),
  PAYMENT_STATUS_NONE,
  CHARGED("total"),
  OUTCOME_PENDING,
  ATTEMPT_ABANDONED,

  NO_BOOKINGS,
  BOOKINGS("lines"),
  BOOKING_LINE("event", "date", "seats", "total", "state"),
  MORE_BOOKINGS("count"),
  STATE_COMMITTED,
  STATE_RESERVED,
  STATE_CONFIRMED,
  STATE_CANCELLED,
  STATE_EXCHANGED("numbers"),
  STATE_PAYMENT_FAILED,
  STATE_REFUND_PENDING,
  STATE_REFUNDED,
  STATE_REFUND_FAILED,
  STATE_PARTLY_REFUNDED("state", "amount"),
  STATE_REFUND_UNDER_WAY("state"),
  STATE_DISPUTED,
  STATE_VOID,
  STATE_EVENT_CANCELLED("state"),
  STATE_EVENT_MOVED("state", "date"),
  STATE_AUTHORIZING,
  STATE_PAYMENT_UNKNOWN,
  NOTHING_TO_CANCEL,
  WHICH_BOOKING("lines"),
  CONFIRM_CANCELLATION("event", "date", "seats", "total"),
  CONFIRM_FREE_CANCELLATION("event", "date", "seats"),
  CONFIRM_CANCELLATION_AGAIN("event", "seats", "refund"),
  CANCELLATION_PAUSED,
  REFUND_WOULD_BE("total"),
  CANCELLATION_DEADLINE("event", "date"),
  CANCELLATION_REFUSED("reason"),
  BOOKING_CHANGED,
  WHOLE_BOOKING_ONLY("booking", "seats", "seat_ids"),
  FEE_KEPT("fee"),
  CANCELLED("event", "seats", "refund"),
  REFUND_UNDER_WAY("total"),
  REFUND_AT_COUNTER("total"),
  REFUND_MADE("total"),
  REFUND_FAILED,
  REFUND_DISPUTED,
  REFUND_UNKNOWN,
  BOOKING_KEPT,

  PASSWORD_FORGOTTEN,
  RECEIPT,
  BOOKING_NUMBER,
  NUMBERED_BOOKING("number", "line"),
  SHOWN_BOOKING("number"),
  SEATS_BESIDE("seats"),
  NONE_BESIDE("seats", "tickets"),

  ROW_NAME("row"),
  SEAT_NAME("numbers"),
  SEAT_NAMES("numbers"),
  STANDING_NAME,
  STANDING_NAMES("count"),
  UNKNOWN_EVENT,
  LIST_AND("first", "last");

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> variables;

  ReplyId(String... variables) {
    this.variables = List.of(variables);
  }

  Set<String> variables() {
    return Set.copyOf(variables);
  }

  /**
   * Names the values. Further ones are ignored, so that a shorter reply can take a longer one's.
   */
  public Map<String, String> bind(String... values) {
    var named = new HashMap<String, String>();
    for (int i = 0; i < variables.size(); i++) {
      // Releases stored names with line breaks, which would pass for lines of the reply.
      boolean isName = variables.get(i).matches("event|venue|city|section|category|row");
      named.put(variables.get(i), isName ? Characters.printable(values[i]) : values[i]);
    }
    return named;
  }

  /** The name in language files, and the {@code template_id} of a reply. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
