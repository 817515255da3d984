/**
 * A season of orders with known totals, {@link dev.usher.house.story.OrderStory}. It uses only the
 * public API, and plays in the simulator and on real processes.
 */
package dev.usher.house.story;
