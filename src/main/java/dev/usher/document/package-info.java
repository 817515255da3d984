/** What a buyer keeps: tickets and receipts as PDF, and the calendar file. */
@NullMarked
package dev.usher.document;

import org.jspecify.annotations.NullMarked;
