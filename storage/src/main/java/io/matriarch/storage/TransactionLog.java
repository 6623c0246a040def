package io.matriarch.storage;

import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Writes log records in ZooKeeper's format (DISK-2). Records are buffered and written with one write per batch. {@link #force} makes them
 * durable.
 *
 * <p>Recovery relies on two invariants. A new file is created only after the previous one is fsynced, and at most {@link
 * #MAX_UNFORCED_BYTES} are written between fsyncs. A crash can therefore tear only a bounded part at the end of the last file.
 */
final class TransactionLog {
    /** The maximum number of bytes written between fsyncs, unless a single write is larger. */
    static final long MAX_UNFORCED_BYTES = 8L << 20;

    /** The file is extended when a write comes within this distance of its end (DISK-2.2). */
    private static final int GROWTH_DISTANCE_BYTES = 4096;

    /**
     * Deviation: a file starts at this size and doubles until the step reaches {@code preAllocSize}. Recovery scans all zeros after the
     * last record for further records, and scanning 64 MiB takes a sixth of the startup time.
     */
    private static final int FIRST_GROWTH_BYTES = 1 << 20;

    /**
     * Extending a file does not allocate its disk blocks, and an fsync that must record new blocks takes a third longer. A small batch
     * therefore writes this many zeros after itself, which allocates the blocks for later batches.
     */
    private static final int BLOCKS_AHEAD_BYTES = 128 << 10;

    private static final int SMALL_GROUP_BYTES = 16 << 10;

    /** The buffer is flushed at this size, and larger records bypass it. It is not in the heap ledger and must stay small. */
    private static final int FLUSH_BYTES = 120 << 10;

    private final FileSystem files;
    private final DataDirLayout layout;
    private final long preAllocBytes;
    private final long maxFileBytes;
    private final LogIndex index;
    private final Listener listener;
    private final JuteWriter buffer = new JuteWriter(64 << 10);
    private @Nullable Zxid firstBuffered;
    private Zxid lastBuffered = Zxid.NONE;

    private FileSystem.@Nullable WritableFile file;
    private @Nullable NumberedFile openFile;
    private long position;
    private long knownSize;
    /** The offset up to which disk blocks are known to be allocated. */
    private long blocksEnd;

    /** The bytes of small batches that must follow a large one before blocks are allocated again. */
    private int smallBytesDue;

    private long unforcedBytes;

    /** Follows the files that the log writes. */
    interface Listener {
        void beforeCreate(Zxid first) throws IOException;

        void created(NumberedFile file) throws IOException;

        /** The open file now ends with the record {@code last}, before the offset {@code end}. */
        void written(Zxid last, long end);
    }

    TransactionLog(FileSystem files, DataDirLayout layout, StorageOptions options, LogIndex index, Listener listener) {
        this.index = index;
        this.listener = listener;
        this.files = files;
        this.layout = layout;
        this.preAllocBytes = options.preAllocBytes();
        this.maxFileBytes = options.maxLogFileBytes();
    }

    /** Resumes appending after the last record of an existing file (DISK-R8). Only zeros may follow {@code offset}. */
    void continueAt(NumberedFile existing, long offset) throws IOException {
        FileSystem.WritableFile opened = files.openForWriting(existing.path());
        file = opened;
        openFile = existing;
        position = offset;
        knownSize = opened.size();
        blocksEnd = offset;
    }

    /** Returns the file that receives appends; null if the next write starts a new one. */
    @Nullable
    NumberedFile openFile() {
        return openFile;
    }

    /** Returns the offset after the last record that was written to the open file. */
    long position() {
        return position;
    }

    /** Whether the next record will be the first of a new file. */
    boolean isRolled() {
        return file == null && firstBuffered == null;
    }

    /** Adds a record to the current batch. */
    void append(LogEntry entry) throws IOException {
        if (firstBuffered == null) {
            firstBuffered = entry.zxid();
        }
        lastBuffered = entry.zxid();
        if (entry.payload().length() >= FLUSH_BYTES) {
            LogFormat.encodePrefix(buffer, entry.payload());
            flush(entry.payload());
            return;
        }
        LogFormat.encodeRecord(buffer, entry.payload());
        if (buffer.length() >= FLUSH_BYTES) {
            flush();
        }
    }

    /** Makes everything appended so far durable. */
    void force() throws IOException {
        flush();
        if (file != null && unforcedBytes > 0) {
            file.force();
            unforcedBytes = 0;
        }
        // Compat: the size is checked after an fsync, so a file may exceed the limit by one batch (DISK-2.3).
        if (file != null && maxFileBytes > 0 && position > maxFileBytes) {
            close();
        }
    }

    /** Fsyncs and closes the file, so that the next append starts a new one. Releases the unused preallocated space. */
    void roll() throws IOException {
        force();
        if (file != null && knownSize > position) {
            file.truncate(position);
        }
        close();
    }

    /** Closes the file without an fsync. Data that was not fsynced may be lost. */
    void close() throws IOException {
        FileSystem.WritableFile closing = file;
        file = null;
        openFile = null;
        buffer.reset();
        firstBuffered = null;
        unforcedBytes = 0;
        if (closing != null) {
            closing.close();
        }
    }

    private void flush() throws IOException {
        flush(null);
    }

    /** Writes the buffer, and then {@code payload} as the rest of the record whose prefix ends the buffer. */
    private void flush(@Nullable Bytes payload) throws IOException {
        Zxid first = firstBuffered;
        if (first == null) {
            return;
        }
        FileSystem.WritableFile target = file == null ? create(first) : file;
        int length = buffer.length() + (payload == null ? 0 : payload.length() + 1);
        if (unforcedBytes > 0 && unforcedBytes + length > MAX_UNFORCED_BYTES) {
            target.force();
            unforcedBytes = 0;
        }
        preallocate(target, length);
        target.write(position, ByteBuffer.wrap(buffer.array(), 0, buffer.length()));
        if (payload != null) {
            target.write(
                    position + buffer.length(), ByteBuffer.wrap(payload.array(), payload.offset(), payload.length()));
            target.write(position + length - 1, ByteBuffer.wrap(new byte[] {LogFormat.END_MARK}));
        }
        index.offer(first, position);
        position += length;
        listener.written(lastBuffered, position);
        unforcedBytes += length;
        allocateBlocks(target, length);
        firstBuffered = null;
        buffer.reset();
    }

    /**
     * Creates a log file. Its header and name are durable before the first record is written, so a crash cannot lose them and keep records.
     */
    private FileSystem.WritableFile create(Zxid first) throws IOException {
        NumberedFile created = layout.logStartingAt(first);
        if (files.exists(created.path())) {
            throw new StorageException("log " + created.path()
                    + " already exists but is not part of the recovered history; move it away and restart the server");
        }
        listener.beforeCreate(first);
        FileSystem.WritableFile opened = files.openForWriting(created.path());
        file = opened;
        JuteWriter header = new JuteWriter(LogFormat.HEADER_BYTES);
        LogFormat.encodeHeader(header);
        position = 0;
        knownSize = 0;
        blocksEnd = 0;
        preallocate(opened, LogFormat.HEADER_BYTES);
        opened.write(0, ByteBuffer.wrap(header.array(), 0, LogFormat.HEADER_BYTES));
        position = LogFormat.HEADER_BYTES;
        openFile = created;
        listener.created(created);
        opened.force();
        files.forceDirectory(layout.logDirectory());
        return opened;
    }

    /** Extends the file with zeros ahead of the writes, so that most writes do not change its length. */
    private void preallocate(FileSystem.WritableFile target, int length) throws IOException {
        if (preAllocBytes <= 0 || position + length + GROWTH_DISTANCE_BYTES < knownSize) {
            return;
        }
        long needed = position + length + GROWTH_DISTANCE_BYTES - knownSize;
        long step = Math.min(preAllocBytes, Math.max(FIRST_GROWTH_BYTES, knownSize));
        knownSize += (needed / step + 1) * step;
        target.write(knownSize - 1, ByteBuffer.allocate(1));
    }

    /** Allocates disk blocks ahead of small batches; see {@link #BLOCKS_AHEAD_BYTES}. */
    private void allocateBlocks(FileSystem.WritableFile target, int length) throws IOException {
        long end = Math.min(position + BLOCKS_AHEAD_BYTES, knownSize);
        // Under a pipelined load, the next large batch would overwrite the zeros at once.
        smallBytesDue = length > SMALL_GROUP_BYTES ? SMALL_GROUP_BYTES : Math.max(0, smallBytesDue - length);
        if (position > blocksEnd && smallBytesDue == 0 && end > position) {
            target.write(position, ByteBuffer.allocate((int) (end - position)));
            blocksEnd = end;
        }
    }
}
