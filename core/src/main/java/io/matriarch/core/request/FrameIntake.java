package io.matriarch.core.request;

import io.matriarch.core.port.Now;
import io.matriarch.core.request.RefusalLog.Cause;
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
    private final RequestBacklog backlog;
    private final SendWindow window;
    private boolean isSuspended;

    FrameIntake(
            ServingState serving,
            ClientConnections connections,
            Handshakes handshakes,
            RequestPipeline pipeline,
            RequestBacklog backlog,
            SendWindow window) {
        this.serving = serving;
        this.connections = connections;
        this.handshakes = handshakes;
        this.pipeline = pipeline;
        this.backlog = backlog;
        this.window = window;
    }

    /** Processes or holds a frame that has just arrived on {@code link}. */
    void take(Now now, ClientConnection link, Bytes frame) {
        if (!backlog.throttle().admits(frame.length())) {
            connections.refuse(
                    now,
                    link,
                    Cause.LARGE_REQUEST,
                    "its request of " + frame.length() + " bytes would exceed largeRequestMaxBytes");
        } else if (mayProceed(now, link) && !pipeline.mustWait(link, frame)) {
            proceed(now, link, frame, now.nanos());
        } else if (isHeldBack(link) && serving.serves(now, link) && RequestPipeline.isPing(frame)) {
            window.overtake(link, new Reply(Reply.XID_PING, 0, ErrorCode.OK, null));
        } else {
            if (!serving.serves(now, link) && link.inbox.isEmpty() && link.phase == ClientConnection.Phase.CONNECTING) {
                link.heldSinceNanos = now.nanos();
            }
            backlog.hold(link, frame, now);
        }
        backlog.pauseIfFull(link);
    }

    private static boolean isHeldBack(ClientConnection link) {
        return (link.isWaitingForTurn || link.waiter != null) && link.awaitedBytes == 0;
    }

    private boolean mayProceed(Now now, ClientConnection link) {
        return serving.serves(now, link) && link.inbox.isEmpty() && !link.isOutputBlocked() && mayTake(link);
    }

    private static boolean mayTake(ClientConnection link) {
        return link.phase == ClientConnection.Phase.CONNECTING || link.phase == ClientConnection.Phase.ESTABLISHED;
    }

    private void proceed(Now now, ClientConnection link, Bytes frame, long receivedNanos) {
        if (link.phase == ClientConnection.Phase.CONNECTING) {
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

    /** Sends the replies that are due, and processes held frames until one has to wait. */
    void takeHeld(Now now, ClientConnection link) {
        if (isSuspended) {
            return;
        }
        if (serving.serves(now, link)) {
            pipeline.answerDue(now, link);
        }
        while (serving.serves(now, link) && !link.inbox.isEmpty() && !link.isOutputBlocked()) {
            if (link.phase == ClientConnection.Phase.CLOSING) {
                backlog.dropHeld(link);
                return;
            }
            if (!mayTake(link) || pipeline.mustWait(link, link.inbox.peek().frame())) {
                break;
            }
            ClientConnection.HeldFrame held = backlog.release(link);
            proceed(now, link, held.frame(), held.receivedNanos());
        }
        backlog.resumeIfDrained(link);
    }

    /** Resumes connections that were waiting for other clients' responses to be read or their writes to complete. */
    void sendToWaiting(Now now) {
        if (isSuspended) {
            return;
        }
        ClientConnection waiting = window.nextWaiting(pipeline::currentCost);
        while (waiting != null) {
            window.sendWaiting(waiting);
            takeHeld(now, waiting);
            waiting = window.nextWaiting(pipeline::currentCost);
        }
        takeTurns(now);
    }

    private void takeTurns(Now now) {
        ClientConnection next = isSuspended ? null : backlog.throttle().next();
        while (next != null) {
            takeHeld(now, next);
            next = backlog.throttle().next();
        }
    }
}
