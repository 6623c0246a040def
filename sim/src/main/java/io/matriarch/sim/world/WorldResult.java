package io.matriarch.sim.world;

import io.matriarch.sim.check.InvariantViolation;
import org.jspecify.annotations.Nullable;

/**
 * The result of one simulation run.
 * @param violation null if all invariants held
 * @param virtualNanos the virtual time at which the run ended
 * @param traceHash the hash of all steps, if requested
 * @param events the number of events executed
 * @param requests the number of client requests
 * @param acknowledgedWrites the number of acknowledged writes
 * @param reached the coverage counters
 * @param plan a description of the parameters generated from the seed
 */
public record WorldResult(
        @Nullable InvariantViolation violation,
        long virtualNanos,
        long traceHash,
        long events,
        long requests,
        long acknowledgedWrites,
        CoverageCounters reached,
        String plan) {}
