package dev.usher.chat.understanding;

import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.SystemAct;
import dev.usher.chat.language.Tokenizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the requests of a message that has several: "cancel Hamlet and get me two for King Lear". A
 * message is split only where both sides are clear requests of their own.
 */
public final class RequestSplitter {
  /** Further requests are left in the last part. */
  private static final int MAX_PARTS = 3;

  private static final double MIN_CONFIDENCE = 0.8;
  private static final String SENTENCE_ENDS = ".!?;,";

  private final Lexicon lexicon;
  private final boolean booking;
  private final Function<String, NluResult> parser;

  /**
   * A request.
   *
   * @param text of this part; the offsets of its values refer to it
   */
  public record Part(String text, NluResult message) {}

  private enum Kind {
    BOOKING,
    CANCELLATION,
    QUESTION,
    OTHER
  }

  RequestSplitter(Lexicon lexicon, SystemAct lastAct, Function<String, NluResult> parser) {
    this.lexicon = lexicon;
    this.booking =
        lastAct == SystemAct.CONFIRMATION_REQUEST
            || lastAct == SystemAct.BOOKING_SUGGESTION
            || lastAct == SystemAct.QUESTION;
    this.parser = parser;
  }

  /** The parts, or one when the message is a single request. */
  List<Part> split(String text) {
    var parts = new ArrayList<Part>();
    String rest = text;
    while (parts.size() < MAX_PARTS - 1) {
      int cut = cut(rest, parts);
      if (cut == 0) {
        break;
      }
      rest = rest.substring(cut);
    }
    parts.add(parse(rest));
    return parts.size() == 1 ? byEvent(parts.getFirst()) : withSharedEvent(parts);
  }

  private Part parse(String text) {
    var message = parser.apply(text);
    var wording = new PhraseMatcher(text, message.entities());
    // "One of them reduced" belongs to the order before it, and asks for no prices.
    if (message.is(IntentId.ASK_PRICE)
        && wording.has(lexicon.cues().part())
        && !wording.isQuestion(lexicon)) {
      return new Part(text, message.withIntent(IntentId.INFORM));
    }
    boolean visit =
        wording.beginsWith(lexicon.cues().questions())
            && wording.asksAboutVisit(lexicon)
            && !message.wishes().exist()
            && !message.has(SlotId.QUANTITY);
    return new Part(
        text,
        visit
            ? message
                .asExactMatch(IntentId.EVENT_INFO, "visit", "asks about the visit")
                .withEntities(message.entities())
            : message);
  }

  /** "Two each for Hamlet and King Lear" is the same request for both. */
  private List<Part> byEvent(Part whole) {
    var message = whole.message();
    var named = message.entitiesOf(SlotId.EVENT);
    if (named.size() != 2
        || named.getFirst().values().equals(named.getLast().values())
        || kind(message) == Kind.OTHER
        || !new PhraseMatcher(
                whole.text().substring(named.getFirst().end(), named.getLast().begin()), List.of())
            .beginsWith(lexicon.joiners())) {
      return List.of(whole);
    }
    return withSharedEvent(
        named.stream()
            .map(event -> new Part(whole.text(), message.with(SlotId.EVENT, event.values())))
            .toList());
  }

  /** A part that names no event refers to the previously named event, or else to the first. */
  private List<Part> withSharedEvent(List<Part> parts) {
    var shared =
        parts.stream()
            .map(part -> events(part.message()))
            .filter(ids -> !ids.isEmpty())
            .findFirst()
            .orElse(List.of());
    var requests = new ArrayList<Part>();
    for (var part : parts) {
      var kind = kind(part.message());
      // "two for King Lear" is an order when it accompanies another request
      var message =
          kind == Kind.BOOKING ? part.message().withIntent(IntentId.BOOK_TICKETS) : part.message();
      if (message.has(SlotId.EVENT)) {
        shared = events(message);
      } else if (!shared.isEmpty() && kind != Kind.CANCELLATION) {
        message = message.with(SlotId.EVENT, shared);
      }
      requests.add(new Part(part.text(), message));
    }
    return requests;
  }

  /** Adds the first request, and returns where the next begins, or 0. */
  private int cut(String text, List<Part> parts) {
    var tokens = Tokenizer.tokens(text);
    int cut = 0;
    for (int i = 1; i < tokens.size(); i++) {
      var token = tokens.get(i);
      int end = tokens.get(i - 1).end();
      boolean separator = lexicon.separators().contains(token.text());
      boolean sentence = end < text.length() && SENTENCE_ENDS.indexOf(text.charAt(end)) >= 0;
      // "4. April"
      boolean inDate = TokenizedMessage.index(lexicon.dates().months(), token.text()) > 0;
      if (inDate || (!separator && !sentence)) {
        continue;
      }
      int next = separator ? token.end() : token.begin();
      var first = parse(text.substring(0, end));
      var second = parse(text.substring(next));
      if (!areSeparate(first.message(), second.message())) {
        continue;
      }
      if (cut > 0) {
        if (!addsDetails(parts.getLast().message(), first.message())) {
          break;
        }
        parts.removeLast();
      }
      parts.add(first);
      cut = next;
    }
    return cut;
  }

  /** "Two for Hamlet, cheap ones, and how long is it?" is cut after the wish. */
  private boolean addsDetails(NluResult shorter, NluResult longer) {
    return kind(shorter) == Kind.BOOKING
        && kind(longer) == Kind.BOOKING
        && longer.entitiesOf(SlotId.QUANTITY).size() <= 1
        && events(longer).size() <= Math.max(1, events(shorter).size())
        && (longer.entities().size() > shorter.entities().size()
            || !longer.wishes().equals(shorter.wishes()));
  }

  private boolean areSeparate(NluResult first, NluResult second) {
    var one = kind(first);
    var other = kind(second);
    if (one == Kind.OTHER || other == Kind.OTHER) {
      return false;
    }
    // In "I can't come. Can a friend go?" the first sentence is only the reason.
    if (one == Kind.CANCELLATION
        && second.is(IntentId.TRANSFER_OR_SELL, IntentId.CHANGE_BOOKING)
        && !second.has(SlotId.EVENT)) {
      return false;
    }
    if (one != other) {
      return true;
    }
    if (first.has(SlotId.EVENT)
        && second.has(SlotId.EVENT)
        && Collections.disjoint(events(first), events(second))) {
      return true;
    }
    return one == Kind.QUESTION
        ? first.intent() != second.intent()
        : Stream.of(first, second).allMatch(part -> part.has(SlotId.QUANTITY))
            && Stream.of(SlotId.DATE, SlotId.SECTION)
                .anyMatch(slot -> first.has(slot) && second.has(slot));
  }

  private static List<String> events(NluResult message) {
    return message.entitiesOf(SlotId.EVENT).stream().flatMap(e -> e.values().stream()).toList();
  }

  private Kind kind(NluResult message) {
    boolean quantity = message.has(SlotId.QUANTITY);
    boolean clear =
        message.decision() == NluResult.Decision.ACCEPT && message.confidence() >= MIN_CONFIDENCE;
    var kind = clear ? kind(message.intent()) : Kind.OTHER;
    return switch (kind) {
      case CANCELLATION -> kind;
      // "do you have aisle seats?" belongs to the order beside it
      case QUESTION ->
          (message.wishes().exist()
                      || (message.intent() == IntentId.CHECK_AVAILABILITY && message.hasValues()))
                  && !message.has(SlotId.EVENT)
              ? Kind.OTHER
              : kind;
      case BOOKING -> quantity || !events(message).isEmpty() ? kind : Kind.OTHER;
      // "two for King Lear instead"
      case OTHER ->
          quantity
                  && (message.has(SlotId.EVENT)
                      || (message.intent() != IntentId.OUT_OF_SCOPE
                          && (booking || message.has(SlotId.DATE, SlotId.SECTION))))
              ? Kind.BOOKING
              : kind;
    };
  }

  private static Kind kind(IntentId intent) {
    return switch (intent) {
      case BOOK_TICKETS -> Kind.BOOKING;
      case CANCEL_BOOKING, REFUND_REQUEST -> Kind.CANCELLATION;
      case ASK_PRICE,
          CHECK_AVAILABILITY,
          EVENT_INFO,
          MY_BOOKINGS,
          CANCELLATION_POLICY,
          REFUND_POLICY,
          DELIVERY,
          PAYMENT_METHODS,
          PRIVACY_POLICY,
          TRANSFER_OR_SELL ->
          Kind.QUESTION;
      default -> Kind.OTHER;
    };
  }
}
