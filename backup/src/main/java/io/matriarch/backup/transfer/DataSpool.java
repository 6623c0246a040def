package io.matriarch.backup.transfer;

import io.matriarch.backup.subtree.SubtreeException;
import io.matriarch.storage.TextFiles;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/** Holds the data of an import's znodes: the last megabytes in memory, and the rest in a private file that has no name. */
final class DataSpool implements Closeable {
    private static final int MAX_HEAP_BYTES = 8 << 20;

    /** A channel copies each write into native memory of the same size. */
    private static final int MAX_WRITE_BYTES = 256 << 10;

    /** The data that follows the file's. No znode's data is split between the two. */
    private byte[] tail = new byte[0];

    private int tailBytes;
    private long fileBytes;
    private @Nullable FileChannel file;

    /** Appends {@code data}, and returns its offset. */
    long add(byte[] data) throws IOException {
        long offset = fileBytes + tailBytes;
        if (data.length > MAX_HEAP_BYTES - tailBytes) {
            write(tail, tailBytes);
            tailBytes = 0;
            write(data, data.length);
            return offset;
        }
        int end = tailBytes + data.length;
        if (end > tail.length) {
            tail = Arrays.copyOf(tail, Math.min(MAX_HEAP_BYTES, 2 * end));
        }
        System.arraycopy(data, 0, tail, tailBytes, data.length);
        tailBytes = end;
        return offset;
    }

    private void write(byte[] data, int length) throws SubtreeException {
        try {
            for (int done = 0; done < length; ) {
                ByteBuffer part = ByteBuffer.wrap(data, done, Math.min(MAX_WRITE_BYTES, length - done));
                done += open().write(part, fileBytes + done);
            }
            fileBytes += length;
        } catch (IOException e) {
            throw new SubtreeException(
                    Code.SYSTEMERROR,
                    "Cannot write a temporary file in " + System.getProperty("java.io.tmpdir") + ": "
                            + TextFiles.describeReadError(e)
                            + "; free space, or set -Djava.io.tmpdir in JVMFLAGS");
        }
    }

    private FileChannel open() throws IOException {
        if (file == null) {
            file = FileChannel.open(
                    Files.createTempFile("matriarch-import", ".tmp"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        return file;
    }

    /** Returns the data of one call to {@link #add}. */
    byte[] read(long offset, int length) throws IOException {
        if (offset >= fileBytes) {
            int from = (int) (offset - fileBytes);
            return Arrays.copyOfRange(tail, from, from + length);
        }
        ByteBuffer data = ByteBuffer.allocate(length);
        while (data.hasRemaining()) {
            if (open().read(data, offset + data.position()) < 0) {
                throw new EOFException("the temporary file was truncated");
            }
        }
        return data.array();
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
