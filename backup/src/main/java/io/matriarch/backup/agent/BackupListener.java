package io.matriarch.backup.agent;

import io.matriarch.admin.observer.ObserverConnection;
import io.matriarch.admin.report.Progress;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.backup.archive.RestorableRange;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Zxid;
import java.nio.file.Path;
import java.util.List;

/** Receives the events of a backup, and the results of an inspection. By default, each is ignored. */
public interface BackupListener {
    default Progress progress() {
        return Progress.NONE;
    }

    default void warning(String message) {}

    /** Reports each failed attempt. {@code failures} counts the consecutive ones. */
    default void retrying(String problem, int failures) {}

    /** Reports that the leader continues the backup without a gap. */
    default void resumed(ObserverConnection leader, Zxid after) {}

    /** {@code gapAfter} is the zxid after which transactions are missing, or {@link Zxid#NONE}. */
    default void receivedTree(ObserverConnection leader, DataTree tree, Zxid gapAfter) {}

    /** Reports a new snapshot. */
    default void snapshot(BackupManifest.Snapshot snapshot) {}

    default void retention(long retainMillis) {}

    default void retentionChanged(long formerMillis, long retainMillis) {}

    /** Reports that the backup now starts at {@code oldest} instead of {@code former}. */
    default void expired(BackupManifest.Snapshot former, BackupManifest.Snapshot oldest) {}

    default void metricsAt(String url) {}

    default void finished(Path directory, BackupManifest manifest) {}

    /** Lists the ranges. {@code currentMillis} is the time until which the last state is known to have lasted, or 0. */
    default void ranges(List<RestorableRange> ranges, long currentMillis) {}

    default void verified(Path directory, String zxid, int znodes, long digests) {}
}
