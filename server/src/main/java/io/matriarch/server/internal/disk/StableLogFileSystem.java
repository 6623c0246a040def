package io.matriarch.server.internal.disk;

import io.matriarch.storage.FileSystem;
import io.matriarch.storage.ForwardingFileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Shows each transaction log as it was when it was first read. A running server appends records into preallocated zeros. A reader that saw
 * those zeros and then a later record would report a hole.
 */
public final class StableLogFileSystem extends ForwardingFileSystem {
    private static final int CHUNK_BYTES = 64 << 10;

    public StableLogFileSystem(FileSystem files) {
        super(files);
    }

    @Override
    public ReadableFile openForReading(String path) throws IOException {
        ReadableFile file = super.openForReading(path);
        return path.startsWith("log.", path.lastIndexOf('/') + 1) ? new StableLog(file) : file;
    }

    private static final class StableLog implements ReadableFile {
        private final ReadableFile file;
        private long sizeBytes = -1;
        private long writtenBytes = -1;

        StableLog(ReadableFile file) {
            this.file = file;
        }

        @Override
        public long size() throws IOException {
            if (sizeBytes < 0) {
                sizeBytes = file.size();
            }
            return sizeBytes;
        }

        @Override
        public int read(long position, ByteBuffer target) throws IOException {
            if (writtenBytes < 0) {
                writtenBytes = findEnd();
            }
            int start = target.position();
            int count = file.read(position, target);
            int stable = (int) Math.max(0, Math.min(count, writtenBytes - position));
            target.put(start + stable, new byte[count - stable]);
            return count;
        }

        /** Returns the offset after the last byte that is not zero. Logs are written in order, so all bytes before it are final. */
        private long findEnd() throws IOException {
            byte[] zeros = new byte[CHUNK_BYTES];
            byte[] chunk = new byte[CHUNK_BYTES];
            for (long start = size() / CHUNK_BYTES * CHUNK_BYTES; start >= 0; start -= CHUNK_BYTES) {
                ByteBuffer buffer = ByteBuffer.wrap(chunk);
                while (buffer.hasRemaining() && file.read(start + buffer.position(), buffer) > 0) {
                    // Read until the chunk is full or the file ends.
                }
                if (!Arrays.equals(chunk, zeros)) {
                    int end = CHUNK_BYTES;
                    while (chunk[end - 1] == 0) {
                        end--;
                    }
                    return start + end;
                }
            }
            return 0;
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
