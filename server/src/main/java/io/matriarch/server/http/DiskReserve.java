package io.matriarch.server.http;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/** Keeps uploads from using the disk space that the server needs for its transaction log. */
public final class DiskReserve {
    /** The reserve is this much, or a tenth of a smaller disk. */
    private static final long MAX_RESERVE_BYTES = 256L << 20;

    private DiskReserve() {}

    /** A write was rejected because it would use the reserve. */
    public static final class ExceededException extends IOException {
        private static final long serialVersionUID = 1;

        ExceededException(String message) {
            super(message);
        }
    }

    /** Checks that {@code sizeBytes} more fit into {@code directory}. Blocks while the disk does not respond. */
    public static void require(Path directory, long sizeBytes) throws ExceededException {
        File disk = directory.toFile();
        require(directory, sizeBytes, disk.getUsableSpace(), disk.getTotalSpace());
    }

    /** @param totalBytes zero if the file system does not report its size; nothing is rejected then */
    static void require(Path directory, long sizeBytes, long freeBytes, long totalBytes) throws ExceededException {
        long reserveBytes = Math.min(MAX_RESERVE_BYTES, totalBytes / 10);
        if (totalBytes > 0 && sizeBytes > freeBytes - reserveBytes) {
            throw new ExceededException("Not enough disk space in " + directory + ": " + sizeBytes
                    + " more bytes are needed, " + freeBytes + " are free, and " + reserveBytes
                    + " are reserved for the transaction log. Free some space and retry.");
        }
    }
}
