package dev.usher.chat.dialogue;

import dev.usher.chat.facts.SeatNames;
import dev.usher.chat.facts.Sentences;
import dev.usher.chat.facts.TurnFacts;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Language;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatGroupView;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Writes replies in one language. Uses no formatter of the JDK for dates and amounts, because their
 * output changes between versions.
 */
final class ReplyFormatter implements Sentences {
  private static final int DIGIT_GROUP = 3;

  private static final Set<ErrorReason> WITHOUT_OUTCOME =
      Set.of(
          ErrorReason.NO_LEADER,
          ErrorReason.PAYMENT_THROTTLED,
          ErrorReason.REQUEST_ID_REUSED,
          ErrorReason.RATE_LIMITED,
          ErrorReason.OVERLOADED,
          ErrorReason.DISK_FULL,
          ErrorReason.NOT_READY,
          ErrorReason.DRAINING,
          ErrorReason.PROVIDER_UNAVAILABLE);

  /** The replies which say that the wanted seats are not free. */
  private static final Set<ReplyId> NO_SEATS =
      Set.of(
          ReplyId.SOLD_OUT, ReplyId.NOT_ENOUGH, ReplyId.SECTION_FULL, ReplyId.ACCESSIBLE_TOO_FEW);

  private final Language language;
  private final ZoneId zone;
  private final boolean inPage;
  private final TurnFacts facts;

  /**
   * @param zone for events that have no time zone of their own
   */
  ReplyFormatter(Language language, ZoneId zone, boolean inPage, TurnFacts facts) {
    this.facts = facts;
    this.language = language;
    this.zone = zone;
    this.inPage = inPage;
  }

  /** Whether the replies are for the buyers' pages, which have buttons and a checkout. */
  boolean inPage() {
    return inPage;
  }

  /** A reply of one sentence; {@code values} are those of its variables. */
  DialogueReply reply(ReplyId reply, String... values) {
    var suggestions =
        language.suggestions().getOrDefault(reply, List.of()).stream()
            .map(
                text ->
                    DialogueReply.SuggestedAction.ofText(
                        Language.Placeholders.fill(text, reply.bind(values))))
            .toList();
    return new DialogueReply(reply, text(reply, values), List.of(), suggestions, "");
  }

  @Override
  public String text(ReplyId reply, String... values) {
    String usual = language.replies().getOrDefault(reply, "");
    String sentence = inPage ? language.pageReplies().getOrDefault(reply, usual) : usual;
    return Language.Placeholders.fill(sentence, reply.bind(values)).strip();
  }

  String describe(IntentId intent) {
    return language.intents().stream()
        .filter(text -> text.id() == intent)
        .findFirst()
        .orElseThrow()
        .description();
  }

  String question(SlotId slot) {
    return language.questions().getOrDefault(slot, "");
  }

  /**
   * Why an action failed, and what to do next.
   *
   * @param reason an {@code ErrorInfo.reason}
   * @param declineCode of the card, or empty
   */
  String refusal(String reason, String declineCode) {
    var sentences = language.refusals();
    String other = sentences.getOrDefault(Language.OTHER, "");
    return Language.Placeholders.fill(
        sentences.getOrDefault(reason, other),
        Map.of("reason", reason, "decline", decline(declineCode)));
  }

  /** Why an action has no outcome yet. Never says that nothing was charged. */
  DialogueReply unavailable(String reason) {
    var known =
        WITHOUT_OUTCOME.contains(ErrorReason.of(reason).orElse(ErrorReason.INTERNAL))
            ? reason
            : ErrorReason.OUTCOME_UNKNOWN.name();
    return reply(ReplyId.UNAVAILABLE, refusal(known, ""));
  }

  String decline(String code) {
    var sentences = language.declines();
    return sentences.getOrDefault(code, sentences.getOrDefault(Language.OTHER, ""));
  }

  String money(long minor, String currency) {
    String figures = groupDigits(BigDecimal.valueOf(minor, digits(currency)).toPlainString());
    var form = language.formats().money().get(currency);
    return form == null
        ? figures + " " + currency
        : Language.Placeholders.fill(form, Map.of("amount", figures));
  }

  /** "£45.00", or "free". */
  String price(long minor, String currency) {
    return minor == 0 ? text(ReplyId.FREE_OF_CHARGE) : money(minor, currency);
  }

  /** "£45.00 each", or "free". */
  String priceEach(long minor, String currency) {
    return minor == 0
        ? text(ReplyId.FREE_OF_CHARGE)
        : text(ReplyId.PRICE_EACH, money(minor, currency));
  }

  /** "total £90.00", or "free". */
  String total(long minor, String currency) {
    return minor == 0 ? text(ReplyId.FREE_OF_CHARGE) : text(ReplyId.TOTAL, money(minor, currency));
  }

  /** A few free seats do not make an event free. */
  private String lowestPrice(SeatGroupView.Event event) {
    var prices = facts.openPricesMinor(event);
    var reply = prices.contains(0L) ? ReplyId.PRICE_SOME_FREE : ReplyId.PRICE_FROM;
    return prices.stream()
        .filter(minor -> minor > 0)
        .min(Long::compare)
        .map(minor -> text(reply, money(minor, event.currency())))
        .orElseGet(() -> text(ReplyId.FREE_OF_CHARGE));
  }

  /** "1.234,50" for 1234.50, in German. */
  private String groupDigits(String plain) {
    var formats = language.formats();
    int point = plain.indexOf('.');
    int end = point < 0 ? plain.length() : point;
    var figures = new StringBuilder();
    for (int i = 0; i < end; i++) {
      boolean group =
          i > 0 && (end - i) % DIGIT_GROUP == 0 && Character.isDigit(plain.charAt(i - 1));
      figures.append(group ? formats.groupMark() : "").append(plain.charAt(i));
    }
    return point < 0
        ? figures.toString()
        : figures.append(formats.decimalMark()).append(plain, point + 1, plain.length()).toString();
  }

  /** For example 4500 for 45 pounds. */
  static long minorUnits(BigDecimal amount, String currency) {
    return amount.movePointRight(digits(currency)).longValue();
  }

  private static int digits(String currency) {
    try {
      return Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits());
    } catch (IllegalArgumentException e) {
      return 2; // an unknown currency
    }
  }

  ZoneId zoneOf(SeatGroupView.Event event) {
    return event.zone(zone);
  }

  ZoneId zoneOf(Optional<SeatGroupView.Event> event) {
    return event.map(found -> found.zone(zone)).orElse(zone);
  }

  ZoneId zoneOf(ConfirmationRequest confirmation) {
    return confirmation.zone(zone);
  }

  String start(SeatGroupView.Event event) {
    return date(event.startTimeMs(), zoneOf(event));
  }

  /** "Friday 9 January 2026, 19:30". */
  String date(long timeMs, ZoneId eventZone) {
    var time = Instant.ofEpochMilli(timeMs).atZone(eventZone);
    var formats = language.formats();
    return Language.Placeholders.fill(
        formats.date(),
        Map.of(
            "weekday",
            formats.weekdays().get(time.getDayOfWeek().getValue() - 1),
            "day",
            Integer.toString(time.getDayOfMonth()),
            "month",
            formats.months().get(time.getMonthValue() - 1),
            "year",
            Integer.toString(time.getYear()),
            "time",
            time(timeMs, eventZone)));
  }

  /** "19:30". */
  String time(long timeMs, ZoneId eventZone) {
    var time = Instant.ofEpochMilli(timeMs).atZone(eventZone);
    return Language.Placeholders.fill(
        language.formats().time(),
        Map.of("hour", twoDigits(time.getHour()), "minute", twoDigits(time.getMinute())));
  }

  private static String twoDigits(int number) {
    return number < 10 ? "0" + number : Integer.toString(number);
  }

  /** "Visa ending in 4242"; empty for no card. */
  String card(ConfirmationRequest.SavedCard card) {
    return card.exists() ? text(ReplyId.CARD, brand(card.brand()), card.last4()) : "";
  }

  /** The text of a card in a list. */
  String cardLine(ConfirmationRequest.SavedCard card) {
    return text(ReplyId.CARD_LINE, brand(card.brand()), card.last4());
  }

  private static String brand(String name) {
    return name.equals("amex")
        ? "American Express"
        : name.isEmpty() ? name : Character.toUpperCase(name.charAt(0)) + name.substring(1);
  }

  TurnFacts facts() {
    return facts;
  }

  /** "Stalls, row A, seats 3 and 4". */
  String seats(String eventId, List<String> seatIds) {
    return new SeatNames(this).of(facts.plan(eventId), seatIds);
  }

  /** Adds how to reach the box office, if the reply sends the user there. */
  DialogueReply withContact(DialogueReply reply) {
    return reply.withText(
        facts.contact().addTo(reply.text(), language.lexicon().cues().referrals(), this));
  }

  /** Adds the event's waiting list, if the reply says that the wanted seats are not free. */
  DialogueReply withWaitlist(DialogueReply reply, String eventId) {
    if (!facts.hasWaitlists() || !NO_SEATS.contains(reply.id())) {
      return reply;
    }
    var told = reply.withSuffix(text(ReplyId.WAITLIST, eventId));
    return inPage
        ? told.withFirstSuggestion(
            DialogueReply.SuggestedAction.link(
                text(ReplyId.LINK_WAITLIST), "events/" + eventId + "/waitlist"))
        : told;
  }

  @Override
  public String join(List<String> items) {
    if (items.size() < 2) {
      return String.join("", items);
    }
    String first = String.join(", ", items.subList(0, items.size() - 1));
    return text(ReplyId.LIST_AND, first, items.getLast());
  }

  /** The name of an event that may no longer be listed. */
  String eventName(Optional<SeatGroupView.Event> event) {
    return event.map(SeatGroupView.Event::displayName).orElseGet(() -> text(ReplyId.UNKNOWN_EVENT));
  }

  String freeSeats(long count) {
    return count == 1 ? text(ReplyId.ONE_FREE) : text(ReplyId.MANY_FREE, Long.toString(count));
  }

  String tickets(long count) {
    return count == 1 ? text(ReplyId.ONE_TICKET) : text(ReplyId.MANY_TICKETS, Long.toString(count));
  }

  /** Why no seats of the event can be held; empty while its sale is open. */
  Optional<DialogueReply> saleNotice(SeatGroupView.Event event, long nowMs) {
    var notice =
        switch (event.saleState(nowMs)) {
          case OPEN -> null;
          case NOT_STARTED -> ReplyId.SALE_NOT_STARTED;
          case PAUSED -> ReplyId.SALE_PAUSED;
          case ENDED ->
              event.row().hasCancellation() ? ReplyId.EVENT_CANCELLED : ReplyId.SALE_ENDED;
        };
    return Optional.ofNullable(notice)
        .map(id -> reply(id, event.displayName(), start(event), saleStart(event)));
  }

  private String saleStart(SeatGroupView.Event event) {
    return date(event.row().getSaleStartTimeMillis(), zoneOf(event));
  }

  private String offer(SeatGroupView.Event event, long nowMs) {
    return switch (event.saleState(nowMs)) {
      case OPEN -> lowestPrice(event);
      case NOT_STARTED -> text(ReplyId.LISTED_NOT_STARTED, saleStart(event));
      case PAUSED -> text(ReplyId.LISTED_PAUSED);
      case ENDED ->
          text(event.row().hasCancellation() ? ReplyId.LISTED_CANCELLED : ReplyId.LISTED_ENDED);
    };
  }

  /** Name, date, venue, and the lowest price or why there is no sale. */
  String eventLine(SeatGroupView.Event event, long nowMs) {
    var line = event.city().isEmpty() ? ReplyId.EVENT_LINE : ReplyId.EVENT_LINE_CITY;
    return text(
        line,
        event.displayName(),
        start(event),
        event.venueDisplayName(),
        offer(event, nowMs),
        event.city());
  }

  String numberedList(List<String> lines) {
    var numbered = new StringBuilder();
    for (int i = 0; i < lines.size(); i++) {
      numbered.append(i == 0 ? "" : "\n");
      numbered.append(text(ReplyId.CHOICE_LINE, Integer.toString(i + 1), lines.get(i)));
    }
    return numbered.toString();
  }

  /** Suggestions to choose a line by its number. A page shows the lines in the reply already. */
  List<DialogueReply.SuggestedAction> choices(List<String> lines) {
    return IntStream.range(0, lines.size())
        .mapToObj(
            i ->
                DialogueReply.SuggestedAction.ofText(
                    inPage ? Integer.toString(i + 1) : lines.get(i), Integer.toString(i + 1)))
        .toList();
  }
}
