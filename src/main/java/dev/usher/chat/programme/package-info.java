/**
 * Searches of the programme by time of day and by price. Start with {@link
 * dev.usher.chat.programme.ProgrammeRules}.
 */
@NullMarked
package dev.usher.chat.programme;

import org.jspecify.annotations.NullMarked;
