package dev.usher.chat.dialogue;

import dev.usher.chat.dialogue.DialogueAction.Respond;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.programme.ProgrammeRules;
import dev.usher.chat.understanding.UnknownNames;
import java.util.Optional;
import java.util.Set;

/** Says what the assistant did not understand or cannot meet, before it offers something else. */
final class RemarkHandler {
  private static final Set<IntentId> OF_SEATS =
      Set.of(IntentId.ASK_PRICE, IntentId.CHECK_AVAILABILITY);
  private static final Set<IntentId> OF_EVENTS = Set.of(IntentId.FIND_EVENTS, IntentId.EVENT_INFO);

  private final ReplyFormatter formatter;
  private final Lexicon lexicon;
  private final ProgrammeRules programme;
  private final EventResolver eventResolver;
  private final InterruptionHandler interruptions;

  RemarkHandler(
      ReplyFormatter formatter,
      Lexicon lexicon,
      ProgrammeRules programme,
      EventResolver eventResolver,
      InterruptionHandler interruptions) {
    this.formatter = formatter;
    this.lexicon = lexicon;
    this.programme = programme;
    this.eventResolver = eventResolver;
    this.interruptions = interruptions;
  }

  /** Empty unless the message asks for an event that is not on sale. No other takes its place. */
  Optional<DialogueAction> aboutUnknownEvent(
      Conversation conversation, TurnInput input, UnknownNames names) {
    var message = input.nluResult();
    var intent = message.intent();
    boolean order =
        intent == IntentId.BOOK_TICKETS
            || message.has(SlotId.QUANTITY)
            || (message.has(SlotId.CHOICE) && conversation.concernsBooking());
    boolean asks = OF_SEATS.contains(intent) || OF_EVENTS.contains(intent);
    if (conversation.outcomePending()
        || intent == IntentId.CANCEL_BOOKING
        || !(order || asks)
        || input.wording().has(lexicon.cues().thisEvent())) {
      return Optional.empty();
    }
    var task =
        order ? IntentId.BOOK_TICKETS : OF_SEATS.contains(intent) ? intent : IntentId.FIND_EVENTS;
    return names
        .ordered()
        .or(names::askedAbout)
        .map(
            name -> {
              var remark = formatter.reply(ReplyId.EVENT_NOT_FOUND, name);
              var next = conversation.nextTurn().withFallbackCount(0);
              return conversation.confirmation() != null
                  ? interruptions.remind(next, input, remark)
                  : eventResolver
                      .offerAll(next, Form.of(task, Form.SlotValues.EMPTY.merge(message)), input)
                      .mapResponse(
                          list ->
                              new Respond(
                                  list.conversation(), remark.followedBy("", list.reply())));
            });
  }

  /** A list of events says which place or period it has ignored. */
  Respond aboutUnknownPlace(UnknownNames names, Respond response) {
    var reply = response.reply();
    return reply.id() == ReplyId.EVENTS_FOUND && names.placeOrPeriod().isPresent()
        ? new Respond(
            response.conversation(),
            reply.withPrefix(formatter.text(ReplyId.PLACE_NOT_FOUND, names.placeOrPeriod().get())))
        : response;
  }

  /** Mentions wishes that seats cannot be chosen by, and a time of day without a performance. */
  Respond aboutUnmetWishes(TurnInput input, Respond response) {
    var form = response.conversation().form();
    if (form == null) {
      return response;
    }
    var events =
        form.slots().eventIds().stream().flatMap(id -> input.catalog().event(id).stream()).toList();
    var told =
        programme.misses(input.text(), input.nluResult(), events)
            ? add(ReplyId.NOT_AT_THAT_TIME, response)
            : response;
    return response.conversation().concernsBooking()
            && input.wording().has(lexicon.cues().unsupported())
        ? add(ReplyId.WISH_UNSUPPORTED, told)
        : told;
  }

  Respond add(ReplyId remark, Respond response) {
    return new Respond(
        response.conversation(), response.reply().withPrefix(formatter.text(remark)));
  }
}
