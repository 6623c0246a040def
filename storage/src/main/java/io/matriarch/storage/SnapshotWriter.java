package io.matriarch.storage;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotEncoder;
import io.matriarch.wire.disk.SnapshotFormat;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.Adler32;

/**
 * Writes one snapshot piece by piece, with checksums, trailers (DISK-5.1) and optional compression.
 *
 * <p>The file is fsynced as it grows. A single fsync at the end would take time proportional to the tree size and delay the log.
 */
final class SnapshotWriter {
    /** The maximum number of bytes written between fsyncs, unless a single write is larger. */
    static final int MAX_UNFORCED_BYTES = 1 << 20;

    /** The same for a snapshot that no log write waits for. Each fsync delays the transfer by the disk's latency. */
    static final int MAX_UNFORCED_INCOMING_BYTES = 16 << 20;

    /** The buffers are not in the heap ledger and must stay small, so large data is not copied. */
    private static final int FLUSH_BYTES = 256 << 10;

    private final FileSystem.WritableFile file;
    private final String path;
    private final Zxid zxid;
    private final boolean writesTrailers;
    private final int maxUnforcedBytes;
    private final Adler32 adler = new Adler32();
    private JuteWriter buffer = new JuteWriter(FLUSH_BYTES);
    private final OutputStream out;
    private long position;
    private long unforcedBytes;
    private int largestPieceBytes;
    private boolean isComplete;

    /** Starts a snapshot of the history up to {@code zxid}, overwriting any file at {@code path}. */
    SnapshotWriter(FileSystem files, String path, Zxid zxid, StorageOptions options) throws IOException {
        this(files, path, zxid, options, MAX_UNFORCED_BYTES);
    }

    SnapshotWriter(FileSystem files, String path, Zxid zxid, StorageOptions options, int maxUnforcedBytes)
            throws IOException {
        this.maxUnforcedBytes = maxUnforcedBytes;
        this.path = path;
        this.zxid = zxid;
        this.writesTrailers = options.writesTrailers();
        this.file = files.openForWriting(path);
        file.truncate(0);
        this.out = new BufferedOutputStream(options.compression().into(new FileOutput()), FLUSH_BYTES / 2);
        buffer.resetToShare();
        SnapshotFormat.encodeHeader(buffer);
    }

    String path() {
        return path;
    }

    /** Whether the last piece was written. */
    boolean isComplete() {
        return isComplete;
    }

    /** An upper bound on the size of each path, znode data and ACL that was written. */
    int largestPieceBytes() {
        return largestPieceBytes;
    }

    /** Writes the next piece. The End piece must be the last. */
    void write(SnapshotPiece piece) throws IOException {
        if (isComplete) {
            throw new IllegalStateException("cannot write a piece after the end of snapshot " + path);
        }
        SnapshotEncoder.encode(piece, buffer);
        largestPieceBytes = Math.max(largestPieceBytes, buffer.totalLength());
        if (piece instanceof SnapshotPiece.End end) {
            writeSeals(end);
            isComplete = true;
        } else {
            flush();
        }
    }

    /** Makes the content durable and closes the file. */
    void finish() throws IOException {
        flush();
        out.close();
        file.force();
        file.close();
    }

    /** Closes the file without flushing or fsyncing it. */
    void close() throws IOException {
        file.close();
    }

    private void writeSeals(SnapshotPiece.End end) throws IOException {
        flush();
        SnapshotFormat.encodeSeal(buffer, adler.getValue());
        if (writesTrailers) {
            flush();
            Zxid digestZxid = end.zxid();
            // Compat: a trailer of zeros, whose zxid precedes the one in the file name, means that the digest is
            // unknown (DISK-5.7).
            SnapshotFormat.encodeDigest(
                    buffer, digestZxid == null ? Zxid.ZERO : digestZxid, digestZxid == null ? 0 : end.digest());
            flush();
            SnapshotFormat.encodeSeal(buffer, adler.getValue());
            SnapshotFormat.encodeLastZxid(buffer, zxid);
            flush();
            SnapshotFormat.encodeSeal(buffer, adler.getValue());
        }
        flush();
    }

    private void flush() throws IOException {
        boolean isContiguous = buffer.totalLength() == buffer.length();
        for (Bytes piece : isContiguous ? List.of(Bytes.wrap(buffer.array(), 0, buffer.length())) : buffer.pieces()) {
            adler.update(piece.array(), piece.offset(), piece.length());
            out.write(piece.array(), piece.offset(), piece.length());
        }
        if (buffer.array().length > FLUSH_BYTES) {
            buffer = new JuteWriter(FLUSH_BYTES);
        }
        buffer.resetToShare();
    }

    /** Writes the file sequentially. Closing this stream leaves the file open, so that it can still be fsynced. */
    private final class FileOutput extends OutputStream {
        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            if (unforcedBytes > 0 && unforcedBytes + length > maxUnforcedBytes) {
                file.force();
                unforcedBytes = 0;
            }
            file.write(position, ByteBuffer.wrap(source, offset, length));
            position += length;
            unforcedBytes += length;
        }

        @Override
        public void close() {}
    }
}
