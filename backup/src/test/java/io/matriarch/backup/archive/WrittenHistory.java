package io.matriarch.backup.archive;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.SnapshotExport;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.disk.LogFormat;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.DeleteTxn;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import io.matriarch.wire.txn.TxnDigest;
import io.matriarch.wire.txn.TxnHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** Writes a data directory with chosen zxids and times. */
public final class WrittenHistory {
    public static final long START_MILLIS =
            Instant.parse("2026-03-01T12:00:00Z").toEpochMilli();

    public final DataTree tree = new DataTree();
    private final Path versioned;
    private final JuteWriter log = new JuteWriter(1 << 10);
    private Zxid firstInLog = Zxid.NONE;
    private Zxid last = Zxid.of(1, 0);
    private long millis = START_MILLIS;
    private long digestError;

    public WrittenHistory(Path dataDir) throws IOException {
        versioned = Files.createDirectories(dataDir.resolve("version-2"));
    }

    /** Sets the time of the following transactions. */
    public WrittenHistory atSecond(long second) {
        millis = START_MILLIS + second * 1000;
        return this;
    }

    /** Adds {@code error} to the digests of the following transactions. */
    public WrittenHistory withDigestError(long error) {
        digestError = error;
        return this;
    }

    public WrittenHistory epoch(long epoch) {
        last = Zxid.of(epoch, 0);
        tree.advanceTo(last);
        return this;
    }

    public Zxid create(String path, String data) {
        return create(
                path, data, tree.find(path.substring(0, path.lastIndexOf('/'))).createdChildren() + 1);
    }

    /** Creates a znode, and sets the sequence counter of its parent. */
    public Zxid create(String path, String data, int parentCounter) {
        return append(OpCode.CREATE, new CreateTxn(path, Bytes.utf8(data), Acl.OPEN, false, parentCounter));
    }

    public Zxid set(String path, String data) {
        return append(
                OpCode.SET_DATA,
                new SetDataTxn(path, Bytes.utf8(data), tree.find(path).version() + 1));
    }

    public Zxid delete(String path) {
        return append(OpCode.DELETE, new DeleteTxn(path));
    }

    private Zxid append(int type, TxnBody body) {
        last = last.next();
        TxnHeader header = new TxnHeader(1, 1, last, millis, type);
        tree.apply(new Txn(header, body, null), TreeListener.NONE);
        if (log.length() == 0) {
            LogFormat.encodeHeader(log);
            firstInLog = last;
        }
        LogFormat.encodeRecord(
                log, new Txn(header, body, new TxnDigest(TxnDigest.VERSION, tree.digest() + digestError)).encode());
        return last;
    }

    /** Writes the transactions since the last call as one log. */
    public Path roll() throws IOException {
        Path file = Files.write(
                versioned.resolve("log." + Long.toHexString(firstInLog.value())),
                log.toBytes().toByteArray());
        log.reset();
        return file;
    }

    public Path snapshot() throws IOException {
        Path file = versioned.resolve(
                "snapshot." + Long.toHexString(tree.lastApplied().value()));
        try (FrozenTree view = tree.freeze()) {
            SnapshotExport.write(new RealFileSystem(), file.toString(), view.zxid(), () -> view.next(1 << 18));
        }
        return file;
    }
}
