package io.matriarch.server.config;

import io.matriarch.server.config.internal.ConfigKeys;
import io.matriarch.server.config.internal.Key;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Validates the data directories before anything is created in them. */
final class DirectoryRules {
    static final String VERSIONED = "version-2";

    private final ConfigErrorSink complaints;
    private final Predicate<Path> isUsable;

    /**
     * Creates the validator.
     *
     * @param isUsable tests whether this process can list, enter and modify an existing directory
     */
    DirectoryRules(ConfigErrorSink complaints, Predicate<Path> isUsable) {
        this.complaints = complaints;
        this.isUsable = isUsable;
    }

    static boolean isUsable(Path directory) {
        return Files.isReadable(directory) && Files.isWritable(directory) && Files.isExecutable(directory);
    }

    void check(ConfigValues values) {
        Path dataDir = values.dataDir;
        Path dataLogDir = values.dataLogDir;
        if (dataDir == null && values.isDataDirRefused) {
            return;
        }
        if (dataDir == null) {
            complaints.add(
                    ConfigKeys.DATA_DIR, "is missing; set it to the directory for snapshots and transaction logs");
        } else {
            check(ConfigKeys.DATA_DIR, dataDir);
        }
        if (dataLogDir != null && !dataLogDir.equals(dataDir)) {
            check(ConfigKeys.DATA_LOG_DIR, dataLogDir);
        }
    }

    private void check(Key<?> key, Path dir) {
        Path nearest = nearestExisting(dir.toAbsolutePath().normalize());
        if (nearest == null) {
            return;
        }
        boolean isThere = nearest.equals(dir.toAbsolutePath().normalize());
        if (!Files.isDirectory(nearest)) {
            complaints.addDirectory(
                    key,
                    isThere
                            ? "exists and is not a directory"
                            : "cannot be created, because " + nearest + " is not a directory");
        } else if (!isUsable.test(nearest)) {
            complaints.addDirectory(
                    key,
                    isThere
                            ? "is not readable and writable by this process; change its owner to the user that runs"
                                    + " the server"
                            : "cannot be created, because this process has no write permission for " + nearest);
        } else if (isThere) {
            checkVersioned(key, dir.resolve(VERSIONED));
        }
    }

    private void checkVersioned(Key<?> key, Path dir) {
        if (!Files.exists(dir)) {
            return;
        }
        if (!Files.isDirectory(dir)) {
            complaints.addDirectory(key, dir + " exists and is not a directory");
        } else if (!isUsable.test(dir)) {
            complaints.addDirectory(
                    key,
                    "this process has no read and write permission for " + dir
                            + "; change its owner to the user that runs" + " the server");
        }
    }

    private static @Nullable Path nearestExisting(Path absolute) {
        Path at = absolute;
        while (at != null && !Files.exists(at)) {
            at = at.getParent();
        }
        return at;
    }
}
