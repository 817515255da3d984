package dev.usher.chat;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;

/**
 * The conversations of a node's visitors. They are in memory only, so that callers without a
 * session add nothing to the journal. Safe for any thread.
 */
final class VisitorConversations {
  /** Beyond this, a conversation is dropped and begins anew with its next message. */
  static final int MAX_CONVERSATIONS = 5_000;

  private final Cache<String, ChatState> states;

  VisitorConversations(Duration retention) {
    this.states =
        Caffeine.newBuilder()
            .maximumSize(MAX_CONVERSATIONS)
            .expireAfterWrite(retention)
            .executor(Runnable::run)
            .build();
  }

  ChatState get(String conversationId) {
    var state = states.getIfPresent(conversationId);
    return state == null ? ChatState.EMPTY : state;
  }

  /** Keeps only the last reply. */
  void put(String conversationId, ChatState.ChatEvent.TurnCompleted turn) {
    states.put(conversationId, ChatState.EMPTY.apply(turn));
  }

  void remove(String conversationId) {
    states.invalidate(conversationId);
  }
}
