/**
 * The tables of the system group for the house's own programs: API keys and webhook endpoints.
 * Start with {@link dev.usher.directory.integration.ApiKeyTable}.
 */
@NullMarked
package dev.usher.directory.integration;

import org.jspecify.annotations.NullMarked;
