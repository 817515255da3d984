package dev.usher.chat.dialogue;

import dev.usher.chat.conversation.Conversation;
import dev.usher.chat.conversation.DialogueAction;
import dev.usher.chat.conversation.DialogueAction.OwnBooking;
import dev.usher.chat.conversation.DialogueAction.ReadBookings;
import dev.usher.chat.conversation.DialogueAction.Respond;
import dev.usher.chat.conversation.DialogueReply.SuggestedAction;
import dev.usher.chat.conversation.TurnFacts;
import dev.usher.chat.conversation.TurnInput;
import dev.usher.chat.language.ConsentPhrases;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.SystemAct;
import dev.usher.chat.language.Tokenizer;
import dev.usher.chat.rules.MessageInterpreter;
import dev.usher.chat.rules.MessageInterpreter.Interpretation;
import dev.usher.chat.rules.ShopTopic;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Once a conversation has made or listed a booking, or its page shows one, a message that is no
 * clear question, cancellation or whole new order gets that booking, with its buttons. So the
 * assistant need not guess what "the 16th instead" or "only two" should do, and starts no sale by
 * mistake.
 *
 * @param input the message before the rules have interpreted it
 */
record AfterSaleRule(
    ReplyFormatter formatter,
    MyBookingsHandler myBookings,
    Conversation before,
    TurnInput input,
    Interpretation read) {
  static final String RULE = "shows_booking";

  /** Thanks of up to this many words have no room for a wish. */
  private static final int MAX_COURTESY_WORDS = 3;

  /** Returns the booking, or else the usual answer. */
  DialogueAction apply(Supplier<DialogueAction> usual) {
    var facts = formatter.facts();
    boolean isOnPage =
        !facts.page().bookingId().isEmpty() && facts.caller() != TurnFacts.Caller.VISITOR;
    if (!(before.knowsBooking() || isOnPage) || before.outcomePending() || isOfShopTopic()) {
      return usual.get();
    }
    return new ReadBookings(
        all -> {
          var meant = myBookings.candidates(before, all, input);
          if (meant.isEmpty() || !before.isIdle()) {
            return usual.get().mapResponse(done -> orEnded(all, withEarlier(all, done)));
          }
          if (meant.size() == 1 && saysCancel()) {
            return myBookings.cancelChosen(before, meant.getFirst().key());
          }
          if (!isClear(all) && !continuesSearch(all)) {
            return show(meant, all);
          }
          return usual
              .get()
              .mapResponse(
                  done ->
                      isUnmatched(done)
                          ? show(meant, all)
                          : orEnded(all, withOwnSum(meant, all, withEarlier(all, done))));
        });
  }

  /** In place of a hand-over, says what has become of the bookings that have just ended. */
  private Respond orEnded(List<OwnBooking> all, Respond response) {
    var ended = ended(all);
    if (ended.isEmpty()
        || !before.isIdle()
        || response.reply().id() != ReplyId.HAND_OVER
        || read.message().is(IntentId.HUMAN_AGENT)) {
      return response;
    }
    var reply =
        formatter
            .reply(ReplyId.VISITOR_ANSWER, myBookings.describe(ended))
            .followedBy("", formatter.reply(ReplyId.ASK_BOX_OFFICE))
            .withPrefix(formatter.text(ReplyId.NOTHING_CHANGED))
            .withRules(List.of(RULE));
    return new Respond(before, myBookings.withLink(reply, ended.getFirst()));
  }

  /** The ended bookings for which money is still owed, or the newest if no other is left. */
  private static List<OwnBooking> ended(List<OwnBooking> all) {
    var ended = all.stream().filter(own -> !MyBookingsHandler.isActive(own)).toList();
    var owed = ended.stream().filter(own -> own.purchase().balance().owed() > 0).toList();
    return owed.isEmpty() && ended.equals(all) ? all.stream().limit(1).toList() : owed;
  }

  /** A booking comes with the others for its event, unless the page shows it. */
  private List<OwnBooking> withSameEvent(List<OwnBooking> meant, List<OwnBooking> all) {
    return meant.size() == 1 && !myBookings.isShown(meant.getFirst())
        ? MyBookingsHandler.atEventOf(meant.getFirst(), all)
        : meant;
  }

  private DialogueAction show(List<OwnBooking> candidates, List<OwnBooking> all) {
    var meant = withSameEvent(candidates, all);
    var owed = ended(all);
    var reply = formatter.reply(meant.size() == 1 ? ReplyId.WHAT_NEXT : ReplyId.WHICH_NEXT);
    String lead =
        formatter.text(ReplyId.NOTHING_CHANGED)
            + (owed.isEmpty() ? "" : " " + myBookings.describe(owed));
    var others =
        MyBookingsHandler.titles(input).stream()
            .filter(ids -> myBookings.ofProductions(all, ids, input).isEmpty())
            .flatMap(ids -> input.catalog().event(ids.getFirst()).stream())
            .map(
                event ->
                    SuggestedAction.ofText(
                        formatter.text(ReplyId.LINK_SEATS_FOR, event.displayName()),
                        formatter.text(ReplyId.ASK_AVAILABILITY, event.displayName())))
            .findFirst();
    return myBookings
        .show(before, reply.withRules(List.of(RULE)), meant, input)
        .mapResponse(
            shown ->
                new Respond(
                        shown.conversation(),
                        others.map(shown.reply()::withFirstSuggestion).orElse(shown.reply()))
                    .withPrefix(lead));
  }

  /** An order for a booked production, or right after a booking, says that it replaces nothing. */
  private Respond withEarlier(List<OwnBooking> all, Respond response) {
    var after = response.conversation();
    var earlier = myBookings.ofProductions(all, after.slots().eventIds(), input);
    if (earlier.isEmpty() && before.form() == null) {
      earlier =
          all.stream()
              .filter(own -> MyBookingsHandler.isActive(own) && own.event().isPresent())
              .filter(own -> own.key().equals(before.task().recentBooking()))
              .toList();
    }
    boolean wasSaid =
        before.concernsBooking()
            && earlier.equals(myBookings.ofProductions(all, before.slots().eventIds(), input));
    if (!after.concernsBooking() || earlier.isEmpty() || wasSaid) {
      return response;
    }
    String performance = formatter.performance(earlier.getFirst().event().orElseThrow());
    return response.withPrefix(formatter.text(ReplyId.EARLIER_STAYS, performance));
  }

  /** "How much was that?" may ask for the booking's sum as well as for the prices. */
  private Respond withOwnSum(List<OwnBooking> meant, List<OwnBooking> all, Respond response) {
    boolean mayBeOwn =
        read.message().is(IntentId.ASK_PRICE)
            && !input.nluResult().hasValues()
            && !before.isBrowsing();
    return mayBeOwn && meant.size() == 1
        ? response.withPrefix(myBookings.describe(withSameEvent(meant, all)))
        : response;
  }

  /** With nothing in progress to drop, the words that confirm a cancellation ask for one. */
  private boolean saysCancel() {
    return read.message().is(IntentId.ABORT)
        && formatter.language().consent().has(ConsentPhrases.Kind.CANCELLATION, words());
  }

  /** A choice from a list of events, or an answer to "Would you like to book?", goes on there. */
  private boolean continuesSearch(List<OwnBooking> all) {
    var message = read.message();
    var open =
        Stream.concat(before.slots().eventIds().stream(), before.listedEvents().stream()).toList();
    var named = MyBookingsHandler.titles(input).stream().flatMap(List::stream).toList();
    boolean turnsToBooking =
        Collections.disjoint(named, open) && !myBookings.ofProductions(all, named, input).isEmpty();
    boolean movesBooking =
        changes()
            && !before.concernsBooking()
            && !myBookings.ofProductions(all, before.slots().eventIds(), input).isEmpty();
    boolean isAnswer = message.hasValues() || !message.templateId().isEmpty();
    return before.isBrowsing()
        && !turnsToBooking
        && !movesBooking
        && !message.is(IntentId.CHANGE_BOOKING)
        && (isAnswer || !message.is(IntentId.DENY));
  }

  private boolean changes() {
    return input.wording().has(lexicon().cues().instead());
  }

  private List<String> words() {
    return Tokenizer.words(input.text());
  }

  private Lexicon lexicon() {
    return formatter.language().lexicon();
  }

  private boolean isOfShopTopic() {
    return ShopTopic.named(input, lexicon()).isPresent()
        || read.rules().contains(MessageInterpreter.SHOP_TOPIC);
  }

  private boolean isUnmatched(Respond response) {
    return response.reply().rules().contains(HandOverRule.UNMATCHED)
        && !read.message().is(IntentId.HUMAN_AGENT);
  }

  private boolean isClear(List<OwnBooking> all) {
    var message = read.message();
    return switch (message.intent()) {
      case BOOK_TICKETS, INFORM ->
          read.rules().contains(MessageInterpreter.AFTER_SALE) || (!changes() && isWholeOrder(all));
      case FIND_EVENTS, EVENT_INFO, ASK_PRICE, CHECK_AVAILABILITY ->
          message.isClear()
              && !changes()
              && !read.rules().contains(MessageInterpreter.UNCLEAR_MESSAGE);
      // The short answers to these would pass for agreement with whatever else the message says.
      case GREET, THANK, GOODBYE, AFFIRM ->
          !message.hasValues()
              && (HandOverRule.isSure(message)
                  || (message.isClear() && words().size() <= MAX_COURTESY_WORDS));
      case DENY -> before.lastAct() == SystemAct.ANYTHING_ELSE && !message.templateId().isEmpty();
      case CHANGE_BOOKING, REQUEST_ALTERNATIVES, ABORT, UNSURE -> false;
      default -> message.isClear() || !message.intent().isQuestion();
    };
  }

  /**
   * An order names its event. For a production that the buyer has booked, the words must leave no
   * doubt, since "only two for Hamlet" also has a title and a number.
   */
  private boolean isWholeOrder(List<OwnBooking> all) {
    var message = read.message();
    var said = input.nluResult();
    var cues = lexicon().cues();
    if (!message.has(SlotId.EVENT)) {
      return false;
    }
    var events = message.entitiesOf(SlotId.EVENT).getFirst().values();
    return myBookings.ofProductions(all, events, input).isEmpty()
        || (said.has(SlotId.EVENT)
            && message.has(SlotId.QUANTITY, SlotId.SEAT)
            && said.isClear()
            && said.is(IntentId.BOOK_TICKETS, IntentId.INFORM)
            && Stream.of(cues.part(), cues.some(), cues.returns(), cues.corrections())
                .noneMatch(input.wording()::has));
  }
}
