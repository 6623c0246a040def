package io.matriarch.backup.disk;

import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Zxid;
import org.jspecify.annotations.Nullable;

/**
 * A problem or a note about a file.
 *
 * @param isWrong true for a problem, which sets exit code 1; false for a note
 * @param file the file's path
 * @param offset the offset in the uncompressed file; -1 if the finding concerns the whole file
 * @param zxid the affected transaction, or the last valid one before the offset; null if there is none
 * @param what the description
 * @param remedy the fix; empty if no action is needed
 */
public record Finding(
        boolean isWrong, String file, long offset, @Nullable Zxid zxid, String what, String remedy) {
    /** The fix for a history that differs from what the ensemble committed. */
    static final String GET_A_SNAPSHOT =
            "if the other servers are healthy, stop this server, move the files in version-2 elsewhere (except"
                    + " acceptedEpoch and currentEpoch) and start it: the leader sends a snapshot; restore a"
                    + " standalone server from a backup";

    static Finding wrong(StoredFile file, long offset, @Nullable Zxid zxid, String what, String remedy) {
        return new Finding(true, file.path(), offset, zxid, what, remedy);
    }

    /** Returns a note about a whole directory. */
    static Finding note(String directory, String what, String remedy) {
        return new Finding(false, directory, -1, null, what, remedy);
    }

    static Finding note(StoredFile file, long offset, @Nullable Zxid zxid, String what) {
        return new Finding(false, file.path(), offset, zxid, what, "");
    }
}
