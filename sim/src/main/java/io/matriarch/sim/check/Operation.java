package io.matriarch.sim.check;

import io.matriarch.sim.history.Call;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A request of a simulated client, with the last zxid that was delivered when it was sent. */
public final class Operation extends Call {
    /** The last zxid that any server had delivered when this request, or the sync before this read, was sent. */
    private final long floor;

    private List<Id> identities = List.of();

    Operation(
            int client,
            long sessionId,
            int xid,
            Request request,
            long sentNanos,
            @Nullable Operation sync,
            long floor) {
        super(client, sessionId, xid, request, sentNanos, sync);
        this.floor = sync == null ? floor : sync.floor;
    }

    /** Records the identities for which the connection had sent credentials before this request. */
    public void sentAs(List<Id> authenticated) {
        identities = authenticated;
    }

    List<Id> identities() {
        return identities;
    }

    long floor() {
        return floor;
    }
}
