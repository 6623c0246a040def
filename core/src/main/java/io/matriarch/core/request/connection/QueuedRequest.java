package io.matriarch.core.request.connection;

import io.matriarch.core.port.Now;
import io.matriarch.core.port.RequestSize;
import io.matriarch.core.request.flow.ReadCost;
import io.matriarch.core.request.read.LinearizableReads;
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
public final class QueuedRequest {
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

    public QueuedRequest(ClientConnection link, int xid, int opcode, int sizeBytes, long receivedNanos) {
        this.link = link;
        this.xid = xid;
        this.opcode = opcode;
        this.sizeBytes = sizeBytes;
        this.receivedNanos = receivedNanos;
        this.identities = link.identities().list();
    }

    /** Creates the internal sync that precedes a linearizable read. */
    public static QueuedRequest silentSync(Now now, ClientConnection link) {
        QueuedRequest sync = new QueuedRequest(link, 0, OpCode.SYNC, LinearizableReads.SYNC_BODY.length(), now.nanos());
        sync.request = LinearizableReads.SYNC;
        sync.isSilent = true;
        sync.isForwarded = true;
        return sync;
    }

    // --- progress ------------------------------------------------------------------------------------------------

    public void decoded(Request decoded) {
        request = decoded;
    }

    /** Records the cost of a read that is not in the queue. */
    public void estimated(ReadCost estimate) {
        cost = estimate;
    }

    /** Leaves the outcome to the leader. Call it before the request is queued. */
    public void routeToLeader() {
        isForwarded = true;
    }

    /** Records that the request needs a global session, and whether its local session may become one. */
    public void needsUpgrade(boolean isAllowed) {
        isBehindUpgrade = true;
        isRefusedLocally = !isAllowed;
    }

    /** Keeps the body that is sent upstream, so that it can be sent to the next leader. */
    public void sent(Bytes body) {
        forwardedBody = body;
    }

    public void closeAfterReply() {
        closesLink = true;
    }

    void complete(Reply outcome) {
        reply = outcome;
    }

    /** Completes the request with the error {@code err}. */
    public void refuse(int err, long zxid) {
        reply = Reply.failed(xid, zxid, err);
    }

    // --- state ---------------------------------------------------------------------------------------------------

    /** Whether the request is answered from the local tree when it reaches the head of the queue. */
    public boolean isRead() {
        return !isForwarded && reply == null && !closesLink;
    }

    public boolean isSync() {
        return opcode == OpCode.SYNC;
    }

    public boolean isUnresolved() {
        return isForwarded && reply == null;
    }

    /** The estimated heap use while the request is queued. */
    long heapBytes() {
        RequestSize size = new RequestSize(sizeBytes, opcode);
        return request instanceof Request.Multi multi
                ? size.encodedBytes() + (long) multi.ops().size() * OPERATION_BYTES
                : size.heapBytes();
    }

    public ClientConnection link() {
        return link;
    }

    public int xid() {
        return xid;
    }

    public int opcode() {
        return opcode;
    }

    int sizeBytes() {
        return sizeBytes;
    }

    public long receivedNanos() {
        return receivedNanos;
    }

    public List<Id> identities() {
        return identities;
    }

    public @Nullable Request request() {
        return request;
    }

    public ReadCost cost() {
        return cost;
    }

    public boolean isForwarded() {
        return isForwarded;
    }

    public @Nullable Bytes forwardedBody() {
        return forwardedBody;
    }

    public boolean isBehindUpgrade() {
        return isBehindUpgrade;
    }

    public @Nullable Reply reply() {
        return reply;
    }

    public boolean isRefusedLocally() {
        return isRefusedLocally;
    }

    public boolean closesLink() {
        return closesLink;
    }

    public boolean isSilent() {
        return isSilent;
    }
}
