package io.matriarch.core.request.service;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.connection.ClientConnection;
import io.matriarch.core.request.connection.ClientConnections;
import io.matriarch.core.request.connection.Handshakes;
import io.matriarch.core.request.connection.RefusalLog.Cause;
import io.matriarch.core.request.connection.RequestQueue;
import io.matriarch.core.request.connection.ServingState;
import io.matriarch.core.request.flow.ConnectionOutput;
import io.matriarch.core.request.flow.RequestThrottle;
import io.matriarch.core.request.flow.SendWindow;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import org.jspecify.annotations.Nullable;

/** Processes the frames of each connection in order, and holds those that cannot proceed yet. */
final class FrameIntake {
    private final ServingState serving;
    private final ClientConnections connections;
    private final Handshakes handshakes;
    private final RequestPipeline pipeline;
    private final Responder responder;
    private final RequestThrottle throttle;
    private final SendWindow window;
    private boolean isSuspended;

    FrameIntake(
            ServingState serving,
            ClientConnections connections,
            Handshakes handshakes,
            RequestPipeline pipeline,
            Responder responder,
            RequestThrottle throttle,
            SendWindow window) {
        this.serving = serving;
        this.connections = connections;
        this.handshakes = handshakes;
        this.pipeline = pipeline;
        this.responder = responder;
        this.throttle = throttle;
        this.window = window;
    }

    /** Processes or holds a frame that has just arrived on {@code link}. */
    void take(Now now, ClientConnection link, Bytes frame) {
        if (!throttle.admits(frame.length())) {
            connections.refuse(
                    now,
                    link,
                    Cause.LARGE_REQUEST,
                    "its request of " + frame.length() + " bytes would exceed largeRequestMaxBytes");
        } else if (mayProceed(now, link, frame) && !pipeline.mustWait(link, frame)) {
            proceed(now, link, frame, now.nanos());
        } else if (link.isHeldBack() && serving.serves(now, link) && RequestPipeline.isPing(frame)) {
            window.overtake(link.output(), new Reply(Reply.XID_PING, 0, ErrorCode.OK, null));
        } else {
            if (!serving.serves(now, link) && !link.requests().hasHeld() && link.isConnecting()) {
                link.timers().startHolding(now);
            }
            link.requests().hold(now, frame);
        }
        link.requests().pauseIfFull();
    }

    private boolean mayProceed(Now now, ClientConnection link, Bytes frame) {
        return isServed(now, link, frame) && !link.requests().hasHeld() && !link.isOutputBlocked() && mayTake(link);
    }

    private boolean isServed(Now now, ClientConnection link, Bytes frame) {
        return serving.serves(now, link)
                || (serving.allowsHeldReads(now) && RequestPipeline.needsNoLeader(link, frame));
    }

    private static boolean mayTake(ClientConnection link) {
        return link.isConnecting() || link.isEstablished();
    }

    private void proceed(Now now, ClientConnection link, Bytes frame, long receivedNanos) {
        if (link.isConnecting()) {
            handshakes.begin(now, link, frame);
        } else {
            pipeline.take(now, link, frame, receivedNanos);
        }
    }

    /** Runs {@code action} while no held frame proceeds, even if a request completes within it. Then resumes all connections. */
    void runAheadOfHeld(Now now, Runnable action) {
        isSuspended = true;
        action.run();
        isSuspended = false;
        takeAllHeld(now);
        sendToWaiting(now);
    }

    void takeAllHeld(Now now) {
        connections.copy().forEach(link -> takeHeld(now, link));
    }

    /** Resumes {@code link}, if it is not null, after one of its requests completed. Then resumes throttled connections. */
    void takeHeldIfOpen(Now now, @Nullable ClientConnection link) {
        if (link != null && link.isOpen()) {
            takeHeld(now, link);
        }
        takeTurns(now);
    }

    /** Like {@link #takeHeldIfOpen}, for a connection that flow control has released. */
    void resume(Now now, LinkId id) {
        takeHeldIfOpen(now, connections.get(id));
    }

    /** Sends the replies that are due, and processes held frames until one has to wait. */
    void takeHeld(Now now, ClientConnection link) {
        if (isSuspended) {
            return;
        }
        if (serving.serves(now, link)) {
            responder.answerDue(now, link);
        }
        while (link.requests().hasHeld()
                && isServed(now, link, link.requests().firstHeld())
                && !link.isOutputBlocked()) {
            if (link.isClosing()) {
                link.requests().dropHeld();
                return;
            }
            if (!mayTake(link) || pipeline.mustWait(link, link.requests().firstHeld())) {
                break;
            }
            RequestQueue.HeldFrame held = link.requests().release();
            proceed(now, link, held.frame(), held.receivedNanos());
        }
        link.requests().resumeIfDrained();
        connections.admission().retry(now, link);
    }

    /** Resumes connections that were waiting for other clients' responses to be read or their writes to complete. */
    void sendToWaiting(Now now) {
        if (isSuspended) {
            return;
        }
        ConnectionOutput waiting = window.nextWaiting(responder::currentCost);
        while (waiting != null) {
            window.sendWaiting(waiting);
            takeHeldOf(now, waiting.id());
            waiting = window.nextWaiting(responder::currentCost);
        }
        takeTurns(now);
    }

    private void takeTurns(Now now) {
        LinkId next = isSuspended ? null : throttle.next();
        while (next != null) {
            takeHeldOf(now, next);
            next = throttle.next();
        }
    }

    private void takeHeldOf(Now now, LinkId id) {
        ClientConnection link = connections.get(id);
        if (link != null) {
            takeHeld(now, link);
        }
    }
}
