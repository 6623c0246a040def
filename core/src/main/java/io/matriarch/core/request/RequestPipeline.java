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
import java.util.Objects;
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
        if (link.isBusy() || link.requests().hasMuchDue(window.memory())) {
            return true;
        }
        boolean mayWait = link.requests().hasSyncInFlight() || throttle.isSaturated();
        if (!mayWait || !link.isEstablished() || frame.length() < REQUEST_HEADER_BYTES) {
            return false;
        }
        int opcode = opcodeOf(frame);
        if (!isForwarded(opcode)) {
            return false;
        }
        return (link.requests().hasSyncInFlight() && opcode != OpCode.SYNC)
                || (opcode != OpCode.CLOSE_SESSION && link.requests().mustWaitForTurn());
    }

    /** Estimates the cost of a read that is about to start. Most reads are small, and need no estimate while there is room. */
    private ReadCost startingCost(QueuedRequest request) {
        return ReadCostEstimator.mayBeLarge(request.opcode()) || window.isScarce() ? costOf(request) : ReadCost.SMALL;
    }

    /** Estimates again what a waiting connection needs, if that is a list of children. */
    ReadCost currentCost(OutputQueue.Waiter waiter) {
        ClientConnection link = connections.get(waiter.output().id());
        if (link == null || link.output().hasUnsent() || !link.requests().hasQueued()) {
            return waiter.cost();
        }
        QueuedRequest next = link.requests().first();
        return next.request() instanceof Request.GetChildren ? costOf(next) : waiter.cost();
    }

    private ReadCost costOf(QueuedRequest request) {
        return request.isRead()
                ? ReadCostEstimator.of(
                        request.request(),
                        request.link().sessionId(),
                        request.link().identities(),
                        database.tree(),
                        window.memory())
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
        if (throttle.isStale(now, receivedNanos, link.timeoutMillis())) {
            connections.close(link, "a request waited longer than its session timeout");
            return;
        }
        link.traffic().startedRequest(header.xid());
        QueuedRequest request = new QueuedRequest(link, header.xid(), header.opcode(), frame.length(), receivedNanos);
        if (identification.take(now, request, header.body())) {
            return;
        }
        if (throttle.isLate(now, receivedNanos, header.opcode())) {
            request.refuse(ErrorCode.THROTTLED_OP, lastApplied());
        } else if (link.isReadOnly() && isChange(link, header.opcode())) {
            request.refuse(ErrorCode.NOT_READ_ONLY, lastApplied());
        } else if (!Request.isKnown(header.opcode()) && !keeper.knows(link.keeperDetector(), header.opcode())) {
            request.refuse(ErrorCode.UNIMPLEMENTED, -1);
            request.closeAfterReply();
        } else {
            decode(request, header.body());
            refuseIfLeaderCannotRead(request);
        }
        QueuedRequest sync = null;
        if (link.linearizableReads().needsSync(request.opcode())
                && request.isRead()
                && !link.requests().canShareSync(now)) {
            if (link.isReadOnly()) {
                request.refuse(ErrorCode.NOT_READ_ONLY, lastApplied());
            } else {
                sync = QueuedRequest.silentSync(now, link);
                link.requests().add(sync);
            }
        }
        enqueue(now, request, header.body());
        if (sync != null) {
            // Forward last: a leader may respond within the call, which triggers processing of the next request.
            forward(sync, LinearizableReads.SYNC_BODY);
        }
    }

    /** Whether a read-only server rejects the operation without decoding it (CLIENT-19). This includes sync, which needs a leader. */
    private boolean isChange(ClientConnection link, int opcode) {
        return switch (opcode) {
            case OpCode.CHECK -> !keeper.knows(link.keeperDetector(), opcode);
            case OpCode.DELETE_CONTAINER -> true;
            default -> opcode != OpCode.CLOSE_SESSION && isForwarded(opcode);
        };
    }

    private void decode(QueuedRequest request, Bytes body) {
        try {
            Request decoded = keeper.decode(request.opcode(), body);
            request.decoded(decoded);
            keeper.count(decoded);
        } catch (MalformedException malformed) {
            request.refuse(ErrorCode.MARSHALLING_ERROR, lastApplied());
        }
    }

    private void refuseIfLeaderCannotRead(QueuedRequest request) {
        Request asked = request.reply() == null && isForwarded(request.opcode()) ? request.request() : null;
        if (asked == null) {
            return;
        }
        if ((LegacyWriteCompatibility.isUnsupported(asked) && serving.upstream().isOf34())
                || keeper.isUnsupportedWrite(asked)) {
            request.refuse(ErrorCode.UNIMPLEMENTED, lastApplied());
        }
    }

    private void enqueue(Now now, QueuedRequest request, Bytes body) {
        ClientConnection link = request.link();
        boolean endsLocally = request.opcode() == OpCode.CLOSE_SESSION && sessions.isLocal(link.sessionId());
        if (endsLocally) {
            sessions.forget(link.sessionId());
            sessions.closed(link.sessionId(), "closed by its client");
            request.closeAfterReply();
        }
        if (request.reply() == null && !endsLocally && isForwarded(request.opcode())) {
            request.routeToLeader();
        }
        boolean isNext = !request.isForwarded() && !link.requests().hasQueued();
        request.estimated(isNext ? startingCost(request) : costOf(request));
        if (isNext && (!request.isRead() || window.admits(link.output(), request.cost()))) {
            answer(now, request);
            return;
        }
        link.requests().add(request);
        if (request.closesLink()) {
            // Requests after an unknown operation must not run while its error reply is still queued.
            link.beginClosing();
        }
        if (request.isForwarded()) {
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
        ClientConnection link = request.link();
        link.requests().forwarded(request);
        if (request.isSync()) {
            syncs.add(request);
            request.sent(body);
            serving.upstream().sync(link.sessionId(), request.xid(), body);
            return;
        }
        if (sessions.isLocal(link.sessionId()) && createsEphemeral(request.request())) {
            makeGlobal(request);
        }
        Bytes record = body;
        if (request.opcode() == OpCode.CLOSE_SESSION) {
            link.beginClosing();
            record = Bytes.EMPTY;
        }
        request.sent(record);
        audit.forwarded(request);
        serving.upstream()
                .submit(new WriteRequest(
                        link.sessionId(), request.xid(), request.opcode(), record, request.identities()));
    }

    /**
     * Whether the connection's forwarded requests can be sent again. They cannot if one of them triggered a session upgrade, or if the
     * client has since closed its local session.
     */
    boolean canResend(ClientConnection link) {
        return link.requests().stream()
                .noneMatch(request -> (request.isUnresolved() && request.isBehindUpgrade())
                        || (request.opcode() == OpCode.CLOSE_SESSION && !request.isForwarded()));
    }

    /**
     * Whether the client may have abandoned a connection that has an unresolved request. No client does so within a third of its timeout
     * after sending, because it would first have to miss two ping responses.
     */
    boolean mayBeAbandoned(Now now, ClientConnection link) {
        return now.millisSince(link.requests().first().receivedNanos()) >= link.timeoutMillis() / 3;
    }

    /** Forwards again, in order, the requests that the previous leader did not propose. */
    void resend(ClientConnection link) {
        for (QueuedRequest request : link.requests().stream().toList()) {
            Bytes body = request.forwardedBody();
            if (request.isUnresolved() && body != null && request.isSync()) {
                syncs.add(request);
                serving.upstream().sync(link.sessionId(), request.xid(), body);
            } else if (request.isUnresolved() && body != null) {
                serving.upstream()
                        .submit(new WriteRequest(
                                link.sessionId(), request.xid(), request.opcode(), body, request.identities()));
            }
        }
    }

    /**
     * Upgrades a local session, because ephemeral znodes need a global one (ZAB-12). The createSession is sent before the request. The
     * session stops being local immediately, whatever the outcome. If the leader is lost first, the next leader's history determines
     * whether the session exists.
     */
    private void makeGlobal(QueuedRequest request) {
        ClientConnection link = request.link();
        boolean isAllowed = sessions.rules().mayUpgrade();
        request.needsUpgrade(isAllowed);
        if (!isAllowed) {
            return;
        }
        sessions.becameGlobal(link.sessionId(), link.timeoutMillis());
        Bytes body = new Request.CreateSession(link.timeoutMillis()).encode();
        serving.upstream()
                .submit(new WriteRequest(link.sessionId(), 0, OpCode.CREATE_SESSION, body, request.identities()));
    }

    // --- replying ------------------------------------------------------------------------------------------------

    /** Sends the reply to the request at the head of the queue. */
    private void answer(Now now, QueuedRequest request) {
        if (request.isSilent()) {
            return;
        }
        SlicedRead rest = null;
        Reply reply = request.reply();
        if (reply == null && request.opcode() == OpCode.CLOSE_SESSION) {
            reply = new Reply(request.xid(), lastApplied(), ErrorCode.OK, null);
        } else if (reply == null && request.request() instanceof Request.SetWatches set) {
            request.link()
                    .pendingSetWatches()
                    .start(request, new WatchRestore(watches, request.link().id(), set));
            request.link().pendingSetWatches().advance(now, database.tree(), output);
            return;
        } else if (reply == null) {
            ReadWork work = new ReadWork(
                    database.tree(),
                    window,
                    request.link().output(),
                    request.link().readSequence());
            reply = read(request, work);
            rest = work.end(reply, limitBytes -> connections.refusals().tooLarge(now, request, limitBytes));
        } else if (reply.zxid() > 0 && (request.isSync() || !request.isForwarded())) {
            // The reply may predate an earlier write. Update its zxid, because a client must never see zxids decrease.
            reply = new Reply(reply.xid(), lastApplied(), reply.err(), reply.body());
        }
        output.answer(now, request, reply, rest);
        if (request.closesLink()) {
            boolean isClosed = request.opcode() == OpCode.CLOSE_SESSION;
            connections.close(request.link(), isClosed ? "session closed" : "unknown operation " + request.opcode());
        }
    }

    private Reply read(QueuedRequest request, ReadWork work) {
        ClientConnection link = request.link();
        Request read = Objects.requireNonNull(request.request());
        ReadHandler standard = new ReadHandler(database, watches, access, link.sessionId(), request.identities(), work);
        if (keeper.isEnabled() && KeeperReads.handles(read, link.keeperDetector())) {
            return new KeeperReads(keeper, database, watches, link.keeperDetector(), request.xid(), standard, work)
                    .answer(read);
        }
        return standard.to(request.opcode() == OpCode.PING ? Reply.XID_PING : request.xid(), read);
    }

    /** Sets the reply of a forwarded request, and answers the requests that are now due on its connection. */
    void resolve(Now now, QueuedRequest resolved, Reply reply) {
        ClientConnection link = resolved.link();
        link.requests().resolve(resolved, reply);
        answerDue(now, link);
    }

    /**
     * Answers queued requests up to the first unresolved one. If only reads remain, they wait until the client has read earlier responses,
     * so that their own responses use no memory in the meantime.
     */
    void answerDue(Now now, ClientConnection link) {
        if (link.pendingSetWatches().isInProgress() && link.isOpen()) {
            link.pendingSetWatches().advance(now, database.tree(), output);
        }
        while (link.isOpen()
                && !link.output().isEvicted()
                && link.requests().hasQueued()
                && !link.requests().first().isUnresolved()) {
            if (link.requests().hasOnlyReads() && link.output().isBlocked()) {
                return;
            }
            ReadCost cost = startingCost(link.requests().first());
            if (link.requests().hasOnlyReads() && !window.admits(link.output(), cost)) {
                return;
            }
            QueuedRequest request = link.requests().removeFirst();
            request.estimated(cost);
            answer(now, request);
        }
    }

    /** Completes the oldest pending sync. Returns its connection, or null if no sync is pending. */
    @Nullable
    ClientConnection synced(Now now) {
        QueuedRequest sync = syncs.poll();
        if (sync == null) {
            return null;
        }
        String path = ((Request.Sync) sync.request()).path();
        resolve(now, sync, new Reply(sync.xid(), lastApplied(), ErrorCode.OK, new Response.SyncPath(path)));
        return sync.link();
    }

    /**
     * Completes the connection's oldest write if {@code txn} is its outcome.
     *
     * @return false if {@code link} is not waiting for this transaction, which may come from another connection or server
     */
    boolean written(Now now, ClientConnection link, Txn txn, TxnResult result) {
        QueuedRequest write = link.requests().oldestUnresolvedWrite();
        if (write == null || write.xid() != txn.header().cxid()) {
            return false;
        }
        if (result.err() == ErrorCode.SESSION_MOVED) {
            // No reply is sent. Marking the write as resolved keeps it from being recorded as an orphan.
            link.requests().resolve(write, Reply.failed(write.xid(), 0, ErrorCode.SESSION_MOVED));
            connections.close(link, "session 0x" + Long.toHexString(link.sessionId()) + " moved to another server");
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
