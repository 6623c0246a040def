package io.matriarch.server.internal.operator;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.link.EventQueue;
import io.matriarch.wire.Zxid;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Tracks snapshot requests until a recent enough snapshot has been written. Event loop only. */
public final class PendingSnapshots {
    private final EventQueue events;
    private final List<PendingSnapshot> open = new ArrayList<>();

    private record PendingSnapshot(Zxid least, CompletableFuture<Zxid> taken) {}

    public PendingSnapshots(EventQueue events) {
        this.events = events;
    }

    /** Requests a snapshot that includes everything applied in {@code status}. The future completes with its zxid. */
    public CompletableFuture<Zxid> request(PeerStatus status) {
        CompletableFuture<Zxid> taken = new CompletableFuture<>();
        open.add(new PendingSnapshot(status.lastApplied(), taken));
        events.add(new Event.SnapshotRequested());
        return taken;
    }

    public void traced(TraceEvent event) {
        if (event instanceof TraceEvent.SnapshotTaken snapshot && snapshot.isFinished()) {
            for (PendingSnapshot request : List.copyOf(open)) {
                if (!request.least.isAfter(snapshot.zxid())) {
                    open.remove(request);
                    request.taken.complete(snapshot.zxid());
                }
            }
        }
    }
}
