package dev.usher.chat.understanding;

import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.SlotId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Counts people who are listed: "2 adults and 3 kids", "me, my wife and our three children". */
final class PartySizeGrammar {
  /** The value when a count is not stated: "me and the kids". */
  static final String UNKNOWN_COUNT = "0";

  /** A larger number without a word for people is more likely an amount. */
  private static final int MAX_UNNAMED = 12;

  private static final Set<String> SIGNS = Set.of("+", "&");

  private final Lexicon lexicon;
  private final Lexicon.PeopleWords people;

  PartySizeGrammar(Lexicon lexicon) {
    this.lexicon = lexicon;
    this.people = lexicon.people();
  }

  /**
   * Some people of one kind.
   *
   * @param count 0 when it is not stated
   * @param counted whether there was a number
   * @param joined whether "and" preceded them
   * @param end index of the next token
   */
  private record Group(int count, boolean counted, boolean joined, int end) {}

  /**
   * Lists of at least two groups.
   *
   * @param requested whether the assistant asked how many, so that "for my parents" is an answer
   */
  List<Entity> lists(TokenizedMessage words, boolean requested) {
    var found = new ArrayList<Entity>();
    int at = 0;
    while (at < words.size()) {
      var groups = new ArrayList<Group>();
      int end = at;
      for (var next = group(words, at, true); next.isPresent(); next = group(words, end, false)) {
        var group = next.get();
        if (groups.size() > 1 && groups.getLast().joined() && !group.joined()) {
          break; // "me and my wife, I think"
        }
        groups.add(group);
        end = group.end();
      }
      boolean list =
          groups.size() > 2
              || (groups.size() == 2
                  && (groups.getLast().joined() || groups.stream().allMatch(Group::counted)));
      if (list
          || (requested
              && at == 0
              && end == words.size()
              && groups.size() == 1
              && !groups.getFirst().counted())) {
        boolean known = groups.stream().noneMatch(group -> group.count() == 0);
        int sum = groups.stream().mapToInt(Group::count).sum();
        String value = known ? Integer.toString(sum) : UNKNOWN_COUNT;
        found.add(words.entity(SlotId.QUANTITY, value, at, end - at));
      }
      int lead = words.in(at, people.escorts()) ? at + 1 : at;
      if (groups.size() == 1
          && groups.getFirst().counted()
          && words.in(lead - 1, people.escorts())
          && (words.in(lead, people.leads()) || words.in(lead - 1, people.joiners()))) {
        found.add(
            words.entity(
                SlotId.QUANTITY,
                Integer.toString(groups.getFirst().count() + 1),
                lead,
                end - lead));
      }
      at = Math.max(at + 1, end);
    }
    return found;
  }

  /** Whether a list counts a person by their seat: "a wheelchair space and a seat for my carer". */
  boolean hasSeatOfPerson(TokenizedMessage words, Entity list) {
    return IntStream.range(list.firstToken(), list.endToken() - 1)
        .anyMatch(at -> isSeatOfPerson(words, at));
  }

  private boolean isSeatOfPerson(TokenizedMessage words, int at) {
    return words.in(at, lexicon.quantities().ticketNouns()) && words.in(at + 1, people.leads());
  }

  private Optional<Group> group(TokenizedMessage words, int from, boolean first) {
    var quantities = lexicon.quantities();
    int at = words.in(from, people.joiners()) ? from + 1 : from;
    boolean joined = at > from || SIGNS.contains(words.gapBefore(from).strip());
    while (words.in(at, people.leads())
        || words.in(at, lexicon.articles())
        || (joined && isSeatOfPerson(words, at))) {
      at++;
    }
    var number = words.number(at, 1, quantities.numbers());
    int noun = number.isPresent() ? at + 1 : at;
    int unit = words.isMark(noun) ? noun + 1 : noun;
    if (number.isPresent() && words.in(unit, quantities.units())) {
      // "and a 5 year old"
      return joined && !first ? Optional.of(new Group(1, true, true, unit + 1)) : Optional.empty();
    }
    while (words.in(noun, people.adjectives())) {
      noun += words.isMark(noun + 1) ? 2 : 1;
    }
    if (number.isPresent() && words.in(noun, people.pairs())) {
      return Optional.of(new Group(2 * number.getAsInt(), true, joined, noun + 1));
    }
    int length =
        Math.max(
            words.longestPhrase(noun, people.counts().keySet()),
            first ? words.longestPhrase(noun, people.spaces()) : 0);
    if (length == 0) {
      // "and our three", "plus one"
      boolean more =
          joined
              && !first
              && number.orElse(MAX_UNNAMED + 1) <= MAX_UNNAMED
              && !words.isMark(noun)
              && (noun == words.size()
                  || words.in(noun, people.leads())
                  || !words.in(at, quantities.weakNumbers()));
      return more ? Optional.of(new Group(number.getAsInt(), true, true, noun)) : Optional.empty();
    }
    int usual = people.counts().getOrDefault(words.phrase(noun, length), 1);
    int end = words.in(noun + length, quantities.ticketNouns()) ? noun + length + 1 : noun + length;
    return Optional.of(new Group(number.orElse(usual), number.isPresent(), joined, end));
  }
}
