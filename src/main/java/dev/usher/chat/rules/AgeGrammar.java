package dev.usher.chat.rules;

import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.Tokenizer;
import dev.usher.chat.understanding.PhraseMatcher;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the age of a child: "a five-year-old", "she is 7", "eine Sechsjährige". */
public final class AgeGrammar {
  private static final int ADULT = 18;
  private static final Pattern IN_BRACKETS = Pattern.compile("\\((\\d+(?:\\D{1,5}\\d+)*)\\)");

  /** The age that "for children" stands for. */
  private static final int CHILD = 10;

  private AgeGrammar() {}

  public static OptionalInt youngest(String text, Lexicon lexicon) {
    var cues = lexicon.cues().schedule();

    String words = " " + String.join(" ", Tokenizer.words(text)) + " ";
    String ages = "(\\w+?(?: (?:" + String.join("|", lexicon.joiners()) + ") \\w+)?) ?";
    var stated =
        cues.ages().stream()
            .map(phrase -> phrase.replaceFirst("\\bn\\b ?", Matcher.quoteReplacement(ages)))
            .flatMap(phrase -> Pattern.compile(" " + phrase + " ").matcher(words).results());
    var youngest =
        Stream.concat(stated, IN_BRACKETS.matcher(text).results())
            .flatMap(match -> Tokenizer.words(match.group(1)).stream())
            .filter(word -> !lexicon.quantities().weakNumbers().contains(word))
            .mapToInt(lexicon.quantities()::numberOf)
            .filter(age -> age > 0 && age < ADULT)
            .min();
    return youngest.isEmpty() && new PhraseMatcher(text, List.of()).has(cues.family())
        ? OptionalInt.of(CHILD)
        : youngest;
  }
}
