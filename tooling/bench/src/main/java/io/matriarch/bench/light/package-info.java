/** The light workload, which {@code matriarch bench} runs first (docs/internals/benchmarks.md). Start reading at {@code LightBenchmark}. */
@NullMarked
package io.matriarch.bench.light;

import org.jspecify.annotations.NullMarked;
