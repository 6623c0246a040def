/** {@code matriarch bench} without a subcommand: the standard workloads for throughput, latency and failover. */
@NullMarked
package io.matriarch.bench.workload;

import org.jspecify.annotations.NullMarked;
