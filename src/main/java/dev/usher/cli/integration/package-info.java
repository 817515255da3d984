/**
 * The commands for the house's own programs: API keys and webhook endpoints. Start with {@link
 * dev.usher.cli.integration.ApiKeyCommands}.
 */
@NullMarked
package dev.usher.cli.integration;

import org.jspecify.annotations.NullMarked;
