package io.matriarch.backup.transfer;

import io.matriarch.backup.subtree.SparseTree;
import io.matriarch.backup.subtree.SubtreeException;
import io.matriarch.storage.TextFiles;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/** Holds the data of an import's znodes: the first megabytes in memory, and the rest in a private file that has no name. */
final class DataSpool implements Closeable {
    private static final long MAX_HEAP_BYTES = 8 << 20;

    private long heapBytes;
    private long fileBytes;
    private @Nullable FileChannel file;

    SparseTree.Data add(byte @Nullable [] data) throws IOException {
        if (data == null || data.length == 0 || heapBytes + data.length <= MAX_HEAP_BYTES) {
            heapBytes += data == null ? 0 : data.length;
            return () -> data;
        }
        long offset = fileBytes;
        int length = data.length;
        try {
            FileChannel channel = open();
            for (ByteBuffer rest = ByteBuffer.wrap(data); rest.hasRemaining(); ) {
                fileBytes += channel.write(rest, fileBytes);
            }
            return () -> read(channel, offset, length);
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

    private static byte[] read(FileChannel channel, long offset, int length) throws IOException {
        ByteBuffer data = ByteBuffer.allocate(length);
        while (data.hasRemaining()) {
            if (channel.read(data, offset + data.position()) < 0) {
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
