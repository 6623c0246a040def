package io.matriarch.harness.ensemble;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A temporary file that measures fsync latency on the servers' disk. It is deleted when closed. */
public final class FsyncProbe implements AutoCloseable {
    private static final int APPENDED_BYTES = 1024;

    private final FileChannel channel;
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(APPENDED_BYTES);

    private FsyncProbe(FileChannel channel) {
        this.channel = channel;
    }

    /** Creates the file in the directory, which is created if missing. */
    public static FsyncProbe in(Path directory) throws IOException {
        Files.createDirectories(directory);
        Path file = Files.createTempFile(directory, "force", ".tmp");
        return new FsyncProbe(FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE));
    }

    /** Appends 1 KiB, fsyncs the file, and returns the elapsed nanoseconds. */
    public long appendNanos() throws IOException {
        long beganNanos = System.nanoTime();
        channel.write(bytes.rewind());
        channel.force(false);
        return System.nanoTime() - beganNanos;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
