package io.matriarch.backup.history;

import io.matriarch.backup.history.Incident.Loss;
import io.matriarch.backup.subtree.QueuePositions;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.core.tree.Znode;
import io.matriarch.server.history.ZnodeChange;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.TxnHeader;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Groups single deletes into deletions. The log does not mark a {@code deleteall}: it is a series of deletes by one session, children
 * first. A series that also deletes ancestors of the requested path is reported for the highest of them, from its first delete on.
 */
public final class DeletionFinder {
    /** A longer pause ends a series. This is long enough for a leader election in the middle of a deleteall. */
    public static final long MAX_PAUSE_MILLIS = 10_000;

    private static final int MAX_ROUTINE_BULK = 10;

    private final String root;
    private final int rootDepth;

    /** The open series by session, least recently extended first. */
    private final Map<Long, Series> open = new LinkedHashMap<>();

    /** The start times of the recent sessions that have not written yet, oldest first. */
    private final Map<Long, Long> unused = new LinkedHashMap<>();

    private final Consumer<Incident> found;
    private final DeletionLoop loop;

    DeletionFinder(String root, Consumer<Incident> found) {
        this.found = found;
        this.loop = new DeletionLoop(found);
        this.root = root;
        this.rootDepth = sharedDepth(root, root);
    }

    /** The deletes of one session, indexed by the number of names that their paths share with the root. */
    private final class Series {
        final @Nullable TxnHeader[] first = new TxnHeader[rootDepth + 1];
        final long[] znodes = new long[rootDepth + 1];
        long lastMillis;
        Zxid last = Zxid.NONE;
        Loss loss = Loss.ROUTINE;
        Loss lastLoss = Loss.ROUTINE;

        /** The deletes of short-lived named znodes, and those that followed another without a request in between. */
        long named;

        long blind;
        int lastCxid;
        String lastPath = "";

        /** Whether the session was opened just before the series, and has written nothing else. */
        boolean isOnlyWork;

        /** The common ancestor of the deleted znodes within the root, or the highest deleted ancestor; null if none was shown. */
        @Nullable
        String path;
    }

    /** Takes a createSession transaction. */
    void opened(TxnHeader header) {
        Iterator<Long> oldest = unused.values().iterator();
        while (oldest.hasNext() && header.timeMillis() - oldest.next() > MAX_PAUSE_MILLIS) {
            oldest.remove();
        }
        unused.put(header.clientId(), header.timeMillis());
    }

    /**
     * Takes any change of the log, within the root or not.
     *
     * @param isShown whether the change passes the user's filters
     * @param isEphemeral whether the change deletes an ephemeral znode, which a restore would skip
     * @param loss for a delete, the result of {@link #lossOf}
     */
    void take(ZnodeChange change, boolean isShown, boolean isEphemeral, Loss loss) {
        TxnHeader header = change.header();
        if (change.hasData()) {
            unused.remove(header.clientId());
            Series current = open.get(header.clientId());
            if (current != null) {
                current.isOnlyWork = false;
            }
        }
        if (change.operation() == ZnodeChange.Operation.CREATE && isShown && refills(change)) {
            // A consumer that deletes and creates in turn is doing its ordinary work.
            end(open.remove(header.clientId()));
        }
        // A restore skips the server's own znodes, such as quotas.
        if (change.operation() != ZnodeChange.Operation.DELETE
                || change.detail() != null
                || ZnodeChange.isWithin(change.path(), "/zookeeper")) {
            return;
        }
        Series series = open.remove(header.clientId());
        if (series == null || hasPaused(series, header)) {
            end(series);
            series = new Series();
            Long openedMillis = unused.remove(header.clientId());
            series.isOnlyWork = openedMillis != null && header.timeMillis() - openedMillis <= MAX_PAUSE_MILLIS;
        }
        series.lastPath = change.path();
        series.lastMillis = header.timeMillis();
        series.last = header.zxid();
        series.lastLoss = loss;
        if (isShown && !isEphemeral) {
            series.named += ZnodePaths.sequenceOf(change.path()) < 0 ? 1 : 0;
            series.blind += header.cxid() - series.lastCxid <= 1 ? 1 : 0;
        }
        series.lastCxid = header.cxid();
        int depth = sharedDepth(change.path(), root);
        if (series.first[depth] == null) {
            series.first[depth] = header;
        }
        series.znodes[depth] += isEphemeral ? 0 : 1;
        if (isShown && !isEphemeral) {
            series.path = series.path == null ? change.path() : Incident.commonAncestor(series.path, change.path());
            series.loss = Collections.max(List.of(series.loss, loss));
        } else if (series.path != null && ZnodeChange.isWithin(series.path, change.path())) {
            series.loss = Collections.max(List.of(series.loss, loss));
            series.path = change.path();
        }
        for (Iterator<Series> oldest = open.values().iterator(); oldest.hasNext(); ) {
            Series other = oldest.next();
            if (!hasPaused(other, header)) {
                break;
            }
            oldest.remove();
            end(other);
        }
        open.put(header.clientId(), series);
    }

    /** Applications delete sequential znodes, such as the items of a queue, and short-lived leaves, such as receipts. */
    static Loss lossOf(Znode deleted, TxnHeader delete) {
        boolean isShortLived = deleted.createdChildren() == 0
                && deleted.version() == 0
                && delete.timeMillis() - deleted.ctime() <= MAX_PAUSE_MILLIS;
        Bytes data = deleted.data();
        if (isShortLived || ZnodePaths.sequenceOf(deleted.name()) >= 0) {
            return Loss.ROUTINE;
        }
        return data == null || data.length() == 0 || QueuePositions.matches(deleted.path(), data)
                ? Loss.NAMES
                : Loss.DATA;
    }

    /** Whether a session creates a lasting znode in or next to what it has just deleted, or moves an item of a queue. */
    private boolean refills(ZnodeChange create) {
        Series series = open.get(create.header().clientId());
        if (series == null || series.path == null || create.detail() == ZnodeChange.Detail.EPHEMERAL) {
            return false;
        }
        boolean isMove = series.lastLoss == Loss.ROUTINE
                && series.last.equals(create.header().zxid());
        return isMove
                || ZnodeChange.isWithin(create.path(), series.path)
                || ZnodePath.parentOrRoot(create.path()).equals(ZnodePath.parentOrRoot(series.path));
    }

    private static boolean hasPaused(Series series, TxnHeader now) {
        return now.timeMillis() - series.lastMillis > MAX_PAUSE_MILLIS;
    }

    /** Ends all series, as a gap in the history does. */
    void endAll() {
        open.values().forEach(this::end);
        open.clear();
        loop.end();
    }

    private void end(@Nullable Series series) {
        if (series == null || series.path == null) {
            return;
        }
        TxnHeader first = null;
        long znodes = 0;
        for (int depth = sharedDepth(series.path, root); depth <= rootDepth; depth++) {
            TxnHeader header = series.first[depth];
            first = header != null && (first == null || first.zxid().isAfter(header.zxid())) ? header : first;
            znodes += series.znodes[depth];
        }
        if (first != null) {
            // A consumer reads each item before it deletes it. An interrupted deleteall has not reached the parent.
            boolean isBulk =
                    series.named > MAX_ROUTINE_BULK || (series.blind > MAX_ROUTINE_BULK && series.blind * 2 > znodes);
            Incident deletion = new Incident(
                    Incident.Kind.DELETION, series.path, first, series.last, znodes, isBulk ? Loss.DATA : series.loss);
            // One delete or deleteall ends with the root of what it deletes.
            if (series.isOnlyWork && series.lastPath.equals(series.path)) {
                loop.add(deletion, series.lastMillis);
            } else {
                found.accept(deletion);
            }
        }
    }

    /** Returns the number of leading names that two paths share. */
    private static int sharedDepth(String one, String other) {
        int depth = 0;
        for (int i = 1; i <= one.length() && i <= other.length(); i++) {
            char left = i == one.length() ? '/' : one.charAt(i);
            if (left != (i == other.length() ? '/' : other.charAt(i))) {
                break;
            }
            depth += left == '/' && i > 1 ? 1 : 0;
        }
        return depth;
    }
}
