package io.matriarch.server.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a relative data directory unless the working directory is known to be the right one. Otherwise a server that is started from
 * another directory would create a second database, and serve an empty tree. The right directory is the one that has the server's files, or
 * the one that zoo.cfg names.
 */
final class RelativeDirectories {
    private static final List<String> SERVER_FILES = List.of(DirectoryRules.VERSIONED, "initialize");

    private RelativeDirectories() {}

    static void check(Settings settings) {
        // One relative directory identifies the working directory for both.
        for (Key<Optional<Path>> key : List.of(DataKeys.DATA_DIR, DataKeys.DATA_LOG_DIR)) {
            Path directory = settings.parsed(key).orElse(null);
            if (directory != null && !directory.isAbsolute()) {
                Path home = settings.get(DataKeys.WORKING_DIRECTORY)
                        .map(named -> settings.file().toAbsolutePath().resolveSibling(named))
                        .orElse(null);
                String problem = problem(key.name(), directory, Path.of("").toAbsolutePath(), home);
                if (problem != null) {
                    settings.refuse(Restriction.DATA_PATH, key, problem);
                }
                return;
            }
        }
    }

    /**
     * Returns why the server must not use {@code relative} in {@code current}, or null if it may.
     *
     * @param home the working directory that zoo.cfg names, if any
     */
    static @Nullable String problem(String key, Path relative, Path current, @Nullable Path home) {
        Path here = real(current).resolve(relative).normalize();
        Path intended = home == null ? null : real(home).resolve(relative).normalize();
        if (here.equals(intended) || Files.exists(here.resolve("myid"))) { // members can share one zoo.cfg
            return null;
        } else if (intended != null && Files.isDirectory(intended.resolve(DirectoryRules.VERSIONED))) {
            return "is relative to the working directory, " + current + ", but the database is in " + intended
                    + "; set " + key + "=" + intended;
        } else if (SERVER_FILES.stream().anyMatch(name -> Files.exists(here.resolve(name)))) {
            return null;
        }
        return "is relative to the working directory, and " + here + " has no database; if this server has run before,"
                + " set the absolute path of its data. For a new server, set " + key + "="
                + (intended == null ? here : intended);
    }

    private static Path real(Path directory) {
        try {
            return directory.toRealPath();
        } catch (IOException missing) {
            return directory;
        }
    }
}
