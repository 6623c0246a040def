/**
 * {@code matriarch bench --rtt}: benchmarks Matriarch, ZooKeeper and etcd on an emulated network with emulated fsync latency
 * (docs/internals/benchmarks.md). Start reading at {@link io.matriarch.bench.wan.WanBenchmark}.
 * <p>Uses the harness and {@code bench.etcd}, and two C programs in the resources of this package.
 */
@NullMarked
package io.matriarch.bench.wan;

import org.jspecify.annotations.NullMarked;
