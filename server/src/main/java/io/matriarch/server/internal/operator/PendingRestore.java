package io.matriarch.server.internal.operator;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.tree.DataTree;
import io.matriarch.server.link.EventQueue;
import io.matriarch.wire.Zxid;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Tracks a restore request until its outcome is known. Event loop only. */
public final class PendingRestore {
    private final EventQueue events;
    private @Nullable CompletableFuture<Zxid> open;

    public PendingRestore(EventQueue events) {
        this.events = events;
    }

    /**
     * Starts a restore. Only one may be in progress. The future completes with the first zxid at which {@code tree} is served. It fails
     * with an {@link IllegalStateException} if the restore did not happen, or a {@link TimeoutException} if it may have.
     */
    public CompletableFuture<Zxid> request(DataTree tree, boolean waitsForLeases) {
        return request(new Event.RestoreRequested(tree, waitsForLeases));
    }

    public CompletableFuture<Zxid> request(Event.RestoreRequested request) {
        CompletableFuture<Zxid> restored = new CompletableFuture<>();
        open = restored;
        events.add(request);
        return restored;
    }

    public void traced(TraceEvent event) {
        CompletableFuture<Zxid> waiting = open;
        if (waiting == null) {
            return;
        }
        if (event instanceof TraceEvent.DatabaseRestored restored) {
            open = null;
            waiting.complete(restored.zxid());
        } else if (event instanceof TraceEvent.DatabaseNotRestored refused) {
            open = null;
            waiting.completeExceptionally(new IllegalStateException(refused.reason()));
        } else if (event instanceof TraceEvent.RestoreOutcomeUnknown unknown) {
            open = null;
            waiting.completeExceptionally(new TimeoutException(unknown.reason()));
        }
    }
}
