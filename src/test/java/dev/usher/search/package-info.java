/**
 * The search for rare faults with fresh seeds, which runs apart from the build. Start with {@link
 * dev.usher.search.FaultSearch}.
 */
package dev.usher.search;
