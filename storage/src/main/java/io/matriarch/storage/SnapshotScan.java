package io.matriarch.storage;

import io.matriarch.storage.SnapshotReader.Trailers;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading one snapshot file without modifying it (DISK-5).
 *
 * @param digestZxid the last transaction that the digest covers; null if there is no digest trailer
 * @param digest the tree digest at {@code digestZxid}
 * @param lastZxid the last transaction when writing ended; null if there is no last-zxid trailer
 * @param damage a description of the problem; null if the file is complete and all checksums match
 * @param goodBytes the number of valid uncompressed bytes, which is the offset of any damage
 */
public record SnapshotScan(
        @Nullable Zxid digestZxid,
        long digest,
        @Nullable Zxid lastZxid,
        @Nullable String damage,
        long goodBytes) {
    /** Reads {@code file} and passes its pieces to {@code consumer}. The End piece is passed only if all checksums match. */
    public static SnapshotScan read(FileSystem files, StoredFile file, Consumer<SnapshotPiece> consumer)
            throws IOException {
        SnapshotReader reader = new SnapshotReader(consumer);
        try {
            Trailers trailers = reader.readFile(files, file.numbered());
            return new SnapshotScan(
                    trailers.digestZxid(), trailers.digest(), trailers.lastZxid(), null, reader.goodBytes());
        } catch (MalformedException broken) {
            return new SnapshotScan(null, 0, null, broken.getMessage(), reader.goodBytes());
        }
    }

    /** Returns the last zxid that a possibly fuzzy snapshot may contain in part, at least {@code named} (DISK-5.7). */
    public Zxid endOf(Zxid named) {
        return new Trailers(digestZxid, digest, lastZxid).endOf(named);
    }
}
