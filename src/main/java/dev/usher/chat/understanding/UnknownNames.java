package dev.usher.chat.understanding;

import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.SlotId;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Names in a message that the catalog does not have, as they were typed.
 *
 * @param ordered after "tickets for"
 * @param askedAbout after "when is"
 * @param placeOrPeriod after "in"
 */
public record UnknownNames(
    Optional<String> ordered, Optional<String> askedAbout, Optional<String> placeOrPeriod) {
  /** Finds them in one language. */
  static final class Finder {
    private static final int MAX_NAME_LENGTH = 40;

    private final Lexicon lexicon;
    private final Set<String> domainWords;
    private final SpellingCorrector spelling;

    /** Words that rules understand, although no template may have them. */
    private final Set<String> cueWords;

    Finder(Lexicon lexicon, Set<String> domainWords, SpellingCorrector spelling) {
      this.lexicon = lexicon;
      this.domainWords = domainWords;
      this.spelling = spelling;
      var visit = lexicon.visitors();
      var cues = lexicon.cues();
      var times = cues.schedule();
      this.cueWords =
          Stream.of(
                  visit.length(),
                  visit.doors(),
                  visit.address(),
                  visit.parking(),
                  visit.accessibility(),
                  visit.other(),
                  visit.listed(),
                  cues.discounts(),
                  cues.discounted(),
                  cues.elsewhere(),
                  cues.thisEvent(),
                  times.performances(),
                  times.morning(),
                  times.afternoon(),
                  times.daytime(),
                  times.evening())
              .flatMap(Set::stream)
              .flatMap(phrase -> Arrays.stream(phrase.split(" ", -1)))
              .collect(Collectors.toSet());
    }

    UnknownNames find(TokenizedMessage words, NluResult parsed) {
      var cues = lexicon.cues();
      var place = first(words, parsed, at -> words.follows(at, cues.placeLeads()), at -> true);
      if (parsed.has(SlotId.EVENT)) {
        return new UnknownNames(Optional.empty(), Optional.empty(), place);
      }
      IntPredicate afterNumber =
          at ->
              words.in(at - 1, lexicon.quantities().eventLeads())
                  && at > 1
                  && !words.in(at - 2, lexicon.articles())
                  && parsed.entities().stream()
                      .anyMatch(
                          number ->
                              number.endToken() == at - 1
                                  && (number.slot() == SlotId.QUANTITY
                                      || (number.slot() == SlotId.CHOICE
                                          && number.tokenCount() == 1
                                          && words
                                              .number(at - 2, 1, lexicon.quantities().numbers())
                                              .isPresent())));
      return new UnknownNames(
          first(
              words,
              parsed,
              afterNumber.or(at -> words.follows(at, cues.titles())),
              at -> !spelling.isKnown(words.at(at)) || words.isWrittenAsName(at)),
          first(
              words,
              parsed,
              at -> words.follows(at, cues.titleQuestions()),
              words::isWrittenAsName),
          place);
    }

    private Optional<String> first(
        TokenizedMessage words, NluResult parsed, IntPredicate isLed, IntPredicate looksLikeName) {
      for (int lead = 1; lead < words.size(); lead++) {
        int at = words.in(lead, lexicon.articles()) ? lead + 1 : lead;
        int end = at;
        while (isFree(words, parsed, end)
            && (end == at || words.gapBefore(end).isBlank())
            && (words.isWrittenAsName(end) || isForeign(words, end))) {
          end++;
        }
        if (isLed.test(lead)
            && IntStream.range(at, end)
                .anyMatch(word -> isForeign(words, word) && looksLikeName.test(word))) {
          var name =
              words
                  .message()
                  .substring(words.tokens().get(at).begin(), words.tokens().get(end - 1).end());
          return Optional.of(name)
              .filter(found -> found.length() <= MAX_NAME_LENGTH && found.lines().count() == 1);
        }
      }
      return Optional.empty();
    }

    private boolean isForeign(TokenizedMessage words, int at) {
      return !domainWords.contains(words.at(at))
          && !cueWords.contains(words.at(at))
          && !lexicon.eventKinds().contains(words.at(at));
    }

    /** Whether there is a word that is not part of a value. */
    private static boolean isFree(TokenizedMessage words, NluResult parsed, int at) {
      return at < words.size()
          && Character.isLetter(words.at(at).codePointAt(0))
          && parsed.entities().stream()
              .noneMatch(value -> value.firstToken() <= at && at < value.endToken());
    }
  }
}
