package dev.usher.chat.understanding;

import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.Tokenizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds names of events, venues, cities and sections in a message: whole names with at most one
 * typo, and single words that are in one event's name only. A word of the language counts as a name
 * only when it is written like one or was asked for.
 *
 * @param domainWords are not names by themselves
 * @param vocabulary all words of the language; by themselves they are names only when written like
 *     names
 * @param eventKinds words such as "jazz", which may be part of an event's name
 */
record NameMatcher(Set<String> domainWords, Set<String> vocabulary, Set<String> eventKinds) {
  private static final int MIN_PART_LENGTH = 4;

  /** In shorter words of a longer name, a typo is more likely another word. */
  private static final int MIN_PART_TYPO_LENGTH = 7;

  private static final int TOO_MANY_TYPOS = 2;

  /** The longest names of one slot at one place, with the fewest typos. */
  private static final class BestMatch {
    private final Set<String> values = new LinkedHashSet<>();
    private final Set<String> tails = new TreeSet<>();
    private int length;
    private int typos = TOO_MANY_TYPOS;

    void offer(NameIndex.Name name, int offeredLength, int offeredTypos) {
      boolean same = offeredLength == length && offeredTypos == typos;
      boolean better = offeredLength > length || (offeredLength == length && offeredTypos < typos);
      if (better) {
        values.clear();
        tails.clear();
        length = offeredLength;
        typos = offeredTypos;
      }
      if (same || better) {
        values.addAll(name.values());
        tails.addAll(name.tails());
      }
    }

    /** Includes the punctuation that ends the name, if the message has it: "Oklahoma!". */
    Entity entity(TokenizedMessage words, SlotId slot, int at) {
      var found = words.entity(slot, List.copyOf(values), at, length);
      for (var tail : tails) {
        if (words.message().startsWith(tail, found.end())) {
          return found.withEnd(found.end() + tail.length());
        }
      }
      return found;
    }
  }

  /**
   * @param requested slots whose names may also be words of the language
   */
  List<Entity> findNames(TokenizedMessage words, NameIndex index, Set<SlotId> requested) {
    var found = new ArrayList<Entity>();
    for (int at = 0; at < words.size(); at++) {
      Map<SlotId, BestMatch> best = new EnumMap<>(SlotId.class);
      String typed = words.plain(at);
      for (var name : index.startingWith(typed, !domainWords.contains(typed))) {
        int length = spokenLength(words, at, name.words());
        int typos = length == 0 ? TOO_MANY_TYPOS : countTypos(words, at, length, name.words());
        boolean meant = requested.contains(name.slot()) || !isOrdinaryWord(words, at, name);
        if (typos < TOO_MANY_TYPOS && meant) {
          best.computeIfAbsent(name.slot(), s -> new BestMatch()).offer(name, length, typos);
        }
      }
      for (var entry : best.entrySet()) {
        found.add(entry.getValue().entity(words, entry.getKey(), at));
      }
    }
    return found;
  }

  /** Whether a one-word name is more likely a letter or an ordinary word here. */
  private boolean isOrdinaryWord(TokenizedMessage words, int at, NameIndex.Name name) {
    String word = name.words().getFirst();
    if (name.slot() == SlotId.SECTION && word.equals("box")) {
      return words.at(at + 1).equals("office");
    }
    return name.words().size() == 1
        && (word.length() == 1
            || domainWords.contains(word)
            || (name.slot() == SlotId.EVENT
                && vocabulary.contains(word)
                && !words.isWrittenAsName(at)));
  }

  /** The number of tokens, with marks, that a name of this many words takes; 0 if it can't fit. */
  private static int spokenLength(TokenizedMessage words, int at, List<String> name) {
    int spoken = 0;
    int next = at;
    while (spoken < name.size() && next < words.size()) {
      if (!words.tokens().get(next).isMark()) {
        spoken++;
      } else if (spoken == 0) {
        return 0;
      }
      next++;
    }
    return spoken == name.size() ? next - at : 0;
  }

  /** At most {@link #TOO_MANY_TYPOS}. */
  private int countTypos(TokenizedMessage words, int at, int length, List<String> name) {
    int typos = 0;
    int place = 0;
    for (int i = at; i < at + length && typos < TOO_MANY_TYPOS; i++) {
      if (!words.tokens().get(i).isMark()) {
        String meant = name.get(place++);
        if (!words.at(i).equals(meant) && !words.plain(i).equals(meant)) {
          typos += isTypo(words.plain(i), meant) ? 1 : TOO_MANY_TYPOS;
        }
      }
    }
    return typos;
  }

  private boolean isTypo(String typed, String meant) {
    return meant.length() >= NameIndex.MIN_TYPO_LENGTH
        && typed.length() >= NameIndex.MIN_TYPO_LENGTH - 1
        && SpellingCorrector.areClose(typed, meant)
        && !domainWords.contains(typed);
  }

  /**
   * Finds words that are in one event's name only: "jazz" for "An Evening of Jazz". Finds none when
   * the words of a message point to different events.
   *
   * @param requested whether the assistant asked for an event, so that any word may be part of its
   *     name
   */
  List<Entity> findPartialNames(TokenizedMessage words, NameIndex index, boolean requested) {
    var found = new ArrayList<Entity>();
    var all = new HashSet<List<String>>();
    for (int at = 0; at < words.size(); at++) {
      String typed = words.plain(at);
      boolean other = vocabulary.contains(typed) && !eventKinds.contains(typed);
      if (typed.length() < MIN_PART_LENGTH
          || domainWords.contains(typed)
          || (other && !requested && !words.isWrittenAsName(at))) {
        continue;
      }
      boolean typos = typed.length() >= MIN_PART_TYPO_LENGTH && !vocabulary.contains(typed);
      var meant = new LinkedHashSet<Set<String>>();
      for (var name : index.containing(typed, typos)) {
        boolean whole = name.words().size() == 1;
        if (!whole && name.words().stream().anyMatch(word -> matchesPart(typed, word, typos))) {
          meant.add(name.values());
        }
      }
      if (meant.size() == 1
          && !isUnknownName(words, at - 1, index)
          && !isUnknownName(words, at + 1, index)) {
        var values = List.copyOf(meant.iterator().next());
        all.add(values);
        found.add(words.entity(SlotId.EVENT, values, at, 1));
      }
    }
    return all.size() == 1 ? found : List.of();
  }

  /** A name that is not in the catalog: "Carson" next to it means another Carson. */
  private boolean isUnknownName(TokenizedMessage words, int at, NameIndex index) {
    return at >= 0
        && at < words.size()
        && words.isWrittenAsName(at)
        && !vocabulary.contains(words.plain(at))
        && !index.contains(words.plain(at));
  }

  private boolean matchesPart(String typed, String word, boolean typos) {
    return word.equals(typed)
        || (typos && word.length() >= MIN_PART_TYPO_LENGTH && isTypo(typed, word));
  }

  /**
   * The names of a catalog by their words, and by their words with one letter removed. So the cost
   * of a lookup with a typo doesn't depend on the size of the catalog. Immutable once built.
   */
  static final class NameIndex {
    static final int MIN_TYPO_LENGTH = 4;

    /**
     * One spelling of a name.
     *
     * @param values what it stands for, in catalog order
     * @param tails punctuation after the last word that belongs to the name: "Oklahoma!"
     */
    record Name(SlotId slot, List<String> words, Set<String> values, Set<String> tails) {}

    private final Set<String> articles;
    private final Map<SlotId, Map<List<String>, Name>> names = new LinkedHashMap<>();
    private final Map<String, List<Name>> byFirstWord = new HashMap<>();

    /** Events by each word of their names. */
    private final Map<String, List<Name>> byAnyWord = new HashMap<>();

    private final Set<String> words = new TreeSet<>();

    NameIndex(EventCatalog catalog, Set<String> articles) {
      this.articles = articles;
      for (var event : catalog.events()) {
        catalog
            .names(event.displayName())
            .forEach(name -> add(SlotId.EVENT, name, event.eventId()));
        add(SlotId.VENUE, event.venueDisplayName(), event.venueDisplayName());
        add(SlotId.CITY, event.city(), event.city());
        event.prices().forEach(price -> add(SlotId.SECTION, price.category(), price.category()));
        for (var section : catalog.sections().getOrDefault(event.eventId(), List.of())) {
          catalog.names(section).forEach(name -> add(SlotId.SECTION, name, section));
        }
      }
      // After all names, so that a word which is a name itself means that name first.
      for (var event : catalog.events()) {

        PlaceAliases.ofCity(event.city()).forEach(alias -> add(SlotId.CITY, alias, event.city()));
        for (var section : catalog.sections().getOrDefault(event.eventId(), List.of())) {

          PlaceAliases.ofSection(section).forEach(alias -> add(SlotId.SECTION, alias, section));
        }
      }
      names.values().forEach(all -> all.values().forEach(this::index));
    }

    private void add(SlotId slot, String name, String value) {
      Tokenizer.spellings(name).forEach(words -> spelled(slot, words, value, tail(name)));
      int head = name.indexOf(':');
      if (head > 0) {
        Tokenizer.spellings(name.substring(0, head))
            .forEach(words -> spelled(slot, words, value, ""));
      }
    }

    private static String tail(String name) {
      int end = name.length();
      while (end > 0 && !Character.isLetterOrDigit(name.codePointBefore(end))) {
        end--;
      }
      return name.substring(end);
    }

    private void spelled(SlotId slot, List<String> spelling, String value, String tail) {
      if (!spelling.isEmpty()) {
        var name =
            names
                .computeIfAbsent(slot, s -> new LinkedHashMap<>())
                .computeIfAbsent(
                    spelling, w -> new Name(slot, w, new LinkedHashSet<>(), new TreeSet<>()));
        name.values().add(value);
        if (!tail.isBlank()) {
          name.tails().add(tail);
        }
      }
      if (spelling.size() > 1 && articles.contains(spelling.getFirst())) {
        spelled(slot, spelling.subList(1, spelling.size()), value, tail);
      }
    }

    private void index(Name name) {
      words.addAll(name.words());
      for (var key : keys(name.words().getFirst())) {
        byFirstWord.computeIfAbsent(key, k -> new ArrayList<>(1)).add(name);
      }
      if (name.slot() == SlotId.EVENT) {
        for (var word : new LinkedHashSet<>(name.words())) {
          for (var key : keys(word)) {
            byAnyWord.computeIfAbsent(key, k -> new ArrayList<>(1)).add(name);
          }
        }
      }
    }

    /** The word and, if it is long enough for typos, the word without each of its letters. */
    static Set<String> keys(String word) {
      var keys = new LinkedHashSet<String>();
      keys.add(word);
      for (int i = 0; word.length() >= MIN_TYPO_LENGTH && i < word.length(); i++) {
        keys.add(SpellingCorrector.without(word, i));
      }
      return keys;
    }

    boolean contains(String word) {
      return words.contains(word);
    }

    /**
     * Candidates that begin with this word.
     *
     * @param typos whether to include those whose first word has one typo
     */
    Collection<Name> startingWith(String word, boolean typos) {
      return found(byFirstWord, word, typos);
    }

    /** Candidate events with this word in their name. */
    Collection<Name> containing(String word, boolean typos) {
      return found(byAnyWord, word, typos);
    }

    private static Collection<Name> found(
        Map<String, List<Name>> index, String word, boolean typos) {
      var exact = index.getOrDefault(word, List.of());
      if (!typos || word.length() < MIN_TYPO_LENGTH - 1) {
        return exact;
      }
      var found = new LinkedHashSet<Name>(exact);
      for (int i = 0; i < word.length(); i++) {
        found.addAll(index.getOrDefault(SpellingCorrector.without(word, i), List.of()));
      }
      return found;
    }
  }
}
