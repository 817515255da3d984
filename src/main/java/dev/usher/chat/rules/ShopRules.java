package dev.usher.chat.rules;

import dev.usher.chat.conversation.TurnInput;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.SeatPreferences;
import dev.usher.ticket.WayToPay;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The rules of {@link MessageInterpreter} for a {@link ShopTopic} and for ways to pay. */
public record ShopRules(RuleContext turn) {
  private static final Set<IntentId> CANCELS =
      Set.of(IntentId.CANCEL_BOOKING, IntentId.REFUND_REQUEST);

  /** The ways besides cards that a message names, whether the house takes them or not. */
  public static List<WayToPay> ways(TurnInput input, Lexicon lexicon) {
    var wording = input.wording();
    boolean ideal = wording.has(lexicon.cues().shop().ideal()) || input.text().contains("iD");
    return Stream.of(WayToPay.values())
        .filter(way -> way != WayToPay.CARD)
        .filter(
            way ->
                way == WayToPay.IDEAL
                    ? ideal && wording.has(Set.of(way.id(), "wero"))
                    : wording.has(Set.of(way.id())))
        .toList();
  }

  private Optional<ShopTopic> named() {
    return ShopTopic.named(turn.input(), turn.lexicon());
  }

  private boolean namesWay() {
    return !ways(turn.input(), turn.lexicon()).isEmpty()
        || turn.wording().find(turn.cues().shop().ways()).isPresent();
  }

  /** Whether it orders seats, whatever else it mentions. */
  boolean orders(NluResult message) {
    boolean order =
        message.is(IntentId.BOOK_TICKETS, IntentId.INFORM)
            || (!turn.isQuestion()
                && (!message.isClear() || message.is(IntentId.PAY, IntentId.PAYMENT_METHODS)));
    boolean ofSeats =
        message.has(SlotId.EVENT)
            || (turn.says(turn.cues().shop().tickets())
                ? named().orElse(null) != ShopTopic.SUBSCRIPTIONS && !turn.isQuestion()
                : named().isEmpty() && turn.conversation().concernsBooking() && message.isClear());
    return order && ofSeats && message.has(SlotId.QUANTITY) && !cancels(message);
  }

  /** Whether it cancels a booking, and not a voucher or a subscription. */
  private boolean cancels(NluResult message) {
    var cues = turn.cues().shop();
    return CANCELS.contains(message.topIntent())
        && !turn.isQuestion()
        && named().orElse(null) != ShopTopic.SUBSCRIPTIONS
        && (message.has(SlotId.EVENT) || turn.says(cues.bookings()) || turn.says(cues.tickets()));
  }

  /** "Two for Hamlet, and a voucher for €50" is an order, and the amount is not its budget. */
  NluResult requestWithAside(NluResult message) {
    if (named().isEmpty() && !namesWay()) {
      return message;
    }
    if (!orders(message)) {
      return cancels(message) ? message.withIntent(IntentId.CANCEL_BOOKING) : message;
    }
    var order = message.withIntent(IntentId.BOOK_TICKETS);
    return named().isEmpty() || turn.says(turn.lexicon().wishes().each())
        ? order
        : order
            .without(SlotId.MONEY)
            .withWishes(new SeatPreferences(null, false, message.wishes().wishes()));
  }

  /** A message that names a topic, or goes on with the last one. */
  Optional<NluResult> topic(NluResult message) {
    boolean applies =
        !orders(message)
            && !cancels(message)
            && !turn.says(turn.cues().elsewhere())
            && !turn.says(turn.cues().afterSale().wrongAddress())
            && (named().isPresent()
                ? !turn.says(turn.cues().outcome())
                : ShopTopic.last(turn.conversation())
                    .filter(last -> !changesSubject(message) && follows(last, message))
                    .isPresent());
    return applies ? Optional.of(message.asOnly(IntentId.DELIVERY)) : Optional.empty();
  }

  private boolean changesSubject(NluResult message) {
    var cues = turn.cues();
    var answer = turn.wording().find(cues.answers());
    return namesWay()
        || turn.says(cues.staff())
        || turn.says(cues.outcome())
        || turn.says(cues.schedule().searches())
        || answer.filter(id -> id != ReplyId.REFUND_TIME && id != ReplyId.IF_CANCELLED).isPresent()
        || (!turn.conversation().isIdle() && !turn.isQuestion())
        || (message.isClear()
            && message.is(IntentId.HUMAN_AGENT, IntentId.MY_BOOKINGS, IntentId.PRIVACY_POLICY));
  }

  private boolean follows(ShopTopic topic, NluResult message) {
    var cues = turn.cues().shop();
    var asked = topic.question(turn.input(), turn.lexicon()).orElse(null);
    if (asked == ReplyId.SUBSCRIPTION_TERMS || asked == ReplyId.VOUCHER_HOW) {
      return true;
    }
    if (message.has(SlotId.EVENT)) {
      return asked == ReplyId.SUBSCRIPTIONS
          && !turn.says(turn.cues().price())
          && !turn.says(cues.tickets());
    }
    boolean ofTickets =
        turn.says(cues.tickets())
            && (topic != ShopTopic.SUBSCRIPTIONS || message.is(IntentId.BOOK_TICKETS));
    if (ofTickets || turn.says(cues.bookings()) || message.has(SlotId.DATE, SlotId.CITY)) {
      return false;
    }
    boolean hasOwnAnswer =
        ShopTopic.NEUTRAL.contains(message.intent())
            || message.is(IntentId.FIND_EVENTS, IntentId.PAYMENT_METHODS, IntentId.ABORT)
            || !turn.conversation().isIdle();
    boolean ofVisit =
        turn.wording().asksAboutVisit(turn.lexicon())
            || turn.says(turn.lexicon().visitors().address());
    return asked != null || !(ofVisit || (hasOwnAnswer && message.isClear()));
  }

  /** "Does iDEAL work?", but not "I paid with PayPal, where is my refund?". */
  Optional<NluResult> wayToPay(NluResult message) {
    boolean card = turn.says(turn.cues().shop().cards()) && turn.isQuestion() && !message.isClear();
    boolean other =
        orders(message)
            || cancels(message)
            || turn.says(turn.cues().outcome())
            || turn.wording().find(turn.cues().answers()).isPresent()
            || (message.isClear()
                && message.is(
                    IntentId.CANCEL_BOOKING,
                    IntentId.REFUND_REQUEST,
                    IntentId.REFUND_STATUS,
                    IntentId.REFUND_POLICY));
    return (namesWay() || card) && !other
        ? Optional.of(message.asOnly(IntentId.PAYMENT_METHODS))
        : Optional.empty();
  }
}
