package dev.usher.chat.understanding;

import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.Tokenizer;
import dev.usher.seats.SeatGroupView.Event;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Names in a message that the catalog does not have, as they were typed.
 *
 * @param title after "tickets for" or "when is"
 * @param placeOrPeriod after "in", or a genre
 * @param described the events whose descriptions have such words
 */
public record UnknownNames(
    Optional<String> title, Optional<String> placeOrPeriod, List<String> described) {
  public static final UnknownNames NONE =
      new UnknownNames(Optional.empty(), Optional.empty(), List.of());

  /** Finds them in one language. */
  static final class Finder {
    private static final int MAX_NAME_LENGTH = 40;
    private static final int MIN_TERM_LENGTH = 5;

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
                  cues.waitlist(),
                  cues.promo(),
                  times.family(),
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

    UnknownNames find(TokenizedMessage words, NluResult parsed, EventCatalog catalog) {
      var cues = lexicon.cues();
      var place = first(words, parsed, at -> words.follows(at, cues.placeLeads()), at -> true);
      var numbers = lexicon.quantities().numbers();
      IntPredicate isNumber =
          at ->
              parsed.entitiesOf(SlotId.QUANTITY).stream().anyMatch(one -> one.endToken() == at + 1)
                  || (parsed.has(SlotId.CHOICE, SlotId.EVENT)
                      && words.number(at, 1, numbers).isPresent());
      IntPredicate afterNumber =
          at ->
              words.in(at - 1, lexicon.quantities().eventLeads())
                  && !words.in(at - 2, lexicon.articles())
                  && isNumber.test(at - 2);
      var ordered = afterNumber.or(at -> words.follows(at, cues.titles()));
      IntPredicate unusual = at -> !spelling.isKnown(words.at(at)) || words.isWrittenAsName(at);
      if (parsed.has(SlotId.EVENT)) {
        return new UnknownNames(
            first(words, parsed, ordered, words::isWrittenAsName), place, List.of());
      }
      // As typed: "ballet" is one letter from a word that the model knows.
      var typed = new TokenizedMessage(words.message(), Tokenizer.tokens(words.message()));
      var described = described(typed, parsed, catalog);
      if (!described.isEmpty()) {
        return new UnknownNames(Optional.empty(), Optional.empty(), EventCatalog.ids(described));
      }
      var genre =
          typed.tokens().stream()
              .filter(token -> !genreOf(token.text()).isEmpty())
              .map(token -> words.message().substring(token.begin(), token.end()))
              .findFirst();
      IntPredicate asked = at -> words.follows(at, cues.titleQuestions());
      var title =
          first(words, parsed, ordered, unusual)
              .or(() -> first(words, parsed, asked, words::isWrittenAsName));
      return new UnknownNames(title, place.or(() -> genre), List.of());
    }

    /** The events that match most genres, names and, in a search, other unusual words. */
    private List<Event> described(TokenizedMessage words, NluResult parsed, EventCatalog catalog) {
      boolean search =
          parsed.is(IntentId.FIND_EVENTS)
              || new PhraseMatcher(words.message(), List.of())
                  .has(lexicon.cues().schedule().anew());
      var terms =
          IntStream.range(0, words.size())
              .filter(at -> isFree(words, parsed, at) && !words.isRejected(at, lexicon))
              .mapToObj(at -> terms(words, at, search))
              .filter(term -> !term.isEmpty())
              .distinct()
              .toList();
      if (terms.isEmpty()) {
        return List.of();
      }
      var hits = new HashMap<String, Long>();
      var byHits = new TreeMap<Long, List<Event>>();
      for (var event : catalog.events()) {
        String text = event.displayName() + " " + event.row().getDescription();
        long count =
            hits.computeIfAbsent(
                text,
                all ->
                    terms.stream()
                        .filter(new PhraseMatcher(all.replaceAll("['’]s\\b", ""), List.of())::has)
                        .count());
        byHits.computeIfAbsent(count, none -> new ArrayList<>()).add(event);
      }
      return byHits.higherKey(0L) == null ? List.of() : byHits.lastEntry().getValue();
    }

    private Set<String> terms(TokenizedMessage words, int at, boolean search) {
      String word = words.plain(at);
      boolean unusual =
          word.length() >= MIN_TERM_LENGTH
              && isForeign(words, at)
              && (search
                  || (!spelling.isKnown(word) && words.in(at - 1, lexicon.articles()))
                  || words.isWrittenAsName(at)
                  || words.follows(at - 1, lexicon.cues().titles()));
      return unusual && genreOf(word).isEmpty() ? Set.of(word, word + "s") : genreOf(word);
    }

    private Set<String> genreOf(String word) {
      return lexicon.cues().schedule().genres().stream()
          .filter(genre -> genre.contains(word))
          .findFirst()
          .orElse(Set.of());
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
          && lexicon.cues().kinds().stream().noneMatch(kind -> kind.contains(words.at(at)))
          && lexicon.cues().schedule().ages().stream()
              .noneMatch(age -> age.startsWith("n ") && words.at(at).endsWith(age.substring(2)))
          && !lexicon.eventKinds().contains(words.at(at));
    }

    /** Whether there is a word that is not part of a value. */
    private static boolean isFree(TokenizedMessage words, NluResult parsed, int at) {
      return at < words.size()
          && Character.isLetter(words.at(at).codePointAt(0))
          && parsed.entities().stream().noneMatch(value -> value.covers(words.tokens().get(at)));
    }
  }
}
