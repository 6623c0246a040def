package io.matriarch.core.request.service;

import io.matriarch.core.database.Database;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.connection.ClientAuthenticator;
import io.matriarch.core.request.connection.ClientConnection;
import io.matriarch.core.request.connection.ClientConnections;
import io.matriarch.core.request.connection.ClientSessions;
import io.matriarch.core.request.connection.QueuedRequest;
import io.matriarch.core.request.connection.RefusalLog.Cause;
import io.matriarch.core.request.connection.ServingState;
import io.matriarch.core.request.flow.OutputMemory;
import io.matriarch.core.request.flow.RequestThrottle;
import io.matriarch.core.request.keeper.KeeperService;
import io.matriarch.core.request.read.LinearizableReads;
import io.matriarch.core.request.write.LegacyWriteCompatibility;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.OpType;
import io.matriarch.wire.client.Request;

/** Decodes and checks each request, and passes it to the {@link Responder} and the {@link RequestForwarder} (CLIENT-4). */
final class RequestPipeline {

    private static final int OPCODE_AT = 4;
    private static final int REQUEST_HEADER_BYTES = 8;

    private final Database database;
    private final ServingState serving;
    private final ClientConnections connections;
    private final ClientSessions sessions;
    private final ClientAuthenticator authenticator;
    private final KeeperService keeper;
    private final RequestThrottle throttle;
    private final OutputMemory outputMemory;
    private final RequestForwarder forwarder;
    private final Responder responder;

    RequestPipeline(
            Database database,
            ServingState serving,
            ClientConnections connections,
            ClientSessions sessions,
            ClientAuthenticator authenticator,
            KeeperService keeper,
            RequestThrottle throttle,
            OutputMemory outputMemory,
            RequestForwarder forwarder,
            Responder responder) {
        this.database = database;
        this.serving = serving;
        this.connections = connections;
        this.sessions = sessions;
        this.authenticator = authenticator;
        this.keeper = keeper;
        this.throttle = throttle;
        this.outputMemory = outputMemory;
        this.forwarder = forwarder;
        this.responder = responder;
    }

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
        if (link.requests().isBusy() || link.requests().hasMuchDue(outputMemory)) {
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

    static boolean isPing(Bytes frame) {
        return frame.length() >= REQUEST_HEADER_BYTES && opcodeOf(frame) == OpCode.PING;
    }

    /** Whether the frame is a ping or a plain read that follows no unanswered request. */
    static boolean needsNoLeader(ClientConnection link, Bytes frame) {
        if (!link.isEstablished() || link.requests().hasQueued() || frame.length() < REQUEST_HEADER_BYTES) {
            return false;
        }
        return isPing(frame) || link.linearizableReads().isPlainRead(opcodeOf(frame));
    }

    private static int opcodeOf(Bytes frame) {
        return new JuteReader(frame.slice(OPCODE_AT, frame.length())).readInt();
    }

    /** Processes a request on an established connection. Called only while serving, or if {@link #needsNoLeader}. */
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
        if (authenticator.take(now, request, header.body())) {
            return;
        }
        if (throttle.isLate(now, receivedNanos, header.opcode())) {
            request.refuse(ErrorCode.THROTTLED_OP, lastApplied());
        } else if (link.isReadOnly() && isChange(link, header.opcode())) {
            request.refuse(ErrorCode.NOT_READ_ONLY, lastApplied());
        } else if (!OpType.of(header.opcode()).isStandardRequest()
                && !keeper.knows(link.keeperDetector(), header.opcode())) {
            request.refuse(ErrorCode.UNIMPLEMENTED, -1);
            request.closeAfterReply();
        } else {
            decode(request, header.body());
            refuseIfLeaderCannotRead(request);
        }
        QueuedRequest sync = null;
        boolean isUnconfirmed = serving.hasQuorum() && serving.upstream().mustConfirmReads();
        if (link.linearizableReads().needsSync(request.opcode(), isUnconfirmed)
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
            forwarder.forward(sync, LinearizableReads.SYNC_BODY);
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
        Request write = request.reply() == null && isForwarded(request.opcode()) ? request.request() : null;
        if (write == null) {
            return;
        }
        if ((LegacyWriteCompatibility.isUnsupported(write) && serving.upstream().isOf34())
                || keeper.isUnsupportedWrite(write)) {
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
        if (responder.answerOrQueue(now, request)) {
            return;
        }
        if (request.closesLink()) {
            // Requests after an unknown operation must not run while its error reply is still queued.
            link.beginClosing();
        }
        if (request.isForwarded()) {
            forwarder.forward(request, body);
        }
    }

    private boolean isForwarded(int opcode) {
        OpType type = OpType.of(opcode);
        return type.kind().isForwarded() && (!type.isOfKeeper() || keeper.isEnabled());
    }

    private long lastApplied() {
        return database.tree().lastApplied().value();
    }
}
