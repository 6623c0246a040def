package io.matriarch.core.request.connection;

import io.matriarch.core.request.WorkBudget;
import io.matriarch.core.request.flow.ConnectionTurns;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.watch.WatchRestore;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;

/** A setWatches request that is executed in slices, and its progress. */
record PendingSetWatches(QueuedRequest request, WatchRestore watches) {
    /** Restores watches while the connection has budget. Returns whether all are restored. */
    boolean advance(DataTree tree, ConnectionTurns turns) {
        ClientConnection link = request.link();
        int slice = Math.max(1, turns.budget().units() / WorkBudget.UNITS_PER_NEW_WATCH);
        while (!watches.isDone()) {
            if (link.isOutputBlocked() || !turns.mayContinue(link.output())) {
                return false;
            }
            turns.charge(link.output(), (long) watches.advance(tree, slice) * WorkBudget.UNITS_PER_NEW_WATCH);
        }
        return true;
    }

    /**
     * Deviation: the reply does not advance the client's zxid. The Java client restores its watches in several requests. If it loses the
     * connection between them, it must ask again from the same zxid, or the remaining watches miss their events.
     */
    Reply reply(DataTree tree) {
        long since = Math.min(watches.sinceZxid(), tree.lastApplied().value());
        return new Reply(request.xid(), Math.max(request.link().traffic().answeredZxid(), since), ErrorCode.OK, null);
    }
}
