package io.matriarch.backup.restore;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.storage.BackupGuard;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.NewDataDirectory;
import io.matriarch.storage.OptionalOperation;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.TolerantFileSystem;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Restores the whole database into a new data directory. Its {@code version-2} appears in one rename where that is possible.
 *
 * <p>{@code version-2} appears in one step, and only its owner can read it. The restored {@code /zookeeper/config} is empty, so that a
 * copy does not lead clients to the source's servers.
 */
final class DataDirRestore {
    private static final String VERSIONED = "version-2";
    private static final String STAGING = "restore.tmp";
    private static final int PIECE_BYTES = 1 << 18;

    private final TolerantFileSystem files;
    private final Path target;
    private final RestoreOutput output;

    DataDirRestore(Path target, RestoreOutput output) {
        this(new RealFileSystem(), target, output);
    }

    DataDirRestore(FileSystem volume, Path target, RestoreOutput output) {
        this.files = new TolerantFileSystem(volume, output::warn);
        this.target = target.toAbsolutePath().normalize();
        this.output = output;
    }

    /** Rejects a target that holds data. */
    void check() throws IOException {
        if (Files.exists(target) && !Files.isDirectory(target)) {
            throw new RestoreException(target + " is not a directory. Give a new directory for --data-dir.");
        } else if (BackupGuard.isBackup(target)) {
            throw new RestoreException(target + " is a backup. Give it as --from, and a new directory as --data-dir.");
        } else if (target.endsWith(VERSIONED)) {
            throw new RestoreException(
                    "--data-dir must be a dataDir, not its " + VERSIONED + ". Use " + target.getParent() + ".");
        }
        Path versioned = target.resolve(VERSIONED);
        if (Files.exists(versioned) && !isEmpty(versioned)) {
            throw new RestoreException(
                    versioned
                            + " already holds data. If an earlier run of this command wrote it, use it as it is. Otherwise stop its server and move it away, or give another --data-dir.");
        }
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.allMatch(entry -> entry.endsWith("lost+found")
                    || entry.getFileName().toString().startsWith("matriarch.lock"));
        }
    }

    void preview(DataTree tree, long epoch) {
        output.line("Write a database of " + tree.nodeCount() + " znodes, without sessions and ephemeral znodes, to "
                + target.resolve(VERSIONED) + ". Its zxids continue above " + Zxid.of(epoch, 0) + " (epoch " + epoch
                + ").");
        if (LeaseWait.isInProgress(tree)) {
            int knownMillis = LeaseWait.millis(tree);
            output.line(
                    "After their first start, the servers accept no session for their maxSessionTimeout"
                            + (knownMillis > 1 ? " or " + knownMillis + " ms, whichever is longer" : "")
                            + ", so that old leases run out. --no-wait skips this, and 'matriarch restore --end-wait' ends it.");
        }
    }

    /** Writes {@code tree}, which has no sessions of clients, as the state at the start of {@code epoch}. */
    void run(DataTree tree, long epoch) throws IOException, InterruptedException {
        output.enter(
                "No database was written to " + target + ". Run the command again; it removes its unfinished files.");
        Path staging = Files.createDirectories(target.resolve(STAGING));
        Closeable lock = files.tryLock(staging.resolve("lock").toString());
        if (lock == null) {
            throw new RestoreException("Another restore is writing to " + target + ". Wait for it to end.");
        }
        Path staged = staging.resolve(VERSIONED);
        try {
            deleteFlat(staged);
            RestoredTree.mark(tree, Zxid.ofRestored(epoch - 1), System.currentTimeMillis());
            // The ID is new, so that a server of the old ensemble cannot join with its data, even if it has no ID.
            write(files, tree, epoch, EnsembleId.ofRecovery(epoch, new SecureRandom().nextInt()), staging, output);
            // The operator copies the files out of their private directory.
            for (String name : files.list(staged.toString())) {
                files.restrictToOwner(staged.resolve(name).toString());
            }
            check();
            output.enter("The restore is complete if " + target.resolve(VERSIONED)
                    + " has a snapshot. Otherwise, empty that directory and run the command again.");
            publish(staged, target.resolve(VERSIONED));
        } finally {
            try (lock) {
                deleteFlat(staged);
            }
            // NFS and SMB cannot remove a directory while a file in it is open.
            deleteFlat(staging);
        }
        files.forceDirectory(target.toString());
        files.forceDirectory(
                Objects.requireNonNullElse(target.getParent(), target).toString());
        output.line("Restored the database to " + target + ". To start an ensemble from it:");
        output.line("  1. Stop all servers. Move version-2 away from each dataDir and dataLogDir.");
        output.line("  2. Copy " + target.resolve(VERSIONED)
                + " into the dataDir of every server, owned by the server's user.");
        output.line("     Keep each myid. Do not run this command once per server: each run creates another ensemble.");
        output.line("  3. Start the servers, in any order.");
        output.line("  4. If they replace the old ensemble, run its backup once with --allow-restored.");
    }

    private void publish(Path staged, Path versioned) throws IOException {
        // An existing directory may be a link or a mount point, which a rename cannot replace.
        if (!Files.exists(versioned)) {
            try {
                files.rename(staged.toString(), versioned.toString());
                return;
            } catch (IOException e) {
                files.tolerate(OptionalOperation.DIRECTORY_RENAME, target.toString(), e);
            }
        }
        createPrivate(files, versioned);
        // The snapshot sorts last, so no server can load it without its epochs and its ensemble ID.
        for (String name : files.list(staged.toString())) {
            String incoming = Files.move(staged.resolve(name), versioned.resolve("incoming." + name))
                    .toString();
            try (FileSystem.WritableFile file = files.openForWriting(incoming)) {
                file.force();
            }
            files.rename(incoming, versioned.resolve(name).toString());
            files.forceDirectory(versioned.toString());
        }
    }

    /** Writes {@code tree} into {@code dataDir}, readable by its owner only, and returns the snapshot. */
    static Path write(
            FileSystem files, DataTree tree, long epoch, EnsembleId ensemble, Path dataDir, RestoreOutput output)
            throws IOException {
        createPrivate(files, dataDir.resolve(VERSIONED));
        Zxid label = Zxid.of(epoch, 0);
        tree.advanceTo(label);
        // Clients follow the addresses in this znode, which would lead them to the source's servers.
        tree.setConfig("", 0, System.currentTimeMillis());
        long[] written = {0};
        try (FrozenTree view = tree.freeze()) {
            return Path.of(NewDataDirectory.write(files, dataDir.toString(), view.zxid(), ensemble, () -> {
                SnapshotPiece piece = Objects.requireNonNull(view.next(PIECE_BYTES));
                written[0] += piece instanceof SnapshotPiece.Nodes nodes
                        ? nodes.nodes().size()
                        : 0;
                if (written[0] > 0 && written[0] < tree.nodeCount()) {
                    output.progress().show(() -> "Wrote " + written[0] + " of " + tree.nodeCount() + " znodes");
                }
                return piece;
            }));
        }
    }

    /** Creates a directory that only its owner can read. */
    static void createPrivate(FileSystem files, Path directory) throws IOException {
        files.createDirectories(directory.toString());
        files.restrictToOwner(directory.toString());
    }

    /** Deletes a directory that has no subdirectories, if it exists. */
    static void deleteFlat(Path directory) throws IOException {
        for (String name : new RealFileSystem().list(directory.toString())) {
            Files.delete(directory.resolve(name));
        }
        Files.deleteIfExists(directory);
    }
}
