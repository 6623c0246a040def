package io.matriarch.core.request;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client request in the reply queue of its connection. It is waiting for its outcome from the leader, or for earlier requests to be
 * answered.
 */
final class QueuedRequest {
    final ClientConnection link;
    final int xid;
    final int opcode;
    final int sizeBytes;
    final long receivedNanos;

    /** The connection's identities at the time the request arrived. */
    final List<Id> identities;

    /** Null if the request is malformed or unsupported. In that case {@link #reply} is set immediately. */
    @Nullable
    Request request;

    /** The estimated cost of a read. It does not change while the request is queued. */
    ReadCost cost = ReadCost.SMALL;

    /** Whether the request was sent upstream, so that its outcome determines the reply. */
    boolean isForwarded;

    /** The body that was sent upstream. */
    @Nullable
    Bytes forwarded;

    /** Whether the session was upgraded to a global session immediately before this request. */
    boolean isBehindUpgrade;

    /** Set when the outcome is known, and sent when the request reaches the head of the queue. */
    @Nullable
    Reply reply;

    /**
     * Whether the request creates an ephemeral znode in a local session that cannot be upgraded. The leader does not know the session and
     * rejects the request with SESSION_EXPIRED.
     */
    boolean isRefusedLocally;

    /** Whether the connection is closed after the reply. */
    boolean closesLink;

    /** Whether this is an internal request whose reply is not sent. See {@link LinearizableReads}. */
    boolean isSilent;

    QueuedRequest(ClientConnection link, int xid, int opcode, int sizeBytes, long receivedNanos) {
        this.link = link;
        this.xid = xid;
        this.opcode = opcode;
        this.sizeBytes = sizeBytes;
        this.receivedNanos = receivedNanos;
        this.identities = link.identities;
    }

    /** Completes the request with the error {@code err}. */
    void refuse(int err, long zxid) {
        reply = Reply.failed(xid, zxid, err);
    }

    /** Whether the request is answered from the local tree when it reaches the head of the queue. */
    boolean isRead() {
        return !isForwarded && reply == null && !closesLink;
    }

    boolean isSync() {
        return opcode == OpCode.SYNC;
    }

    boolean isUnresolved() {
        return isForwarded && reply == null;
    }
}
