package dev.usher.chat.understanding;

import dev.usher.chat.language.Language;
import dev.usher.chat.language.Tokenizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Detects the language of a message: counts the words that only one language has, and those that
 * the language's {@link Language.DetectionHints} list. Names of events, venues and cities don't
 * count. Safe for any thread.
 */
public final class LanguageDetector {
  /** How many more words another language needs than the current language. */
  private static final int MIN_MARGIN = 2;

  private record LanguageProfile(String id, Set<String> words, Set<List<String>> requests) {}

  private final List<LanguageProfile> profiles = new ArrayList<>();

  public LanguageDetector(List<Language> languages) {
    var vocabularies = languages.stream().map(Language::vocabulary).toList();
    for (int i = 0; i < languages.size(); i++) {
      var hints = languages.get(i).detectionHints();
      var words = new HashSet<>(vocabularies.get(i));
      words.removeIf(word -> vocabularies.stream().filter(all -> all.contains(word)).count() > 1);
      words.addAll(hints.words());
      profiles.add(new LanguageProfile(languages.get(i).id(), words, hints.languageRequests()));
    }
  }

  /** The language that a message asks for; empty when it says anything else. */
  public Optional<String> requestedLanguage(String message) {
    var words = words(message);
    return profiles.stream()
        .filter(profile -> profile.requests().contains(words))
        .map(LanguageProfile::id)
        .findFirst();
  }

  /**
   * Detects a change of language.
   *
   * @param current id of the language spoken so far; empty when it is not known yet
   * @return the new language; empty when the current one stays
   */
  public Optional<String> detect(String message, EventCatalog catalog, String current) {
    var words = words(message);
    catalog.events().stream()
        .flatMap(event -> Stream.of(event.displayName(), event.venueDisplayName(), event.city()))
        .distinct()
        .forEach(name -> words.removeAll(Tokenizer.words(name)));
    int currentCount = 0;
    int bestCount = 0;
    String best = "";
    boolean tie = false;
    for (var profile : profiles) {
      int count = (int) words.stream().filter(profile.words()::contains).count();
      if (profile.id().equals(current)) {
        currentCount = count;
      } else if (count >= bestCount) {
        tie = count == bestCount;
        bestCount = count;
        best = profile.id();
      }
    }
    int needed = current.isEmpty() ? 1 : currentCount + MIN_MARGIN;
    return bestCount >= needed && !tie ? Optional.of(best) : Optional.empty();
  }

  private static List<String> words(String message) {
    var words = new ArrayList<>(Tokenizer.words(message));
    words.removeIf(word -> word.chars().noneMatch(Character::isLetter));
    return words;
  }
}
