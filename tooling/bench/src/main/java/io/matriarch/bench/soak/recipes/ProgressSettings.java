package io.matriarch.bench.soak.recipes;

import io.matriarch.harness.ensemble.Flavor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * The settings that all trials of a run share.
 *
 * @param timeout the session timeout and the bound for progress; faults of a minority use the library's default instead
 * @param znode the only kind of znode that {@link Fault#DELETE_ZNODE} deletes, or null for each kind
 * @param directory receives one directory for each trial
 */
record ProgressSettings(
        long seed,
        Flavor flavor,
        int servers,
        Duration timeout,
        @Nullable String znode,
        Path directory) {
    /** Derives a random source from the seed, so that a case makes the same choices when it runs alone. */
    Random random(Fault fault, Object purpose) {
        return new Random(new Random(seed * 31 + (fault + " " + purpose).hashCode()).nextLong());
    }
}
