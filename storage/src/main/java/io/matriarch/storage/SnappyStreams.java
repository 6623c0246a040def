package io.matriarch.storage;

import io.matriarch.wire.MalformedException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyError;
import org.xerial.snappy.SnappyInputStream;
import org.xerial.snappy.SnappyOutputStream;

/** The streams of snappy-java (DISK-5.8). No other class names that library, so it is loaded only when Snappy is used. */
final class SnappyStreams {
    /** ZooKeeper writes 32 KiB blocks. The library rejects a block that claims to be more than 22 times its compressed size. */
    private static final int MAX_COMPRESSED_BLOCK_BYTES = 1 << 20;

    private SnappyStreams() {}

    /**
     * Without its native library, snappy-java uses Java code, unless that is disabled or an application has an older version. It then
     * throws the same errors as for invalid data, so this must be called first.
     */
    private static void loadLibrary() {
        try {
            Snappy.maxCompressedLength(0);
        } catch (LinkageError | SnappyError e) {
            throw new StorageException(
                    "Snappy's native library cannot be loaded: " + e
                            + ". Set -Dorg.xerial.snappy.tempdir to a writable directory that is not mounted with noexec.",
                    e);
        }
    }

    static OutputStream into(OutputStream out) {
        loadLibrary();
        return new SnappyOutputStream(out);
    }

    /** Returns a stream that throws {@link IOException} or {@link MalformedException} for invalid data. */
    static InputStream from(InputStream in) throws IOException {
        loadLibrary();
        return new SnappyInputStream(in, MAX_COMPRESSED_BLOCK_BYTES) {
            /** The library would read a file without a header into memory, as one block. */
            @Override
            protected void readFully(byte[] start, int length) {
                throw new MalformedException("not a snappy stream: bad magic");
            }

            @Override
            protected boolean hasNextChunk() throws IOException {
                try {
                    return super.hasNextChunk();
                } catch (SnappyError badLength) {
                    throw new IOException(badLength.getMessage(), badLength);
                }
            }
        };
    }
}
