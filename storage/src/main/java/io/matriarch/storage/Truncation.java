package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.storage.LogReplay.Outcome;
import io.matriarch.wire.Zxid;
import java.io.IOException;

/**
 * Truncates the history to a zxid (DISK-R9, ZAB-R17). The result must be a snapshot with no later transactions, plus a contiguous log from
 * that snapshot to the zxid. If that is impossible, all files are set aside and the server requests a snapshot from the leader. The server
 * never keeps a history that is neither the old one nor the requested one.
 */
final class Truncation {
    private final FileSystem files;
    private final DataDirLayout layout;
    private final PendingChange pending;
    private final Notices notices;
    private final DurableMarks marks;
    private final LogIndex index;
    private final HistoryArchiver archiver;

    Truncation(
            FileSystem files,
            DataDirLayout layout,
            DurableMarks marks,
            LogIndex index,
            HistoryArchiver archiver,
            Notices notices) {
        this.archiver = archiver;
        this.index = index;
        this.marks = marks;
        this.files = files;
        this.layout = layout;
        this.pending = new PendingChange(files, layout, index);
        this.notices = notices;
    }

    /**
     * Removes everything after {@code to} from a history that ends at {@code last}. Durable on return. Returns the snapshot that
     * the rest starts from, or {@link Zxid#NONE} if there was no suitable snapshot and log, in which case all files were set aside.
     */
    Zxid cutTo(Zxid to, Zxid last) throws IOException {
        Zxid base = baseFor(to);
        boolean isPossible = !base.equals(Zxid.NONE);
        if (isPossible) {
            keepCopy(base, to, last);
        } else {
            notices.add("set logs and snapshots in " + layout.snapshotDirectory()
                    + " aside: cannot truncate to zxid " + to + ", because no snapshot and log can rebuild that state;"
                    + " waiting for a leader's snapshot");
        }
        marks.forgetAbove(isPossible ? to : Zxid.NONE);
        pending.begin(isPossible ? PendingChange.Kind.TRUNCATE : PendingChange.Kind.ASIDE, to);
        pending.finish();
        return base;
    }

    /** Only committed transactions are applied or reach a snapshot. If the leader lacks one, the operator needs the whole history. */
    private void keepCopy(Zxid base, Zxid to, Zxid last) throws IOException {
        if (marks.verified().isAfter(to) || layout.snapshots().get(0).zxid().isAfter(base)) {
            archiver.keepConflicting(HistoryArchiver.Conflict.LEADER, base, to, last);
        } else {
            archiver.keepTail(to, last, index);
        }
    }

    private Zxid baseFor(Zxid to) throws IOException {
        for (NumberedFile snapshot : layout.snapshots()) {
            if (!pending.mayExceed(snapshot, to)) {
                return snapshot.zxid().equals(to) || logLeadsTo(to, snapshot.zxid()) ? snapshot.zxid() : Zxid.NONE;
            }
        }
        return Zxid.NONE;
    }

    private boolean logLeadsTo(Zxid to, Zxid base) throws IOException {
        try {
            LogReplay replay = new LogReplay(
                    files,
                    marks,
                    notices,
                    (entry, file, offset) -> !entry.zxid().isAfter(to));
            Outcome outcome = replay.run(layout.logs(), base);
            // (e,0) is a snapshot label, which has no log record.
            return outcome.last().equals(to) || to.counter() == 0;
        } catch (DamagedLogException damage) {
            notices.add(damage.getMessage());
            return false;
        }
    }
}
