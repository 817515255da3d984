/**
 * The state of a conversation, and what goes into a turn and comes out of it. Start with {@link
 * dev.usher.chat.conversation.Conversation}.
 */
@NullMarked
package dev.usher.chat.conversation;

import org.jspecify.annotations.NullMarked;
