package io.matriarch.bench.workload;

import io.matriarch.harness.ensemble.Flavor;

/**
 * One result from one round. The latency and CPU fields are NaN if the result is itself a duration.
 * @param value the result, in the workload's unit
 * @param p50Millis median request latency
 * @param p99Millis p99 request latency
 * @param clientCpus average number of CPUs used by the load generator
 * @param serverCpus average number of CPUs used by all servers together
 * @param errors number of failed requests; 0 in a valid run
 */
record Measurement(
        Workload workload,
        Flavor flavor,
        double value,
        double p50Millis,
        double p99Millis,
        double clientCpus,
        double serverCpus,
        long errors) {

    /** Creates a result that is a duration. */
    static Measurement ofMillis(Workload workload, Flavor flavor, double millis) {
        return new Measurement(workload, flavor, millis, Double.NaN, Double.NaN, Double.NaN, Double.NaN, 0);
    }
}
