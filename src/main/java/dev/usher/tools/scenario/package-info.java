/**
 * Building blocks of the demo, the benchmarks and the end-to-end tests: a temporary cluster, an
 * event on sale, buyers. Start with {@link dev.usher.tools.scenario.SaleClusterFixture}.
 *
 * <p>Depends on {@code cli} and uses the public API only.
 */
@NullMarked
package dev.usher.tools.scenario;

import org.jspecify.annotations.NullMarked;
