package io.matriarch.cli.restore;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.storage.NewDataDirectory;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.stream.Stream;

/** Restores the whole database into a new data directory. Its {@code version-2} appears in one rename, complete and durable. */
final class DataDirRestore {
    private static final String VERSIONED = "version-2";
    private static final String STAGING = "restore.tmp";
    private static final int PIECE_BYTES = 1 << 18;

    private final Path target;
    private final RestoreOutput output;

    DataDirRestore(Path target, RestoreOutput output) {
        this.target = target.toAbsolutePath().normalize();
        this.output = output;
    }

    /** Rejects a target that holds data. */
    void check() throws IOException {
        if (Files.exists(target) && !Files.isDirectory(target)) {
            throw new RestoreException(target + " is not a directory. Give a new directory for --data-dir.");
        } else if (target.endsWith(VERSIONED)) {
            throw new RestoreException(
                    "--data-dir must be a dataDir, not its " + VERSIONED + ". Use " + target.getParent() + ".");
        }
        Path versioned = target.resolve(VERSIONED);
        if (Files.exists(versioned) && !isEmpty(versioned)) {
            throw new RestoreException(
                    versioned + " already holds data. Stop its server and move it away, or give another --data-dir.");
        }
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.findAny().isEmpty();
        }
    }

    void preview(DataTree tree, long epoch) {
        output.line("Write a database of " + tree.nodeCount() + " znodes, without sessions and ephemeral znodes, to "
                + target.resolve(VERSIONED) + ". Its zxids continue above " + Zxid.of(epoch, 0) + " (epoch " + epoch
                + ").");
        if (LeaseWait.isInProgress(tree)) {
            output.line(
                    "After their first start, the servers accept no session for " + LeaseWait.millis(tree)
                            + " ms, so that old leases run out. --no-wait skips this, and 'matriarch restore --end-wait' ends it.");
        }
    }

    /** Writes {@code tree}, which has no sessions of clients, as the state at the start of {@code epoch}. */
    void run(DataTree tree, long epoch) throws IOException {
        Path staging = Files.createDirectories(target.resolve(STAGING));
        Path lockFile = staging.resolve("lock");
        try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            if (lock == null) {
                throw new RestoreException("Another restore is writing to " + target + ". Wait for it to end.");
            }
            try {
                deleteFlat(staging.resolve(VERSIONED));
                RestoredTree.mark(tree, Zxid.ofRestored(epoch - 1), System.currentTimeMillis());
                // The ID is new, so that a server of the old ensemble cannot join with its data, even if it has no ID.
                write(tree, epoch, EnsembleId.ofRecovery(epoch, new SecureRandom().nextInt()), staging, output);
                // The operator copies the files out of their private directory.
                for (String name :
                        new RealFileSystem().list(staging.resolve(VERSIONED).toString())) {
                    restrict(staging.resolve(VERSIONED).resolve(name), "rw-------");
                }
                check();
                Files.move(staging.resolve(VERSIONED), target.resolve(VERSIONED), StandardCopyOption.ATOMIC_MOVE);
            } finally {
                deleteFlat(staging.resolve(VERSIONED));
                deleteFlat(staging);
            }
        }
        RealFileSystem files = new RealFileSystem();
        files.forceDirectory(target.toString());
        files.forceDirectory(
                Objects.requireNonNullElse(target.getParent(), target).toString());
        output.line("Restored the database to " + target + ". To start an ensemble from it:");
        output.line("  1. Stop all servers. Move version-2 away from each dataDir and dataLogDir.");
        output.line("  2. Copy " + target.resolve(VERSIONED)
                + " into the dataDir of every server, owned by the server's user.");
        output.line("     Keep each myid. Do not run this command once per server: each run creates another ensemble.");
        output.line("  3. Start the servers, in any order.");
        output.line("  4. If they replace the old ensemble, continue its backup with --allow-restored.");
    }

    /** Writes {@code tree} into {@code dataDir}, readable by its owner only, and returns the snapshot. */
    static Path write(DataTree tree, long epoch, EnsembleId ensemble, Path dataDir, RestoreOutput output)
            throws IOException {
        createPrivate(dataDir.resolve(VERSIONED));
        Zxid label = Zxid.of(epoch, 0);
        tree.advanceTo(label);
        long[] written = {0};
        try (FrozenTree view = tree.freeze()) {
            return Path.of(
                    NewDataDirectory.write(new RealFileSystem(), dataDir.toString(), view.zxid(), ensemble, () -> {
                        SnapshotPiece piece = Objects.requireNonNull(view.next(PIECE_BYTES));
                        written[0] += piece instanceof SnapshotPiece.Nodes nodes
                                ? nodes.nodes().size()
                                : 0;
                        output.progress(() -> "Wrote " + written[0] + " of " + tree.nodeCount() + " znodes");
                        return piece;
                    }));
        }
    }

    /** Creates a directory that only its owner can read. */
    static void createPrivate(Path directory) throws IOException {
        Files.createDirectories(directory);
        restrict(directory, "rwx------");
    }

    private static void restrict(Path path, String permissions) throws IOException {
        if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
        }
    }

    /** Deletes a directory that has no subdirectories, if it exists. */
    static void deleteFlat(Path directory) throws IOException {
        for (String name : new RealFileSystem().list(directory.toString())) {
            Files.delete(directory.resolve(name));
        }
        Files.deleteIfExists(directory);
    }
}
