package io.matriarch.server.internal.disk;

import io.matriarch.wire.text.Sizes;
import java.io.File;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * One measurement of the disk that holds a directory.
 *
 * @param usedBytes excludes blocks that are reserved for root
 * @param availableBytes what this process can still write
 */
public record DiskUsage(Path directory, long sizeBytes, long usedBytes, long availableBytes) {
    /** Measures the disk. Blocks if the disk hangs. All values are 0 if the directory does not exist. */
    static DiskUsage of(Path directory) {
        File file = directory.toFile();
        long size = file.getTotalSpace();
        return new DiskUsage(directory, size, size - file.getFreeSpace(), file.getUsableSpace());
    }

    /** Returns the usage as {@code df} prints it. */
    int usedPercent() {
        return (int) Math.ceil(100.0 * usedBytes / Math.max(1, usedBytes + availableBytes));
    }

    /**
     * Returns a warning if space is low, or else null.
     *
     * @param snapshotBytes the expected size of the next snapshot on this disk; 0 if snapshots go elsewhere
     */
    @Nullable
    String warning(int thresholdPercent, long snapshotBytes) {
        boolean isFull = usedPercent() >= thresholdPercent;
        if (sizeBytes == 0 || (!isFull && availableBytes >= 2 * snapshotBytes)) {
            return null;
        }
        return "low disk space: the disk of " + directory + " is " + usedPercent() + " % full, with "
                + Sizes.disk(availableBytes) + " available"
                + (isFull ? "" : ", and a snapshot takes " + Sizes.disk(snapshotBytes))
                + ". The server stops when it cannot write its log. Run 'matriarch purge', or free or add disk space";
    }
}
