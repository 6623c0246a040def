package io.matriarch.core.request.connection;

import io.matriarch.core.port.Now;
import io.matriarch.core.request.WorkBudget;
import io.matriarch.core.request.flow.ConnectionTurns;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.watch.WatchRestore;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.WatchEvent;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Executes the setWatches requests of one connection in slices. Later requests wait for the reply. */
public final class PendingSetWatches {
    private record Progress(QueuedRequest request, WatchRestore watches) {}

    private @Nullable Progress current;

    public boolean isInProgress() {
        return current != null;
    }

    public void start(QueuedRequest request, WatchRestore watches) {
        current = new Progress(request, watches);
    }

    /** Records an event that the connection received for a transaction. */
    public void notified(WatchEvent event) {
        if (current != null) {
            current.watches.notified(event);
        }
    }

    /**
     * Continues the request in progress while the connection has budget, and answers it when it is done.
     *
     * <p>Deviation: the reply does not advance the client's zxid. The Java client restores its watches in several requests. If it loses the
     * connection between them, it must ask again from the same zxid, or the remaining watches miss their events.
     */
    public void advance(Now now, DataTree tree, ClientOutput output) {
        QueuedRequest request = Objects.requireNonNull(current).request;
        WatchRestore rest = current.watches;
        ClientConnection link = request.link();
        ConnectionTurns turns = output.window().turns();
        int slice = Math.max(1, turns.budget().units() / WorkBudget.UNITS_PER_NEW_WATCH);
        while (!rest.isDone()) {
            if (link.isOutputBlocked() || !turns.mayContinue(link.output())) {
                return;
            }
            turns.charge(link.output(), (long) rest.advance(tree, slice) * WorkBudget.UNITS_PER_NEW_WATCH);
        }
        current = null;
        long zxid = Math.max(
                link.traffic().answeredZxid(),
                Math.min(rest.sinceZxid(), tree.lastApplied().value()));
        output.answer(now, request, new Reply(request.xid(), zxid, ErrorCode.OK, null));
    }
}
