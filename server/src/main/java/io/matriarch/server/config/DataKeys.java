package io.matriarch.server.config;

import io.matriarch.server.config.Key.Feature;
import io.matriarch.server.internal.Internal;
import io.matriarch.storage.Purge;
import io.matriarch.storage.SnapshotCompression;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of the data directories, the transaction log and snapshots.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class DataKeys {
    static final Section SECTION = new Section("Data", Feature.ALWAYS);

    static final Key<Optional<Path>> DATA_DIR = SECTION.path("dataDir", PathSyntax.DIRECTORY)
            .shownDefault("required")
            .doc("This directory contains `myid` and, in its `version-2` subdirectory, the snapshots and epoch"
                    + " files. The server reports [misplaced data files](../guide/operations.md#misplaced-data-files).")
            .explain(Effect.SNAPSHOT_DIRECTORY);
    static final Key<Optional<Path>> DATA_LOG_DIR = SECTION.path("dataLogDir", PathSyntax.DIRECTORY)
            .shownDefault("`dataDir`")
            .doc("This directory contains the transaction logs. A dedicated disk is the most effective way to make"
                    + " writes faster.")
            .explain(Effect.LOG_DIRECTORY);
    static final Key<Optional<Path>> WORKING_DIRECTORY = SECTION.path("matriarch.workingDirectory", PathSyntax.FILE)
            .doc("A relative `dataDir` or `dataLogDir` must already contain the server's files, unless the server is"
                    + " started in this directory. The path is relative to the directory of `zoo.cfg`.")
            .explain("a relative data directory is created only if the server is started there");
    static final Key<Boolean> CREATE_DIRECTORIES = SECTION.boolOrFalse("datadir.autocreate", true)
            .doc("If false, the server refuses to start when `version-2` is missing, for example because its disk"
                    + " is not mounted.")
            .explain("checked: the directories exist or can be created");
    static final Key<Boolean> CREATE_DATABASE = SECTION.boolOrFalse("db.autocreate", true)
            .sinceZooKeeper3(6)
            .doc(
                    "If false, a member with an empty data directory does not vote ([lost disk](../guide/disaster-recovery.md#lost-disk)).")
            .explain(
                    "an empty directory becomes an empty database",
                    "a server with an empty directory does not vote until a leader sends it a snapshot");
    // Compat: ZooKeeper also raises snapCount and autopurge.snapRetainCount to their minimums.
    static final Key<Integer> SNAP_COUNT = SECTION.integer("snapCount", 100_000, "transactions")
            .raisedTo(2, "is treated as 2, the minimum")
            .lenient()
            .doc(
                    "The server takes a snapshot after a random number of transactions between half of this value and this value.")
            .explain("a snapshot is taken after {half} to {} transactions");
    static final Key<Integer> SNAP_SIZE_LIMIT = SECTION.integer("snapSizeLimitInKb", 4 << 20, "KiB")
            .lenient()
            .doc("The server also takes a snapshot after it has logged this much data, randomized in the same way."
                    + " 0 disables the limit.")
            .explain(
                    "a snapshot is taken after {half bytes} to {bytes} of transaction log at the latest",
                    "the size of the transaction log does not trigger snapshots");
    static final Key<SnapshotCompression> COMPRESSION = SECTION.key(
                    "snapshot.compression.method",
                    Choice.of(
                            Map.of(
                                    "",
                                    SnapshotCompression.NONE,
                                    "gz",
                                    SnapshotCompression.GZIP,
                                    "snappy",
                                    SnapshotCompression.SNAPPY),
                            "must be gz, snappy or empty; snapshots are not compressed"),
                    SnapshotCompression.NONE)
            .sinceZooKeeper3(6)
            .verbatim()
            .lenient()
            .shownDefault("none")
            .doc("The server compresses snapshots with `gz` or `snappy`. ZooKeeper 3.6 and later read both formats.")
            .explain(Effect.FORMAT);
    static final Key<Boolean> TRUST_EMPTY = SECTION.boolOrFalse("snapshot.trust.empty", false)
            .doc("If true, the server accepts a transaction log without a snapshot, as ZooKeeper 3.4 can leave"
                    + " behind. Set it for one start only.")
            .explain(
                    "a transaction log without a snapshot is treated as the complete history; set this for one start only",
                    "a transaction log without a snapshot prevents startup");
    static final Key<Integer> LOG_SIZE_LIMIT = SECTION.integer("txnLogSizeLimitInKb", 0, "KiB")
            .lenient()
            .doc("The server starts a new log file when the current one reaches this size. With 0, it starts one"
                    + " only at each snapshot.")
            .explain(
                    "a new log file is started when the current one reaches {bytes} or more",
                    "a new log file is started with each snapshot");
    static final Key<Integer> PRE_ALLOC_SIZE = SECTION.integer("preAllocSize", 65_536, "KiB")
            .lenient()
            .doc("The server extends a log file in steps of this size. A smaller file starts at 1 MiB and doubles.")
            .explain("a log file grows by {bytes} at most");
    // Deviation: ZooKeeper treats any value other than "yes" as no, so a typo disables fsync.
    static final Key<Boolean> FORCE_SYNC = SECTION.key("forceSync", BooleanSyntax.YES_NO, true)
            .verbatim()
            .warns("the log is fsynced", "fsync is disabled, so a power failure can lose acknowledged writes")
            .doc("With `yes`, the server fsyncs each write before it acknowledges it. With `no`, a power failure"
                    + " can lose acknowledged writes.")
            .explain("a write is fsynced before it is acknowledged", "a write is acknowledged without fsync");
    static final Key<Integer> FSYNC_WARNING = SECTION.integer("fsync.warningthresholdms", 1000, "ms")
            .from(Key.Source.ANY)
            .lenient()
            .doc("The server logs a warning when an fsync of the transaction log takes longer than this.")
            .explain("a warning is logged when an fsync takes longer than {time}");
    static final Key<Long> PURGE_INTERVAL = SECTION.key("autopurge.purgeInterval", new IntervalSyntax(), 0L)
            .fileOnlyInZooKeeper()
            .doc("The server deletes old snapshots and logs at this interval. 0 disables purging. The value is a"
                    + " number of hours, or has one of the units `ms`, `s`, `m`, `h` and `d`, as in `30m`. ZooKeeper"
                    + " before 3.10 does not start with a unit.")
            .explain(Effect.PURGE);
    static final Key<Integer> RETAINED_SNAPSHOTS = SECTION.integer(
                    "autopurge.snapRetainCount", Purge.MIN_RETAINED, "snapshots")
            .fileOnlyInZooKeeper()
            .raisedTo(Purge.MIN_RETAINED, "at least " + Purge.MIN_RETAINED + " snapshots are always kept")
            .doc("A purge keeps this many snapshots.")
            .explain(Effect.RETENTION);
    public static final Key<Integer> COPY_LIMIT = SECTION.integer("matriarch.historyCopies.sizeLimitInKb", 0, "KiB")
            .atLeast(0)
            .doc("The server keeps [copies of discarded history](storage-faults.md#copies-of-discarded-history) within"
                    + " this space. 0 means a tenth of the smaller data disk, and at most 4 GiB.")
            .explain(
                    "old copies of discarded history are deleted to stay within {bytes}",
                    "old copies of discarded history are deleted to stay within a tenth of the disk and 4 GiB");
    static final Key<Boolean> TREE_DIGESTS = SECTION.boolOrFalse("digest.enabled", true)
            .doc("If true, each transaction carries a digest of the tree, which every server verifies.")
            .explain(
                    "servers compare digests of their trees",
                    "differences between the servers' trees are not detected");

    private DataKeys() {}

    static StorageConfig storage(Settings settings) {
        return new StorageConfig(
                1024L * settings.get(LOG_SIZE_LIMIT),
                1024L * settings.get(SNAP_SIZE_LIMIT),
                settings.get(COMPRESSION),
                settings.get(FSYNC_WARNING),
                settings.get(CREATE_DATABASE),
                settings.get(TRUST_EMPTY),
                settings.get(RETAINED_SNAPSHOTS),
                wholeHours(settings.get(PURGE_INTERVAL)));
    }

    /** Rounds up, so that a short interval does not look like disabled purging. */
    private static int wholeHours(long millis) {
        return (int) -Math.floorDiv(-millis, IntervalSyntax.HOUR_MILLIS);
    }

    /** Returns the exact interval between purges; 0 or less if purging is disabled. A configuration built in code has whole hours. */
    public static long purgeIntervalMillis(ServerConfig config) {
        long configured = config.get(PURGE_INTERVAL);
        return configured > 0 ? configured : config.storage().purgeIntervalHours() * IntervalSyntax.HOUR_MILLIS;
    }

    static void checkAutocreate(Settings settings) {
        if (!settings.get(CREATE_DIRECTORIES)) {
            requireVersioned(settings, DATA_DIR);
            requireVersioned(settings, DATA_LOG_DIR);
        }
    }

    private static void requireVersioned(Settings settings, Key<Optional<Path>> key) {
        Path dir = settings.parsed(key).orElse(null);
        if (dir != null && !Files.exists(dir.resolve(DirectoryRules.VERSIONED))) {
            settings.addDirectory(
                    key,
                    dir.resolve(DirectoryRules.VERSIONED)
                            + " does not exist and datadir.autocreate=false; create it if this is a new server, or"
                            + " mount its disk");
        }
    }

    private enum Effect implements Explanation {
        SNAPSHOT_DIRECTORY,
        LOG_DIRECTORY,
        FORMAT,
        PURGE,
        RETENTION;

        @Override
        public String of(ServerConfig config, String name) {
            return switch (this) {
                case SNAPSHOT_DIRECTORY ->
                    "snapshots are in "
                            + config.dataDir().toAbsolutePath().normalize().resolve("version-2");
                case LOG_DIRECTORY ->
                    config.isLogWithSnapshots()
                            ? "transaction logs are stored with the snapshots; a dedicated disk makes writes faster"
                            : "transaction logs are in "
                                    + config.dataLogDir()
                                            .toAbsolutePath()
                                            .normalize()
                                            .resolve("version-2");
                case FORMAT ->
                    config.storage().compression() == SnapshotCompression.NONE
                            ? "snapshots are not compressed"
                            : "snapshots are compressed with "
                                    + config.storage().compression().name().toLowerCase(Locale.ROOT);
                case PURGE -> {
                    long millis = purgeIntervalMillis(config);
                    yield millis <= 0
                            ? "old snapshots and logs are never purged: the disk fills up unless you delete them"
                            : "old snapshots and logs are purged every " + IntervalSyntax.describe(millis);
                }
                case RETENTION ->
                    config.storage().retainedSnapshots()
                            + " snapshots are kept by each purge"
                            + (config.storage().purgeIntervalHours() > 0 ? "" : "; autopurge.purgeInterval is off");
            };
        }
    }
}
