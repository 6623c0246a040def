package io.matriarch.sim;

import io.matriarch.sim.world.Fault;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The options of a simulation.
 * @param seeds the number of runs, at least 1
 * @param firstSeed the seed of the first run; later runs use consecutive seeds
 * @param durationMillis the virtual time with faults in each run; recovery and convergence take additional time
 * @param traceSink receives the text of each step, which can have several lines; null for no trace
 * @param faults the faults that can be injected
 * @param limitMillis the real time after which no new run starts; {@link Long#MAX_VALUE} for no limit
 * @param jobs the number of runs to execute in parallel, at least 1
 */
public record SimulationOptions(
        int seeds,
        long firstSeed,
        long durationMillis,
        @Nullable Consumer<String> traceSink,
        Set<Fault> faults,
        long limitMillis,
        int jobs) {
    /** The default virtual time with faults. */
    public static final long DEFAULT_DURATION_MILLIS = 15_000;

    /** Validates the options. */
    public SimulationOptions {
        if (seeds < 1 || durationMillis < 0 || limitMillis < 0 || jobs < 1) {
            throw new IllegalArgumentException(
                    "seeds (" + seeds + ") and jobs (" + jobs + ") must be at least 1, and duration (" + durationMillis
                            + " ms) and time limit (" + limitMillis + " ms) must not be negative");
        }
        faults = Set.copyOf(faults);
    }

    /** Returns options for {@code seeds} sequential runs starting at {@code firstSeed}, with all faults and no trace. */
    public static SimulationOptions of(int seeds, long firstSeed) {
        return new SimulationOptions(
                seeds, firstSeed, DEFAULT_DURATION_MILLIS, null, EnumSet.allOf(Fault.class), Long.MAX_VALUE, 1);
    }

    public SimulationOptions withDurationMillis(long millis) {
        return new SimulationOptions(seeds, firstSeed, millis, traceSink, faults, limitMillis, jobs);
    }

    public SimulationOptions withTrace(Consumer<String> sink) {
        return new SimulationOptions(seeds, firstSeed, durationMillis, sink, faults, limitMillis, jobs);
    }

    public SimulationOptions withFaults(Set<Fault> allowed) {
        return new SimulationOptions(seeds, firstSeed, durationMillis, traceSink, allowed, limitMillis, jobs);
    }

    public SimulationOptions withLimitMillis(long millis) {
        return new SimulationOptions(seeds, firstSeed, durationMillis, traceSink, faults, millis, jobs);
    }

    public SimulationOptions withJobs(int threads) {
        return new SimulationOptions(seeds, firstSeed, durationMillis, traceSink, faults, limitMillis, threads);
    }
}
