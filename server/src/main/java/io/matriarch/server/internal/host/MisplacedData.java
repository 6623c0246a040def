package io.matriarch.server.internal.host;

import io.matriarch.server.config.ServerConfig;
import io.matriarch.storage.BackupGuard;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds snapshots and transaction logs that are near a configured directory, but not in its {@code version-2}. Deviation: ZooKeeper starts
 * without such files, usually with an empty database.
 *
 * <p>Two nested {@code version-2} directories with data always prevent the start, because either can be the correct one. Other files are
 * ignored if {@code version-2} has files of the same kind.
 *
 * <p>Files in the directory itself or in {@code version-2/version-2} prevent the start. So do files in the {@code version-2} of the parent
 * or of a subdirectory, and a disk that is not mounted. Those may be harmless, so they prevent only a directory's first use, and the file
 * {@code initialize} overrides them. {@code server --check} runs the same check.
 */
public final class MisplacedData {
    private static final String VERSIONED = "version-2";
    private static final String LOCK = "matriarch.lock";
    private static final String INITIALIZE = "initialize";

    /** The prefix of the subdirectory in which {@code member remove} leaves a server's data. */
    private static final String REMOVED = "removed.";

    /** Limits the search in a directory that is shared with other programs. */
    private static final int MAX_SUBDIRECTORIES = 1000;

    private static final int MAX_MYID_BYTES = 64;

    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.\\p{XDigit}+(\\.gz|\\.snappy)?");
    private static final Pattern LOG = Pattern.compile("log\\.\\p{XDigit}+");
    private static final String LOG_MAGIC = "ZKLG";

    private final Path dataDir;
    private final Path directory;
    private final Path versioned;
    private final String key;
    private final boolean isForLogs;
    private final boolean isMember;

    private MisplacedData(ServerConfig config, String key, boolean isForLogs) {
        this.dataDir = config.dataDir().toAbsolutePath();
        this.directory = isForLogs ? config.dataLogDir().toAbsolutePath() : dataDir;
        this.versioned = this.directory.resolve(VERSIONED);
        this.key = key;
        this.isForLogs = isForLogs;
        this.isMember = !config.isStandalone();
    }

    /**
     * Checks both directories without changing them.
     *
     * @throws StartupException if the server would start without its data, or the files belong to a backup
     */
    public static void check(ServerConfig config) {
        String objection = BackupGuard.objection(config.dataDir(), config.dataLogDir());
        if (objection != null) {
            throw new StartupException(objection, StopReason.EXIT_DATA_DIRECTORY);
        }
        boolean isShared = config.dataLogDir().equals(config.dataDir());
        new MisplacedData(config, "dataDir", false).check();
        new MisplacedData(config, isShared ? "dataDir" : "dataLogDir", true).check();
    }

    private void check() {
        Path direct = fileIn(directory);
        Path owner = direct == null ? null : parentIfVersioned();
        Path nested = fileIn(versioned.resolve(VERSIONED));
        if (fileIn(versioned) != null) {
            if (owner != null) {
                throw twoDatabases(directory, owner);
            } else if (nested != null) {
                throw twoDatabases(versioned, directory);
            }
            return;
        }
        if (direct != null && owner != null) {
            throw refusal(direct, "the server adds version-2 to the path, so set " + key + "=" + owner);
        }
        Path stray = direct != null ? direct : nested;
        if (stray != null) {
            throw refusal(
                    stray,
                    "move the data files from " + stray.getParent() + " into " + versioned
                            + ", or elsewhere if they are not this server's data");
        }
        if (isFirstUse()) {
            checkNeighbors();
            checkMount();
        }
    }

    /** @param parent the value of the setting with which a server uses {@code outer} */
    private StartupException twoDatabases(Path outer, Path parent) {
        Path inner = outer.resolve(VERSIONED);
        String kind = isForLogs ? "log" : "snapshot";
        return new StartupException(
                ("both %1$s and %2$s have %3$ss, and the server would ignore one of them. Compare them with 'matriarch %3$s --summary"
                                + " FILE'. To keep the first, move %2$s elsewhere and use %4$s=%5$s. To keep the second, move the"
                                + " files that are directly in %1$s elsewhere and use %4$s=%1$s")
                        .formatted(outer, inner, kind, key, parent),
                StopReason.EXIT_DATA_DIRECTORY);
    }

    /** Whether no server has used the directory yet, and no operator has declared the server new. */
    private boolean isFirstUse() {
        return !Files.exists(directory.resolve(LOCK))
                && !Files.exists(directory.resolve(INITIALIZE))
                && !Files.exists(dataDir.resolve(INITIALIZE));
    }

    private void checkNeighbors() {
        boolean hasSnapshots = fileIn(dataDir.resolve(VERSIONED), SNAPSHOT) != null;
        for (Path neighbor : neighbors()) {
            Path file = fileIn(neighbor.resolve(VERSIONED));
            // A restored server has snapshots and no log. Logs that have snapshots of their own do not belong to it.
            boolean isDataDir = fileIn(neighbor.resolve(VERSIONED), SNAPSHOT) != null;
            if (file != null && !(isDataDir && (hasSnapshots || isOfAnotherServer(neighbor)))) {
                throw refusal(
                        file,
                        "if that file is this server's data, set " + (isForLogs ? "dataLogDir" : key) + "=" + neighbor
                                + ". " + howToStartAnyway());
            }
        }
    }

    /** Compares the myid files. A subdirectory without one can hold this member's data, because operators move only version-2. */
    private boolean isOfAnotherServer(Path neighbor) {
        String own = myid(dataDir);
        if (!isMember || own == null) {
            return false;
        }
        String other = myid(neighbor);
        return other == null ? !neighbor.startsWith(directory) : !other.equals(own);
    }

    private static @Nullable String myid(Path place) {
        try (InputStream in = Files.newInputStream(place.resolve("myid"))) {
            return new String(in.readNBytes(MAX_MYID_BYTES), StandardCharsets.US_ASCII).replaceAll("\\D", "");
        } catch (IOException missing) {
            return null;
        }
    }

    private void checkMount() {
        Path mount = Files.exists(versioned) ? null : MountTables.SYSTEM.unmountedAbove(directory);
        if (mount != null) {
            throw new StartupException(
                    "there is no " + versioned + ", and the file system that /etc/fstab or a systemd unit lists at "
                            + mount + " is not mounted; mount it. " + howToStartAnyway(),
                    StopReason.EXIT_DATA_DIRECTORY);
        }
    }

    private String howToStartAnyway() {
        return "To start without it, run as the server's user: mkdir -p " + quoted(dataDir) + " && touch "
                + quoted(dataDir.resolve(INITIALIZE));
    }

    private static String quoted(Path path) {
        String text = path.toString();
        return text.matches("[\\w./+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    private StartupException refusal(Path file, String fix) {
        return new StartupException(missing(file) + "; " + fix, StopReason.EXIT_DATA_DIRECTORY);
    }

    private String missing(Path file) {
        return "there is no " + (isForLogs ? "transaction log" : "snapshot") + " in " + versioned
                + ", and the server does not read " + file;
    }

    /** Returns the parent if the directory is named {@code version-2} or is a link to such a directory, or else null. */
    private @Nullable Path parentIfVersioned() {
        try {
            Path named = directory.endsWith(VERSIONED) ? directory : directory.toRealPath();
            return named.endsWith(VERSIONED) ? named.getParent() : null;
        } catch (IOException removed) {
            return null;
        }
    }

    private List<Path> neighbors() {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            entries.limit(MAX_SUBDIRECTORIES)
                    .filter(entry -> !entry.getFileName().toString().startsWith(REMOVED))
                    .sorted()
                    .forEach(found::add);
        } catch (IOException | UncheckedIOException unreadable) {
            // A directory that does not exist yet has only a parent.
        }
        Path parent = directory.normalize().getParent();
        if (parent != null) {
            found.add(parent);
        }
        return found;
    }

    /** Returns any data file of the wanted kind, or null if there is none or {@code place} cannot be listed. */
    private @Nullable Path fileIn(Path place) {
        return fileIn(place, isForLogs ? LOG : SNAPSHOT);
    }

    private @Nullable Path fileIn(Path place, Pattern name) {
        try (Stream<Path> entries = Files.list(place)) {
            return entries.filter(file -> isDataFile(file, name)).findAny().orElse(null);
        } catch (IOException | UncheckedIOException unreadable) {
            return null;
        }
    }

    private boolean isDataFile(Path file, Pattern name) {
        if (!name.matcher(file.getFileName().toString()).matches() || !Files.isRegularFile(file)) {
            return false;
        }
        return name.equals(SNAPSHOT) || versioned.equals(file.getParent()) || hasLogHeader(file);
    }

    /** Distinguishes a transaction log from a rotated text log, which can also be named {@code log.1}. */
    private static boolean hasLogHeader(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(LOG_MAGIC.length()), StandardCharsets.US_ASCII).equals(LOG_MAGIC);
        } catch (IOException unreadable) {
            return false;
        }
    }
}
