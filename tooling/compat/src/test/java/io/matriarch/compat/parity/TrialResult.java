package io.matriarch.compat.parity;

import java.util.List;
import java.util.Map;

/**
 * The result of one sequence on one product, and a line of results.jsonl.
 *
 * @param name the seed, or another name of the sequence
 * @param attempt counts the runs of this sequence on this product, from 1
 * @param values empty if the ensemble could not be set up
 * @param steps the downtime of each step that ran
 * @param logs the directory with the server logs and the timeline
 */
record TrialResult(
        String name,
        String sequence,
        String product,
        boolean hasLightJit,
        int attempt,
        Map<UserOutcome, Double> values,
        List<Map<UserOutcome, Double>> steps,
        Cost cost,
        String logs) {
    static final long MAX_STALL_MILLIS = 1_000;

    /** A starting JVM alone has about three runnable threads. */
    static final double MAX_THREADS_PER_CPU = 8;

    /**
     * The resources of the trial, and the state of the machine.
     *
     * @param stallMillis the longest time that the generator's timer was late
     * @param threadsPerCpu the mean number of runnable threads on the machine, for each CPU
     */
    record Cost(double seconds, double serverCpuSeconds, long stallMillis, double threadsPerCpu) {}

    double value(UserOutcome outcome) {
        return values.getOrDefault(outcome, 0.0);
    }

    /** Returns the downtime of the step with this index. */
    double value(UserOutcome outcome, int step) {
        return steps.get(step).getOrDefault(outcome, 0.0);
    }

    boolean hasValues() {
        return !values.isEmpty();
    }

    /** Returns whether the trial could not be set up, or was starved and shows no wrong data. */
    boolean provesNothing() {
        return !hasValues()
                || (wasStarved()
                        && value(UserOutcome.LOST_WRITES) == 0
                        && value(UserOutcome.STALE_READS_AT_LEADER) == 0);
    }

    boolean wasStarved() {
        return cost.stallMillis() > MAX_STALL_MILLIS || cost.threadsPerCpu() > MAX_THREADS_PER_CPU;
    }
}
