package io.matriarch.bench.minority;

/** The results of a baseline or a fault. The rate excludes the probes, and the latencies include them. */
record PhaseResult(double writesPerSecond, double p99Millis, double maxMillis, int samples) {
    /** Leaves ten samples above the p99. */
    static final int MIN_SAMPLES = 1000;
}
