package io.matriarch.storage;

import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Defines the names and locations of the data files (DISK-1). Logs are {@code version-2/log.<hex zxid of the first record>} in the log
 * directory. Snapshots are {@code version-2/snapshot.<hex zxid>[.gz|.snappy]} in the data directory, which also holds all other files.
 *
 * <p>Matriarch's additional files have names that ZooKeeper ignores: {@code pending} ({@link PendingChange}), {@code contiguous} ({@link
 * ContiguityMarker}), {@code durable} ({@link DurableMarks}), {@code ensembleId} ({@link EnsembleIdFile}),
 * {@code standalone} ({@link StandaloneFile}), {@code admissions} ({@link AdmissionsFile}), {@code incoming.<id>.tmp[.gz|.snappy]}
 * (a snapshot being written), {@code former.*} ({@link HistoryCopy}) and {@code aside.<old name>} ({@link PendingChange.Kind#ASIDE}).
 */
final class DataDirLayout {
    static final String LOG_PREFIX = "log.";
    static final String SNAPSHOT_PREFIX = "snapshot.";
    static final String ASIDE_PREFIX = "aside.";
    static final String INCOMING_PREFIX = "incoming.";
    static final String REPLACED_PREFIX = "replaced.";
    static final String TMP_SUFFIX = ".tmp";
    static final String GZIP_SUFFIX = ".gz";
    static final String SNAPPY_SUFFIX = ".snappy";

    static final String VERSION_DIRECTORY = "/version-2";
    private static final String INITIALIZE_MARKER = "/initialize";
    private static final int HEX = 16;

    private final FileSystem files;
    private final StorageOptions options;
    private final String snapshotDirectory;
    private String logDirectory;

    DataDirLayout(FileSystem files, StorageOptions options) {
        this.files = files;
        this.options = options;
        this.snapshotDirectory = options.dataDir() + VERSION_DIRECTORY;
        this.logDirectory = resolveLogDirectory();
    }

    /** Gives one directory one name, so that paths can be compared. */
    private String resolveLogDirectory() {
        String configured = options.logDir() + VERSION_DIRECTORY;
        return files.isSameDirectory(snapshotDirectory, configured) ? snapshotDirectory : configured;
    }

    /** A log or snapshot file, with the zxid from its name. */
    record NumberedFile(String directory, String name, Zxid zxid) {
        String path() {
            return directory + "/" + name;
        }

        boolean isGzip() {
            return name.endsWith(GZIP_SUFFIX);
        }

        boolean isSnappy() {
            return name.endsWith(SNAPPY_SUFFIX);
        }
    }

    /** Returns the directory of the snapshots and epoch files. */
    String snapshotDirectory() {
        return snapshotDirectory;
    }

    /** Returns the directory of the transaction logs. */
    String logDirectory() {
        return logDirectory;
    }

    /** Returns the snapshot directory, and then the log directory if it is another one. */
    List<String> directories() {
        return Stream.of(snapshotDirectory, logDirectory).distinct().toList();
    }

    NumberedFile logStartingAt(Zxid first) {
        return new NumberedFile(logDirectory, LOG_PREFIX + Long.toHexString(first.value()), first);
    }

    /** Returns the file for a new snapshot, with the extension of the configured compression. */
    NumberedFile snapshotAt(Zxid zxid) {
        String name = SNAPSHOT_PREFIX
                + Long.toHexString(zxid.value())
                + options.compression().suffix();
        return new NumberedFile(snapshotDirectory, name, zxid);
    }

    /** Returns the temporary path of snapshot {@code id}. ZooKeeper does not treat this name as a snapshot. */
    String incomingPath(long id) {
        return snapshotDirectory + "/" + INCOMING_PREFIX + id + TMP_SUFFIX
                + options.compression().suffix();
    }

    /** Returns all logs, oldest first. */
    List<NumberedFile> logs() throws IOException {
        List<NumberedFile> found = new ArrayList<>();
        for (String name : files.list(logDirectory)) {
            OptionalLong zxid = zxidIn(name, LOG_PREFIX, name.length());
            if (zxid.isPresent()) {
                found.add(new NumberedFile(logDirectory, name, new Zxid(zxid.getAsLong())));
            }
        }
        found.sort(Comparator.comparing(NumberedFile::zxid));
        return found;
    }

    /** Returns all snapshots, newest first. */
    List<NumberedFile> snapshots() throws IOException {
        List<NumberedFile> found = new ArrayList<>();
        for (String name : files.list(snapshotDirectory)) {
            OptionalLong zxid = zxidIn(name, SNAPSHOT_PREFIX, name.length() - extensionLength(name));
            if (zxid.isPresent()) {
                found.add(new NumberedFile(snapshotDirectory, name, new Zxid(zxid.getAsLong())));
            }
        }
        found.sort(Comparator.comparing(NumberedFile::zxid).reversed().thenComparing(NumberedFile::name));
        return found;
    }

    /** Returns the paths of files that were set aside. */
    List<String> asides() throws IOException {
        List<String> found = new ArrayList<>(pathsWith(snapshotDirectory, ASIDE_PREFIX));
        if (!logDirectory.equals(snapshotDirectory)) {
            found.addAll(pathsWith(logDirectory, ASIDE_PREFIX));
        }
        return found;
    }

    /** Returns the paths of snapshots and repairs that a previous process did not finish. */
    List<String> incomings() throws IOException {
        List<String> found = new ArrayList<>(pathsWith(snapshotDirectory, INCOMING_PREFIX));
        if (!logDirectory.equals(snapshotDirectory)) {
            found.addAll(pathsWith(logDirectory, INCOMING_PREFIX));
        }
        return found;
    }

    /** Returns the possible paths of the {@code initialize} marker file (DISK-1.2). */
    List<String> initializeMarkers() {
        return List.of(options.dataDir() + INITIALIZE_MARKER, options.logDir() + INITIALIZE_MARKER);
    }

    /** Creates the {@code initialize} marker. Durable on return. */
    void createInitializeMarker() throws IOException {
        files.openForWriting(options.dataDir() + INITIALIZE_MARKER).close();
        files.forceDirectory(options.dataDir());
    }

    /**
     * Creates missing directories, and checks that there are no logs in the snapshot directory and vice versa. Adds a notice for each file
     * that looks like a log but has an invalid name.
     */
    void prepare(Notices notices) throws IOException {
        files.createDirectories(snapshotDirectory);
        files.createDirectories(logDirectory);
        logDirectory = resolveLogDirectory();
        undoInterruptedReplacements(snapshotDirectory);
        if (!logDirectory.equals(snapshotDirectory)) {
            undoInterruptedReplacements(logDirectory);
            refuseStrays(snapshotDirectory, LOG_PREFIX, "dataLogDir " + logDirectory);
            refuseStrays(logDirectory, SNAPSHOT_PREFIX, "dataDir " + snapshotDirectory);
        }
        for (String path : pathsWith(logDirectory, LOG_PREFIX)) {
            String name = path.substring(logDirectory.length() + 1);
            if (zxidIn(name, LOG_PREFIX, name.length()).isEmpty()) {
                // Deviation: ZooKeeper reads log.5.bak as a log. Matriarch reads only names that a server generates.
                notices.add("ignored " + path
                        + ": invalid log file name. ZooKeeper would read this file, so move it elsewhere");
            }
        }
    }

    /** Cleans up after a crash on a volume that lacks {@link OptionalOperation#REPLACING_RENAME}. */
    private void undoInterruptedReplacements(String directory) throws IOException {
        for (String old : pathsWith(directory, REPLACED_PREFIX)) {
            String path = directory + "/" + old.substring(directory.length() + 1 + REPLACED_PREFIX.length());
            if (files.exists(path)) {
                files.delete(old);
            } else {
                files.rename(old, path);
            }
        }
    }

    private void refuseStrays(String directory, String prefix, String home) throws IOException {
        List<String> strays = pathsWith(directory, prefix);
        if (!strays.isEmpty()) {
            throw new StorageException(strays.get(0) + " is in the wrong directory; move it to " + home
                    + " if it is part of this server's data, or else out of the data directories");
        }
    }

    private List<String> pathsWith(String directory, String prefix) throws IOException {
        return files.list(directory).stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> directory + "/" + name)
                .toList();
    }

    /** Returns the length of a snapshot's compression extension, or 0 if it has none. */
    static int extensionLength(String name) {
        if (name.endsWith(GZIP_SUFFIX)) {
            return GZIP_SUFFIX.length();
        }
        return name.endsWith(SNAPPY_SUFFIX) ? SNAPPY_SUFFIX.length() : 0;
    }

    /** Parses the zxid in {@code name} between {@code prefix} and index {@code end}. Returns empty if the name is invalid. */
    static OptionalLong zxidIn(String name, String prefix, int end) {
        if (!name.startsWith(prefix) || end <= prefix.length()) {
            return OptionalLong.empty();
        }
        for (int i = prefix.length(); i < end; i++) {
            if (Character.digit(name.charAt(i), HEX) < 0) {
                return OptionalLong.empty();
            }
        }
        try {
            return OptionalLong.of(Long.parseLong(name, prefix.length(), end, HEX));
        } catch (NumberFormatException tooLarge) {
            return OptionalLong.empty();
        }
    }
}
