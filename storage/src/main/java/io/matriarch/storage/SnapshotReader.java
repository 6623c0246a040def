package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.TooLargeException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotDecoder;
import io.matriarch.wire.disk.SnapshotFormat;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.zip.Adler32;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads an uncompressed, gzip or Snappy snapshot in one pass and verifies its seals, the checksums after each section (DISK-5). The two
 * optional trailers are detected by which checksum matches, regardless of the writer's settings (DISK-R13).
 */
final class SnapshotReader {
    /** The maximum size of a string, znode data or ACL in a snapshot. */
    static final int MAX_FIELD_BYTES = 64 << 20;

    private static final int CHUNK_BYTES = 64 << 10;
    private static final int MAX_TAIL_BYTES =
            3 * SnapshotFormat.SEAL_BYTES + SnapshotFormat.DIGEST_BYTES + SnapshotFormat.LAST_ZXID_BYTES;

    /** The path "/" with its length. */
    private static final Bytes END_OF_ZNODES = Bytes.wrap(new byte[] {0, 0, 0, 1, '/'});

    private final Consumer<SnapshotPiece> consumer;
    private final Adler32 adler = new Adler32();
    private @Nullable SnapshotDecoder stream;
    private long fedBytes;

    SnapshotReader(Consumer<SnapshotPiece> consumer) {
        this.consumer = consumer;
    }

    /**
     * The content of a snapshot's trailers.
     *
     * @param digestZxid the last transaction that the digest covers; null if there is no digest trailer
     * @param digest the tree digest at {@code digestZxid}
     * @param lastZxid the last transaction when writing ended; null if there is no last-zxid trailer
     */
    record Trailers(
            @Nullable Zxid digestZxid,
            long digest,
            @Nullable Zxid lastZxid) {
        /**
         * Returns the last zxid that the snapshot may contain, at least {@code named}. A fuzzy snapshot extends past the zxid in its name.
         */
        Zxid endOf(Zxid named) {
            Zxid end = named;
            if (digestZxid != null && digestZxid.isAfter(end)) {
                end = digestZxid;
            }
            if (lastZxid != null && lastZxid.isAfter(end)) {
                end = lastZxid;
            }
            return end;
        }
    }

    /**
     * Reads {@code file} and passes its pieces to {@code consumer}. The final End piece is passed only after all checksums are verified. It
     * carries the digest only if the digest's zxid is after the zxid in the file name, which means that the snapshot is fuzzy.
     *
     * @throws MalformedException if the snapshot is incomplete or damaged, or {@code consumer} rejects it
     */
    static Trailers read(FileSystem files, NumberedFile file, Consumer<SnapshotPiece> consumer) throws IOException {
        return new SnapshotReader(consumer).readFile(files, file);
    }

    /**
     * Verifies the checksums of {@code file} and returns its trailers. The znodes are decoded only if their end cannot be found otherwise.
     *
     * @throws MalformedException if the snapshot is incomplete or damaged
     */
    static Trailers readTrailers(FileSystem files, NumberedFile file) throws IOException {
        Trailers trailers = null;
        if (!file.isSnappy() && !file.isGzip()) {
            try (FileSystem.ReadableFile opened = files.openForReading(file.path())) {
                trailers = new SnapshotReader(piece -> {}).skipToTrailers(new FileInput(opened), opened.size());
            }
        }
        return trailers == null ? read(files, file, piece -> {}) : trailers;
    }

    /** Searches the last bytes for the first seal, which follows the end of the znodes. Returns null if it is not there. */
    private @Nullable Trailers skipToTrailers(InputStream in, long sizeBytes) throws IOException {
        byte[] chunk = new byte[(int) Math.min(sizeBytes, CHUNK_BYTES)];
        int tailBytes = END_OF_ZNODES.length() + MAX_TAIL_BYTES;
        for (long left = sizeBytes - tailBytes; left > 0; left -= CHUNK_BYTES) {
            adler.update(chunk, 0, in.readNBytes(chunk, 0, (int) Math.min(left, CHUNK_BYTES)));
        }
        Bytes tail = Bytes.wrap(in.readNBytes(tailBytes));
        for (int at = 0; at < tail.length(); at++) {
            int from = Math.max(0, at - END_OF_ZNODES.length());
            if (tail.slice(from, at).equals(END_OF_ZNODES) && isSealed(tail, at)) {
                return checkSeals(tail.slice(at, tail.length()));
            }
            update(tail, at, at + 1);
        }
        return null;
    }

    /** Whether {@code file} can be read completely and all its checksums match. */
    static boolean isIntact(FileSystem files, NumberedFile file) throws IOException {
        try {
            read(files, file, piece -> {});
            return true;
        } catch (MalformedException broken) {
            return false;
        }
    }

    /** Like {@link #read}, but the caller can query {@link #goodBytes} afterward. */
    Trailers readFile(FileSystem files, NumberedFile file) throws IOException {
        try (FileSystem.ReadableFile opened = files.openForReading(file.path())) {
            FileInput stored = new FileInput(opened);
            try (InputStream in = uncompressed(stored, file)) {
                return read(in, file.zxid());
            } catch (IOException e) {
                if (stored.hasFailed) {
                    throw e;
                }
                throw new MalformedException(
                        "invalid " + (file.isSnappy() ? "snappy" : "gzip") + " data: " + e.getMessage());
            }
        } catch (TooLargeException large) {
            throw new MalformedException(large.getMessage() + LogReader.FIXED_LIMIT_ADVICE);
        }
    }

    /** Returns the number of valid uncompressed bytes. After a failure, this is the offset of the damage. */
    long goodBytes() {
        return stream == null ? 0 : fedBytes - stream.rest().length();
    }

    private static InputStream uncompressed(InputStream plain, NumberedFile file) throws IOException {
        if (file.isSnappy()) {
            return SnappyStreams.from(plain);
        }
        return file.isGzip() ? new GZIPInputStream(plain, CHUNK_BYTES) : plain;
    }

    private Trailers read(InputStream in, Zxid named) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        Bytes header = Bytes.wrap(in.readNBytes(SnapshotFormat.HEADER_BYTES));
        SnapshotFormat.checkHeader(header);
        adler.update(header.array(), header.offset(), header.length());
        SnapshotDecoder decoder = new SnapshotDecoder(SnapshotDecoder.Source.FILE, MAX_FIELD_BYTES);
        stream = decoder;
        fedBytes = SnapshotFormat.HEADER_BYTES;
        while (true) {
            int length = in.readNBytes(chunk, 0, chunk.length);
            if (length == 0) {
                throw new MalformedException("the file ends inside the znodes");
            }
            decoder.feed(Bytes.wrap(chunk, 0, length));
            fedBytes += length;
            takePieces(decoder);
            if (decoder.isDone()) {
                // Bytes carried over from an earlier chunk were decoded, so the undecoded rest lies within this chunk.
                Bytes rest = decoder.rest();
                adler.update(chunk, 0, length - rest.length());
                byte[] more = in.readNBytes(Math.max(0, MAX_TAIL_BYTES - rest.length()));
                return finish(join(rest, more), named);
            }
            adler.update(chunk, 0, length);
        }
    }

    private void takePieces(SnapshotDecoder decoder) {
        for (SnapshotPiece piece = decoder.next(); piece != null; piece = decoder.next()) {
            if (!(piece instanceof SnapshotPiece.End)) {
                consumer.accept(piece);
            }
        }
    }

    private Trailers finish(Bytes tail, Zxid named) {
        Trailers trailers = checkSeals(tail);
        Zxid digestZxid = trailers.digestZxid();
        // Compat: ZooKeeper serializes znodes while it applies transactions, so a snapshot may contain part of the
        // transaction after the one in the trailer. This was seen in two of six snapshots of an idle 3.9.5 server. A
        // digest at the file's own zxid is therefore unreliable. A later digest marks the end of the fuzzy range.
        boolean isDigestOfUse = digestZxid != null && digestZxid.isAfter(named);
        consumer.accept(isDigestOfUse ? new SnapshotPiece.End(digestZxid, trailers.digest()) : SnapshotPiece.End.BARE);
        return trailers;
    }

    private Trailers checkSeals(Bytes tail) {
        if (!isSealed(tail, 0)) {
            throw new MalformedException("the checksum of the znodes is wrong or missing");
        }
        int at = SnapshotFormat.SEAL_BYTES;
        update(tail, 0, at);
        if (at == tail.length()) {
            return new Trailers(null, 0, null);
        }
        SnapshotPiece.End digest = null;
        long before = adler.getValue();
        int digestEnd = at + SnapshotFormat.DIGEST_BYTES;
        if (tail.length() >= digestEnd + SnapshotFormat.SEAL_BYTES
                && adlerOver(before, tail, at, digestEnd) == sealAt(tail, digestEnd)) {
            digest = SnapshotFormat.decodeDigest(tail.slice(at, digestEnd));
            at = digestEnd + SnapshotFormat.SEAL_BYTES;
            before = adlerOver(before, tail, digestEnd - SnapshotFormat.DIGEST_BYTES, at);
            if (at == tail.length()) {
                return new Trailers(digest.zxid(), digest.digest(), null);
            }
        }
        int lastEnd = at + SnapshotFormat.LAST_ZXID_BYTES;
        if (tail.length() < lastEnd + SnapshotFormat.SEAL_BYTES
                || adlerOver(before, tail, at, lastEnd) != sealAt(tail, lastEnd)) {
            throw new MalformedException("the checksum of the trailers is wrong or missing");
        }
        Zxid lastZxid = SnapshotFormat.decodeLastZxid(tail.slice(at, lastEnd));
        return digest == null
                ? new Trailers(null, 0, lastZxid)
                : new Trailers(digest.zxid(), digest.digest(), lastZxid);
    }

    private boolean isSealed(Bytes tail, int at) {
        return tail.length() >= at + SnapshotFormat.SEAL_BYTES && adler.getValue() == sealAt(tail, at);
    }

    private void update(Bytes tail, int from, int to) {
        adler.update(tail.array(), tail.offset() + from, to - from);
    }

    private static long sealAt(Bytes tail, int at) {
        return SnapshotFormat.decodeSeal(tail.slice(at, at + SnapshotFormat.SEAL_BYTES));
    }

    /** Continues an Adler-32 (RFC 1950) from {@code value}. The JDK class cannot resume from a saved value to try two alternatives. */
    private static long adlerOver(long value, Bytes bytes, int from, int to) {
        final int modulus = 65521;
        long a = value & 0xFFFF;
        long b = value >>> 16;
        for (int i = from; i < to; i++) {
            a = (a + (bytes.byteAt(i) & 0xFF)) % modulus;
            b = (b + a) % modulus;
        }
        return b << 16 | a;
    }

    private static Bytes join(Bytes first, byte[] second) {
        ByteBuffer joined = ByteBuffer.allocate(first.length() + second.length);
        joined.put(first.array(), first.offset(), first.length()).put(second);
        return Bytes.wrap(joined.array());
    }

    /** Reads a file sequentially as a stream. */
    private static final class FileInput extends InputStream {
        private final FileSystem.ReadableFile file;
        private long position;

        /** Distinguishes an error of the disk from invalid data, for which a decompressor also throws IOException. */
        private boolean hasFailed;

        FileInput(FileSystem.ReadableFile file) {
            this.file = file;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            try {
                int count = file.read(position, ByteBuffer.wrap(target, offset, length));
                position += count;
                return count <= 0 ? -1 : count;
            } catch (IOException e) {
                hasFailed = true;
                throw e;
            }
        }
    }
}
