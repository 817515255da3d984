package dev.usher.chat.understanding;

import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.Tokenizer;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the age of a child: "a five-year-old", "she is 7", "eine Sechsjährige". */
public final class AgeGrammar {
  private static final int ADULT = 18;
  private static final Pattern IN_BRACKETS = Pattern.compile("\\((\\d+(?:\\D{1,5}\\d+)*)\\)");

  /** The age that "for children" stands for. */
  private static final int CHILD = 10;

  private AgeGrammar() {}

  public static OptionalInt youngest(String text, Lexicon lexicon) {
    var youngest =
        statements(text, lexicon)
            .flatMapToInt(match -> years(match, lexicon))
            .filter(age -> age < ADULT)
            .min();
    var family = lexicon.cues().schedule().family();
    return youngest.isEmpty() && new PhraseMatcher(text, List.of()).has(family)
        ? OptionalInt.of(CHILD)
        : youngest;
  }

  /** Whether the text states an age with this word. */
  static boolean isAge(String word, String text, Lexicon lexicon) {
    return statements(text, lexicon)
        .filter(match -> years(match, lexicon).findAny().isPresent())
        .anyMatch(match -> Tokenizer.words(match.group()).contains(word));
  }

  private static Stream<MatchResult> statements(String text, Lexicon lexicon) {
    String words = " " + String.join(" ", Tokenizer.words(text)) + " ";
    String ages = "(\\w+?(?: (?:" + String.join("|", lexicon.joiners()) + ") \\w+)?) ?";
    var stated =
        lexicon.cues().schedule().ages().stream()
            .map(phrase -> phrase.replaceFirst("\\bn\\b ?", Matcher.quoteReplacement(ages)))
            .flatMap(phrase -> Pattern.compile(" " + phrase + " ").matcher(words).results());
    return Stream.concat(stated, IN_BRACKETS.matcher(text).results());
  }

  private static IntStream years(MatchResult statement, Lexicon lexicon) {
    return Tokenizer.words(statement.group(1)).stream()
        .filter(word -> !lexicon.quantities().weakNumbers().contains(word))
        .mapToInt(lexicon.quantities()::numberOf)
        .filter(age -> age > 0);
  }
}
