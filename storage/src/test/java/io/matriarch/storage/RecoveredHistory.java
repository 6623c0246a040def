package io.matriarch.storage;

import io.matriarch.core.port.Damage;
import io.matriarch.core.port.HistoryOrigin;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.RecoverySink;
import io.matriarch.core.port.StoredState;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.util.ArrayList;
import java.util.List;

/** What a recovery found. */
final class RecoveredHistory implements RecoverySink {
    Zxid verified = Zxid.NONE;
    Zxid base = Zxid.NONE;
    final List<SnapshotPiece> pieces = new ArrayList<>();
    final List<LogEntry> entries = new ArrayList<>();
    long acceptedEpoch = -1;
    long currentEpoch = -1;
    boolean isTrusted;
    boolean isFinished;
    Damage damage;
    EnsembleId ensemble;
    HistoryOrigin origin;

    /** A record that fails to apply, if a test sets one. */
    Zxid rejected = Zxid.NONE;

    @Override
    public void verifiedAt(Zxid zxid) {
        verified = zxid;
    }

    @Override
    public void snapshotStarted(Zxid zxid) {
        base = zxid;
        pieces.clear();
        entries.clear();
    }

    @Override
    public void snapshotPiece(SnapshotPiece piece) {
        pieces.add(piece);
    }

    @Override
    public void logEntry(LogEntry entry) {
        if (entry.zxid().equals(rejected)) {
            throw new MalformedException("rejected by the test");
        }
        entries.add(entry);
    }

    @Override
    public void finished(StoredState state) {
        acceptedEpoch = state.acceptedEpoch();
        currentEpoch = state.currentEpoch();
        isTrusted = state.isTrusted();
        damage = state.damage();
        ensemble = state.ensemble();
        origin = state.origin();
        isFinished = true;
    }

    /** All znodes of the snapshot. */
    List<NodeRecord> nodes() {
        List<NodeRecord> nodes = new ArrayList<>();
        for (SnapshotPiece piece : pieces) {
            if (piece instanceof SnapshotPiece.Nodes some) {
                nodes.addAll(some.nodes());
            }
        }
        return nodes;
    }

    List<Zxid> zxids() {
        return entries.stream().map(LogEntry::zxid).toList();
    }

    /** The transactions in snapshot and log as {@link Histories} marks them, oldest first. */
    List<String> history() {
        List<String> all = new ArrayList<>();
        for (NodeRecord node : nodes()) {
            if (node.path().equals(Histories.CONTENT_PATH) && node.data() != null) {
                all.addAll(Histories.marksIn(node.data()));
            }
        }
        entries.forEach(entry -> all.add(Histories.markOf(entry)));
        return all;
    }
}
