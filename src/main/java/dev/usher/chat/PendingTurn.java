package dev.usher.chat;

import static java.util.Objects.requireNonNull;

import dev.usher.chat.dialogue.Conversation;
import dev.usher.chat.dialogue.DialogueAction;
import dev.usher.chat.dialogue.Form;
import dev.usher.chat.dialogue.Purchases;
import dev.usher.chat.dialogue.TurnInput;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.Entity;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.chat.understanding.NluResult;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** The turn that a conversation is working on, from the message to the reply. */
final class PendingTurn {
  private static final Set<IntentId> ABOUT_AN_EVENT =
      Set.of(
          IntentId.BOOK_TICKETS,
          IntentId.ASK_PRICE,
          IntentId.CHECK_AVAILABILITY,
          IntentId.EVENT_INFO);

  private final ChatbotActor.ProcessTurn command;
  private final Conversation before;
  private final String lastReplyText;
  private final ChatbotActor.ChatDependencies deps;
  private final long deadlineMs;
  private Languages.LanguagePipeline pipeline;
  private @Nullable NluResult nluResult;

  /**
   * @param lastReplyText empty in the first turn
   */
  PendingTurn(
      ChatbotActor.ProcessTurn command,
      Conversation before,
      String lastReplyText,
      ChatbotActor.ChatDependencies deps) {
    this.command = command;
    this.before = before;
    this.lastReplyText = lastReplyText;
    this.deps = deps;
    this.pipeline = deps.languages().pipelineFor(before.languageChoice());
    this.deadlineMs = deps.clock().millis() + command.timeout().toMillis();
  }

  ChatClient.Turn turn() {
    return command.turn();
  }

  Conversation conversation() {
    return before;
  }

  ActorRef<ChatbotActor.TurnReply> replyTo() {
    return command.replyTo();
  }

  /** At least 1 ms, so that an action after the deadline fails with its own timeout. */
  Duration remainingTime() {
    return Duration.ofMillis(Math.max(1, deadlineMs - deps.clock().millis()));
  }

  /** Parses the message and decides on the first action. */
  DialogueAction understand(EventCatalog catalog, Purchases purchases) {
    var now = deps.clock().instant();
    var clusterToday = LocalDate.ofInstant(now, deps.zone());
    String text = turn().text();
    var choice = deps.languages().chooseLanguage(before.languageChoice(), turn(), catalog);
    pipeline = deps.languages().pipelineFor(choice);
    var conversation = before.withLanguage(choice);
    var dialogue = turn().inPage() ? pipeline.pageDialogue() : pipeline.dialogue();
    var first = pipeline.nlu().parse(text, catalog, clusterToday, conversation.context());
    String shownId = turn().eventId();
    List<String> shown = shownId == null ? List.of() : List.of(shownId);
    var today = dialogue.today(conversation, first, shown, catalog, now);
    var parsed =
        today.equals(clusterToday)
            ? first
            : pipeline.nlu().parse(text, catalog, today, conversation.context());
    nluResult = parsed;
    var input =
        new TurnInput(
            text,
            parsed,
            catalog,
            purchases,
            List.of(turn().paymentMethodId()),
            turn().confirmationToken(),
            lastReplyText,
            now.toEpochMilli());
    if (deps.languages().requestsLanguage(text)) {
      String language = choice.language();
      return dialogue.changeLanguage(
          conversation,
          exactly(input, IntentId.INFORM, "language_request." + language, "asks for " + language));
    }
    boolean consent =
        turn().confirmed() || dialogue.isConsent(conversation, text, parsed.entities());
    if (consent) {
      var yes = exactly(input, IntentId.AFFIRM, "consent", "a yes word for word");
      // Repeating a booking without an outcome is how its saga is asked.
      return conversation.outcomePending()
          ? dialogue.confirm(conversation, yes, turn().confirmed())
          : dialogue
              .reportOutcome(conversation, yes)
              .orElseGet(() -> dialogue.confirm(conversation, yes, turn().confirmed()));
    }
    var outcome = dialogue.reportOutcome(conversation, input);
    if (outcome.isPresent()) {
      return outcome.get();
    }
    if (conversation.acceptsCard()) {
      var card = pipeline.nlu().findCard(text);
      if (card.isPresent()) {
        return dialogue.changeCard(
            conversation, exactly(input, IntentId.INFORM, "card", "names a card"), card.get());
      }
    }
    if (conversation.acceptsSeveralRequests()) {
      var parts = pipeline.nlu().parseRequests(text, catalog, today, conversation.context());
      if (parts.size() > 1) {
        return dialogue.handleAll(conversation, input, parts);
      }
    }
    var unknownEvent = pipeline.nlu().findUnknownEvent(text, parsed, catalog);
    return unknownEvent.isPresent()
        ? dialogue.handleUnknownEvent(conversation, input, unknownEvent.get())
        : dialogue.handle(conversation, withShownEvent(conversation, input));
  }

  /** On the page of an event, a request that names no other is about that event. */
  private TurnInput withShownEvent(Conversation conversation, TurnInput input) {
    var message = input.nluResult();
    boolean aboutIt =
        ABOUT_AN_EVENT.contains(message.intent())
            && Stream.of(SlotId.EVENT, SlotId.DATE, SlotId.CITY, SlotId.VENUE, SlotId.CHOICE)
                .noneMatch(message::has)
            && !conversation.hasSubject()
            && turn().eventId() != null
            && input.catalog().event(turn().eventId()).isPresent();
    return aboutIt
        ? input.withNluResult(message.with(SlotId.EVENT, List.of(requireNonNull(turn().eventId()))))
        : input;
  }

  /** The message as one that was recognized word for word. */
  private TurnInput exactly(TurnInput input, IntentId intent, String templateId, String reason) {
    var result = input.nluResult().asExactMatch(intent, templateId, reason);
    nluResult = result;
    return input.withNluResult(result);
  }

  /** The event to persist, with the reply. */
  ChatState.ChatEvent.TurnCompleted complete(DialogueAction.Respond response) {
    return new ChatState.ChatEvent.TurnCompleted(
        turn().userId(),
        deps.clock().millis(),
        response.conversation(),
        turn().requestId(),
        reply(requireNonNull(nluResult), response));
  }

  private ChatClient.Reply reply(NluResult result, DialogueAction.Respond response) {
    var reply = response.reply();
    return new ChatClient.Reply(
        reply.text(),
        result.intent().label(),
        result.confidence(),
        slots(result, response.conversation()),
        reply.missing().stream().map(SlotId::label).toList(),
        result.templateId(),
        reply.suggestions(),
        reply.bookingName(),
        response.conversation().confirmationToken(),
        result.model(),
        result.reasons(),
        pipeline.language().id());
  }

  /** The slots of the message, then those of earlier turns. */
  private List<ChatClient.Slot> slots(NluResult result, Conversation conversation) {
    var slots = new ArrayList<ChatClient.Slot>();
    result.entities().forEach(entity -> slots.add(slot(entity)));
    for (var known : pipeline.dialogue().knownSlots(conversation)) {
      if (result.entitiesOf(known.slot()).isEmpty()) {
        slots.add(new ChatClient.Slot(known.slot().label(), known.value(), 0, 0));
      }
    }
    return slots;
  }

  private static ChatClient.Slot slot(Entity entity) {
    String value =
        entity.slot() == SlotId.EVENT
            ? Form.SlotValues.eventNames(entity.values())
            : String.join(",", entity.values());
    return new ChatClient.Slot(entity.slot().label(), value, entity.begin(), entity.end());
  }
}
