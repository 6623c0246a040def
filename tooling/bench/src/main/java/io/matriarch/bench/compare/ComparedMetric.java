package io.matriarch.bench.compare;

import java.util.Locale;

/** The rows of a comparison. Costs are sums over all servers. */
enum ComparedMetric {
    WRITE_CPU("CPU µs per write", 2),
    READ_CPU("CPU µs per read", 3),
    WRITE_THROUGHPUT("writes per second", 0),
    READ_THROUGHPUT("reads per second", 0),
    FAILOVER("failover ms", 1),
    WRITE_ALLOCATION("heap bytes per write", 0),
    READ_ALLOCATION("heap bytes per read", 0),
    WRITE_SYSTEM_CALLS("system calls per write", 3),
    READ_SYSTEM_CALLS("system calls per read", 4);

    final String label;
    final int decimalPlaces;

    ComparedMetric(String label, int decimalPlaces) {
        this.label = label;
        this.decimalPlaces = decimalPlaces;
    }

    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean isMoreBetter() {
        return this == WRITE_THROUGHPUT || this == READ_THROUGHPUT;
    }
}
