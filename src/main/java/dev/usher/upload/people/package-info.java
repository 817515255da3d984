/**
 * Reads people from tables. {@link dev.usher.upload.people.PersonColumns} serves the imports of
 * tickets, subscribers and customers. Depends on {@code upload.table}.
 */
@NullMarked
package dev.usher.upload.people;

import org.jspecify.annotations.NullMarked;
