package io.matriarch.bench.soak.framework;

import java.nio.file.Path;
import java.util.Random;

/**
 * The settings that every scenario has.
 * @param seed fixes the choices of the harness, but not the scheduling of threads
 * @param directory an empty directory for server data and logs
 */
public record SoakRun(long seed, Path directory) {
    /** Derives a random source from the seed, so that a part of a run makes the same choices when it runs alone. */
    public Random random(String purpose) {
        return new Random(new Random(seed * 31 + purpose.hashCode()).nextLong());
    }
}
