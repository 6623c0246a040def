package io.matriarch.server.admin;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.server.http.DiskReserve;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.SnapshotScan;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;

/** Loads an uploaded snapshot for a restore, and rejects one that is invalid or does not fit into the heap or onto the disk. */
final class UploadedSnapshot {
    private static final int GZIP_START = 0x1f;
    private static final int SNAPPY_START = 0x82;

    /** ACLs cannot stay on disk. They may take this multiple of the room, which is three quarters of all buffers. */
    private static final int ACL_ROOM_FACTOR = 4;

    private static final long MIN_ACL_BYTES = 1 << 20;

    private final DataTree.Loader loader = new DataTree.Loader();
    private final long heapLimitBytes;
    private final long aclLimitBytes;
    private final @Nullable SpooledZnodes rest;
    private long heapBytes;
    /** The trailer is optional, and without it only the znodes show which zxids clients may have seen. */
    private long highestZxid;

    /** The tree would take more heap than is available. */
    static final class TooLargeException extends RuntimeException {
        private static final long serialVersionUID = 1;

        TooLargeException(long limitBytes) {
            this("The snapshot needs more than the " + (limitBytes >> 20)
                    + " MB of heap that are available for the tree. Raise -Xmx on every server.");
        }

        TooLargeException(String message) {
            super(message);
        }
    }

    /** A backup without sessions. If there is a {@code rest}, the tree has only the reserved znodes. */
    record Backup(DataTree tree, @Nullable SpooledZnodes rest) {
        void close() {
            if (rest != null) {
                rest.close();
            }
        }
    }

    private UploadedSnapshot(long heapLimitBytes, long aclLimitBytes, @Nullable SpooledZnodes rest) {
        this.aclLimitBytes = aclLimitBytes;
        this.rest = rest;
        this.heapLimitBytes = heapLimitBytes;
    }

    /**
     * Returns the backup in {@code upload}, which stays on disk if it exceeds {@code roomBytes}. Deletes the file in every case. Blocks.
     *
     * @throws MalformedException if the file is not a complete snapshot
     * @throws TooLargeException as soon as the tree exceeds {@code heapLimitBytes}
     * @throws DiskReserve.ExceededException if there is no space to write the tree as a snapshot
     */
    static Backup load(Path upload, long roomBytes, long heapLimitBytes) throws IOException {
        Path file = upload;
        try {
            // The name of a snapshot determines its compression.
            Path named = upload.resolveSibling(upload.getFileName() + suffixOf(upload));
            file = Files.move(upload, named, StandardCopyOption.REPLACE_EXISTING);
            return new Backup(
                    new UploadedSnapshot(Math.min(roomBytes, heapLimitBytes), roomBytes, null).read(file), null);
        } catch (TooLargeException noRoom) {
            return spool(file, heapLimitBytes, Math.max(MIN_ACL_BYTES, ACL_ROOM_FACTOR * roomBytes));
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static Backup spool(Path file, long heapLimitBytes, long aclLimitBytes) throws IOException {
        SpooledZnodes rest = new SpooledZnodes(file.resolveSibling("incoming.znodes.tmp"));
        try {
            DataTree reserved = new UploadedSnapshot(heapLimitBytes, aclLimitBytes, rest).read(file);
            rest.finish();
            return new Backup(reserved, rest);
        } catch (IOException | RuntimeException e) {
            rest.close();
            throw e;
        }
    }

    @SuppressWarnings("NullAway") // the absolute path of a file has a parent
    private DataTree read(Path file) throws IOException {
        SnapshotScan scan = SnapshotScan.read(new RealFileSystem(), StoredFile.at(file.toString()), this::accept);
        if (scan.damage() != null) {
            throw new MalformedException("the upload is not a complete snapshot: " + scan.damage());
        }
        // A full disk stops the server. The uncompressed size counts, because the server may not compress.
        DiskReserve.require(file.toAbsolutePath().getParent(), scan.goodBytes());
        DataTree tree = loader.finish(
                new Zxid(Math.max(highestZxid, scan.endOf(new Zxid(highestZxid)).value())));
        // The core does this too, but here it does not block the event loop.
        RestoredTree.expireSessions(tree);
        // A fuzzy snapshot may rely on its log for an ACL. No server could start from it alone.
        tree.requireResolvedAcls();
        return tree;
    }

    private void accept(SnapshotPiece piece) {
        if (piece instanceof SnapshotPiece.WithAcls part) {
            heapBytes += HeapEstimate.ofAcls(part);
            if (heapBytes > aclLimitBytes && heapBytes <= heapLimitBytes) {
                throw new TooLargeException("The ACLs of the snapshot need more than the " + (aclLimitBytes >> 20)
                        + " MB of heap that the current tree leaves. Delete znodes first, or restore with --data-dir.");
            }
        } else if (piece instanceof SnapshotPiece.Nodes nodes) {
            for (NodeRecord node : nodes.nodes()) {
                heapBytes += HeapEstimate.ofZnode(node);
                highestZxid = Math.max(highestZxid, node.czxid());
                // The mzxid of the configuration is a version, which an operator may have chosen.
                if (!node.path().equals(DataTree.CONFIG)) {
                    highestZxid = Math.max(highestZxid, Math.max(node.mzxid(), node.pzxid()));
                }
            }
        }
        if (heapBytes > heapLimitBytes) {
            throw new TooLargeException(heapLimitBytes);
        }
        loader.accept(rest == null ? piece : rest.take(piece));
    }

    private static String suffixOf(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            int first = in.read();
            return first == GZIP_START ? ".gz" : first == SNAPPY_START ? ".snappy" : "";
        }
    }
}
