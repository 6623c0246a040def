/**
 * {@code matriarch bench}: benchmarks Matriarch and Apache ZooKeeper in one run, on one machine, with the same configuration
 * (docs/performance.md). Start reading at {@link io.matriarch.bench.workload.BenchRun}.
 */
@NullMarked
package io.matriarch.bench;

import org.jspecify.annotations.NullMarked;
