package io.matriarch.core.request;

import io.matriarch.core.database.Database;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.RefusalLog.Cause;
import io.matriarch.core.tree.TxnResult;
import io.matriarch.core.watch.WatchRestore;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.txn.Txn;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Processes a request from frame to reply: decodes it, forwards or queues it, and answers it in order (CLIENT-4, CLIENT-16). */
final class RequestPipeline {
    private static final int EPHEMERAL = 1;
    private static final int EPHEMERAL_SEQUENTIAL = 3;

    private static final int OPCODE_AT = 4;
    private static final int REQUEST_HEADER_BYTES = 8;

    private final ServingState serving;
    private final ClientConnections connections;
    private final ClientSessions sessions;
    private final Database database;
    private final WatchTable watches;
    private final AuditTrail audit;
    private final ClientAuthenticator identification;
    private final AccessControl access;
    private final RequestBacklog backlog;
    private final RequestThrottle throttle;
    private final ClientOutput output;
    private final SendWindow window;
    private final KeeperService keeper;

    /** Pending syncs in the order in which they were forwarded, including those of closed connections. */
    private final ArrayDeque<QueuedRequest> syncs = new ArrayDeque<>();

    RequestPipeline(
            AccessControl access,
            ServingState serving,
            ClientConnections connections,
            ClientSessions sessions,
            Database database,
            WatchTable watches,
            AuditTrail audit,
            ClientAuthenticator identification,
            RequestBacklog backlog,
            ClientOutput output,
            KeeperService keeper) {
        this.serving = serving;
        this.connections = connections;
        this.sessions = sessions;
        this.database = database;
        this.watches = watches;
        this.audit = audit;
        this.identification = identification;
        this.access = access;
        this.backlog = backlog;
        this.throttle = backlog.throttle();
        this.output = output;
        this.window = output.window();
        this.keeper = keeper;
    }

    /** Discards the pending syncs after the leader is lost. Writes are kept, because they may be in the next leader's history. */
    void forgetSyncs() {
        syncs.clear();
    }

    // --- receiving -----------------------------------------------------------------------------------------------

    /**
     * Whether the frame must be held. Every request waits while the client's credentials are being verified, while its watches are being
     * restored, and while earlier reads have large responses due. Those reads can wait for memory only if no write follows them. A write
     * also waits in two cases:
     *
     * <ul>
     * <li>An earlier sync is pending. The write could commit first, and a read between the two would see it.
     * <li>Too many writes from all clients are in flight.
     * </ul>
     */
    boolean mustWait(ClientConnection link, Bytes frame) {
        if (link.pendingAuth != null || link.restoring != null || backlog.hasMuchDue(link, window.memory())) {
            return true;
        }
        boolean mayWait = link.unresolvedSyncs > 0 || throttle.isSaturated();
        if (!mayWait || link.phase != ClientConnection.Phase.ESTABLISHED || frame.length() < REQUEST_HEADER_BYTES) {
            return false;
        }
        int opcode = opcodeOf(frame);
        if (!isForwarded(opcode)) {
            return false;
        }
        return (link.unresolvedSyncs > 0 && opcode != OpCode.SYNC)
                || (opcode != OpCode.CLOSE_SESSION && throttle.mustWait(link));
    }

    /** Estimates the cost of a read that is about to start. Most reads are small, and need no estimate while there is room. */
    private ReadCost startingCost(QueuedRequest request) {
        return ReadCost.mayBeLarge(request.opcode) || window.isScarce() ? costOf(request) : ReadCost.SMALL;
    }

    /** Estimates again what a waiting connection needs, if that is a list of children. */
    ReadCost currentCost(OutputQueue.Waiter waiter) {
        QueuedRequest next = waiter.link.queue.peek();
        boolean isListing = waiter.link.unsent.isEmpty() && next != null && next.request instanceof Request.GetChildren;
        return isListing ? costOf(next) : waiter.cost;
    }

    private ReadCost costOf(QueuedRequest request) {
        return request.isRead()
                ? ReadCost.of(request.request, request.link, database.tree(), window.memory())
                : ReadCost.SMALL;
    }

    static boolean isPing(Bytes frame) {
        return frame.length() >= REQUEST_HEADER_BYTES && opcodeOf(frame) == OpCode.PING;
    }

    private static int opcodeOf(Bytes frame) {
        return new JuteReader(frame.slice(OPCODE_AT, frame.length())).readInt();
    }

    /** Processes a request on an established connection. Called only while serving. */
    void take(Now now, ClientConnection link, Bytes frame, long receivedNanos) {
        ClientRequest header;
        try {
            header = ClientRequest.decode(frame);
        } catch (MalformedException malformed) {
            connections.refuse(now, link, Cause.MALFORMED, "malformed request: " + malformed.getMessage());
            return;
        }
        if (throttle.isStale(now, receivedNanos, link)) {
            connections.close(link, "a request waited longer than its session timeout");
            return;
        }
        link.lastXid = header.xid();
        QueuedRequest request = new QueuedRequest(link, header.xid(), header.opcode(), frame.length(), receivedNanos);
        if (identification.take(now, request, header.body())) {
            return;
        }
        if (throttle.isLate(now, receivedNanos, header.opcode())) {
            request.refuse(ErrorCode.THROTTLED_OP, lastApplied());
        } else if (link.isReadOnly && isChange(link, header.opcode())) {
            request.refuse(ErrorCode.NOT_READ_ONLY, lastApplied());
        } else if (!Request.isKnown(header.opcode()) && !keeper.knows(link, header.opcode())) {
            request.refuse(ErrorCode.UNIMPLEMENTED, -1);
            request.closesLink = true;
        } else {
            decode(request, header.body());
            refuseIfLeaderCannotRead(request);
        }
        QueuedRequest sync = null;
        if (LinearizableReads.needsSync(now, request)) {
            if (link.isReadOnly) {
                request.refuse(ErrorCode.NOT_READ_ONLY, lastApplied());
            } else {
                sync = LinearizableReads.sync(now, link);
                backlog.queue(sync);
            }
        }
        enqueue(now, request, header.body());
        if (sync != null) {
            // Forward last: a leader may respond within the call, which triggers processing of the next request.
            forward(sync, LinearizableReads.body());
        }
    }

    /** Whether a read-only server rejects the operation without decoding it (CLIENT-19). This includes sync, which needs a leader. */
    private boolean isChange(ClientConnection link, int opcode) {
        return switch (opcode) {
            case OpCode.CHECK -> !keeper.knows(link, opcode);
            case OpCode.DELETE_CONTAINER -> true;
            default -> opcode != OpCode.CLOSE_SESSION && isForwarded(opcode);
        };
    }

    private void decode(QueuedRequest request, Bytes body) {
        try {
            request.request = keeper.decode(request.opcode, body);
            keeper.count(request.request);
        } catch (MalformedException malformed) {
            request.refuse(ErrorCode.MARSHALLING_ERROR, lastApplied());
        }
    }

    private void refuseIfLeaderCannotRead(QueuedRequest request) {
        Request asked = request.reply == null && isForwarded(request.opcode) ? request.request : null;
        if (asked == null) {
            return;
        }
        if ((LegacyWriteCompatibility.isUnsupported(asked) && serving.upstream().isOf34())
                || keeper.isUnsupportedWrite(asked)) {
            request.refuse(ErrorCode.UNIMPLEMENTED, lastApplied());
        }
    }

    private void enqueue(Now now, QueuedRequest request, Bytes body) {
        ClientConnection link = request.link;
        boolean endsLocally = request.opcode == OpCode.CLOSE_SESSION && sessions.isLocal(link.sessionId);
        if (endsLocally) {
            sessions.forget(link.sessionId);
            sessions.closed(link.sessionId, "closed by its client");
            request.closesLink = true;
        }
        request.isForwarded = request.reply == null && !endsLocally && isForwarded(request.opcode);
        boolean isNext = !request.isForwarded && link.queue.isEmpty();
        request.cost = isNext ? startingCost(request) : costOf(request);
        if (isNext && (!request.isRead() || window.admits(link, request.cost))) {
            answer(now, request);
            return;
        }
        backlog.queue(request);
        if (request.closesLink) {
            // Requests after an unknown operation must not run while its error reply is still queued.
            link.phase = ClientConnection.Phase.CLOSING;
        }
        if (request.isForwarded) {
            forward(request, body);
        }
    }

    private boolean isForwarded(int opcode) {
        return switch (opcode) {
            case OpCode.CREATE, OpCode.CREATE2, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL, OpCode.DELETE -> true;
            case OpCode.SET_DATA, OpCode.SET_ACL, OpCode.MULTI, OpCode.RECONFIG -> true;
            case OpCode.SYNC, OpCode.CLOSE_SESSION -> true;
            case OpCode.CREATE_IF_NOT_EXISTS, OpCode.REMOVE_RECURSIVE, OpCode.TRY_REMOVE -> keeper.isEnabled();
            default -> false;
        };
    }

    /** Forwards a request. All state is updated before the upstream is called, because a leader may respond within the call. */
    private void forward(QueuedRequest request, Bytes body) {
        ClientConnection link = request.link;
        throttle.forwarded(link);
        if (request.isSync()) {
            syncs.add(request);
            link.unresolvedSyncs++;
            request.forwarded = body;
            serving.upstream().sync(link.sessionId, request.xid, body);
            return;
        }
        if (sessions.isLocal(link.sessionId) && createsEphemeral(request.request)) {
            request.isBehindUpgrade = true;
            makeGlobal(request);
        }
        Bytes record = body;
        if (request.opcode == OpCode.CLOSE_SESSION) {
            link.phase = ClientConnection.Phase.CLOSING;
            record = Bytes.EMPTY;
        }
        request.forwarded = record;
        audit.forwarded(request);
        serving.upstream()
                .submit(new WriteRequest(link.sessionId, request.xid, request.opcode, record, request.identities));
    }

    /**
     * Whether the connection's forwarded requests can be sent again. They cannot if one of them triggered a session upgrade, or if the
     * client has since closed its local session.
     */
    boolean canResend(ClientConnection link) {
        return link.queue.stream()
                .noneMatch(request -> (request.isUnresolved() && request.isBehindUpgrade)
                        || (request.opcode == OpCode.CLOSE_SESSION && !request.isForwarded));
    }

    /**
     * Whether the client may have abandoned a connection that has an unresolved request. No client does so within a third of its timeout
     * after sending, because it would first have to miss two ping responses.
     */
    boolean mayBeAbandoned(Now now, ClientConnection link) {
        return now.millisSince(link.queue.element().receivedNanos) >= link.timeoutMillis / 3;
    }

    /** Forwards again, in order, the requests that the previous leader did not propose. */
    void resend(ClientConnection link) {
        for (QueuedRequest request : List.copyOf(link.queue)) {
            Bytes body = request.forwarded;
            if (request.isUnresolved() && body != null && request.isSync()) {
                syncs.add(request);
                serving.upstream().sync(link.sessionId, request.xid, body);
            } else if (request.isUnresolved() && body != null) {
                serving.upstream()
                        .submit(new WriteRequest(
                                link.sessionId, request.xid, request.opcode, body, request.identities));
            }
        }
    }

    /**
     * Upgrades a local session, because ephemeral znodes need a global one (ZAB-12). The createSession is sent before the request. The
     * session stops being local immediately, whatever the outcome. If the leader is lost first, the next leader's history determines
     * whether the session exists.
     */
    private void makeGlobal(QueuedRequest request) {
        ClientConnection link = request.link;
        if (!sessions.rules().mayUpgrade()) {
            request.isRefusedLocally = true;
            return;
        }
        sessions.becameGlobal(link.sessionId, link.timeoutMillis);
        Bytes body = new Request.CreateSession(link.timeoutMillis).encode();
        serving.upstream().submit(new WriteRequest(link.sessionId, 0, OpCode.CREATE_SESSION, body, request.identities));
    }

    // --- replying ------------------------------------------------------------------------------------------------

    /** Sends the reply to the request at the head of the queue. */
    private void answer(Now now, QueuedRequest request) {
        if (request.isSilent) {
            return;
        }
        SlicedRead rest = null;
        Reply reply = request.reply;
        if (reply == null && request.opcode == OpCode.CLOSE_SESSION) {
            reply = new Reply(request.xid, lastApplied(), ErrorCode.OK, null);
        } else if (reply == null && request.request instanceof Request.SetWatches set) {
            request.link.restoring =
                    new ClientConnection.Restoring(request, new WatchRestore(watches, request.link.id, set));
            restoreWatches(now, request.link, request.link.restoring);
            return;
        } else if (reply == null) {
            ReadWork work = new ReadWork(database.tree(), window, request.link);
            int xid = request.opcode == OpCode.PING ? Reply.XID_PING : request.xid;
            reply = keeper.isEnabled() && KeeperReads.handles(request)
                    ? new KeeperReads(keeper, database, watches, request, access, work).answer()
                    : new ReadHandler(database, watches, request, access, work).to(xid, request.request);
            rest = work.end(reply, limitBytes -> connections.refusals().tooLarge(now, request, limitBytes));
        } else if (reply.zxid() > 0 && (request.isSync() || !request.isForwarded)) {
            // The reply may predate an earlier write. Update its zxid, because a client must never see zxids decrease.
            reply = new Reply(reply.xid(), lastApplied(), reply.err(), reply.body());
        }
        output.answer(now, request, reply, rest);
        if (request.closesLink) {
            boolean isClosed = request.opcode == OpCode.CLOSE_SESSION;
            connections.close(request.link, isClosed ? "session closed" : "unknown operation " + request.opcode);
        }
    }

    /**
     * Continues a setWatches while the connection has budget, and answers it when it is done.
     *
     * <p>Deviation: the reply does not advance the client's zxid. The Java client restores its watches in several requests. If it loses the
     * connection between them, it must ask again from the same zxid, or the remaining watches miss their events.
     */
    private void restoreWatches(Now now, ClientConnection link, ClientConnection.Restoring restoring) {
        ConnectionTurns turns = window.turns();
        WatchRestore rest = restoring.watches();
        int slice = Math.max(1, turns.budget().units() / WorkBudget.UNITS_PER_NEW_WATCH);
        while (!rest.isDone()) {
            if (link.isOutputBlocked() || !turns.mayContinue(link)) {
                return;
            }
            turns.charge(link, (long) rest.advance(database.tree(), slice) * WorkBudget.UNITS_PER_NEW_WATCH);
        }
        link.restoring = null;
        long zxid = Math.max(link.answeredZxid, Math.min(rest.sinceZxid(), lastApplied()));
        output.answer(now, restoring.request(), new Reply(restoring.request().xid, zxid, ErrorCode.OK, null));
    }

    /** Sets the reply of a forwarded request, and answers the requests that are now due on its connection. */
    void resolve(Now now, QueuedRequest resolved, Reply reply) {
        resolved.reply = reply;
        ClientConnection link = resolved.link;
        throttle.resolved(link);
        answerDue(now, link);
    }

    /**
     * Answers queued requests up to the first unresolved one. If only reads remain, they wait until the client has read earlier responses,
     * so that their own responses use no memory in the meantime.
     */
    void answerDue(Now now, ClientConnection link) {
        if (link.restoring != null && link.isOpen()) {
            restoreWatches(now, link, link.restoring);
        }
        while (link.isOpen()
                && !link.isEvicted
                && !link.queue.isEmpty()
                && !link.queue.peek().isUnresolved()) {
            if (hasOnlyReads(link) && (!link.unsent.isEmpty() || link.waiter != null)) {
                return;
            }
            ReadCost cost = startingCost(link.queue.element());
            if (hasOnlyReads(link) && !window.admits(link, cost)) {
                return;
            }
            QueuedRequest request = backlog.dequeue(link);
            request.cost = cost;
            answer(now, request);
        }
    }

    /** Whether only reads are queued. Reads ahead of a write cannot be postponed, because they must not see that write. */
    private static boolean hasOnlyReads(ClientConnection link) {
        return link.queuedReads == link.queue.size();
    }

    /** Completes the oldest pending sync. Returns its connection, or null if no sync is pending. */
    @Nullable
    ClientConnection synced(Now now) {
        QueuedRequest sync = syncs.poll();
        if (sync == null) {
            return null;
        }
        String path = ((Request.Sync) sync.request).path();
        sync.link.unresolvedSyncs--;
        resolve(now, sync, new Reply(sync.xid, lastApplied(), ErrorCode.OK, new Response.SyncPath(path)));
        return sync.link;
    }

    /**
     * Completes the connection's oldest write if {@code txn} is its outcome.
     *
     * @return false if {@code link} is not waiting for this transaction, which may come from another connection or server
     */
    boolean written(Now now, ClientConnection link, Txn txn, TxnResult result) {
        QueuedRequest write = link.oldestUnresolvedWrite();
        if (write == null || write.xid != txn.header().cxid()) {
            return false;
        }
        if (result.err() == ErrorCode.SESSION_MOVED) {
            // No reply is sent. Marking the write as resolved keeps it from being recorded as an orphan.
            write.refuse(ErrorCode.SESSION_MOVED, 0);
            throttle.resolved(link);
            connections.close(link, "session 0x" + Long.toHexString(link.sessionId) + " moved to another server");
            return true;
        }
        resolve(now, write, WriteReplies.of(write, txn, result));
        return true;
    }

    private long lastApplied() {
        return database.tree().lastApplied().value();
    }

    /**
     * Whether the request creates an ephemeral znode and therefore needs a global session (ZAB-12). Compat: only create, create2 and multi
     * count.
     */
    private static boolean createsEphemeral(Request request) {
        if (request instanceof Request.Multi multi) {
            return multi.ops().stream().anyMatch(RequestPipeline::createsEphemeral);
        } else if (request instanceof KeeperRequest.CreateIfNotExists create) {
            return createsEphemeral(create.create());
        }
        return request instanceof Request.Create create
                && (create.opcode() == OpCode.CREATE || create.opcode() == OpCode.CREATE2)
                && (create.flags() == EPHEMERAL || create.flags() == EPHEMERAL_SEQUENTIAL);
    }
}
