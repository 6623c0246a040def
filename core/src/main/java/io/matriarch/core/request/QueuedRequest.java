package io.matriarch.core.request;

import io.matriarch.core.port.Now;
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
    /** One operation of a multi while it is in flight, decoded here and prepared at the leader. */
    private static final int OPERATION_BYTES = 512;

    private final ClientConnection link;
    private final int xid;
    private final int opcode;
    private final int sizeBytes;
    private final long receivedNanos;

    /** The connection's identities at the time the request arrived. */
    private final List<Id> identities;

    /** Null if the request is malformed or unsupported. In that case {@link #reply} is set immediately. */
    private @Nullable Request request;

    /** The estimated cost of a read. It does not change while the request is queued. */
    private ReadCost cost = ReadCost.SMALL;

    /** Whether the request was sent upstream, so that its outcome determines the reply. */
    private boolean isForwarded;

    /** The body that was sent upstream. */
    private @Nullable Bytes forwardedBody;

    /** Whether the session was upgraded to a global session immediately before this request. */
    private boolean isBehindUpgrade;

    /** Set when the outcome is known, and sent when the request reaches the head of the queue. */
    private @Nullable Reply reply;

    /**
     * Whether the request creates an ephemeral znode in a local session that cannot be upgraded. The leader does not know the session and
     * rejects the request with SESSION_EXPIRED.
     */
    private boolean isRefusedLocally;

    /** Whether the connection is closed after the reply. */
    private boolean closesLink;

    /** Whether this is an internal request whose reply is not sent. */
    private boolean isSilent;

    QueuedRequest(ClientConnection link, int xid, int opcode, int sizeBytes, long receivedNanos) {
        this.link = link;
        this.xid = xid;
        this.opcode = opcode;
        this.sizeBytes = sizeBytes;
        this.receivedNanos = receivedNanos;
        this.identities = link.identities().list();
    }

    /** Creates the internal sync that precedes a linearizable read. */
    static QueuedRequest silentSync(Now now, ClientConnection link) {
        QueuedRequest sync = new QueuedRequest(link, 0, OpCode.SYNC, LinearizableReads.SYNC_BODY.length(), now.nanos());
        sync.request = LinearizableReads.SYNC;
        sync.isSilent = true;
        sync.isForwarded = true;
        return sync;
    }

    // --- progress ------------------------------------------------------------------------------------------------

    void decoded(Request decoded) {
        request = decoded;
    }

    /** Records the cost of a read that is not in the queue. */
    void estimated(ReadCost estimate) {
        cost = estimate;
    }

    /** Leaves the outcome to the leader. Call it before the request is queued. */
    void routeToLeader() {
        isForwarded = true;
    }

    /** Records that the request needs a global session, and whether its local session may become one. */
    void needsUpgrade(boolean isAllowed) {
        isBehindUpgrade = true;
        isRefusedLocally = !isAllowed;
    }

    /** Keeps the body that is sent upstream, so that it can be sent to the next leader. */
    void sent(Bytes body) {
        forwardedBody = body;
    }

    void closeAfterReply() {
        closesLink = true;
    }

    void complete(Reply outcome) {
        reply = outcome;
    }

    /** Completes the request with the error {@code err}. */
    void refuse(int err, long zxid) {
        reply = Reply.failed(xid, zxid, err);
    }

    // --- state ---------------------------------------------------------------------------------------------------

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

    /** The estimated heap use while the request is queued. */
    long heapBytes() {
        return sizeBytes
                + (request instanceof Request.Multi multi ? (long) multi.ops().size() * OPERATION_BYTES : 0);
    }

    ClientConnection link() {
        return link;
    }

    int xid() {
        return xid;
    }

    int opcode() {
        return opcode;
    }

    int sizeBytes() {
        return sizeBytes;
    }

    long receivedNanos() {
        return receivedNanos;
    }

    List<Id> identities() {
        return identities;
    }

    @Nullable
    Request request() {
        return request;
    }

    ReadCost cost() {
        return cost;
    }

    boolean isForwarded() {
        return isForwarded;
    }

    @Nullable
    Bytes forwardedBody() {
        return forwardedBody;
    }

    boolean isBehindUpgrade() {
        return isBehindUpgrade;
    }

    @Nullable
    Reply reply() {
        return reply;
    }

    boolean isRefusedLocally() {
        return isRefusedLocally;
    }

    boolean closesLink() {
        return closesLink;
    }

    boolean isSilent() {
        return isSilent;
    }
}
