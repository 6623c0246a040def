package io.matriarch.provision.host;

import io.matriarch.admin.report.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The operations on one host. Each receives {@code files}, the host's part of the ensemble directory, and reports its own errors. */
public interface HostAccess {
    /** The arguments of {@code setup}, which describes them. */
    enum Action {
        INSPECT,
        INSTALL,
        START,
        CERTIFICATES,
        CHECK,
        UPDATE,
        COMMIT,
        ROLLBACK,
        RETIRE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * What a host receives in addition to its directory.
     *
     * @param directory has further files, or is null
     */
    record Extras(@Nullable Path directory, boolean hasSoftware) {
        public static final Extras NONE = new Extras(null, false);
    }

    /** The software that a host would receive. */
    record Offer(Build build, boolean isDebianPackage) {}

    /** Returns the host's state, unless it cannot be reached. */
    Optional<HostState> inspect(String host, Path files) throws IOException, InterruptedException;

    /** An action that fails is partly done, unless it has certainly not begun. Its outcome is unknown if the host did not respond. */
    Outcome run(String host, Path files, Action action, Extras extras) throws IOException, InterruptedException;

    /** Returns null if there is no software to send, or if its version is unknown. */
    @Nullable
    Offer offer() throws IOException, InterruptedException;
}
