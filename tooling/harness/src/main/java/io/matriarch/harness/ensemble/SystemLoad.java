package io.matriarch.harness.ensemble;

import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.Optional;

/** Detects other processes that would distort a benchmark. */
public final class SystemLoad {
    private SystemLoad() {}

    /** Returns a note for the user if the machine is busy. Call it before the benchmark adds its own load. */
    public static Optional<String> note() {
        return note(
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
                Runtime.getRuntime().availableProcessors());
    }

    /** Returns a note for the user if this load average, measured before a benchmark, is high. */
    public static Optional<String> note(double loadAverage, int processors) {
        return loadAverage > processors / 2.0
                ? Optional.of(String.format(
                        Locale.ROOT, "note: the machine was busy before the run (load average %.1f)", loadAverage))
                : Optional.empty();
    }
}
