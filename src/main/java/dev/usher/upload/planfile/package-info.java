/**
 * Makes a seating plan of a file: JSON in the <a href="https://pretix.eu">pretix</a> format, or a
 * list of seats as CSV or xlsx. Nodes use it for CreateVenue, the command line for a dry run.
 *
 * <p>Start with {@link dev.usher.upload.planfile.PlanImport}. A reader makes a {@code PlanDraft};
 * the other classes each complete one aspect of it, and say in the {@code PlanReport} what they
 * did.
 *
 * <p>Depends on {@code upload.table}, the {@code Plan} message and the limits of {@code seats}.
 * Does no I/O.
 */
@NullMarked
package dev.usher.upload.planfile;

import org.jspecify.annotations.NullMarked;
