package io.matriarch.sim;

import io.matriarch.sim.world.CoverageCounters;
import java.util.List;

/**
 * The result of a simulation.
 * @param seedsRun the number of seeds simulated
 * @param failures the failed runs, ordered by seed
 * @param virtualMillis the total virtual time
 * @param realMillis the elapsed real time
 * @param requests the number of client requests
 * @param acknowledgedWrites the number of acknowledged writes
 * @param reached the coverage counters; they change if the simulation continues
 */
public record SimulationReport(
        int seedsRun,
        List<SeedFailure> failures,
        long virtualMillis,
        long realMillis,
        long requests,
        long acknowledgedWrites,
        CoverageCounters reached) {
    public boolean isPassed() {
        return failures.isEmpty();
    }

    /** Simulated seconds per real second. */
    public double rate() {
        return realMillis == 0 ? 0 : (double) virtualMillis / realMillis;
    }
}
