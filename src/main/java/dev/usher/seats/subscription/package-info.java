/**
 * Series and their stored subscriptions (docs/internals/subscriptions.md). Start with {@link
 * dev.usher.seats.subscription.SeriesHolder}, which every reader gets from {@link
 * dev.usher.seats.subscription.SubscriptionReader}. The two tables are in the first seat group.
 */
@NullMarked
package dev.usher.seats.subscription;

import org.jspecify.annotations.NullMarked;
