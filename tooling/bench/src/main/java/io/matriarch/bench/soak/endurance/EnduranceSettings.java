package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.SoakRun;
import java.nio.file.Path;
import java.util.Set;

/**
 * The parameters of a run.
 *
 * @param output the directory for the summary, the logs and the class histograms
 * @param scale the factor for the sessions and leader changes of each cycle; 1 is a year
 * @param cycles the measured cycles of each phase, a multiple of 3
 * @param plantsLeaks whether {@link PlantedLeaks} are added
 */
record EnduranceSettings(
        SoakRun run, Path tarball, Path output, double scale, int cycles, Set<Phase> phases, boolean plantsLeaks) {
    static final int DEFAULT_CYCLES = 6;

    /** Rolling restarts are expensive, and the processes that outlive them have been measured in the other phases. */
    private static final int MAX_RESTART_CYCLES = 3;

    /** Enough for each kind of session on each server. */
    private static final int MIN_SESSIONS = 200;

    int measuredCycles(Phase phase) {
        return phase == Phase.RESTARTS ? Math.min(cycles, MAX_RESTART_CYCLES) : cycles;
    }

    /** The cycles before the measured ones, in which code is compiled and bounded tables fill. */
    int warmUpCycles(Phase phase) {
        return measuredCycles(phase) / 3;
    }

    int totalCycles() {
        return phases.stream()
                .mapToInt(phase -> warmUpCycles(phase) + measuredCycles(phase))
                .sum();
    }

    int sessions(Phase phase) {
        return Math.max(MIN_SESSIONS, (int) Math.ceil(phase.sessions * scale));
    }

    int leaderChanges(Phase phase) {
        return phase.leaderChanges == 0
                ? 0
                : Math.max(LeaderChanges.MIN_PER_CYCLE, (int) Math.ceil(phase.leaderChanges * scale));
    }
}
