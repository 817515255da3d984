package dev.usher.chat.understanding;

import dev.usher.chat.language.Language;
import dev.usher.chat.language.Tokenizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Detects the language of a message: counts the words that only one language has, and those that
 * the language's {@link Language.DetectionHints} list. Names of events, venues and cities don't
 * count. Safe for any thread.
 */
public final class LanguageDetector {
  /** How many more words another language needs than the current language. */
  private static final int MIN_MARGIN = 2;

  private record LanguageProfile(String id, Set<String> words, Set<List<String>> requests) {}

  private record CatalogWords(EventCatalog catalog, Set<String> words) {}

  private final List<LanguageProfile> profiles;
  private volatile @Nullable CatalogWords names;

  public LanguageDetector(List<Language> languages) {
    var vocabularies = new HashMap<String, Set<String>>();
    languages.forEach(language -> vocabularies.put(language.id(), language.vocabulary()));
    this.profiles =
        languages.stream()
            .map(
                language ->
                    new LanguageProfile(
                        language.id(),
                        distinctiveWords(language, vocabularies),
                        language.detectionHints().languageRequests()))
            .toList();
  }

  private static Set<String> distinctiveWords(
      Language language, Map<String, Set<String>> vocabularies) {
    var words = new HashSet<>(vocabularies.getOrDefault(language.id(), Set.of()));
    vocabularies.forEach(
        (id, others) -> {
          if (!id.equals(language.id())) {
            others.forEach(words::remove);
          }
        });
    words.addAll(language.detectionHints().words());
    return Set.copyOf(words);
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
    words.removeAll(names(catalog));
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
    var words = new ArrayList<String>();
    for (var token : Tokenizer.tokens(message)) {
      if (token.text().chars().anyMatch(Character::isLetter)) {
        words.add(token.text());
      }
    }
    return words;
  }

  /** Cached for the last catalog, which seldom changes between messages. */
  private Set<String> names(EventCatalog catalog) {
    var last = names;
    if (last == null || !last.catalog().equals(catalog)) {
      var words = new HashSet<String>();
      for (var event : catalog.events()) {
        for (var name : List.of(event.displayName(), event.venueDisplayName(), event.city())) {
          Tokenizer.tokens(name).stream().map(Tokenizer.Token::text).forEach(words::add);
        }
      }
      last = new CatalogWords(catalog, Set.copyOf(words));
      names = last;
    }
    return last.words();
  }
}
