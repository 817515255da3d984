package dev.usher.chat.dialogue;

import dev.usher.chat.language.Language.ConsentPhrases;
import dev.usher.chat.language.Tokenizer;
import dev.usher.chat.understanding.Entity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides whether a message is a yes to exactly what was read back. Only such a message books or
 * cancels. The message must consist of known phrases from end to end, and at least one of them must
 * be a yes. This way no word, known or unknown, can retract the yes unnoticed: "ok wait" is not a
 * yes, and neither is a question or a different number of tickets.
 *
 * <p>Words are compared as they were typed, because a corrected or dropped word would not be
 * accounted for.
 */
final class ConsentRule {
  /** Characters allowed between words. Anything else, such as "?" or "…", signals doubt. */
  private static final Pattern PUNCTUATION = Pattern.compile("[\\s,;!'\"()-]*\\.?[\\s,;!'\"()-]*");

  private static final Pattern APPROVING_SIGNS =
      Pattern.compile(
          ":-?\\)|[\\x{1F44D}\\x{1F44C}\\x{1F64F}\\x{1F600}-\\x{1F60A}\\x{2705}\\x{FE0F}]");

  private final ConsentPhrases phrases;
  private final EventResolver.EventFilter eventFilter;

  ConsentRule(ConsentPhrases phrases, EventResolver.EventFilter eventFilter) {
    this.phrases = phrases;
    this.eventFilter = eventFilter;
  }

  /**
   * @param entities the slot values of the message
   */
  boolean isConsent(String message, List<Entity> entities, ConfirmationRequest confirmation) {
    var items = new ArrayList<String>();
    int at = 0;
    for (var entity : entities) {
      if (entity.begin() < at
          || !isReadBack(entity, confirmation)
          || !addWords(message.substring(at, entity.begin()), items)) {
        return false;
      }
      items.add(entity.slot().placeholder());
      at = entity.end();
    }
    var actionPhrases =
        switch (confirmation) {
          case ConfirmationRequest.OfBooking booking -> phrases.booking();
          case ConfirmationRequest.OfCancellation cancellation -> phrases.cancellation();
        };
    return addWords(message.substring(at), items) && consistsOfPhrases(items, actionPhrases);
  }

  /** Adds the words of a text; false if it contains anything other than words and punctuation. */
  private static boolean addWords(String text, List<String> items) {
    String plain = APPROVING_SIGNS.matcher(text).replaceAll(" ");
    int at = 0;
    for (var token : Tokenizer.tokens(plain)) {
      if (token.isMark() || !isPunctuation(plain.substring(at, token.begin()))) {
        return false;
      }
      items.add(token.text());
      at = token.end();
    }
    return isPunctuation(plain.substring(at));
  }

  private static boolean isPunctuation(String text) {
    return PUNCTUATION.matcher(text).matches();
  }

  private boolean consistsOfPhrases(List<String> items, Set<List<String>> actionPhrases) {
    int count = items.size();
    // Whether the first i items consist of phrases: without a yes, and with one.
    var neutral = new boolean[count + 1];
    var agreed = new boolean[count + 1];
    neutral[0] = true;
    for (int end = 1; end <= count; end++) {
      for (int begin = Math.max(0, end - phrases.longest()); begin < end; begin++) {
        var phrase = items.subList(begin, end);
        boolean yes = phrases.yes().contains(phrase) || actionPhrases.contains(phrase);
        boolean besides = phrases.besides().contains(phrase);
        agreed[end] |= (agreed[begin] && (yes || besides)) || (neutral[begin] && yes);
        neutral[end] |= neutral[begin] && besides;
      }
    }
    return agreed[count];
  }

  /** Whether a value is one that was read back. */
  private boolean isReadBack(Entity entity, ConfirmationRequest confirmation) {
    return switch (entity.slot()) {
      case EVENT -> entity.values().contains(confirmation.eventId());
      case QUANTITY -> entity.value().equals(Integer.toString(confirmation.seatIds().size()));
      // "Yes, except Fridays" is a wish for another day, whatever day was read back.
      case DATE ->
          !entity.value().contains("!")
              && eventFilter.isOnDay(confirmation.startTimeMs(), entity.value());
      case MONEY, SECTION, VENUE, CITY, TIME, SEAT, CHOICE -> false;
    };
  }
}
