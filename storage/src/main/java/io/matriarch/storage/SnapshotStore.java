package io.matriarch.storage;

import io.matriarch.core.port.Effect;
import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Manages the snapshots being written. Each is written to a temporary file, then fsynced and renamed (DISK-R11). */
final class SnapshotStore {
    private final FileSystem files;
    private final DataDirLayout layout;
    private final StorageOptions options;
    private final Map<Long, SnapshotWriter> writers = new LinkedHashMap<>();
    private final Set<Long> displaced = new HashSet<>();

    SnapshotStore(FileSystem files, DataDirLayout layout, StorageOptions options) {
        this.files = files;
        this.layout = layout;
        this.options = options;
    }

    /** Writes a piece. The Tables piece opens the file. Other pieces are ignored if their snapshot is not open. */
    void write(Effect.WriteSnapshot effect) throws IOException {
        if (effect.piece() instanceof SnapshotPiece.Tables) {
            abandon(effect.snapshotId());
            String path = layout.incomingPath(effect.snapshotId());
            int maxUnforcedBytes = effect.isIncoming()
                    ? SnapshotWriter.MAX_UNFORCED_INCOMING_BYTES
                    : SnapshotWriter.MAX_UNFORCED_BYTES;
            writers.put(effect.snapshotId(), new SnapshotWriter(files, path, effect.zxid(), options, maxUnforcedBytes));
        }
        SnapshotWriter writer = writers.get(effect.snapshotId());
        if (writer != null) {
            writer.write(effect.piece());
        }
    }

    /**
     * Fsyncs a written snapshot and renames it durably. The snapshot must be {@linkplain #isInPlace in place}.
     *
     * @throws StorageException if the snapshot is incomplete
     */
    void finish(long id, Zxid zxid) throws IOException {
        SnapshotWriter writer = Objects.requireNonNull(writers.remove(id));
        complete(writer, id);
        renameToFinal(writer.path(), zxid);
    }

    /**
     * Fsyncs a written snapshot, reads it back to verify its checksums, and returns its temporary path. The caller must then call {@link
     * #renameToFinal}.
     *
     * @throws StorageException if the snapshot is missing, incomplete or fails verification
     */
    String finishVerified(long id, Zxid zxid) throws IOException {
        SnapshotWriter writer = writers.remove(id);
        if (writer == null) {
            throw new StorageException("snapshot " + id + " at " + zxid + " cannot be installed: it was not written");
        }
        complete(writer, id);
        try {
            String name = writer.path().substring(layout.snapshotDirectory().length() + 1);
            NumberedFile file = new NumberedFile(layout.snapshotDirectory(), name, zxid);
            // The checksums show that the file has what was encoded. Decoding adds only the reader's size limit.
            if (writer.largestPieceBytes() > SnapshotReader.MAX_FIELD_BYTES) {
                SnapshotReader.read(files, file, piece -> {});
            } else {
                SnapshotReader.readTrailers(files, file);
            }
        } catch (MalformedException broken) {
            throw new StorageException(
                    "snapshot " + writer.path() + " failed verification after it was written (" + broken.getMessage()
                            + "); check the disk",
                    broken);
        }
        return writer.path();
    }

    /** Writes a complete snapshot in one call. It is durable under its final name on return. */
    void writeWhole(Zxid zxid, List<SnapshotPiece> pieces) throws IOException {
        SnapshotWriter writer = new SnapshotWriter(files, layout.incomingPath(0), zxid, options);
        for (SnapshotPiece piece : pieces) {
            writer.write(piece);
        }
        writer.finish();
        renameToFinal(writer.path(), zxid);
    }

    /** Renames a complete, fsynced snapshot to its final name. Durable on return. */
    void renameToFinal(String incomingPath, Zxid zxid) throws IOException {
        files.rename(incomingPath, layout.snapshotAt(zxid).path());
        files.forceDirectory(layout.snapshotDirectory());
    }

    /** Whether a snapshot is being written, and its temporary file is still there. */
    boolean isInPlace(long id) throws IOException {
        SnapshotWriter writer = writers.get(id);
        return writer != null && !displaced.contains(id) && files.exists(writer.path());
    }

    /** Notes that the directory may have been replaced, so that a temporary file may be an incomplete copy. */
    void markDisplaced() {
        displaced.clear();
        displaced.addAll(writers.keySet());
    }

    /** Discards an unfinished snapshot and deletes its temporary file. */
    void abandon(long id) throws IOException {
        SnapshotWriter writer = writers.remove(id);
        if (writer != null) {
            writer.close();
            files.delete(writer.path());
        }
    }

    /** Discards all unfinished snapshots, because the history that they were taken from is being replaced. */
    void abandonAll() throws IOException {
        for (long id : writers.keySet().toArray(Long[]::new)) {
            abandon(id);
        }
    }

    /** Closes all files without finishing them. */
    void close() throws IOException {
        for (SnapshotWriter writer : writers.values()) {
            writer.close();
        }
        writers.clear();
    }

    private static void complete(SnapshotWriter writer, long id) throws IOException {
        if (!writer.isComplete()) {
            writer.close();
            throw new StorageException(
                    "snapshot " + id + " in " + writer.path() + " cannot be finished: its last piece was not written");
        }
        writer.finish();
    }
}
