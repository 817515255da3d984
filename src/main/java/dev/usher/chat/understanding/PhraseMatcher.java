package dev.usher.chat.understanding;

import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.Tokenizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The words of a message as typed, to look for phrases. Names of events and venues are left out.
 */
public final class PhraseMatcher {
  /** Stands for each word of a name, also in the phrases of the lexicon. */
  private static final String NAME = "xxx";

  private final String words;
  private final boolean questionMark;

  /**
   * @param entities the values in the text
   */
  public PhraseMatcher(String text, List<Entity> entities) {
    this.words =
        Tokenizer.tokens(text).stream()
            .filter(token -> !token.isMark())
            .map(token -> isName(token, entities) ? NAME : token.text())
            .collect(Collectors.joining(" ", " ", " "));
    this.questionMark = text.contains("?");
  }

  private PhraseMatcher(String words, boolean questionMark) {
    this.words = words;
    this.questionMark = questionMark;
  }

  /** The same message without these phrases. */
  public PhraseMatcher without(Set<String> phrases) {
    String rest = words;
    for (var phrase : phrases) {
      rest = rest.replace(" " + phrase + " ", " ");
    }
    return new PhraseMatcher(rest, questionMark);
  }

  /** Whether one of the phrases comes right after one of the leads. */
  public boolean hasAfter(Set<String> leads, Set<String> phrases) {
    return leads.stream().anyMatch(lead -> phrases.stream().anyMatch(one -> has(lead + " " + one)));
  }

  private static boolean isName(Tokenizer.Token token, List<Entity> entities) {
    return entities.stream()
        .filter(entity -> entity.slot() == SlotId.EVENT || entity.slot() == SlotId.VENUE)
        .anyMatch(name -> name.covers(token));
  }

  /** The parts of a phrase such as "send+again" may stand anywhere. */
  public boolean has(Set<String> phrases) {
    return phrases.stream().anyMatch(this::has);
  }

  private boolean has(String phrase) {
    int plus = phrase.indexOf('+');
    return plus < 0
        ? words.contains(" " + phrase + " ")
        : has(phrase.substring(0, plus)) && has(phrase.substring(plus + 1));
  }

  /** The first key of which the message has a phrase. */
  public <T> Optional<T> find(Map<T, Set<String>> phrases) {
    return findAll(phrases).findFirst();
  }

  public <T> Stream<T> findAll(Map<T, Set<String>> phrases) {
    return phrases.keySet().stream().filter(key -> has(phrases.getOrDefault(key, Set.of())));
  }

  /** The replies whose phrases the message has. "My credit card" does not speak of "my credit". */
  public Stream<ReplyId> answers(Lexicon lexicon) {
    return without(lexicon.cues().shop().cards()).findAll(lexicon.cues().answers());
  }

  public boolean beginsWith(Set<String> phrases) {
    return phrases.stream().anyMatch(phrase -> words.startsWith(" " + phrase + " "));
  }

  public boolean endsWith(Set<String> phrases) {
    return phrases.stream().anyMatch(phrase -> words.endsWith(" " + phrase + " "));
  }

  /** Single words ask only at the beginning; "is there" asks anywhere. */
  public boolean isQuestion(Lexicon lexicon) {
    var leads = lexicon.cues().questions();
    return questionMark
        || beginsWith(leads)
        || leads.stream().anyMatch(lead -> lead.contains(" ") && has(lead));
  }

  /** Whether it asks about the visit in words that no other request uses. */
  public boolean asksAboutVisit(Lexicon lexicon) {
    var topics = lexicon.visitors();
    return isQuestion(lexicon)
        && (has(topics.doors())
            || has(topics.parking())
            || has(topics.accessibility())
            || has(topics.about())
            || has(topics.age())
            || has(topics.fee())
            || has(topics.other()));
  }
}
