package dev.usher.chat.rules;

import dev.usher.chat.understanding.NluResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reinterprets a message where the conversation or its wording says more than the model knows. */
public final class MessageInterpreter {
  // The dialogue asks whether these have applied.
  public static final String SHOP_TOPIC = "shop_topic";
  public static final String CODE_ALONE = "code_alone";
  public static final String UNKNOWN_TITLE = "unknown_title";
  public static final String ASKS_FOR_TIME = "asks_for_time";
  public static final String SEAT_LOCATION = "seat_location";
  public static final String AFTER_SALE = "after_sale";
  public static final String RELATIVE_DATE = "relative_date";

  private MessageInterpreter() {}

  /**
   * @param step is empty if the rule does not apply
   * @param isFinal whether no further rule is tried once it has applied
   */
  private record Rule(
      String name, Function<NluResult, Optional<NluResult>> step, boolean isFinal) {}

  /**
   * @param rules the names of those that applied, in order
   */
  public record Interpretation(NluResult message, List<String> rules) {}

  /** Each rule gets the message as the rules before it have left it. */
  private static List<Rule> rules(RuleContext turn) {
    var events = new SubjectRules(turn);
    var numbers = new QuantityRules(turn);
    var intents = new IntentRules(turn);
    var shop = new ShopRules(turn);

    return List.of(
        finalRule(CODE_ALONE, intents::codeAlone),
        rule("request_with_aside", shop::requestWithAside),
        finalRule(SHOP_TOPIC, shop::topic),
        finalRule("way_to_pay", shop::wayToPay),
        finalRule(UNKNOWN_TITLE, events::unknownTitle),
        new Rule(
            ASKS_FOR_TIME, message -> Optional.of(message).filter(intents::asksForTime), false),
        finalRule("free_seats_together", intents::freeSeatsTogether),
        finalRule(SEAT_LOCATION, intents::seatLocation),
        rule("number_is_no_choice", numbers::insteadOfChoice),
        rule("chosen_from_list", events::chosenFromList),
        rule("this_event", events::thisEvent),
        finalRule("payment_outcome", intents::paymentOutcome),
        finalRule(AFTER_SALE, intents::afterSale),
        rule("described_event", events::described),
        finalRule(RELATIVE_DATE, events::relativeDate),
        rule("days_of_event", events::daysOfEvent),
        rule("time_of_hold", intents::timeOfHold),
        finalRule("repeats_amount", numbers::repeatedAmount),
        finalRule("changes_number", numbers::changedNumber),
        rule("complaint_or_visit", intents::complaintOrVisit),
        rule("search", events::search),
        rule("kinds_add_up", numbers::sumOfKinds),
        rule("number_is_order", numbers::order),
        rule("age", events::age),
        rule("known_phrase", intents::knownPhrase),
        rule("follow_up", events::followUp),
        rule("event_of_page", events::eventOfPage),
        rule("one_quantity", numbers::oneQuantity),
        rule("total_budget", numbers::totalBudget),
        rule("mid_price", numbers::midPrice),
        rule("seat_wish", intents::seatWish),
        rule("at_read_back", intents::atReadBack),
        rule("keeps_context", events::keepContext),
        rule("first_or_last_date", events::firstOrLastDate),
        rule("time_of_day", events::timeOfDay),
        rule("kinds", intents::kinds));
  }

  /** A rule that has applied if it has changed the message. */
  private static Rule rule(String name, UnaryOperator<NluResult> step) {
    return new Rule(
        name,
        before -> Optional.of(step.apply(before)).filter(after -> !after.equals(before)),
        false);
  }

  private static Rule finalRule(String name, Function<NluResult, Optional<NluResult>> step) {
    return new Rule(name, step, true);
  }

  public static Interpretation interpret(RuleContext turn) {
    var message = turn.input().nluResult();
    var applied = new ArrayList<String>();
    for (var rule : rules(turn)) {
      var result = rule.step().apply(message);
      if (result.isPresent()) {
        message = result.get();
        applied.add(rule.name());
        if (rule.isFinal()) {
          break;
        }
      }
    }
    return new Interpretation(message, applied);
  }
}
