package io.matriarch.bench.soak.recipes;

import io.matriarch.bench.soak.framework.Fault;
import io.matriarch.bench.soak.framework.LocalEnsemble;
import io.matriarch.bench.soak.framework.SoakRun;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.Flavor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * The settings that all trials of a run share.
 *
 * @param timeout the session timeout and the bound for progress; faults of a minority use the library's default instead
 * @param znode the only kind of znode that {@link Fault#DELETE_ZNODE} deletes, or null for each kind
 */
record ProgressSettings(
        SoakRun run,
        Flavor flavor,
        int servers,
        Duration timeout,
        @Nullable String znode) {
    Random random(Fault fault, Object purpose) {
        return run.random(fault + " " + purpose);
    }

    /** Configures the servers of a trial. */
    LocalEnsemble ensemble(Fault fault, Path directory) throws IOException {
        EnsembleOptions options = EnsembleOptions.of(directory, flavor, servers)
                // A killed process loses no written data, and a busy disk must not count against a recipe.
                .withSetting("forceSync", "no")
                // The servers are too short-lived to repay the optimizing compiler.
                .withJvmFlag("-XX:TieredStopAtLevel=1")
                .withJvmFlag("-XX:+UseSerialGC");
        // With a shorter tickTime or syncLimit, a failed minority would drop its clients early.
        if (!fault.strikesMinority()) {
            options = options.withSetting("tickTime", Long.toString(timeout.toMillis() / 10))
                    .withSetting("initLimit", "30")
                    .withSetting("syncLimit", "10");
        }
        return new LocalEnsemble(options, List.of(fault));
    }
}
