package dev.usher.chat.understanding;

import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.Tokenizer;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The words of a message as typed, to look for phrases. Names of events and venues are left out.
 */
public final class PhraseMatcher {
  private final String words;
  private final boolean questionMark;

  /**
   * @param entities the values in the text
   */
  public PhraseMatcher(String text, List<Entity> entities) {
    this.words =
        Tokenizer.tokens(text).stream()
            .filter(token -> !token.isMark())
            .map(token -> isName(token, entities) ? "*" : token.text())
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
    return leads.stream()
        .anyMatch(
            lead ->
                phrases.stream()
                    .anyMatch(phrase -> words.contains(" " + lead + " " + phrase + " ")));
  }

  private static boolean isName(Tokenizer.Token token, List<Entity> entities) {
    return entities.stream()
        .filter(entity -> entity.slot() == SlotId.EVENT || entity.slot() == SlotId.VENUE)
        .anyMatch(name -> name.begin() <= token.begin() && token.begin() < name.end());
  }

  public boolean has(Set<String> phrases) {
    return phrases.stream().anyMatch(phrase -> words.contains(" " + phrase + " "));
  }

  public boolean beginsWith(Set<String> phrases) {
    return phrases.stream().anyMatch(phrase -> words.startsWith(" " + phrase + " "));
  }

  public boolean isQuestion(Lexicon lexicon) {
    return questionMark || beginsWith(lexicon.cues().questions());
  }

  /** Whether it asks about the visit in words that no other request uses. */
  public boolean asksAboutVisit(Lexicon lexicon) {
    var topics = lexicon.visitors();
    return isQuestion(lexicon)
        && (has(topics.doors())
            || has(topics.parking())
            || has(topics.accessibility())
            || has(topics.other()));
  }
}
