package io.matriarch.sim.apache;

import io.matriarch.core.port.LogEntry;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.txn.Txn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Models the disk of a ZooKeeper server, as far as it affects peers: a log whose tail may not be fsynced, snapshots, and two epochs. It
 * outlives the server's processes.
 */
public final class ApacheDisk {
    private static final int PIECE_BYTES = 64 << 10;

    /** A snapshot file. {@code label} is the zxid in its name, and {@code tree} is its content. */
    private record Snapshot(Zxid label, List<SnapshotPiece> tree) {}

    /** The state that a start or a reload recovers. */
    record Loaded(DataTree tree, Zxid snapshotZxid, List<LogEntry> replayed) {
        Zxid last() {
            return replayed.isEmpty()
                    ? snapshotZxid
                    : replayed.get(replayed.size() - 1).zxid();
        }
    }

    private final List<LogEntry> log = new ArrayList<>();
    private final List<Snapshot> snapshots = new ArrayList<>();
    /** The newest snapshot that replaced transactions from a leader. The log can have a gap before this zxid. */
    private Zxid wholeAbove = Zxid.ZERO;

    private int forced;
    private long acceptedEpoch;
    private long currentEpoch;
    private @Nullable Configuration committed;
    private @Nullable Configuration lastSeen;

    /** Returns the content of the file {@code acceptedEpoch} or {@code currentEpoch}. */
    public long epoch(String name) {
        return name.equals("acceptedEpoch") ? acceptedEpoch : currentEpoch;
    }

    long acceptedEpoch() {
        return acceptedEpoch;
    }

    long currentEpoch() {
        return currentEpoch;
    }

    /** Stores the epoch durably, like an fsync followed by an atomic rename. */
    void storeAcceptedEpoch(long epoch) {
        acceptedEpoch = epoch;
    }

    /** Stores the epoch durably. */
    void storeCurrentEpoch(long epoch) {
        currentEpoch = epoch;
    }

    /** Returns the configuration in the dynamic file, or null if that file was never written. */
    @Nullable
    Configuration committed() {
        return committed;
    }

    /** Returns the configuration in the {@code .next} file, or the committed one if there is no such file. */
    @Nullable
    Configuration lastSeen() {
        return lastSeen;
    }

    /** Whether a reconfiguration is pending, and {@code server} was a voter before it. */
    public boolean isVoterInPendingChange(ServerId server) {
        return committed != null
                && lastSeen != null
                && lastSeen.version() > committed.version()
                && committed.isParticipant(server);
    }

    /** Stores both configurations durably. */
    public void storeConfigurations(Configuration agreed, Configuration proposed) {
        committed = agreed;
        lastSeen = proposed;
    }

    /** Deletes the {@code .next} file. */
    public void forgetProposed() {
        lastSeen = committed;
    }

    void append(LogEntry entry) {
        log.add(entry);
    }

    void force() {
        forced = log.size();
    }

    /** Simulates a power loss, which drops a random suffix of the records that were not fsynced. */
    public void losePower(RandomSource random) {
        int kept = forced + random.below(log.size() - forced + 1);
        log.subList(kept, log.size()).clear();
        forced = kept;
    }

    /** Writes a snapshot of {@code tree}, which is durable on return. */
    void takeSnapshot(DataTree tree, Zxid label) {
        snapshots.removeIf(snapshot -> snapshot.label.equals(label));
        snapshots.add(new Snapshot(label, pieces(tree)));
    }

    static List<SnapshotPiece> pieces(DataTree tree) {
        List<SnapshotPiece> pieces = new ArrayList<>();
        try (FrozenTree frozen = tree.freeze()) {
            for (SnapshotPiece piece = frozen.next(PIECE_BYTES); piece != null; piece = frozen.next(PIECE_BYTES)) {
                pieces.add(piece);
            }
        }
        return pieces;
    }

    /**
     * Handles TRUNC. ZooKeeper truncates after the first record at or above {@code to}, so one record too many remains if {@code to} is not
     * in the log. It also keeps newer snapshots (ZAB-R12).
     * @param isPrecise whether to truncate without these two bugs
     */
    void truncate(Zxid to, boolean isPrecise) {
        int keep = 0;
        while (keep < log.size() && !log.get(keep).zxid().isAfter(to)) {
            keep++;
        }
        boolean isRecord = keep > 0 && log.get(keep - 1).zxid().equals(to);
        if (!isPrecise && !isRecord && keep < log.size()) {
            keep++;
        }
        List<Zxid> removed = log.stream().skip(keep).map(LogEntry::zxid).toList();
        log.subList(keep, log.size()).clear();
        forced = log.size();
        if (isPrecise) {
            Optional<Snapshot> above = snapshots.stream()
                    .filter(snapshot -> snapshot.label.isAfter(to) && !removed.contains(snapshot.label))
                    .min(Comparator.comparing(Snapshot::label));
            snapshots.removeIf(snapshot -> snapshot.label.isAfter(to));
            if (!isRecord) {
                // The snapshot came from a leader whose history ended at or before this zxid. It was labeled with the
                // start of that leader's epoch.
                above.ifPresent(snapshot -> snapshots.add(new Snapshot(to, snapshot.tree)));
            }
        }
    }

    /** Drops the log records above {@code label}; see {@link ApacheServer}. */
    void forgetTail(Zxid label) {
        while (!log.isEmpty() && log.get(log.size() - 1).zxid().isAfter(label)) {
            log.remove(log.size() - 1);
        }
        forced = Math.min(forced, log.size());
    }

    /** Records that the leader's transactions are in a snapshot and not in the log, which is unchanged (ZAB-R11, ZOOKEEPER-2846). */
    void installed(Zxid label) {
        wholeAbove = label;
    }

    /** Returns the log up to and including {@code upTo}, or null if it does not reach back to {@code p} without a gap (ZAB-8.1, case 5). */
    @Nullable
    List<LogEntry> entriesUpTo(Zxid upTo, Zxid p) {
        boolean isWhole = wholeAbove.equals(Zxid.ZERO) || p.isAfter(wholeAbove); // the label itself is not a log record
        boolean isLongEnough = !log.isEmpty() && !log.get(0).zxid().isAfter(p) && isWhole;
        if (!isLongEnough) {
            return null;
        }
        List<LogEntry> entries = new ArrayList<>();
        for (LogEntry entry : log) {
            if (!entry.zxid().isAfter(upTo)) {
                entries.add(entry);
            }
        }
        return entries.get(entries.size() - 1).zxid().equals(upTo) ? entries : null;
    }

    List<LogEntry> entriesAbove(Zxid zxid) {
        int from = log.size();
        while (from > 0 && log.get(from - 1).zxid().isAfter(zxid)) {
            from--;
        }
        return List.copyOf(log.subList(from, log.size()));
    }

    /** Loads the newest snapshot and replays the log after it. */
    Loaded load() {
        Snapshot newest =
                snapshots.stream().max(Comparator.comparing(Snapshot::label)).orElse(null);
        Zxid base = newest == null ? Zxid.ZERO : newest.label;
        DataTree tree;
        if (newest == null) {
            tree = new DataTree();
        } else {
            DataTree.Loader loader = new DataTree.Loader();
            newest.tree.forEach(loader::accept);
            tree = loader.finish(base);
        }
        List<LogEntry> replayed = new ArrayList<>();
        for (LogEntry entry : log) {
            if (entry.zxid().isAfter(base)) {
                tree.apply(Txn.decode(entry.payload()), TreeListener.NONE);
                replayed.add(entry);
            }
        }
        return new Loaded(tree, base, replayed);
    }
}
