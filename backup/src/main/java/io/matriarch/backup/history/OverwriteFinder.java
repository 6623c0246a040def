package io.matriarch.backup.history;

import io.matriarch.backup.subtree.InterimAcls;
import io.matriarch.backup.subtree.QueuePositions;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.core.tree.Znode;
import io.matriarch.server.history.ZnodeChange;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.txn.TxnHeader;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Groups the changes of existing data and ACLs into series by session. */
final class OverwriteFinder {
    /** A session that writes its znodes more often than this, on average, is doing its ordinary work. */
    private static final int MAX_WRITES_PER_ZNODE = 3;

    private final Consumer<Incident> found;

    /** The open series by session, least recently extended first. */
    private final Map<Long, Series> open = new LinkedHashMap<>();

    private static final class Series {
        final TxnHeader first;
        TxnHeader last;
        String path;
        long znodes;
        long writes;

        Series(ZnodeChange change) {
            first = change.header();
            last = first;
            path = change.path();
        }
    }

    OverwriteFinder(Consumer<Incident> found) {
        this.found = found;
    }

    /** Takes a change that passes the user's filters, and the znode before its transaction. */
    void take(ZnodeChange change, @Nullable Znode before) {
        if (before == null
                || before.ephemeralOwner() != 0
                || ZnodePaths.isReserved(change.path())
                || QueuePositions.isAdvance(change, before.data())
                || !destroys(change, before)) {
            return;
        }
        TxnHeader header = change.header();
        for (Iterator<Series> oldest = open.values().iterator(); oldest.hasNext(); ) {
            Series other = oldest.next();
            if (header.timeMillis() - other.last.timeMillis() <= DeletionFinder.MAX_PAUSE_MILLIS) {
                break;
            }
            oldest.remove();
            end(other);
        }
        Series series = Objects.requireNonNullElseGet(open.remove(header.clientId()), () -> new Series(change));
        series.last = header;
        series.path = Incident.commonAncestor(series.path, change.path());
        series.writes++;
        series.znodes += before.mzxid() < series.first.zxid().value() ? 1 : 0;
        open.put(header.clientId(), series);
    }

    /** The first write to a znode that was created empty only completes its creation. */
    private static boolean destroys(ZnodeChange change, Znode before) {
        Bytes data = before.data();
        return switch (change.operation()) {
            case SET_DATA ->
                !Objects.equals(change.data(), data) && (before.version() > 0 || (data != null && data.length() > 0));
            case SET_ACL ->
                !before.acl().equals(change.acl())
                        && before.acl().stream()
                                .noneMatch(entry -> InterimAcls.MARKER_ADDRESS.equals(
                                        entry.id().id()));
            case CREATE, DELETE -> false;
        };
    }

    void endAll() {
        open.values().forEach(this::end);
        open.clear();
    }

    private void end(Series series) {
        long znodes = Math.max(1, series.znodes);
        found.accept(new Incident(
                Incident.Kind.OVERWRITE,
                series.path,
                series.first,
                series.last.zxid(),
                znodes,
                series.writes > MAX_WRITES_PER_ZNODE * znodes ? Incident.Loss.ROUTINE : Incident.Loss.DATA));
    }
}
