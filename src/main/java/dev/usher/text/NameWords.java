package dev.usher.text;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Compares the names of people by their words, which are in lower case and without accents. */
public final class NameWords {
  private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+");
  private static final Set<String> TITLES =
      Set.of("mr mrs ms miss mx dr prof rev sir herr frau med dipl ing".split(" ", -1));

  private NameWords() {}

  /** Returns the words of a typed name, without its titles. */
  public static List<String> of(String name) {
    return withoutTitles(
        BETWEEN_WORDS.splitAsStream(Names.looseKey(name)).filter(word -> !word.isEmpty()).toList());
  }

  public static List<String> withoutTitles(List<String> words) {
    return words.stream().filter(word -> !TITLES.contains(word)).toList();
  }

  /** "Ann Lee" fits "A. Lee", "Dr Ann Lee" and an empty name, but not "Bob Lee". */
  public static boolean fit(List<String> name, List<String> other) {
    return abridges(name, other) || abridges(other, name);
  }

  private static boolean abridges(List<String> part, List<String> whole) {
    for (var word : part) {
      if (!whole.contains(word) && !isInitial(word, part, whole)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isInitial(String word, List<String> part, List<String> whole) {
    return word.length() == 1
        && whole.stream().anyMatch(each -> each.startsWith(word) && !part.contains(each));
  }
}
