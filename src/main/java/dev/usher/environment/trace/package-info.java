/**
 * OpenTelemetry traces of calls, and their lines in the log. Start with {@link
 * dev.usher.environment.trace.TraceContext}.
 *
 * <p>Depends on no other package. Like the logger, it may be used by all but the consensus core.
 */
@NullMarked
package dev.usher.environment.trace;

import org.jspecify.annotations.NullMarked;
