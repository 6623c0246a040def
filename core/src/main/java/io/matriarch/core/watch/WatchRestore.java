package io.matriarch.core.watch;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.wire.Acl;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.WatchEvent;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Executes one setWatches or setWatches2 in slices (CLIENT-13.7). Each watch either fires the event that the client missed since the
 * request's zxid, or is set. A slice compares its watches with the current tree, so it also finds the changes since the previous slice. The
 * result is that of several smaller requests, into which ZooKeeper's Java client also divides its watches.
 *
 * <p>Deviation: as with live events, no event is sent for a znode that the client may not read.
 */
public final class WatchRestore {
    private final WatchTable table;
    private final LinkId link;
    private final Predicate<String> isReachable;
    private final long sinceZxid;
    private final Iterator<String> data;
    private final Iterator<String> exist;
    private final Iterator<String> child;
    private final Iterator<String> persistent;
    private final Iterator<String> recursive;

    /** The znodes whose deletion was reported between slices. That event also consumed the client's child watch. */
    private final Set<String> deleted = new HashSet<>();

    /**
     * Creates a restore that has not set any watch yet.
     *
     * @param isReachable false for a path of which the client may learn nothing. It gets no one-time watch, because checkWatches would
     *     reveal whether the watch has fired
     */
    public WatchRestore(WatchTable table, LinkId link, Request.SetWatches request, Predicate<String> isReachable) {
        this.isReachable = isReachable;
        this.table = table;
        this.link = link;
        this.sinceZxid = request.relativeZxid();
        this.data = request.data().iterator();
        this.exist = request.exist().iterator();
        this.child = request.child().iterator();
        this.persistent = request.persistent().iterator();
        this.recursive = request.recursive().iterator();
    }

    /** Restores up to {@code limit} watches, and returns their number. */
    public int advance(DataTree tree, int limit) {
        int count = 0;
        for (; count < limit && !isDone(); count++) {
            if (data.hasNext()) {
                restoreExisting(tree, data.next(), WatchKind.DATA);
            } else if (exist.hasNext()) {
                restoreMissing(tree, exist.next());
            } else if (child.hasNext()) {
                restoreExisting(tree, child.next(), WatchKind.CHILD);
            } else if (persistent.hasNext()) {
                table.add(link, persistent.next(), WatchKind.PERSISTENT);
            } else {
                table.add(link, recursive.next(), WatchKind.RECURSIVE);
            }
        }
        return count;
    }

    /** The last zxid that the client had seen. */
    public long sinceZxid() {
        return sinceZxid;
    }

    /** Whether every watch has been set or has fired. */
    public boolean isDone() {
        return !(data.hasNext() || exist.hasNext() || child.hasNext() || persistent.hasNext() || recursive.hasNext());
    }

    /** Must be called for each event that a transaction sends to the connection between two slices. */
    public void notified(WatchEvent event) {
        if (event.type() == WatchEvent.NODE_DELETED && child.hasNext()) {
            deleted.add(event.path());
        }
    }

    private void restoreExisting(DataTree tree, String path, WatchKind kind) {
        if (deleted.contains(path) || !isReachable.test(path)) {
            return;
        }
        Znode node = tree.find(path);
        if (node == null) {
            table.fireMissed(link, WatchEvent.NODE_DELETED, path, Acl.OPEN);
        } else if (kind == WatchKind.DATA && node.mzxid() > sinceZxid) {
            table.fireMissed(link, WatchEvent.NODE_DATA_CHANGED, path, node.acl());
        } else if (kind == WatchKind.CHILD && node.pzxid() > sinceZxid) {
            table.fireMissed(link, WatchEvent.NODE_CHILDREN_CHANGED, path, node.acl());
        } else {
            table.add(link, path, kind);
        }
    }

    private void restoreMissing(DataTree tree, String path) {
        if (!isReachable.test(path)) {
            return;
        }
        Znode node = tree.find(path);
        if (node == null) {
            table.add(link, path, WatchKind.DATA);
        } else {
            table.fireMissed(link, WatchEvent.NODE_CREATED, path, node.acl());
        }
    }
}
