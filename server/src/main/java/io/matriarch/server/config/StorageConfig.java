package io.matriarch.server.config;

import io.matriarch.storage.SnapshotCompression;

/**
 * The advanced storage settings (SURFACE-1.2 and SURFACE-1.3).
 *
 * @param maxLogFileBytes the size at which a new log file is started; if 0 or less, only at snapshots
 * @param maxBytesBetweenSnapshots the maximum amount logged between two snapshots; 0 or less for no limit
 * @param compression the snapshot compression method
 * @param slowForceMillis the fsync latency above which a warning is logged
 * @param createsDatabase whether an empty directory becomes an empty database. If false, that requires a file named {@code initialize}, so
 *     that a member that lost its disk cannot outvote members that have the data
 * @param trustsLogWithoutSnapshot whether a log without a snapshot is treated as the complete history
 * @param retainedSnapshots the number of snapshots that a purge keeps; at least 3
 * @param purgeIntervalHours the hours between purges; 0 or less disables purging. If zoo.cfg gives the interval in a smaller unit,
 *     this is rounded up to whole hours, and the server uses the exact interval
 */
public record StorageConfig(
        long maxLogFileBytes,
        long maxBytesBetweenSnapshots,
        SnapshotCompression compression,
        int slowForceMillis,
        boolean createsDatabase,
        boolean trustsLogWithoutSnapshot,
        int retainedSnapshots,
        int purgeIntervalHours) {
    /** The zoo.cfg defaults. */
    public static final StorageConfig DEFAULT = DataKeys.storage(Settings.unset());

    /** Returns a copy with different purge settings. An interval of 0 disables purging. */
    public StorageConfig withPurge(int retained, int intervalHours) {
        return new StorageConfig(
                maxLogFileBytes,
                maxBytesBetweenSnapshots,
                compression,
                slowForceMillis,
                createsDatabase,
                trustsLogWithoutSnapshot,
                retained,
                intervalHours);
    }

    /** Returns a copy that does or does not create a database in an empty directory. */
    public StorageConfig withCreatesDatabase(boolean isCreating) {
        return new StorageConfig(
                maxLogFileBytes,
                maxBytesBetweenSnapshots,
                compression,
                slowForceMillis,
                isCreating,
                trustsLogWithoutSnapshot,
                retainedSnapshots,
                purgeIntervalHours);
    }

    /** Returns a copy with a different snapshot compression method. */
    public StorageConfig withCompression(SnapshotCompression method) {
        return new StorageConfig(
                maxLogFileBytes,
                maxBytesBetweenSnapshots,
                method,
                slowForceMillis,
                createsDatabase,
                trustsLogWithoutSnapshot,
                retainedSnapshots,
                purgeIntervalHours);
    }
}
