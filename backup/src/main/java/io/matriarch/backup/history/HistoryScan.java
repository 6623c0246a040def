package io.matriarch.backup.history;

import io.matriarch.admin.report.Progress;
import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.archive.Moment;
import io.matriarch.backup.archive.RestorableRange;
import io.matriarch.backup.history.HistoryPrinter.Previous;
import io.matriarch.backup.subtree.Privacy;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.server.history.SessionClient;
import io.matriarch.server.history.ZnodeChange;
import io.matriarch.server.history.ZnodeChange.Detail;
import io.matriarch.server.history.ZnodeChange.Operation;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.CreateSessionTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnHeader;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Replays an archive and prints the changes that a query selects. */
final class HistoryScan implements Archive.Visitor {
    /** The scan extends this far beyond the period, to see the whole of a deletion and to tolerate a leader with another clock. */
    private static final long MARGIN_MILLIS = 600_000;

    private static final int TRANSACTIONS_PER_REPORT = 4_096;

    /** Selects the changes to {@code root}, and to its descendants if {@code isRecursive}. */
    record Query(String root, boolean isRecursive, Period period) {
        boolean covers(String path) {
            return isRecursive ? ZnodeChange.isWithin(path, root) : path.equals(root);
        }
    }

    private final Query query;
    private final SessionClients clients;
    private final HistoryPrinter printer;
    private final BooleanSupplier isClosed;
    private final Progress progress;
    private final Incidents incidents = new Incidents();
    private final DeletionFinder deletions;
    private final OverwriteFinder overwrites = new OverwriteFinder(incidents::add);

    /** The znodes that earlier operations of the current multi wrote. The tree does not have these changes yet. */
    private final Map<String, Previous> written = new HashMap<>();

    private @Nullable RestorableRange range;
    private long stopMillis = Long.MAX_VALUE;
    private long transactions;
    private long changes;
    private long skipped;
    private long unknownClients;
    private boolean hasExisted;
    private boolean hasGap;
    private boolean isProtected;
    private String configuration = "";
    private @Nullable TxnHeader newestSession;

    HistoryScan(Query query, SessionClients clients, HistoryOutput output) {
        this.query = query;
        this.clients = clients;
        this.printer = output.printer();
        this.isClosed = output.isClosed();
        this.progress = output.progress();
        this.deletions = new DeletionFinder(query.root, incidents::add);
    }

    /** Omits the first {@code count} changes from the output. */
    void skip(long count) {
        skipped = count;
    }

    void run(Archive archive) throws IOException {
        try {
            archive.scan(start(archive), this);
            leaveRange();
        } finally {
            progress.clear();
        }
    }

    /** Returns a zxid shortly before the period, so that the scan can start at a later snapshot. */
    private Zxid start(Archive archive) throws IOException {
        Moment since = query.period.since();
        if (since == null) {
            return Zxid.NONE;
        }
        try {
            long millis = since instanceof Moment.AtTime at
                    ? at.millis()
                    : archive.resolve(since, true).timeMillis();
            Zxid start = archive.resolve(
                            new Moment.AtTime(
                                    Instant.ofEpochMilli(millis - MARGIN_MILLIS).atZone(ZoneOffset.UTC)),
                            true)
                    .zxid();
            return since instanceof Moment.AtZxid at && !at.zxid().isAfter(start) ? Zxid.NONE : start;
        } catch (ArchiveException e) {
            return Zxid.NONE; // the period starts before the archive, or in a gap
        }
    }

    @Override
    public void entered(RestorableRange next, DataTree tree) {
        leaveRange();
        // A new database starts with the first epoch. Any other has an earlier history, which the files lack.
        boolean isFromTheStart = next.first().counter() == 0 && next.first().epoch() <= 1;
        hasGap |= range == null && !isFromTheStart && query.period.startsBefore(next.first(), next.firstMillis());
        range = next;
        hasExisted |= tree.find(query.root) != null;
        if (!query.period.isAfter(next.first(), next.firstMillis())) {
            progress.clear();
            printer.range(next);
        }
        noteConfiguration(tree);
    }

    private void leaveRange() {
        deletions.endAll();
        overwrites.endAll();
        if (range != null && range.problem() != null && !query.period.isAfter(range.last(), range.lastMillis())) {
            progress.clear();
            printer.gap(range, range.problem());
            hasGap = true;
        }
    }

    @Override
    public void applied(Txn txn, DataTree after) {
        if (txn.body() instanceof CreateSessionTxn) {
            newestSession = txn.header();
        }
        if (range != null && txn.header().zxid().equals(range.last())) {
            noteConfiguration(after);
        }
    }

    DataOrigin origin() {
        return new DataOrigin(configuration, newestSession);
    }

    private void noteConfiguration(DataTree tree) {
        isProtected = new Privacy(query.root, tree.isolation()).isRestricted()
                || !tree.nearest(query.root).acl().equals(Acl.OPEN);
        Znode config = tree.find(DataTree.CONFIG);
        // An older release restored this znode with the addresses of the source's servers.
        Znode marker = tree.find("/zookeeper");
        boolean isInherited = config != null
                && marker != null
                && RestoredTree.marker(tree).isOfRestored()
                && config.mtime() < marker.mtime();
        configuration = config == null || config.data() == null || isInherited
                ? ""
                : config.data().asUtf8();
    }

    @Override
    public boolean visit(Txn txn, DataTree before) {
        TxnHeader header = txn.header();
        boolean isLate = query.period.isAfter(header.zxid(), header.timeMillis());
        stopMillis = isLate ? Math.min(stopMillis, header.timeMillis() + MARGIN_MILLIS) : Long.MAX_VALUE;
        boolean isInPeriod = !isLate && !query.period.isBefore(header.zxid(), header.timeMillis());
        if (txn.body() instanceof CreateSessionTxn) {
            deletions.opened(header);
        }
        if (!written.isEmpty()) {
            written.clear();
        }
        if (!ZnodeChange.forEach(txn, change -> take(change, before, isInPeriod))) {
            before.ephemerals(header.clientId())
                    .forEach(path -> take(ZnodeChange.withSession(header, path), before, isInPeriod));
        }
        if (++transactions % TRANSACTIONS_PER_REPORT == 0) {
            if (isClosed.getAsBoolean()) {
                return false;
            }
            progress.show(
                    () -> "Read " + transactions + " transactions, up to " + Instant.ofEpochMilli(header.timeMillis()));
        }
        return header.timeMillis() <= stopMillis;
    }

    private void take(ZnodeChange change, DataTree before, boolean isInPeriod) {
        boolean isCovered = query.covers(change.path());
        boolean isShown = isInPeriod && isCovered;
        hasExisted |= isCovered;
        Znode node = isShown || change.operation() == Operation.DELETE ? before.find(change.path()) : null;
        // A znode that the same multi created cannot be restored either.
        deletions.take(
                change,
                isShown,
                node == null || node.ephemeralOwner() != 0,
                node == null || change.operation() != Operation.DELETE
                        ? Incident.Loss.ROUTINE
                        : DeletionFinder.lossOf(node, change.header()));
        if (!isShown) {
            return;
        }
        overwrites.take(change, node);
        if (changes < skipped) {
            changes++;
            return;
        }
        Previous previous = written.getOrDefault(
                change.path(), node == null ? Previous.NONE : new Previous(node.data(), node.acl()));
        if (change.isInMulti()) {
            written.put(change.path(), new Previous(change.data(), List.of()));
        }
        SessionClient client = clients.of(change.header());
        changes++;
        unknownClients += client == null && change.header().clientId() != 0 ? 1 : 0;
        progress.clear();
        printer.change(
                change.detail() == Detail.UNUSED && node != null
                        ? change.withDetail(node.isContainer() ? Detail.EMPTY_CONTAINER : Detail.TTL_EXPIRED)
                        : change,
                previous,
                client);
    }

    /** Ends the open series, and returns the deletions and overwrites. */
    Incidents incidents() {
        deletions.endAll();
        overwrites.endAll();
        return incidents;
    }

    long changes() {
        return changes;
    }

    /** The number of printed changes whose session is in no record. */
    long unknownClients() {
        return unknownClients;
    }

    /** Whether a part of the period may be missing. */
    boolean hasGap() {
        return hasGap;
    }

    /** Whether the isolation policy or an ACL kept some clients from the root when the scan ended. */
    boolean isProtected() {
        return isProtected;
    }

    /** Whether the root existed at any point of the scan. */
    boolean hasExisted() {
        return hasExisted;
    }

    /** The text of the last known ensemble configuration; empty for a standalone server. */
    String configuration() {
        return configuration;
    }
}
