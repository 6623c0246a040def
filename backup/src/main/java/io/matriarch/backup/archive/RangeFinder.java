package io.matriarch.backup.archive;

import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.StoredFile;
import io.matriarch.storage.StoredHistory;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnDigest;
import io.matriarch.wire.txn.TxnHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the restorable ranges of a history. It reads the whole log and the snapshots that start a range, but builds no tree. */
final class RangeFinder {
    private final FileSystem files;
    private final StoredHistory history;
    private final BackupManifest manifest;
    private final Map<Zxid, Zxid> predecessors = new HashMap<>();
    private final List<RestorableRange> ranges = new ArrayList<>();
    private final List<String> unusable = new ArrayList<>();

    /** @param manifest {@link BackupManifest#EMPTY} for a data directory */
    RangeFinder(FileSystem files, StoredHistory history, BackupManifest manifest) {
        this.manifest = manifest;
        manifest.logs().forEach(log -> predecessors.put(log.first(), log.previous()));
        this.files = files;
        this.history = history;
    }

    /** Returns the ranges, oldest first. */
    List<RestorableRange> find() throws IOException {
        Zxid covered = Zxid.NONE;
        for (StoredFile snapshot : history.snapshots()) {
            if (!snapshot.zxidOrZero().isAfter(covered)) {
                continue;
            }
            SnapshotSummary summary = SnapshotSummary.read(files, snapshot, piece -> {});
            if (summary.scan().damage() != null) {
                unusable.add("snapshot " + snapshot.path() + " is damaged: "
                        + summary.scan().damage());
                continue;
            }
            RestorableRange range = new Walk(summary).run();
            if (range != null) {
                ranges.add(range);
                covered = range.last();
            }
        }
        return List.copyOf(ranges);
    }

    /** The reasons why {@link #find} could not start a range at some snapshots. */
    List<String> unusable() {
        return List.copyOf(unusable);
    }

    /** A time at which the state in {@code snapshot} had been reached. */
    private long snapshotTime(StoredFile snapshot) throws IOException {
        for (BackupManifest.Snapshot listed : manifest.snapshots()) {
            if (listed.zxid().equals(snapshot.zxid())) {
                return listed.timeMillis();
            }
        }
        return Files.getLastModifiedTime(Path.of(snapshot.path())).toMillis();
    }

    static long timeOf(LogEntry entry) {
        return TxnHeader.decode(new JuteReader(entry.payload())).timeMillis();
    }

    /** Returns the record with this zxid; null if the log does not hold it. */
    static @Nullable LogEntry recordAt(StoredHistory history, Zxid zxid) throws IOException {
        List<LogEntry> found = new ArrayList<>();
        if (zxid.counter() > 0 && !zxid.isOfRestored()) {
            history.replay(new Zxid(zxid.value() - 1), entry -> !found.add(entry));
        }
        return found.isEmpty() || !found.get(0).zxid().equals(zxid) ? null : found.get(0);
    }

    /** Follows the log from one snapshot until a gap. */
    private final class Walk {
        private final SnapshotSummary start;
        private Zxid last;
        private @Nullable LogEntry lastEntry;
        private @Nullable Zxid first;
        private long firstMillis;
        private long transactions;

        Walk(SnapshotSummary start) {
            this.start = start;
            this.last = start.file().zxidOrZero();
        }

        @Nullable
        RestorableRange run() throws IOException {
            lastEntry = recordAt(history, last);
            if (!start.exactFrom().isAfter(last)) {
                first = last;
                firstMillis = lastEntry != null ? timeOf(lastEntry) : snapshotTime(start.file());
            }
            String problem = follow();
            if (first == null) {
                unusable.add("snapshot " + start.file().path() + " contains parts of the transactions up to "
                        + start.exactFrom() + ", but the log after it ends at " + last
                        + (problem == null ? "" : ": " + problem));
                return null;
            }
            return new RestorableRange(
                    first,
                    firstMillis,
                    last,
                    lastEntry == null ? firstMillis : timeOf(lastEntry),
                    transactions,
                    problem);
        }

        /** Returns the problem that ends the range; null at the end of the source. */
        private @Nullable String follow() throws IOException {
            while (true) {
                String damage = history.replay(last, this::take).damage();
                StoredFile next = snapshotAfter(last);
                if (damage != null) {
                    return damage;
                } else if (next == null) {
                    return manifest.lastZxid().isAfter(last)
                            ? "the backup is incomplete: its manifest lists transactions up to " + manifest.lastZxid()
                                    + ", but its files end at " + last
                            : null;
                } else if (next.zxidOrZero().isOfRestored()) {
                    return "the database was replaced by a restore at " + next.zxidOrZero();
                } else if (!holdsLastState(next)) {
                    return "the log does not lead from " + last + " to " + next.path();
                }
                last = next.zxidOrZero();
            }
        }

        private boolean take(LogEntry entry) {
            Zxid zxid = entry.zxid();
            // The zxids alone do not reveal that the end of an epoch is missing. A snapshot in between does.
            StoredFile next = zxid.epoch() == last.epoch() ? null : snapshotAfter(last);
            Zxid listed = predecessors.get(zxid);
            boolean isAfterSnapshot = next != null && zxid.isAfter(next.zxidOrZero());
            if ((listed != null && last.counter() != 0) ? !listed.equals(last) : isAfterSnapshot) {
                return false;
            }
            if (first != null) {
                firstMillis = lastEntry == null ? Math.min(firstMillis, timeOf(entry)) : firstMillis;
                transactions++;
            } else if (!start.exactFrom().isAfter(zxid)) {
                first = zxid;
                firstMillis = timeOf(entry);
            }
            last = zxid;
            lastEntry = entry;
            return true;
        }

        private @Nullable StoredFile snapshotAfter(Zxid zxid) {
            return history.snapshots().stream()
                    .filter(file -> file.zxidOrZero().isAfter(zxid))
                    .findFirst()
                    .orElse(null);
        }

        /** Whether {@code snapshot} merely labels the last state with the start of a later epoch. */
        private boolean holdsLastState(StoredFile snapshot) throws IOException {
            if (snapshot.zxidOrZero().counter() != 0) {
                return false;
            }
            SnapshotSummary summary = SnapshotSummary.read(files, snapshot, piece -> {});
            if (summary.scan().damage() != null || lastEntry == null) {
                return false;
            }
            try {
                TxnDigest digest = Txn.decode(lastEntry.payload()).digest();
                return digest != null && digest.value() == summary.scan().digest();
            } catch (MalformedException unreadable) {
                return false;
            }
        }
    }
}
