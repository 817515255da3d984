/**
 * The assistant's response to a message: forms, confirmations, replies. Start with {@link
 * dev.usher.chat.dialogue.DialogueManager}. Everything here is pure: reads, holds and bookings are
 * returned as {@link dev.usher.chat.conversation.DialogueAction}s, which the conversation's actor
 * executes. Depends on the other packages below {@code chat}, and on the value types of {@code
 * seats} and {@code booking}.
 */
@NullMarked
package dev.usher.chat.dialogue;

import org.jspecify.annotations.NullMarked;
