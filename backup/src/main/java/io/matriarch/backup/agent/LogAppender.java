package io.matriarch.backup.agent;

import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.FileSystem;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Writes one log of a backup, under a temporary name until it is published. Unlike a server's log, the file is not preallocated and only
 * grows by whole records, so a copy of it is always a prefix.
 */
final class LogAppender implements Closeable {
    private static final int FLUSH_BYTES = 256 << 10;

    private final BackupDirectory directory;
    private final JuteWriter buffer = new JuteWriter(FLUSH_BYTES);
    private final Zxid previous;
    private final Zxid first;
    private FileSystem.WritableFile file;
    private Zxid last;
    private long lastMillis;
    private long writtenBytes;
    private long durableBytes;
    private boolean isPublished;

    /** Creates the log whose first record will be {@code first}, which follows {@code previous}. */
    LogAppender(BackupDirectory directory, Zxid previous, Zxid first) throws IOException {
        this.directory = directory;
        this.previous = previous;
        this.first = first;
        this.last = first;
        this.file = directory.files().openForWriting(temporaryPath());
        LogFormat.encodeHeader(buffer);
    }

    private String temporaryPath() {
        return directory.pathOf(describe().name() + BackupDirectory.TMP);
    }

    void append(LogEntry entry, long timeMillis) throws IOException {
        LogFormat.encodeRecord(buffer, entry.payload());
        last = entry.zxid();
        lastMillis = timeMillis;
        if (buffer.length() >= FLUSH_BYTES) {
            flush();
        }
    }

    private void flush() throws IOException {
        file.write(writtenBytes, ByteBuffer.wrap(buffer.array(), 0, buffer.length()));
        writtenBytes += buffer.length();
        buffer.reset();
    }

    /** Makes all records durable under the log's final name, and returns the log's entry for the manifest. */
    BackupManifest.Log publish() throws IOException {
        flush();
        if (durableBytes < writtenBytes) {
            file.force();
            durableBytes = writtenBytes;
        }
        if (!isPublished) {
            // Some SMB and FUSE volumes cannot rename an open file.
            file.close();
            directory.publish(describe().name());
            file = directory.files().openForWriting(directory.pathOf(describe().name()));
            isPublished = true;
        }
        return describe();
    }

    private BackupManifest.Log describe() {
        return new BackupManifest.Log(previous, first, last, lastMillis, writtenBytes);
    }

    /** Closes the file, and deletes it if it was never published. */
    @Override
    public void close() throws IOException {
        file.close();
        directory.files().delete(temporaryPath());
    }
}
