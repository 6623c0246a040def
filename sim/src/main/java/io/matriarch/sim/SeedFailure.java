package io.matriarch.sim;

import org.jspecify.annotations.Nullable;

/**
 * A simulation run that violated an invariant.
 * @param seed the seed of the run
 * @param invariant the invariant's name and its rule in the specification
 * @param message a description of the violation
 * @param virtualMillis the virtual time of the violation
 * @param world the parameters generated from the seed: sizes, limits and faults
 * @param replayCommand the command that replays the run with a trace
 * @param cause the exception that the core threw, or null
 */
public record SeedFailure(
        long seed,
        String invariant,
        String message,
        long virtualMillis,
        String world,
        String replayCommand,
        @Nullable Throwable cause) {
    @Override
    public String toString() {
        return "seed " + seed + " violates " + invariant + "\n  after " + virtualMillis + " ms of virtual time: "
                + message + "\n  in " + world + "\n  replay: " + replayCommand;
    }
}
