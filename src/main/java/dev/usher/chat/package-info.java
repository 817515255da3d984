/**
 * The assistant: conversations as sharded persistent actors. Start with {@link
 * dev.usher.chat.ChatbotActor}. {@code language} reads the language files, {@code model} trains the
 * intent model from them, {@code understanding} parses messages, {@code rules} reads them in their
 * {@code conversation}, {@code dialogue} decides what to do. Depends on {@code booking}, {@code
 * auth}, {@code seats}, {@code directory}, {@code journal}, {@code replica} and {@code sharding}.
 * Nothing is booked or cancelled without a yes to exactly what was read back.
 */
@NullMarked
package dev.usher.chat;

import org.jspecify.annotations.NullMarked;
