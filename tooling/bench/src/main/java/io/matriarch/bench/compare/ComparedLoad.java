package io.matriarch.bench.compare;

import io.matriarch.harness.load.Load;

/** The pipelined loads of a comparison, with the metrics that each yields. */
enum ComparedLoad {
    WRITE(
            Load.Kind.WRITE,
            ComparedMetric.WRITE_CPU,
            ComparedMetric.WRITE_THROUGHPUT,
            ComparedMetric.WRITE_ALLOCATION,
            ComparedMetric.WRITE_SYSTEM_CALLS),
    READ(
            Load.Kind.READ,
            ComparedMetric.READ_CPU,
            ComparedMetric.READ_THROUGHPUT,
            ComparedMetric.READ_ALLOCATION,
            ComparedMetric.READ_SYSTEM_CALLS);

    final Load.Kind kind;
    final ComparedMetric cpu;
    final ComparedMetric throughput;
    final ComparedMetric allocation;
    final ComparedMetric systemCalls;

    ComparedLoad(
            Load.Kind kind,
            ComparedMetric cpu,
            ComparedMetric throughput,
            ComparedMetric allocation,
            ComparedMetric systemCalls) {
        this.kind = kind;
        this.cpu = cpu;
        this.throughput = throughput;
        this.allocation = allocation;
        this.systemCalls = systemCalls;
    }
}
