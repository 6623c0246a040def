package io.matriarch.server.config;

import io.matriarch.storage.Purge;
import io.matriarch.storage.SnapshotCompression;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reads the storage keys: directories, preallocation, fsync, snapshots and purging. */
final class StorageReader {
    private static final int KILO = 1024;
    private static final int LEAST_SNAP_COUNT = 2;

    private final Settings settings;
    private final ConfigValues values;

    StorageReader(Settings settings, ConfigValues values) {
        this.settings = settings;
        this.values = values;
    }

    void read() {
        PathSettingReader name = new PathSettingReader(settings);
        values.dataDir = name.read("dataDir");
        values.isDataDirRefused = values.dataDir == null && !settings.problems().isEmpty();
        values.dataLogDir = name.read("dataLogDir");
        values.snapCount = readSnapCount();
        values.preAllocBytes = 1L * KILO * settings.number("preAllocSize", (int) (values.preAllocBytes / KILO));
        values.fsyncsLog = readForceSync();
        StorageConfig standard = StorageConfig.DEFAULT;
        values.storage = new StorageConfig(
                1L * KILO * settings.number("txnLogSizeLimitInKb", 0),
                1L * KILO * settings.number("snapSizeLimitInKb", (int) (standard.maxBytesBetweenSnapshots() / KILO)),
                readCompression(),
                readSlowForceMillis(),
                settings.lenientBoolean("db.autocreate", true),
                settings.lenientBoolean("snapshot.trust.empty", false),
                readRetained(),
                settings.number("autopurge.purgeInterval", 0));
        if (!settings.lenientBoolean("datadir.autocreate", true)) {
            requireVersioned("dataDir", values.dataDir);
            requireVersioned("dataLogDir", values.dataLogDir);
        }
    }

    private int readSnapCount() {
        int count = settings.number("snapCount", values.snapCount);
        if (count < LEAST_SNAP_COUNT) {
            // Compat: ZooKeeper also raises the value to the minimum.
            settings.warn("snapCount", "is treated as " + LEAST_SNAP_COUNT + ", the minimum");
        }
        return Math.max(LEAST_SNAP_COUNT, count);
    }

    /** Deviation: ZooKeeper treats any value other than "yes" as no, so a typo disables fsync. Here only "no" disables it. */
    private boolean readForceSync() {
        String text = settings.textOr("forceSync", "yes").toLowerCase(Locale.ROOT);
        if (!text.equals("yes") && !text.equals("no")) {
            settings.warn("forceSync", "must be yes or no; using yes, so the log is fsynced");
        } else if (text.equals("no")) {
            settings.warn("forceSync", "fsync is disabled, so a power failure can lose acknowledged writes");
        }
        return !text.equals("no");
    }

    private SnapshotCompression readCompression() {
        String method = settings.textOr("snapshot.compression.method", "");
        return switch (method) {
            case "" -> SnapshotCompression.NONE;
            case "gz" -> SnapshotCompression.GZIP;
            case "snappy" -> SnapshotCompression.SNAPPY;
            default -> {
                settings.add("snapshot.compression.method", "must be gz, snappy or empty");
                yield SnapshotCompression.NONE;
            }
        };
    }

    /** Compat: this key also works as a JVM option without the {@code zookeeper.} prefix. */
    private int readSlowForceMillis() {
        String key = "fsync.warningthresholdms";
        int otherwise = StorageConfig.DEFAULT.slowForceMillis();
        String plain = settings.systemProperty(key);
        if (settings.has(key) || settings.systemProperty(Settings.PREFIX + key) != null || plain == null) {
            return settings.number(key, otherwise);
        }
        try {
            return Integer.parseInt(plain.strip());
        } catch (NumberFormatException e) {
            settings.add(key, "must be a whole number");
            return otherwise;
        }
    }

    private int readRetained() {
        int retained = settings.number("autopurge.snapRetainCount", Purge.MIN_RETAINED);
        if (retained < Purge.MIN_RETAINED) {
            // Compat: ZooKeeper also keeps three in this case.
            settings.warn("autopurge.snapRetainCount", "at least " + Purge.MIN_RETAINED + " snapshots are always kept");
        }
        return Math.max(Purge.MIN_RETAINED, retained);
    }

    private void requireVersioned(String key, @Nullable Path dir) {
        if (dir != null && !Files.exists(dir.resolve(DirectoryRules.VERSIONED))) {
            settings.addDirectory(
                    key,
                    dir.resolve(DirectoryRules.VERSIONED)
                            + " does not exist and datadir.autocreate=false; create it if this is a new server, or"
                            + " mount its disk");
        }
    }
}
