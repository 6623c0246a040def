package io.matriarch.sim.apache;

import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.PacketType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Models how a ZooKeeper leader or observer master synchronizes a learner: DIFF from memory or disk, TRUNC, or SNAP (ZAB-8.1, ZAB-8.2). */
final class ApacheSynchronization {
    private static final long MILLI = 1_000_000;
    /** The probability that the log files are smaller than a third of the newest snapshot (ZAB-8.1). */
    private static final double SHORT_LOGS = 0.7;

    private final LearnerMaster master;
    private final ApacheServer server;
    private final ApacheEnvironment around;

    ApacheSynchronization(LearnerMaster master, ApacheServer server) {
        this.master = master;
        this.server = server;
        this.around = server.around();
    }

    /** Sends the history that the learner lacks, followed by NEWLEADER. */
    void begin(LearnerHandler handler) {
        Zxid last = master.lastCommitted();
        ArrayDeque<LogEntry> window = server.committed();
        Zxid min = window.isEmpty() ? last : window.peekFirst().zxid();
        Zxid max = window.isEmpty() ? last : window.peekLast().zxid();
        Zxid p = handler.history;
        if (p.equals(last)) {
            handler.send(PacketType.DIFF, p.value(), null);
            master.forward(handler, last);
        } else if (p.isAfter(max) && p.counter() != 0) {
            handler.send(PacketType.TRUNC, max.value(), null);
            master.forward(handler, max);
        } else if (!min.isAfter(p) && !p.isAfter(max) && walk(handler, server.committed(), p, max)) {
            master.forward(handler, max);
        } else if (min.isAfter(p) && walkFromDisk(handler, p, min, max)) {
            master.forward(handler, max);
        } else {
            snapshot(handler);
        }
    }

    /** Sends transactions from the log on disk and then from memory, unless the log is too large relative to a snapshot. */
    private boolean walkFromDisk(LearnerHandler handler, Zxid p, Zxid min, Zxid max) {
        List<LogEntry> onDisk = server.disk().entriesUpTo(min, p);
        if (onDisk == null || !around.chance().hits(SHORT_LOGS)) {
            return false;
        }
        List<LogEntry> entries = new ArrayList<>(onDisk);
        server.committed().stream().filter(entry -> entry.zxid().isAfter(min)).forEach(entries::add);
        return walk(handler, entries, p, max);
    }

    /** Sends the committed transactions that the learner lacks. Returns false if they cannot synchronize it. */
    private boolean walk(LearnerHandler handler, Collection<LogEntry> entries, Zxid p, Zxid max) {
        boolean isBegun = false;
        Zxid before = Zxid.ZERO;
        for (LogEntry entry : entries) {
            Zxid zxid = entry.zxid();
            if (!isBegun && p.isAfter(zxid)) {
                before = zxid;
                continue;
            }
            if (!isBegun) {
                isBegun = true;
                if (zxid.equals(p) || p.counter() == 0) {
                    handler.send(PacketType.DIFF, max.value(), null);
                } else if (zxid.epoch() != p.epoch()) {
                    return false;
                } else {
                    handler.send(PacketType.TRUNC, before.value(), null);
                }
                if (zxid.equals(p)) {
                    continue;
                }
            }
            handler.send(PacketType.PROPOSAL, zxid.value(), entry.payload());
            handler.send(PacketType.COMMIT, zxid.value(), null);
        }
        return isBegun;
    }

    /** Sends a snapshot. Packets forwarded from now on follow it, although the fuzzy snapshot may already contain their transactions. */
    private void snapshot(LearnerHandler handler) {
        Zxid from = master.lastCommitted();
        handler.snapshotBegins();
        master.forward(handler, from);
        around.after(around.chance().between(0, 10) * MILLI, () -> {
            if (handler.state == LearnerHandler.State.GONE || master.isOver()) {
                return;
            }
            Zxid label = master.lastCommitted();
            handler.link.send(PacketType.SNAP, label.value(), null);
            for (SnapshotPiece piece : ApacheDisk.pieces(server.tree())) {
                handler.link.sendRaw(piece);
            }
            handler.snapshotWritten();
        });
    }
}
