package io.matriarch.backup.agent;

import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.storage.FileSystem;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnDigest;
import io.matriarch.wire.txn.TxnHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** A generated history with one transaction per minute of a virtual clock, which is fed to a real {@link BackupWriter}. */
public final class ScriptedHistory {
    static final long MINUTE = 60_000;
    static final EnsembleId ID = new EnsembleId(7);

    /** The digest of every state. */
    final Map<Zxid, Long> digests = new HashMap<>();

    final BackupSettings settings;
    final BackupListener listener = new BackupListener() {};
    long nowMillis = 1_700_000_000_000L;

    /** The error of the backup's clock. */
    long skewMillis;

    private final DataTree tree = new DataTree();
    private long epoch;

    public ScriptedHistory(long snapshotEveryMinutes, long retainMinutes) {
        settings = new BackupSettings(
                true,
                false,
                snapshotEveryMinutes * MINUTE,
                new Retention(retainMinutes * MINUTE, true),
                () -> nowMillis + skewMillis);
    }

    Zxid last() {
        return tree.lastApplied();
    }

    /** Commits a transaction. */
    public LogEntry next() {
        nowMillis += MINUTE;
        Zxid zxid = last().epoch() == epoch ? last().next() : Zxid.of(epoch, 1);
        TxnHeader header = new TxnHeader(1, 1, zxid, nowMillis, OpCode.CREATE);
        CreateTxn create = new CreateTxn("/n" + zxid, Bytes.utf8("data"), Acl.OPEN, false, CreateTxn.INCREMENT);
        tree.apply(new Txn(header, create, null), TreeListener.NONE);
        digests.put(zxid, tree.digest());
        return new LogEntry(zxid, new Txn(header, create, new TxnDigest(TxnDigest.VERSION, tree.digest())).encode());
    }

    /**
     * Restarts the backup under a new leader, and streams transactions. It starts a range if the backup has missed any.
     *
     * @param afterEach runs after each checkpoint
     */
    public BackupManifest stream(Path root, FileSystem files, int transactions, Runnable afterEach) throws IOException {
        epoch++;
        try (BackupDirectory directory = BackupDirectory.open(root, files, warning -> {})) {
            BackupCatalog catalog = new BackupCatalog(directory, settings, listener);
            catalog.deleteTemporary();
            try (BackupWriter writer = new BackupWriter(directory, catalog, settings, listener)) {
                if (!writer.last().equals(last())) {
                    next();
                    writer.startRange(copyOfTree(), nowMillis + skewMillis);
                }
                writer.commit();
                writer.currentAt(ID, nowMillis + skewMillis);
                for (int i = 0; i < transactions; i++) {
                    writer.append(next(), nowMillis);
                    writer.currentAt(ID, nowMillis + skewMillis);
                    writer.checkpoint();
                    afterEach.run();
                    writer.awaitSnapshot();
                }
            }
            return catalog.manifest();
        }
    }

    private DataTree copyOfTree() {
        DataTree.Loader loader = new DataTree.Loader();
        try (FrozenTree frozen = tree.freeze()) {
            for (SnapshotPiece piece = frozen.next(1 << 16); piece != null; piece = frozen.next(1 << 16)) {
                loader.accept(piece);
            }
        }
        return loader.finish(last());
    }
}
