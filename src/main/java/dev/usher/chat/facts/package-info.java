/**
 * What a turn knows besides its conversation: the caller, the open page, the seating plans and the
 * box office's contact. Start with {@link dev.usher.chat.facts.TurnFacts}.
 */
@NullMarked
package dev.usher.chat.facts;

import org.jspecify.annotations.NullMarked;
