package io.matriarch.sim.history;

import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.text.Hex;
import org.jspecify.annotations.Nullable;

/** One client request and its outcome. Times are in nanoseconds, from one monotonic clock shared by all clients. */
public class Call {
    private final int client;
    private final long sessionId;
    private final int xid;
    private final Request request;
    private final long sentNanos;
    private final @Nullable Call sync;

    private volatile long respondedNanos = Long.MAX_VALUE;
    private volatile @Nullable Reply reply;

    /** Creates a call that was just sent. For a read that relies on a sync, {@code sync} is the sync sent directly before it. */
    public Call(int client, long sessionId, int xid, Request request, long sentNanos, @Nullable Call sync) {
        this.client = client;
        this.sessionId = sessionId;
        this.xid = xid;
        this.request = request;
        this.sentNanos = sentNanos;
        this.sync = sync;
    }

    public final int client() {
        return client;
    }

    public final long sessionId() {
        return sessionId;
    }

    public final int xid() {
        return xid;
    }

    public final Request request() {
        return request;
    }

    /** Returns the earliest time at which the call can take effect. For a read after a sync, this is when the sync was sent. */
    public final long invokedNanos() {
        return sync == null ? sentNanos : sync.sentNanos;
    }

    public final boolean isAfterSync() {
        return sync != null;
    }

    /** Returns the time of the reply, or Long.MAX_VALUE if there is none. */
    public final long respondedNanos() {
        return respondedNanos;
    }

    /** Returns the reply, or null if the outcome is unknown. */
    public final @Nullable Reply reply() {
        return reply;
    }

    /** Returns whether a successful reply arrived. */
    public final boolean isDone() {
        Reply answer = reply;
        return answer != null && answer.err() == ErrorCode.OK;
    }

    /** Records the reply. */
    public final void responded(Reply newReply, long nanos) {
        reply = newReply;
        respondedNanos = nanos;
    }

    @Override
    public String toString() {
        return "client " + client + " session " + Hex.of(sessionId) + " request " + xid + " " + request;
    }
}
