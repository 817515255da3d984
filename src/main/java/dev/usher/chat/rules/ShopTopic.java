package dev.usher.chat.rules;

import dev.usher.chat.conversation.Conversation;
import dev.usher.chat.conversation.TurnInput;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.Tokenizer;
import dev.usher.chat.understanding.PhraseMatcher;
import dev.usher.seats.proto.SeriesRecord;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the shop sells and the assistant only explains. A conversation stores its last topic as
 * {@code vouchers}, or with a series as {@code subscriptions/ID}.
 */
public enum ShopTopic {
  SUBSCRIPTIONS(ReplyId.SUBSCRIPTIONS, ReplyId.SUBSCRIPTION_TERMS),
  VOUCHERS(ReplyId.VOUCHER_VALIDITY, ReplyId.VOUCHER_HOW),
  DONATIONS(ReplyId.DONATIONS, ReplyId.DONATIONS_NOT_ONLINE);

  /** These say nothing about another subject. */
  private static final Set<IntentId> NEUTRAL = EnumSet.range(IntentId.HELP, IntentId.REPEAT);

  private final ReplyId first;
  private final ReplyId last;

  ShopTopic(ReplyId first, ReplyId last) {
    this.first = first;
    this.last = last;
  }

  public Set<ReplyId> replies() {
    return EnumSet.range(first, last);
  }

  /** A phrase of any topic may have the hand-over as its answer. */
  public boolean hasReply(ReplyId reply) {
    return reply == ReplyId.HAND_OVER || replies().contains(reply);
  }

  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<ShopTopic> of(ReplyId reply) {
    return Stream.of(values()).filter(topic -> topic.replies().contains(reply)).findFirst();
  }

  public static Optional<ShopTopic> last(Conversation conversation) {
    String stored = conversation.task().topic();
    return Stream.of(values()).filter(topic -> stored.startsWith(topic.id())).findFirst();
  }

  public static Optional<ShopTopic> named(TurnInput input, Lexicon lexicon) {
    var answers = input.wording().answers(lexicon);
    return namesSeries(input)
        ? Optional.of(SUBSCRIPTIONS)
        : answers.filter(id -> id != ReplyId.HAND_OVER).findFirst().flatMap(ShopTopic::of);
  }

  /** A series' name of one word, such as "Friday", does not count by itself. */
  public static boolean namesSeries(TurnInput input) {
    var wording = input.wording();
    return input.catalog().series().stream()
        .flatMap(one -> names(one, input))
        .anyMatch(name -> name.contains(" ") && wording.has(Set.of(name)));
  }

  /** The series that the message names, else the last one that was named, else all. */
  public static List<SeriesRecord> series(Conversation conversation, TurnInput input) {
    var all = input.catalog().series();
    var words = new PhraseMatcher(input.text(), List.of());
    var named =
        all.stream()
            .filter(one -> names(one, input).anyMatch(name -> words.has(Set.of(name))))
            .toList();
    var last = all.stream().filter(one -> id(one).equals(conversation.task().topic())).toList();
    return !named.isEmpty() ? named : last.isEmpty() ? all : last;
  }

  /** Also the path of its page. */
  public static String id(SeriesRecord series) {
    return SUBSCRIPTIONS.id() + "/" + series.getSeriesId();
  }

  private static Stream<String> names(SeriesRecord series, TurnInput input) {
    return input
        .catalog()
        .names(series.getDisplayName())
        .map(name -> String.join(" ", Tokenizer.words(name)));
  }

  /** The topic to store after a message. */
  public static String after(
      Conversation before,
      TurnInput input,
      MessageInterpreter.Interpretation read,
      Lexicon lexicon) {
    if (!read.rules().contains(MessageInterpreter.SHOP_TOPIC)) {
      var intent = read.message().intent();
      boolean stays =
          NEUTRAL.contains(intent)
              || read.message().is(IntentId.PAYMENT_METHODS, IntentId.OUT_OF_SCOPE);
      return stays ? before.task().topic() : "";
    }
    var topic = named(input, lexicon).or(() -> last(before)).orElseThrow();
    var series = series(before, input);
    return topic == SUBSCRIPTIONS && series.size() == 1 ? id(series.getFirst()) : topic.id();
  }

  /** The answer that the words of a message ask for within this topic. */
  public Optional<ReplyId> question(TurnInput input, Lexicon lexicon) {
    return input
        .wording()
        .findAll(lexicon.cues().shop().questions())
        .filter(this::hasReply)
        .findFirst();
  }
}
