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
 * without such files, usually with an empty database. Files are ignored if {@code version-2} has files of the same kind.
 *
 * <p>Files in the directory itself or in {@code version-2/version-2} prevent the start. Files in the {@code version-2} of the parent or
 * of a subdirectory cause only a warning, because they may be a backup. {@code server --check} runs the same check.
 */
public final class MisplacedData {
    private static final String VERSIONED = "version-2";

    /** Limits the search in a directory that is shared with other programs. */
    private static final int MAX_SUBDIRECTORIES = 1000;

    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.\\p{XDigit}+(\\.gz|\\.snappy)?");
    private static final Pattern LOG = Pattern.compile("log\\.\\p{XDigit}+");
    private static final String LOG_MAGIC = "ZKLG";

    private final Path directory;
    private final Path versioned;
    private final String key;
    private final boolean isForLogs;

    private MisplacedData(Path directory, String key, boolean isForLogs) {
        this.directory = directory.toAbsolutePath();
        this.versioned = this.directory.resolve(VERSIONED);
        this.key = key;
        this.isForLogs = isForLogs;
    }

    /**
     * Checks both directories without changing them.
     *
     * @return a warning if files may be misplaced, or an empty list
     * @throws StartupException if files are certainly misplaced, or belong to a backup
     */
    public static List<String> check(ServerConfig config) {
        String objection = BackupGuard.objection(config.dataDir(), config.dataLogDir());
        if (objection != null) {
            throw new StartupException(objection, StopReason.EXIT_DATA_DIRECTORY);
        }
        boolean isShared = config.dataLogDir().equals(config.dataDir());
        MisplacedData snapshots = new MisplacedData(config.dataDir(), "dataDir", false);
        MisplacedData logs = new MisplacedData(config.dataLogDir(), isShared ? "dataDir" : "dataLogDir", true);
        String ofSnapshots = snapshots.check();
        String ofLogs = logs.check();
        // If there are two warnings, they usually have one cause.
        return Stream.ofNullable(ofSnapshots != null ? ofSnapshots : ofLogs).toList();
    }

    private @Nullable String check() {
        Path direct = fileIn(directory);
        Path owner = direct == null ? null : parentIfVersioned();
        if (fileIn(versioned) != null) {
            return owner == null
                    ? null
                    : key + " is a version-2 directory, so this server uses " + versioned + " and ignores " + direct
                            + "; if the ignored files are the correct data, set " + key + "=" + owner;
        }
        if (direct != null && owner != null) {
            throw refusal(direct, "the server adds version-2 to the path, so set " + key + "=" + owner);
        }
        Path stray = direct != null ? direct : fileIn(versioned.resolve(VERSIONED));
        if (stray != null) {
            throw refusal(
                    stray,
                    "move the data files from " + stray.getParent() + " into " + versioned
                            + ", or elsewhere if they are not this server's data");
        }
        return checkNeighbors();
    }

    /** Only warns, because a database in the parent or in a subdirectory may be a backup or belong to another server. */
    private @Nullable String checkNeighbors() {
        for (Path neighbor : neighbors()) {
            Path file = fileIn(neighbor.resolve(VERSIONED));
            if (file != null) {
                return missing(file) + "; if that file is this server's data, stop the server and set "
                        + (isForLogs ? "dataLogDir" : key) + "=" + neighbor;
            }
        }
        return null;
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
            entries.limit(MAX_SUBDIRECTORIES).sorted().forEach(found::add);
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
        try (Stream<Path> entries = Files.list(place)) {
            return entries.filter(this::isDataFile).findAny().orElse(null);
        } catch (IOException | UncheckedIOException unreadable) {
            return null;
        }
    }

    private boolean isDataFile(Path file) {
        Pattern name = isForLogs ? LOG : SNAPSHOT;
        if (!name.matcher(file.getFileName().toString()).matches() || !Files.isRegularFile(file)) {
            return false;
        }
        return !isForLogs || versioned.equals(file.getParent()) || hasLogHeader(file);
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
