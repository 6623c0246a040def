package io.matriarch.backup.agent;

import java.util.function.LongSupplier;

/**
 * The settings of one run of the backup command.
 *
 * @param isFollowing whether to keep streaming after the backup has caught up
 * @param allowsRestored whether an ensemble that was recovered or restored from the backup's history may continue it
 * @param snapshotEveryMillis the age at which the newest snapshot is followed by another, if there are transactions after it
 * @param clock supplies the wall time in milliseconds
 */
public record BackupSettings(
        boolean isFollowing,
        boolean allowsRestored,
        long snapshotEveryMillis,
        Retention retention,
        LongSupplier clock) {}
