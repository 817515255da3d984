package dev.usher.chat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.usher.chat.conversation.Conversation;
import dev.usher.sharding.CborSerializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The persistent state of a {@link ChatbotActor}.
 *
 * @param userId the owner; empty before the first turn
 * @param conversation null before the first turn
 * @param replies the last {@link #MAX_REPLIES}, for repeated requests
 */
record ChatState(
    String userId,
    long lastTurnTimeMs,
    @Nullable Conversation conversation,
    List<SentReply> replies)
    implements CborSerializable {
  static final int MAX_REPLIES = 8;

  static final ChatState EMPTY = new ChatState("", 0, null, List.of());

  record SentReply(String requestId, ChatClient.Reply reply) {}

  /** Each event has the whole conversation, but no session token and no message. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "event")
  @JsonSubTypes({
    @JsonSubTypes.Type(value = ChatEvent.ActionStarted.class, name = "action_started"),
    @JsonSubTypes.Type(value = ChatEvent.TurnCompleted.class, name = "turn_completed"),
    @JsonSubTypes.Type(value = ChatEvent.ConversationReset.class, name = "conversation_reset")
  })
  sealed interface ChatEvent extends CborSerializable {
    /**
     * A confirmed booking or cancellation starts. After a crash only the same action may be
     * repeated.
     */
    record ActionStarted(Conversation conversation) implements ChatEvent {}

    record TurnCompleted(
        String userId,
        long timeMs,
        Conversation conversation,
        String requestId,
        ChatClient.Reply reply)
        implements ChatEvent {}

    record ConversationReset(long timeMs) implements ChatEvent {}
  }

  ChatState {
    replies = List.copyOf(replies);
  }

  /** This state, or an empty one when the last turn is older than {@code retention}. */
  ChatState unlessExpired(long nowMs, Duration retention) {
    return nowMs - lastTurnTimeMs >= retention.toMillis() ? EMPTY : this;
  }

  Conversation conversation(String id, long nowMs) {
    return conversation == null ? Conversation.start(id, nowMs) : conversation;
  }

  boolean isOwnedBy(String user) {
    return userId.isEmpty() || userId.equals(user);
  }

  String lastReplyText() {
    return replies.isEmpty() ? "" : replies.getLast().reply().text();
  }

  Optional<ChatClient.Reply> findReply(String requestId) {
    return replies.stream()
        .filter(sent -> !requestId.isEmpty() && sent.requestId().equals(requestId))
        .map(SentReply::reply)
        .findFirst();
  }

  ChatState apply(ChatEvent event) {
    return switch (event) {
      case ChatEvent.ConversationReset reset -> EMPTY;
      case ChatEvent.ActionStarted started ->
          new ChatState(userId, lastTurnTimeMs, started.conversation(), replies);
      case ChatEvent.TurnCompleted turn -> {
        boolean restarted =
            conversation == null || conversation.startTimeMs() != turn.conversation().startTimeMs();
        var kept = new ArrayList<SentReply>(restarted ? List.of() : replies);
        kept.add(new SentReply(turn.requestId(), turn.reply()));
        int from = Math.max(0, kept.size() - MAX_REPLIES);
        yield new ChatState(
            turn.userId(), turn.timeMs(), turn.conversation(), kept.subList(from, kept.size()));
      }
    };
  }
}
