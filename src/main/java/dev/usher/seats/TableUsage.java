package dev.usher.seats;

/**
 * What a table of a seat group holds, and the most that it takes.
 *
 * @param bytes the size of all rows, encoded
 * @param maxBytes {@link Long#MAX_VALUE} if only the rows are limited
 */
public record TableUsage(int rows, long bytes, int maxRows, long maxBytes) {}
