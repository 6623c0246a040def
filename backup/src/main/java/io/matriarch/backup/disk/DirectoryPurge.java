package io.matriarch.backup.disk;

import io.matriarch.admin.report.Outcome;
import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.archive.SourceConfig;
import io.matriarch.server.DirectoryLocks;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.storage.BackupGuard;
import io.matriarch.storage.Purge;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Removes the old snapshots and logs of a server, which may be running. */
public final class DirectoryPurge {
    private final Path dataDir;
    private final Path logDir;
    private final int retained;

    /**
     * The result of a purge.
     *
     * @param isStoppedEarly whether files remain, because the server is replacing or truncating its history
     */
    public record Result(boolean isStoppedEarly, boolean hasCorruptSnapshot) {
        public Outcome outcome() {
            return isStoppedEarly || hasCorruptSnapshot ? Outcome.PARTLY_DONE : Outcome.DONE;
        }
    }

    private DirectoryPurge(Path dataDir, Path logDir, int retained) {
        this.dataDir = dataDir;
        this.logDir = logDir;
        this.retained = retained;
    }

    /**
     * Prepares a purge that keeps {@code retained} snapshots.
     *
     * @param argument the server's dataDir or its configuration file
     * @param logPlace the dataLogDir; null for the configured one, or else the dataDir
     * @throws ArchiveException if the directories are not those of a server
     */
    public static DirectoryPurge of(Path argument, @Nullable Path logPlace, int retained) throws ArchiveException {
        ToolConfig.Directories configured = SourceConfig.directories(argument);
        Path dataDir = configured == null ? argument : configured.dataDir();
        Path logDir = logPlace != null ? logPlace : configured == null ? dataDir : configured.dataLogDir();
        String objection = BackupGuard.objection(dataDir, logDir);
        if (objection != null) {
            throw new ArchiveException(objection + ".");
        }
        for (Path directory : List.of(dataDir, logDir)) {
            if (!Files.isDirectory(directory.resolve("version-2"))) {
                throw new ArchiveException(directory.resolve("version-2") + " is not a directory");
            }
        }
        return new DirectoryPurge(dataDir, logDir, retained);
    }

    /**
     * Passes the plan to {@code output}, and then removes the files unless this is a dry run.
     *
     * @throws ServerStartException if a ZooKeeper server uses the directories, or they cannot be locked
     */
    public Result run(boolean isDryRun, Consumer<Purge.Plan> output) throws IOException {
        if (isDryRun) {
            return purge(true, output);
        }
        // Keeps a stopped server from starting meanwhile. Purge.perform is safe alongside a running one.
        DirectoryLocks locks = DirectoryLocks.takeIfFree(dataDir, logDir);
        try {
            return purge(false, output);
        } finally {
            locks.close();
        }
    }

    private Result purge(boolean isDryRun, Consumer<Purge.Plan> output) throws IOException {
        StorageOptions options = StorageOptions.in(dataDir.toString()).withLogDir(logDir.toString());
        Purge purge = new Purge(new RealFileSystem(), options, retained);
        Purge.Plan plan = purge.plan();
        output.accept(plan);
        if (!isDryRun) {
            purge.perform(plan);
        }
        boolean isStoppedEarly =
                !isDryRun && !plan.removable().stream().map(Path::of).allMatch(Files::notExists);
        return new Result(isStoppedEarly, !plan.broken().isEmpty());
    }
}
