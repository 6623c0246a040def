package io.matriarch.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The compression of new snapshots ({@code zookeeper.snapshot.compression.method}, DISK-5.8). When a snapshot is read, its file extension
 * determines the compression.
 */
public enum SnapshotCompression {
    /** No compression. Readable by every ZooKeeper release. */
    NONE(""),
    /** Readable by ZooKeeper 3.6 and later. */
    GZIP(DataDirLayout.GZIP_SUFFIX),
    /** Readable by ZooKeeper 3.6 and later. Faster than gzip, but produces larger files. */
    SNAPPY(DataDirLayout.SNAPPY_SUFFIX);

    private static final int BUFFER_BYTES = 64 << 10;

    private final String suffix;

    SnapshotCompression(String suffix) {
        this.suffix = suffix;
    }

    /** Returns the file extension. */
    String suffix() {
        return suffix;
    }

    /** A stream that compresses into {@code out}; closing it closes {@code out}. */
    OutputStream into(OutputStream out) throws IOException {
        return switch (this) {
            case NONE -> out;
            case GZIP -> new GZIPOutputStream(out, BUFFER_BYTES);
            case SNAPPY -> SnappyStreams.into(out);
        };
    }
}
