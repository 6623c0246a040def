package io.matriarch.backup.agent;

import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.storage.LogScan;
import io.matriarch.storage.SnapshotScan;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.txn.TxnHeader;
import java.io.IOException;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a leader's tree continues the history in a backup. Equal ensemble IDs prove it. ZooKeeper has no such ID. The proof is
 * then a znode that both know: two histories do not create one at the same zxid and the same millisecond.
 *
 * <p>A recovered or restored ensemble also has such znodes. Only the operator knows whether it replaces the original or is a clone, whose
 * higher zxids would lock the original out of the backup.
 */
final class Lineage {
    private static final int MAX_SAMPLE = 10_000;
    private static final int PIECE_BYTES = 64 << 10;
    private static final long MAX_CLOCK_SKEW_MILLIS = 3_600_000;

    private final BackupDirectory directory;
    private final BackupManifest manifest;

    /** The leader's znodes that the backup must know if the histories are the same. */
    private final Set<Creation> sample = new HashSet<>();

    /** Whether the sample has a znode outside {@code /zookeeper}, into which a restore can carry znodes from another time. */
    private boolean hasUserSample;

    private boolean isShared;

    private record Creation(long zxid, long timeMillis) {}

    private Lineage(BackupDirectory directory, BackupManifest manifest) {
        this.directory = directory;
        this.manifest = manifest;
    }

    /**
     * Returns why {@code tree} of the ensemble {@code id} must not be added to the backup; null if it may.
     *
     * @param allowsRestored whether an ensemble that was recovered or restored from this history may continue it
     */
    static @Nullable String conflict(
            BackupDirectory directory, BackupManifest manifest, EnsembleId id, DataTree tree, boolean allowsRestored)
            throws IOException {
        if (manifest.snapshots().isEmpty()) {
            return null;
        }
        boolean isSameId = id.isRelatedTo(manifest.ensemble());
        Zxid marker = RestoredTree.marker(tree);
        boolean isMarked = marker.isOfRestored() && marker.isAfter(manifest.lastZxid());
        Lineage lineage = new Lineage(directory, manifest);
        String unrelated = isSameId ? null : lineage.whyUnrelated(id, tree, isMarked);
        if (unrelated != null) {
            return "the servers belong to another ensemble: " + unrelated;
        } else if (manifest.lastZxid().isAfter(tree.lastApplied())) {
            return "the servers are at zxid " + tree.lastApplied() + ", but the backup already holds "
                    + manifest.lastZxid() + ", so they lost data or belong to another ensemble";
        }
        if (isSameId || allowsRestored || !(isMarked || id.conflictsWith(manifest.ensemble()))) {
            return null;
        }
        return (lineage.isShared
                        ? "the servers were recovered or restored from this history, and may be a clone"
                        : "the servers were recovered or restored, and have none of the backup's znodes")
                + ". If they replace the original ensemble, add --allow-restored";
    }

    /** @param isMarked whether the tree was recovered or restored after the backup's last transaction */
    private @Nullable String whyUnrelated(EnsembleId id, DataTree tree, boolean isMarked) throws IOException {
        takeSample(tree);
        if (!sample.isEmpty() && isAnyInBackup()) {
            return null;
        } else if (isMarked && !hasUserSample) {
            // A restored tree without user znodes has no proof either way. Servers that only lost their data have no
            // marker.
            return null;
        } else if (id.conflictsWith(manifest.ensemble())) {
            return "their ensemble ID is " + id + ", and the backup's is " + manifest.ensemble();
        } else if (!sample.isEmpty()) {
            return "they have znodes from the time of the backup, but the backup has none of them";
        }
        // Servers that restarted empty soon reach a higher epoch, and retention would then delete the last copy of the
        // data.
        return hasPersistentZnodes() ? "they have none of the backup's znodes" : null;
    }

    private boolean hasPersistentZnodes() throws IOException {
        DataTree saved;
        try {
            saved = Archive.open(directory.root()).load(manifest.lastZxid());
        } catch (ArchiveException damaged) {
            return true;
        }
        return Objects.requireNonNull(saved.find("/")).childNames().stream()
                .map(name -> Objects.requireNonNull(saved.find("/" + name)))
                .anyMatch(top -> top.czxid() > 0 && top.owner() == 0);
    }

    private void takeSample(DataTree tree) {
        try (FrozenTree frozen = tree.freeze()) {
            SnapshotPiece piece = frozen.next(PIECE_BYTES);
            for (; piece != null && sample.size() < MAX_SAMPLE; piece = frozen.next(PIECE_BYTES)) {
                if (piece instanceof SnapshotPiece.Nodes nodes) {
                    nodes.nodes().stream().filter(this::predatesBackup).forEach(this::addToSample);
                }
            }
        }
    }

    private void addToSample(NodeRecord node) {
        sample.add(creationOf(node));
        hasUserSample |= !ZnodePaths.isReserved(node.path());
    }

    private boolean predatesBackup(NodeRecord node) {
        boolean isOlder = node.ctime() < manifest.currentMillis() - MAX_CLOCK_SKEW_MILLIS;
        return node.czxid() > 0 && (isOlder || !new Zxid(node.czxid()).isAfter(manifest.lastZxid()));
    }

    private static Creation creationOf(NodeRecord node) {
        return new Creation(node.czxid(), node.ctime());
    }

    /** Searches the newest snapshot and the logs after it, without building a second tree. */
    private boolean isAnyInBackup() throws IOException {
        BackupManifest.Snapshot newest =
                manifest.snapshots().get(manifest.snapshots().size() - 1);
        SnapshotScan.read(directory.files(), StoredFile.at(directory.pathOf(newest.name())), piece -> {
            if (!isShared && piece instanceof SnapshotPiece.Nodes nodes) {
                isShared = nodes.nodes().stream().map(Lineage::creationOf).anyMatch(sample::contains);
            }
        });
        for (BackupManifest.Log log : manifest.logs()) {
            if (!isShared && log.last().isAfter(newest.zxid())) {
                LogScan.read(directory.files(), StoredFile.at(directory.pathOf(log.name())), new LogSearch());
            }
        }
        return isShared;
    }

    private final class LogSearch implements LogScan.Visitor {
        @Override
        public boolean takeRecord(LogEntry entry, long offset, int sizeBytes) {
            long timeMillis = TxnHeader.decode(new JuteReader(entry.payload())).timeMillis();
            isShared = sample.contains(new Creation(entry.zxid().value(), timeMillis));
            return !isShared;
        }

        @Override
        public void takeDamage(LogScan.Damage damage) {
            // Any intact record is enough.
        }
    }
}
