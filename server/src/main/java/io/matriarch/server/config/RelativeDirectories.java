package io.matriarch.server.config;

import io.matriarch.server.config.Problem.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a relative data directory unless the working directory is known to be the right one. Otherwise a server that is started from
 * another directory would create a second database, and serve an empty tree. The right directory is the only one that has a database. If
 * none has, it is the one that zoo.cfg names.
 */
final class RelativeDirectories {
    /** The directories of an installation in which operators start a server. */
    private static final List<String> USUAL_PLACES = List.of("", "bin", "conf");

    private RelativeDirectories() {}

    static void check(Settings settings) {
        for (Key<Optional<Path>> key : List.of(DataKeys.DATA_DIR, DataKeys.DATA_LOG_DIR)) {
            Path directory = settings.parsed(key).orElse(null);
            if (directory != null && !directory.isAbsolute()) {
                Path home = settings.get(DataKeys.WORKING_DIRECTORY)
                        .map(named -> settings.file().toAbsolutePath().resolveSibling(named))
                        .orElse(null);
                String problem = problem(key.name(), directory, Path.of("").toAbsolutePath(), home);
                if (problem == null) {
                    return; // one relative directory identifies the working directory for both
                }
                settings.refuse(Kind.DATA_PATH, key, problem);
            }
        }
    }

    /**
     * Returns why the server must not use {@code relative} in {@code current}, or null if it may.
     *
     * @param home the working directory that zoo.cfg names, if any
     */
    static @Nullable String problem(String key, Path relative, Path current, @Nullable Path home) {
        Path here = resolve(current, relative);
        if (Files.exists(here.resolve("myid"))) { // members can share one zoo.cfg
            return null;
        }
        Stream<Path> usual =
                home == null ? Stream.empty() : USUAL_PLACES.stream().map(home::resolve);
        List<Path> databases = Stream.concat(Stream.of(current), usual)
                .map(place -> resolve(place, relative))
                .filter(directory -> Files.isDirectory(directory.resolve(DirectoryRules.VERSIONED)))
                .distinct()
                .toList();
        if (databases.size() > 1) {
            return "is relative to the working directory, and there is more than one database; choose the one with this"
                    + " server's data, and set "
                    + databases.stream().map(each -> key + "=" + each).collect(Collectors.joining(" or "));
        } else if (databases.contains(here)) {
            return null;
        } else if (!databases.isEmpty()) {
            return "is relative to the working directory, " + current + ", but the database is in " + databases.get(0)
                    + "; set " + key + "=" + databases.get(0);
        }
        Path intended = home == null ? null : resolve(home, relative);
        if (here.equals(intended) || Files.exists(here.resolve("initialize"))) {
            return null;
        }
        return "is relative to the working directory, and " + here + " has no database; if this server has run before,"
                + " set the absolute path of its data. For a new server, set " + key + "="
                + (intended == null ? here : intended);
    }

    private static Path resolve(Path place, Path relative) {
        return real(real(place).resolve(relative).normalize());
    }

    private static Path real(Path directory) {
        try {
            return directory.toRealPath();
        } catch (IOException missing) {
            return directory;
        }
    }
}
