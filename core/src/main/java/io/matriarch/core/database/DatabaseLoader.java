package io.matriarch.core.database;

import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.port.RecoverySink;
import io.matriarch.core.port.StoredState;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.DigestCheck;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.txn.Txn;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the database from the files on disk: loads a snapshot and replays the later log entries onto it. */
public final class DatabaseLoader implements RecoverySink {
    /** The maximum number of recent entries retained for learners that missed them. */
    private static final int MAX_RECENT = 5_000;

    /** The maximum total size of the retained entries. */
    public static final long MAX_RECENT_BYTES = 8L << 20;

    private final Deque<LogEntry> recent = new ArrayDeque<>();
    private long recentBytes;
    private DataTree.Loader loader = new DataTree.Loader();
    private @Nullable DataTree tree;
    private Zxid snapshotZxid = Zxid.ZERO;
    private Zxid recentBase = Zxid.ZERO;
    private Zxid lastLogged = Zxid.ZERO;
    private long replayedCount;
    private long replayedBytes;
    private Zxid verified = Zxid.NONE;
    private @Nullable Recovered recovered;
    private final boolean checksDigests;

    /** A loader that checks digests. */
    public DatabaseLoader() {
        this(true);
    }

    /** With {@code checksDigests}, the replay must reproduce the tree that the server last verified (DISK-R17). */
    public DatabaseLoader(boolean checksDigests) {
        this.checksDigests = checksDigests;
    }

    @Override
    public void verifiedAt(Zxid zxid) {
        verified = zxid;
    }

    @Override
    public void snapshotStarted(Zxid zxid) {
        loader = new DataTree.Loader();
        tree = null;
        snapshotZxid = zxid;
        recentBase = zxid;
        lastLogged = zxid;
        recent.clear();
        recentBytes = 0;
        replayedCount = 0;
        replayedBytes = 0;
    }

    @Override
    public void snapshotPiece(SnapshotPiece piece) {
        loader.accept(piece);
        if (piece instanceof SnapshotPiece.End) {
            tree = loader.finish(snapshotZxid); // finish now, so that storage can fall back to an older snapshot
        }
    }

    @Override
    public void logEntry(LogEntry entry) {
        Txn txn = Txn.decode(entry.payload());
        tree().apply(txn, TreeListener.NONE);
        if (checksDigests && entry.zxid().equals(verified)) {
            requireMatch(txn);
        }
        lastLogged = entry.zxid();
        recent.addLast(entry);
        recentBytes += HeapEstimate.ofArray(entry.payload().length());
        replayedCount++;
        replayedBytes += entry.payload().length();
        while (recent.size() > MAX_RECENT || recentBytes > MAX_RECENT_BYTES) {
            LogEntry oldest = recent.removeFirst();
            recentBytes -= HeapEstimate.ofArray(oldest.payload().length());
            recentBase = oldest.zxid();
        }
    }

    @Override
    public void finished(StoredState state) {
        recovered = new Recovered(
                tree(),
                snapshotZxid,
                lastLogged,
                replayedCount,
                replayedBytes,
                List.copyOf(recent),
                recentBase,
                state.acceptedEpoch(),
                state.currentEpoch(),
                state.isTrusted(),
                state.ensemble(),
                state.damage(),
                state.keeperMembers(),
                state.sessionSecret(),
                state.origin());
    }

    /** Returns the recovered database. Throws IllegalStateException if called before {@link #finished}. */
    public Recovered recovered() {
        if (recovered == null) {
            throw new IllegalStateException("recovery has not finished");
        }
        return recovered;
    }

    private void requireMatch(Txn txn) {
        if (DigestCheck.Result.of(tree().digest(), txn.digest()) == DigestCheck.Result.DIFFERS) {
            Zxid first = tree().digestMismatch();
            throw new MalformedException("the tree does not match the record's digest, although it did when this server"
                    + " applied the record" + (first == null ? "" : ". The digests differ from " + first + " on")
                    + ", so an earlier transaction is missing or the snapshot is wrong (digest.enabled=false skips this"
                    + " check)");
        }
    }

    private DataTree tree() {
        if (tree == null) {
            tree = new DataTree();
        }
        return tree;
    }
}
