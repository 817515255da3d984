/**
 * {@code usher search} and {@code usher report}. Start with {@link
 * dev.usher.cli.report.ReportCommands}. Depends on the public API, {@code document.sheet} and the
 * other parts of {@code cli}.
 */
@NullMarked
package dev.usher.cli.report;

import org.jspecify.annotations.NullMarked;
