package dev.usher.chat;

import static java.util.Objects.requireNonNull;

import dev.usher.chat.dialogue.Conversation;
import dev.usher.chat.dialogue.DialogueAction;
import dev.usher.chat.dialogue.Form;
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
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** The turn that a conversation is working on, from the message to the reply. */
final class PendingTurn {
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

  ActorRef<ChatbotActor.TurnReply> replyTo() {
    return command.replyTo();
  }

  /** At least 1 ms, so that an action after the deadline fails with its own timeout. */
  Duration remainingTime() {
    return Duration.ofMillis(Math.max(1, deadlineMs - deps.clock().millis()));
  }

  /** Parses the message and decides on the first action. */
  DialogueAction understand(EventCatalog catalog) {
    var now = deps.clock().instant();
    var today = LocalDate.ofInstant(now, deps.zone());
    String text = turn().text();
    var choice = deps.languages().chooseLanguage(before.languageChoice(), turn(), catalog);
    pipeline = deps.languages().pipelineFor(choice);
    var conversation = before.withLanguage(choice);
    var dialogue = pipeline.dialogue();
    var parsed = pipeline.nlu().parse(text, catalog, today, conversation.context());
    if (deps.languages().requestsLanguage(text)) {
      String language = choice.language();
      var result =
          parsed.asExactMatch(
              IntentId.INFORM, "language_request." + language, "asks for " + language);
      return dialogue.changeLanguage(conversation, input(result, catalog, now.toEpochMilli()));
    }
    if (conversation.acceptsCard()) {
      var card = pipeline.nlu().findCard(text);
      if (card.isPresent()) {
        var result = parsed.asExactMatch(IntentId.INFORM, "card", "names a card");
        return dialogue.changeCard(
            conversation, input(result, catalog, now.toEpochMilli()), card.get());
      }
    }
    if (dialogue.isConsent(conversation, text, parsed.entities())) {
      var result = parsed.asExactMatch(IntentId.AFFIRM, "consent", "a yes word for word");
      return dialogue.confirm(conversation, input(result, catalog, now.toEpochMilli()));
    }
    if (conversation.acceptsSeveralRequests()) {
      var parts = pipeline.nlu().parseRequests(text, catalog, today, conversation.context());
      if (parts.size() > 1) {
        return dialogue.handleAll(conversation, input(parsed, catalog, now.toEpochMilli()), parts);
      }
    }
    return dialogue.handle(conversation, input(parsed, catalog, now.toEpochMilli()));
  }

  private TurnInput input(NluResult result, EventCatalog catalog, long nowMs) {
    nluResult = result;
    return new TurnInput(
        turn().text(),
        result,
        catalog,
        List.of(turn().paymentMethodId()),
        turn().confirmationToken(),
        lastReplyText,
        nowMs);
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
