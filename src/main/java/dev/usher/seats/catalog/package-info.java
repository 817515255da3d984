/**
 * Venues, pictures, and the change and deletion of events. Start with {@link
 * dev.usher.seats.catalog.CatalogModule}.
 */
@NullMarked
package dev.usher.seats.catalog;

import org.jspecify.annotations.NullMarked;
