package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot or log that a restart needs. An open handle keeps its content readable after another program deletes or replaces it.
 *
 * <p>The file is recognized by its first and last bytes, because inode numbers and times are unstable on some volumes. An exact copy is as
 * good as the original. The {@link Scrub} finds damage in the middle.
 */
final class HeldFile {
    private static final int SAMPLE_BYTES = 64;

    private final FileSystem files;
    private final NumberedFile file;
    private FileSystem.@Nullable ReadableFile handle;
    private boolean isLost;

    /** No transaction in the file is later than this. */
    private Zxid last;

    /** The length of the data. It exceeds {@link #sampledEnd} if records were appended since the last check. */
    private long end;

    private long sampledEnd;
    private Bytes head = Bytes.EMPTY;
    private Bytes tail = Bytes.EMPTY;

    /** Opens a file whose data ends at {@code limit}, or with the file if that is shorter. */
    HeldFile(FileSystem files, NumberedFile file, Zxid last, long limit) throws IOException {
        this.files = files;
        this.file = file;
        this.last = last;
        try {
            FileSystem.ReadableFile opened = files.openForReading(file.path());
            handle = opened;
            end = Math.min(limit, opened.size());
            sample(opened);
        } catch (NoSuchFileException alreadyRemoved) {
            // The next check reports it.
        }
    }

    String path() {
        return file.path();
    }

    Zxid last() {
        return last;
    }

    /** Whether {@link #restore} has failed. */
    boolean isLost() {
        return isLost;
    }

    /** Notes that the log now ends with the record {@code zxid}, before the offset {@code position}. */
    void extend(Zxid zxid, long position) {
        last = zxid;
        end = position;
    }

    /** Whether the path still leads to the data. */
    boolean isInPlace() throws IOException {
        try (FileSystem.ReadableFile found = files.openForReading(path())) {
            if (!hasData(found)) {
                return false;
            }
            sample(found);
            return true;
        } catch (NoSuchFileException missing) {
            return false;
        }
    }

    /**
     * Copies the data from the handle to the path, and sets aside any other file there. Durable on return. The file is lost
     * if it was overwritten in place, if the volume does not keep deleted files readable, or if there is no room for the copy.
     */
    void restore() throws IOException {
        String incoming = FileCopy.withPrefix(DataDirLayout.INCOMING_PREFIX, path());
        files.delete(incoming);
        if (!copyTo(incoming)) {
            files.delete(incoming);
            isLost = true;
            release();
            return;
        }
        FileCopy.moveAside(files, path());
        files.rename(incoming, path());
        files.forceDirectory(file.directory());
        FileSystem.ReadableFile restored = files.openForReading(path());
        release();
        handle = restored;
    }

    /** Closes the handle. The file can still be checked, but not restored. */
    void release() {
        FileSystem.ReadableFile closing = handle;
        handle = null;
        try {
            if (closing != null) {
                closing.close();
            }
        } catch (IOException stale) {
            // Nothing was written through this handle.
        }
    }

    private boolean copyTo(String target) throws IOException {
        FileSystem.ReadableFile source = handle;
        try {
            if (source == null || !hasData(source)) {
                return false;
            }
            FileCopy.prefix(files, source, end, target);
            return true;
        } catch (NoSuchFileException directoryRemovedAgain) {
            throw directoryRemovedAgain;
        } catch (IOException unreadableOrFull) {
            return false;
        }
    }

    private boolean hasData(FileSystem.ReadableFile found) throws IOException {
        return FileCopy.read(found, 0, head.length()).equals(head)
                && FileCopy.read(found, sampledEnd - tail.length(), tail.length())
                        .equals(tail)
                && (end == sampledEnd
                        || FileCopy.read(found, end - 1, 1).equals(Bytes.wrap(new byte[] {LogFormat.END_MARK})));
    }

    private void sample(FileSystem.ReadableFile found) throws IOException {
        if (end == sampledEnd) {
            return;
        }
        int length = (int) Math.min(SAMPLE_BYTES, end);
        Bytes newHead = FileCopy.read(found, 0, length);
        Bytes newTail = FileCopy.read(found, end - length, length);
        if (newTail.length() == length) {
            head = newHead;
            tail = newTail;
            sampledEnd = end;
        }
    }
}
