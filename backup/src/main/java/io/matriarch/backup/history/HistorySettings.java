package io.matriarch.backup.history;

import io.matriarch.backup.archive.Moment;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The selection of changes to list.
 *
 * @param source a backup, or the dataDir or zoo.cfg of a server; null to read the history of a running server
 * @param logDir the server's dataLogDir; null if {@code source} implies it
 * @param path a valid znode path, including any chroot
 * @param listsRoutine whether the summary includes what looks like ordinary work
 * @param maxChanges the number of latest changes to list
 */
public record HistorySettings(
        @Nullable Path source,
        @Nullable Path logDir,
        String path,
        boolean isRecursive,
        @Nullable Moment since,
        @Nullable Moment until,
        Layout layout,
        boolean listsRoutine,
        long maxChanges) {
    /** The position of the summary of deletions and overwrites, relative to the changes. */
    public enum Layout {
        SUMMARY_FIRST,
        SUMMARY_LAST,
        SUMMARY_ONLY
    }
}
