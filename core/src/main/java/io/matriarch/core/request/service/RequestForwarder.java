package io.matriarch.core.request.service;

import io.matriarch.core.port.Now;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.request.connection.ClientConnection;
import io.matriarch.core.request.connection.ClientSessions;
import io.matriarch.core.request.connection.QueuedRequest;
import io.matriarch.core.request.connection.ServingState;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** Sends writes and syncs to the leader, and again to the next leader if they were not proposed. */
final class RequestForwarder {
    private static final int EPHEMERAL = 1;
    private static final int EPHEMERAL_SEQUENTIAL = 3;

    private final ServingState serving;
    private final ClientSessions sessions;
    private final AuditTrail audit;

    /** Pending syncs in the order in which they were forwarded, including those of closed connections. */
    private final ArrayDeque<QueuedRequest> syncs = new ArrayDeque<>();

    RequestForwarder(ServingState serving, ClientSessions sessions, AuditTrail audit) {
        this.serving = serving;
        this.sessions = sessions;
        this.audit = audit;
    }

    /** Forwards a request. All state is updated before the upstream is called, because a leader may respond within the call. */
    void forward(QueuedRequest request, Bytes body) {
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

    /**
     * Whether the request creates an ephemeral znode and therefore needs a global session (ZAB-12). Compat: only create, create2 and multi
     * count.
     */
    private static boolean createsEphemeral(@Nullable Request request) {
        if (request instanceof Request.Multi multi) {
            return multi.ops().stream().anyMatch(RequestForwarder::createsEphemeral);
        } else if (request instanceof KeeperRequest.CreateIfNotExists create) {
            return createsEphemeral(create.create());
        }
        return request instanceof Request.Create create
                && (create.opcode() == OpCode.CREATE || create.opcode() == OpCode.CREATE2)
                && (create.flags() == EPHEMERAL || create.flags() == EPHEMERAL_SEQUENTIAL);
    }

    /** Removes and returns the oldest pending sync, or null if there is none. */
    @Nullable
    QueuedRequest takeOldestSync() {
        return syncs.poll();
    }

    // --- leader changes ------------------------------------------------------------------------------------------

    /** Discards the pending syncs after the leader is lost. Writes are kept, because they may be in the next leader's history. */
    void forgetSyncs() {
        syncs.clear();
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
}
