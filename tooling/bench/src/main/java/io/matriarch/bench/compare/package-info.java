/**
 * {@code matriarch bench compare}: measures small differences between two builds (docs/internals/benchmarks.md). {@code CompareRound} has
 * the method, and {@code Ratio} the statistics.
 */
@NullMarked
package io.matriarch.bench.compare;

import org.jspecify.annotations.NullMarked;
