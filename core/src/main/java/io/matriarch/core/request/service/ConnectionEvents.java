package io.matriarch.core.request.service;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.connection.BlockedSessions;
import io.matriarch.core.request.connection.ClientAuthenticator;
import io.matriarch.core.request.connection.ClientConnection;
import io.matriarch.core.request.connection.ClientConnections;
import io.matriarch.core.request.connection.ClientMemory;
import io.matriarch.core.request.connection.ClientOutput;
import io.matriarch.core.request.connection.ClientSessions;
import io.matriarch.core.request.connection.ConnectionTimeouts;
import io.matriarch.core.request.connection.ServingState;
import io.matriarch.wire.Bytes;

/** Handles the events that the host reports for one client. */
final class ConnectionEvents {
    private final ServingState serving;
    private final ClientConnections connections;
    private final ClientSessions sessions;
    private final BlockedSessions blocked;
    private final ClientAuthenticator authenticator;
    private final ConnectionTimeouts timeouts;
    private final ClientOutput output;
    private final FrameIntake intake;
    private final DeferredWork deferred;
    private final ClientMemory memory;

    ConnectionEvents(
            ServingState serving,
            ClientConnections connections,
            ClientSessions sessions,
            BlockedSessions blocked,
            ClientAuthenticator authenticator,
            ConnectionTimeouts timeouts,
            ClientOutput output,
            FrameIntake intake,
            DeferredWork deferred,
            ClientMemory memory) {
        this.serving = serving;
        this.connections = connections;
        this.sessions = sessions;
        this.blocked = blocked;
        this.authenticator = authenticator;
        this.timeouts = timeouts;
        this.output = output;
        this.intake = intake;
        this.deferred = deferred;
        this.memory = memory;
    }

    void take(Now now, Event.OfClient event) {
        if (event instanceof Event.ClientFrame received) {
            clientFrame(now, received.link(), received.frame());
        } else if (event instanceof Event.ClientLinkUp client) {
            clientUp(now, client);
        } else if (event instanceof Event.ProofJudged judged) {
            proofJudged(now, judged);
        } else if (event instanceof Event.SessionEndRequested request) {
            sessions.end(request.sessionId(), "an operator", connections, serving.upstream());
        } else if (event instanceof Event.SessionBlocked block) {
            blocked.block(block.sessionId());
        } else if (event instanceof Event.ClientEvicted evicted) {
            memory.closedByHost(now, evicted.link());
        } else if (event instanceof Event.ClientStalled stalled) {
            memory.stalled(now, stalled);
        } else if (event instanceof Event.RequestArriving request) {
            arriving(now, request);
        }
    }

    void clientUp(Now now, Event.ClientLinkUp client) {
        if (connections.all().isEmpty()) {
            timeouts.scheduleScan(now);
        }
        deferred.start(now);
        authenticator.connected(
                now, connections.add(now, client, sessions.rules().hasLinearizableReads()));
    }

    void clientFrame(Now now, LinkId id, Bytes frame) {
        ClientConnection link = connections.get(id);
        if (link == null) {
            return;
        }
        startDeadline(now, link);
        connections.admission().received(link);
        if (link.isClosing()) {
            return;
        }
        output.received(link, now);
        timeouts.noteEndOfLease(now);
        if (link.isEstablished()) {
            // Touch the session now, because the request may be held for a long time.
            sessions.recordActivity(now, link.sessionId(), link.timeoutMillis());
        }
        intake.take(now, link, frame);
        memory.enforce(now);
    }

    boolean linkDown(Now now, LinkId id, String reason) {
        ClientConnection link = connections.get(id);
        if (link == null) {
            return false;
        }
        connections.remove(link, reason);
        intake.sendToWaiting(now);
        memory.enforce(now);
        return true;
    }

    boolean linkWritable(Now now, LinkId id) {
        ClientConnection link = connections.get(id);
        if (link == null) {
            return false;
        }
        if (!link.requests().hasUnresolved() && !link.output().isWaitingForOthers() && link.isOutputBlocked()) {
            link.timers().startWaiting(now); // the client has only waited for itself
        }
        output.window().taken(link.output());
        sessions.recordActivity(now, link);
        intake.takeHeld(now, link);
        intake.sendToWaiting(now);
        memory.enforce(now);
        return true;
    }

    /** Handles the result of the host's verification of a client's credentials. */
    private void proofJudged(Now now, Event.ProofJudged judged) {
        ClientConnection link = connections.get(judged.link());
        if (link != null) {
            authenticator.judged(now, link, judged);
            intake.takeHeld(now, link);
            memory.enforce(now);
        }
    }

    private void arriving(Now now, Event.RequestArriving request) {
        ClientConnection link = connections.get(request.link());
        if (link != null) {
            startDeadline(now, link);
            connections.admission().arriving(now, link, request);
            memory.enforce(now);
        }
    }

    private void startDeadline(Now now, ClientConnection link) {
        if (!connections.admission().hasRequest(link)) {
            link.timers().startWaiting(now);
        }
    }
}
