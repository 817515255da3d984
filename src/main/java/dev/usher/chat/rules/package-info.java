/**
 * What a message means in its conversation. Pure. Start with {@link
 * dev.usher.chat.rules.MessageInterpreter}.
 */
@NullMarked
package dev.usher.chat.rules;

import org.jspecify.annotations.NullMarked;
