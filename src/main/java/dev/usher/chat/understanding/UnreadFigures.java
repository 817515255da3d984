package dev.usher.chat.understanding;

import com.google.common.base.CharMatcher;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.Tokenizer;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the figures of a message that nothing has read, such as "23rd" in "sat 23rd". What was read
 * beside such a figure is only a guess. Promo and voucher codes have left the message before.
 */
record UnreadFigures(Lexicon lexicon, EntityExtractor extractor) {
  private static final CharMatcher DIGIT = CharMatcher.forPredicate(Character::isDigit);

  /** A larger number after a weekday is more likely its day than a number of tickets. */
  private static final int MAX_PARTY = 10;

  /**
   * Returns the tokens with a digit that are no value, age, count of people or kind of ticket.
   *
   * @param found all values of the message, including rejected ones
   */
  List<String> in(TokenizedMessage words, List<Entity> found, EventCatalog catalog) {
    return IntStream.range(0, words.size())
        .filter(at -> DIGIT.matchesAnyOf(words.at(at)))
        .filter(at -> !isValue(words, at, found) && !isCount(words, at))
        .filter(at -> !AgeGrammar.isAge(words.at(at), words.message(), lexicon))
        .filter(at -> !isOfKind(words, at, catalog))
        .mapToObj(words.tokens()::get)
        .map(token -> words.message().substring(token.begin(), token.end()))
        .toList();
  }

  /** In "Saturday 23, 2 tickets" the grammar takes 23 for a number, which no order can use. */
  private boolean isValue(TokenizedMessage words, int at, List<Entity> found) {
    var numbers = found.stream().filter(one -> one.slot() == SlotId.QUANTITY).toList();
    int number = words.number(at, 2).orElse(0);
    boolean mayBeDay =
        number > 0
            && TokenizedMessage.index(lexicon.dates().weekdays(), words.at(at - 1)) > 0
            && !words.in(at + 1, lexicon.quantities().ticketWords())
            && (numbers.size() > 1 || number > MAX_PARTY);
    return found.stream()
        .filter(one -> !(mayBeDay && numbers.contains(one) && one.tokenCount() == 1))
        .anyMatch(one -> one.firstToken() <= at && at < one.endToken());
  }

  /** "2 adults and the kids" has no total, and neither "40 minutes" nor "a £20 voucher" is one. */
  private boolean isCount(TokenizedMessage words, int at) {
    return words.number(at, 3).isPresent()
        && (words.in(at + 1, lexicon.people().counts().keySet())
            || words.at(at - 1).matches("\\p{Sc}")
            || extractor.isMeasure(words, at));
  }

  private boolean isOfKind(TokenizedMessage words, int at, EventCatalog catalog) {
    var ofHouse =
        catalog.events().stream()
            .flatMap(event -> event.priceList().getKindsList().stream())
            .flatMap(kind -> catalog.names(kind.getDisplayName()));
    var all = Tokenizer.words(words.message());
    return Stream.concat(lexicon.cues().kinds().stream().flatMap(List::stream), ofHouse)
        .distinct()
        .map(Tokenizer::words)
        .anyMatch(name -> name.contains(words.at(at)) && all.containsAll(name));
  }
}
