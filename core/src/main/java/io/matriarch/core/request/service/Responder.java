package io.matriarch.core.request.service;

import io.matriarch.core.database.Database;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.MultiReadLimits;
import io.matriarch.core.request.acl.AccessControl;
import io.matriarch.core.request.connection.ClientConnection;
import io.matriarch.core.request.connection.ClientConnections;
import io.matriarch.core.request.connection.ClientOutput;
import io.matriarch.core.request.connection.QueuedRequest;
import io.matriarch.core.request.flow.ConnectionOutput;
import io.matriarch.core.request.flow.ReadCost;
import io.matriarch.core.request.flow.SendWindow;
import io.matriarch.core.request.keeper.KeeperReads;
import io.matriarch.core.request.keeper.KeeperService;
import io.matriarch.core.request.read.ReadCostEstimator;
import io.matriarch.core.request.read.ReadHandler;
import io.matriarch.core.request.read.ReadWork;
import io.matriarch.core.request.read.SlicedRead;
import io.matriarch.core.tree.TxnResult;
import io.matriarch.core.watch.WatchRestore;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.text.Hex;
import io.matriarch.wire.txn.Txn;
import java.util.Objects;
import java.util.function.Predicate;

/** Answers the requests of each connection in order (CLIENT-16). A read is executed when all earlier requests have been answered. */
final class Responder {
    private final Database database;
    private final WatchTable watches;
    private final AccessControl access;
    private final KeeperService keeper;
    private final ClientConnections connections;
    private final ClientOutput output;
    private final SendWindow window;
    private final MultiReadLimits multiRead;

    Responder(
            Database database,
            WatchTable watches,
            AccessControl access,
            KeeperService keeper,
            ClientConnections connections,
            ClientOutput output,
            MultiReadLimits multiRead) {
        this.multiRead = multiRead;
        this.database = database;
        this.watches = watches;
        this.access = access;
        this.keeper = keeper;
        this.connections = connections;
        this.output = output;
        this.window = output.window();
    }

    /** Answers a new request at once if nothing holds it back, and otherwise queues it. Returns whether it was answered. */
    boolean answerOrQueue(Now now, QueuedRequest request) {
        ClientConnection link = request.link();
        boolean isNext = !request.isForwarded() && !link.requests().hasQueued();
        request.estimated(isNext ? startingCost(request) : costOf(request));
        if (isNext && (!request.isRead() || window.admits(link.output(), request.cost()))) {
            answer(now, request);
            return true;
        }
        link.requests().add(request);
        return false;
    }

    /**
     * Answers queued requests up to the first unresolved one. If only reads remain, they wait until the client has read earlier responses,
     * so that their own responses use no memory in the meantime.
     */
    void answerDue(Now now, ClientConnection link) {
        if (link.requests().hasSetWatchesInProgress() && link.isOpen()) {
            link.requests().continueSetWatches(now, database.tree(), output);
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
            Predicate<String> isReachable = path ->
                    access.reaches(access.policyOf(database.tree()), path, Permission.READ, request.identities());
            request.link()
                    .requests()
                    .beginSetWatches(
                            request, new WatchRestore(watches, request.link().id(), set, isReachable));
            request.link().requests().continueSetWatches(now, database.tree(), output);
            return;
        } else if (reply == null) {
            ReadWork work = new ReadWork(
                    database.tree(),
                    window,
                    request.link().output(),
                    request.link().readSequence(),
                    multiRead);
            reply = read(request, work);
            rest = work.end(reply, limit -> connections.refusals().tooLarge(now, request, limit));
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

    private long lastApplied() {
        return database.tree().lastApplied().value();
    }

    // --- outcomes ------------------------------------------------------------------------------------------------

    /** Sets the reply of a forwarded request, and answers the requests that are now due on its connection. */
    void resolve(Now now, QueuedRequest resolved, Reply reply) {
        ClientConnection link = resolved.link();
        link.requests().resolve(resolved, reply);
        answerDue(now, link);
    }

    /** Completes a sync. Its connection may be closed. */
    void synced(Now now, QueuedRequest sync) {
        String path = ((Request.Sync) Objects.requireNonNull(sync.request())).path();
        resolve(now, sync, new Reply(sync.xid(), lastApplied(), ErrorCode.OK, new Response.SyncPath(path)));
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
            connections.close(link, "session " + Hex.of(link.sessionId()) + " moved to another server");
            return true;
        }
        resolve(now, write, WriteReplies.of(write, txn, result));
        return true;
    }

    // --- cost of reads -------------------------------------------------------------------------------------------

    /** Estimates the cost of a read that is about to start. Most reads are small, and need no estimate while there is room. */
    private ReadCost startingCost(QueuedRequest request) {
        return ReadCostEstimator.mayBeLarge(request.opcode()) || window.isScarce() ? costOf(request) : ReadCost.SMALL;
    }

    /** Estimates again what a waiting connection needs, if that is a list of children. */
    ReadCost currentCost(ConnectionOutput waiter) {
        ClientConnection link = connections.get(waiter.id());
        if (link == null || link.output().hasUnsent() || !link.requests().hasQueued()) {
            return waiter.wanted();
        }
        QueuedRequest next = link.requests().first();
        return next.request() instanceof Request.GetChildren ? costOf(next) : waiter.wanted();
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
}
