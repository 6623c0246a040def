package io.matriarch.bench.soak.recipes;

import io.matriarch.harness.ensemble.Flavor;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The settings that all trials of a run share.
 *
 * @param timeout the session timeout, which is also the bound of the invariant
 * @param znode the only kind of znode that {@link Fault#DELETE_ZNODE} deletes, or null for each kind
 * @param directory receives one directory for each trial
 */
record ProgressSettings(
        long seed,
        Flavor flavor,
        Duration timeout,
        @Nullable String znode,
        Path directory) {}
