package io.matriarch.storage;

import java.io.IOException;
import java.util.List;

/**
 * The files that another program has removed or replaced under a running server (DISK-15).
 *
 * @param rewritten the paths that are durable again
 * @param unrecoverable the paths whose content is gone, so that only a new snapshot can replace them
 */
public record FileLoss(List<String> rewritten, List<String> unrecoverable) {
    public FileLoss {
        rewritten = List.copyOf(rewritten);
        unrecoverable = List.copyOf(unrecoverable);
    }

    /** The host's part in a repair. Both methods are called on the thread that uses the storage. */
    public interface Handler {
        /** Creates and locks the data directories again, before any file is rewritten. */
        void reclaimDirectories() throws IOException;

        void report(FileLoss loss);
    }
}
