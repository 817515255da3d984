package dev.usher.chat.language;

import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.InjectableValues;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The words that the grammars of dates, times, seats and quantities are made of. All are spelled as
 * {@link Tokenizer} spells them; the words of a phrase are separated by single spaces.
 *
 * @param joiners between the items of a list: "and"
 * @param separators between two requests: "and", "then"
 * @param limitWords before an amount without a currency: "under 40"
 * @param rejections before a value or wish that is not wanted: "not", "instead of"
 * @param rejectionFillers may appear between the two: "not so", "don't want to sit"
 * @param words every single word of the lexicon, except those of visitors and cues
 */
public record Lexicon(
    QuantityWords quantities,
    PeopleWords people,
    SeatWords seats,
    DateWords dates,
    TimeWords times,
    WishWords wishes,
    VisitorWords visitors,
    Cues cues,
    Set<String> rejections,
    Set<String> rejectionFillers,
    Set<String> articles,
    Set<String> prepositions,
    Set<String> joiners,
    Set<String> separators,
    Set<String> moneyWords,
    Set<String> limitWords,
    Set<String> eventKinds,
    @JacksonInject("words") Set<String> words) {
  private static final ObjectMapper MAPPER =
      LanguageYamlSchema.MAPPER
          .copy()
          .registerModule(
              new SimpleModule()
                  .addDeserializer(String.class, new PhraseDeserializer())
                  .addKeyDeserializer(String.class, new PhraseKeyDeserializer()));

  /**
   * Numbers of tickets, and choices from a list.
   *
   * @param numbers value by phrase; 0 for a vague number such as "a few"
   * @param weakNumbers numbers only before a word for tickets, or after a lead at the end: "one"
   * @param leads see {@code weakNumbers}
   * @param ticketNouns those of {@code ticketWords} that are not people
   * @param ordinals number by word: "third"
   * @param last "last"
   * @param ordinalTails may follow an ordinal: "option"
   * @param more beside a number that is added: "two more"
   * @param less beside a number that is taken off: "one less"
   * @param first like the first ordinal, but not a day of the month: "earlier"
   * @param choiceLeads before the number of an option: "number"
   * @param choiceEnds an ordinal before these is a choice: "the second please"
   * @param eventLeads between a number and its event: "one for Hamlet"
   * @param ageLeads before a number that is an age: "aged"
   * @param units after a number that does not count tickets: "years"
   */
  public record QuantityWords(
      Map<String, Integer> numbers,
      Set<String> weakNumbers,
      Set<String> leads,
      Set<String> ticketWords,
      Set<String> ticketNouns,
      Map<String, Integer> ordinals,
      Set<String> last,
      Set<String> ordinalTails,
      Set<String> more,
      Set<String> less,
      Set<String> first,
      Set<String> choiceLeads,
      Set<String> choiceEnds,
      Set<String> eventLeads,
      Set<String> ageLeads,
      Set<String> units) {
    /** The value of a word or of up to two digits; 0 for none. */
    public int numberOf(String word) {
      return word.matches("[0-9]{1,2}") ? Integer.parseInt(word) : numbers.getOrDefault(word, 0);
    }
  }

  /**
   * People who come along.
   *
   * @param counts how many a word stands for without a number: 1 for "wife", 0 for "kids"
   * @param leads before such a word: "my"
   * @param joiners between two of them: "and"
   * @param joining marks a person who needs a ticket too: "is coming too"
   * @param leaving marks a person who needs no ticket: "can't come"
   * @param adjectives are skipped: "little"
   * @param escorts the speaker comes too: "take" my two sons
   * @param copulas between a person and an age: "is"
   * @param pairs words for two people, after a number: "couples"
   * @param spaces count as a person at the head of a list only: "wheelchair space"
   */
  public record PeopleWords(
      Map<String, Integer> counts,
      Set<String> leads,
      Set<String> joiners,
      Set<String> joining,
      Set<String> leaving,
      Set<String> adjectives,
      Set<String> spaces,
      Set<String> pairs,
      Set<String> escorts,
      Set<String> copulas) {}

  /**
   * Rows and seats.
   *
   * @param rangeWords between the first and the last seat: "to"
   */
  public record SeatWords(Set<String> rowWords, Set<String> seatWords, Set<String> rangeWords) {}

  /**
   * Dates and periods.
   *
   * @param months the names of each month, January first
   * @param weekdays the names of each weekday, Monday first
   * @param marks between the figures of a date: "/", "."
   * @param leads after these a bare number is a day of the month: "am 3."
   * @param days days from today, by phrase: "tomorrow"
   * @param units length in days: "weeks"
   * @param holidays month times 100 plus day, by phrase
   * @param seasons the same for the middle of some days: "Christmas"
   * @param seasonLeads one must be before a season, which may be part of a name: "at"
   * @param aroundWords before a season or holiday, for the days near it: "around"
   * @param betweenWords before two dates: "between"
   * @param beforeWords before the day after a period; {@code untilWords}: before its last day
   * @param afterWords before the day before a period; {@code fromWords}: before its first day
   * @param afterNextWords those of {@code nextWords} that skip a week or month
   * @param exceptWords before days that do not suit: "except"
   * @param periodParts of a week or month: 1 for its beginning, 2 for its middle, 3 for its end, 4
   *     for its first half, 5 for the second
   * @param comingWords the nearest such day, or the next such week
   * @param daySuffixes after the figures of a day: "th"
   */
  public record DateWords(
      List<List<String>> months,
      List<List<String>> weekdays,
      @JsonDeserialize(contentUsing = StringDeserializer.class) Set<String> marks,
      Set<String> leads,
      Map<String, Integer> days,
      Map<String, Integer> units,
      Map<String, Integer> holidays,
      Map<String, Integer> seasons,
      Set<String> seasonLeads,
      Set<String> aroundWords,
      Set<String> betweenWords,
      Set<String> beforeWords,
      Set<String> untilWords,
      Set<String> afterWords,
      Set<String> fromWords,
      Set<String> afterNextWords,
      Set<String> exceptWords,
      Map<String, Integer> periodParts,
      Set<String> weekends,
      Set<String> thisWords,
      Set<String> nextWords,
      Set<String> comingWords,
      Set<String> weekWords,
      Set<String> monthWords,
      @JsonDeserialize(contentUsing = StringDeserializer.class) Set<String> daySuffixes) {

    public DateWords {
      LanguageYamlSchema.requireSize(months, 12, "months");
      LanguageYamlSchema.requireSize(weekdays, 7, "weekdays");
    }
  }

  /**
   * Times of day.
   *
   * @param times minutes since midnight, by phrase: "noon"
   * @param halfDays the phrases for morning, for noon to evening, and for night
   * @param pastWords minutes after the hour that follows the phrase: "quarter past"
   * @param toWords minutes before the hour that follows the phrase: "quarter to"
   * @param clockWords after an hour: "o'clock"
   * @param leads after these a bare number is an hour: "at 7"
   */
  public record TimeWords(
      Map<String, Integer> times,
      List<List<String>> halfDays,
      Map<String, Integer> pastWords,
      Map<String, Integer> toWords,
      Set<String> clockWords,
      Set<String> leads) {

    public TimeWords {
      LanguageYamlSchema.requireSize(halfDays, 3, "half_days");
    }
  }

  /**
   * Wishes about the seats.
   *
   * @param altogether indicates that an amount is for all tickets: "in total"
   * @param each indicates that it is for one ticket: "per person"
   * @param negations directly before a wish, which they negate: "no aisle"
   */
  public record WishWords(
      Set<String> cheapest,
      Set<String> best,
      Set<String> front,
      Set<String> middle,
      Set<String> back,
      Set<String> aisle,
      Set<String> accessible,
      Set<String> altogether,
      Set<String> each,
      Set<String> negations) {}

  /**
   * Topics of questions about an event or a venue.
   *
   * @param about what happens on the stage
   * @param other topics that only the texts of the event and its venue may cover
   * @param related words by which those texts may speak of one such topic
   * @param whereWords ask for a place in the hall: "where", "which row"
   * @param ownSeats the seats that are talked about: "these", "we sit"
   * @param placeQuestions before a place these ask whether the seats are there: "is that"
   * @param listed topics that a list of events answers: "when"
   * @param subjects the event or venue without its name: "the show"
   * @param adjacent "next to each other"
   */
  public record VisitorWords(
      Set<String> length,
      Set<String> doors,
      Set<String> address,
      Set<String> parking,
      Set<String> accessibility,
      Set<String> about,
      Set<String> age,
      Set<String> fee,
      Set<String> other,
      List<Set<String>> related,
      Set<String> whereWords,
      Set<String> ownSeats,
      Set<String> placeQuestions,
      Set<String> listed,
      Set<String> subjects,
      Set<String> adjacent) {}

  /**
   * Phrases that decide how a message is read, wherever they appear in it.
   *
   * @param questions begin a question that may lack a question mark: "is there"
   * @param staff only a person can help: complaints, lost property
   * @param programme a search for events has one of these: "playing"
   * @param also a request is added to the current one: "as well"
   * @param instead it takes the place of the current one
   * @param part some of the people or tickets: "of them"
   * @param corrections the last of several numbers counts: "I mean"
   * @param hold about the time for which seats are held
   * @param unsupported wishes that seats cannot be chosen by: "legroom"
   * @param past a report of an earlier visit: "last night"
   * @param pause the user needs time: "hang on"
   * @param elsewhere things not sold here: "hotel"
   * @param trade about buying and paying: "tickets", "cost"
   * @param returns tickets are given up: "give back"
   * @param some not all tickets of a booking: "spare"
   * @param bookings a number counts bookings, not tickets: "of my bookings"
   * @param discounts ask for a reduced price: "concession"
   * @param kinds each list names people who often pay less, and begins with the same word in every
   *     language
   * @param everybody a kind is for all tickets: "we are"
   * @param price ask what something costs
   * @param fullPrice take back the wish for a reduction, unless one is named too
   * @param noReduction take it back in any case: "no discount"
   * @param referrals in a reply, these send the user to the box office
   * @param thisEvent the event that the page shows: "this show"
   * @param titleQuestions before the name of an event, and before much else: "when is"
   * @param placeLeads before a place or a period: "in"
   * @param intents phrases that mean an intent, whatever the model says; the first match counts
   * @param answers the same for replies that need no facts
   */
  public record Cues(
      Set<String> questions,
      Set<String> staff,
      Set<String> programme,
      Set<String> also,
      Set<String> instead,
      Set<String> part,
      Set<String> corrections,
      Set<String> hold,
      Set<String> unsupported,
      Set<String> past,
      Set<String> trade,
      Set<String> pause,
      Set<String> elsewhere,
      Set<String> outcome,
      Set<String> titles,
      Set<String> codes,
      Set<String> returns,
      Set<String> some,
      Set<String> bookings,
      Set<String> discounts,
      List<List<String>> kinds,
      Set<String> adults,
      Set<String> everybody,
      Set<String> price,
      Set<String> midPrice,
      Set<String> promo,
      Set<String> waitlist,
      Set<String> fullPrice,
      Set<String> noReduction,
      Set<String> referrals,
      Set<String> thisEvent,
      Set<String> titleQuestions,
      Set<String> placeLeads,
      Map<IntentId, Set<String>> intents,
      Map<ReplyId, Set<String>> answers,
      ProgrammeCues schedule,
      ShopCues shop,
      AfterSaleCues afterSale) {}

  /**
   * What only the shop's pages sell or take.
   *
   * @param bookings the user's own: "my tickets"
   * @param ideal the way to pay, and not the adjective
   * @param ways to pay that no setting names, by their answer
   * @param questions choose the answer once the topic is known: "expire"
   * @param asides wishes that count only beside an order or a cancellation: "as a present"
   */
  public record ShopCues(
      Set<String> tickets,
      Set<String> bookings,
      Set<String> cards,
      Set<String> ideal,
      Map<ReplyId, Set<String>> ways,
      Map<ReplyId, Set<String>> questions,
      Map<ReplyId, Set<String>> asides) {}

  /**
   * Searches of the programme.
   *
   * @param performances make a message one about the programme: "shows"
   * @param daytime the morning or the afternoon: "matinee"
   * @param greetings name a part of the day, and don't mean it: "good evening"
   * @param negations before a part of the day that does not suit: "not in the"
   * @param searches ask for the programme, whatever follows
   * @param anew leave the subject of the conversation: "anything"
   * @param followUps keep it: "what about"
   * @param anyDay a weekday stands for each such day: "any", "Fridays"
   * @param outings beside a date, these ask what is on: "birthday"
   * @param relativeDates count from another date: "the day after"
   * @param ages phrases in which "n" is an age
   * @param genres each has the words that a message or a description may use for it
   */
  public record ProgrammeCues(
      Set<String> performances,
      Set<String> morning,
      Set<String> afternoon,
      Set<String> daytime,
      Set<String> evening,
      Set<String> negations,
      Set<String> greetings,
      Set<String> searches,
      Set<String> anew,
      Set<String> followUps,
      Set<String> otherDates,
      Set<String> firstDate,
      Set<String> lastDate,
      Set<String> outings,
      Set<String> sameAge,
      Set<String> relativeDates,
      Set<String> anyDay,
      Set<String> ages,
      Set<String> family,
      List<Set<String>> genres) {}

  /**
   * Requests about a booking that exists.
   *
   * @param paying with these words an invoice is a way to pay
   * @param reserved seats that the box office has put by: "reserved by phone"
   * @param beside more seats next to those of the booking
   * @param oneMore one seat, whatever other numbers there are: "a fourth"
   * @param passOn a ticket goes to somebody else, if a word of {@code recipients} is there too
   */
  public record AfterSaleCues(
      Set<String> number,
      Set<String> receipt,
      Set<String> paying,
      Set<String> mail,
      Set<String> wrongAddress,
      Set<String> reserved,
      Set<String> beside,
      Set<String> oneMore,
      Set<String> passOn,
      Set<String> recipients) {}

  /** Reads a lexicon file. Spells the phrases and collects their words. */
  static ObjectReader reader() {
    var words = new Words(new HashSet<>());
    return MAPPER
        .reader()
        .with(new InjectableValues.Std().addValue("words", words.all()))
        .withAttribute(Words.class, words);
  }

  private record Words(Set<String> all) {
    static String phrase(String text, DeserializationContext context) {
      var spelled = Tokenizer.words(text);
      if (spelled.isEmpty()) {
        spelled = List.of(text); // a punctuation mark
      }
      ((Words) context.getAttribute(Words.class)).all().addAll(spelled);
      return String.join(" ", spelled);
    }
  }

  private static final class PhraseDeserializer extends StdScalarDeserializer<String> {
    private static final long serialVersionUID = 1;

    PhraseDeserializer() {
      super(String.class);
    }

    @Override
    public String deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      // A collected word can't name an event by itself, and these must: "Dogs", "Dinner".
      String section = parser.getParsingContext().pathAsPointer().getMatchingProperty();
      return "visitors".equals(section) || "cues".equals(section)
          ? Stream.of(parser.getText().split(" \\+ ", -1))
              .map(part -> String.join(" ", Tokenizer.words(part)))
              .collect(Collectors.joining("+"))
          : Words.phrase(parser.getText(), context);
    }
  }

  private static final class PhraseKeyDeserializer extends KeyDeserializer {
    @Override
    public String deserializeKey(String key, DeserializationContext context) {
      return Words.phrase(key, context);
    }
  }
}
