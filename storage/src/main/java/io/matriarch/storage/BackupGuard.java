package io.matriarch.storage;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognizes the directory of {@code matriarch backup}, which looks like a dataDir but must not be changed like one. */
public final class BackupGuard {
    /** The file that lists the content of a backup. */
    public static final String MANIFEST = "manifest.json";

    /** The file that the writer of a backup locks. */
    public static final String LOCK = "backup.lock";

    private BackupGuard() {}

    /** Whether {@code directory} is a backup. A copy of one on which a server has already run is that server's dataDir. */
    public static boolean isBackup(Path directory) {
        Path versioned = directory.resolve("version-2");
        return Files.exists(directory.resolve(MANIFEST))
                && Files.exists(directory.resolve(LOCK))
                && Stream.of(DurableMarks.NAME, EpochFile.CURRENT)
                        .noneMatch(name -> Files.exists(versioned.resolve(name)));
    }

    /** Returns why the directories must not be used as a server's, and what to do instead; null if neither is a backup. */
    public static @Nullable String objection(Path dataDir, Path logDir) {
        return Stream.of(dataDir, logDir)
                .filter(BackupGuard::isBackup)
                .findFirst()
                .map(backup -> backup
                        + " is a backup, not a server's directory. To free space, run 'matriarch backup' with a lower"
                        + " --retain. To start a server from it, use 'matriarch restore --data-dir'. If it is a copy that may be changed,"
                        + " delete its " + MANIFEST + " and " + LOCK)
                .orElse(null);
    }
}
