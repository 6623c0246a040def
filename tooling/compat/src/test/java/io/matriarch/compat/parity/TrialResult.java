package io.matriarch.compat.parity;

import java.util.List;
import java.util.Map;
import java.util.Set;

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
        GuardEvidence evidence,
        Cost cost,
        String logs) {
    static final long MAX_STALL_MILLIS = 1_000;

    /** A starting JVM alone has about three runnable threads. */
    static final double MAX_THREADS_PER_CPU = 8;

    /**
     * The signs that one of Matriarch's guards acted.
     *
     * @param logged the rows of compatibility.md that a server logged
     * @param emptyVoterSeconds the time in which a voter ran without data while another voter was stopped, starting, frozen or cut off
     */
    record GuardEvidence(Set<Exemption> logged, double emptyVoterSeconds) {}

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

    /** Returns the downtime of the steps from index {@code from} to {@code to}, exclusive. */
    double sum(UserOutcome outcome, int from, int to) {
        return steps.subList(from, to).stream()
                .mapToDouble(step -> step.getOrDefault(outcome, 0.0))
                .sum();
    }

    boolean hasValues() {
        return !values.isEmpty();
    }

    boolean wasStarved() {
        return cost.stallMillis() > MAX_STALL_MILLIS || cost.threadsPerCpu() > MAX_THREADS_PER_CPU;
    }
}
