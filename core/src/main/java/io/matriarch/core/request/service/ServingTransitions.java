package io.matriarch.core.request.service;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.Upstream;
import io.matriarch.core.request.connection.ClientConnection;
import io.matriarch.core.request.connection.ClientConnections;
import io.matriarch.core.request.connection.ClientMemory;
import io.matriarch.core.request.connection.ClientSessions;
import io.matriarch.core.request.connection.Handshakes;
import io.matriarch.core.request.connection.OrphanedWrites;
import io.matriarch.core.request.connection.ServingState;
import io.matriarch.core.request.keeper.KeeperService;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.text.Hex;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops serving, and decides which connections and requests survive a change of leader.
 *
 * <p>Deviation: ZooKeeper closes every client connection when it loses the leader. Matriarch keeps a connection open unless its handshake
 * was forwarded. Incoming requests are held until this server serves again. If that takes too long, {@code ConnectionTimeouts} closes the
 * connection, so that the client moves to another server. This is safe for three reasons. Nothing is forwarded in the meantime, and only
 * {@link #allowHeldReads} lets a request be answered. Watch events stay in order as missed transactions are applied. A connection is closed
 * if its session turns out to have ended or to have written through another server.
 *
 * <p>A forwarded request without an outcome is in doubt until a different server becomes leader. At that point it is either among the
 * missed transactions and is answered, or it is forwarded again. The retry is safe because a proposal missing from a new leader's history
 * can never be committed. The previous leader may still have the request in flight, even in its next epoch, so the connection is closed if
 * that server leads again (ADR 5).
 */
final class ServingTransitions {
    private final ServingState serving;
    private final ClientConnections connections;
    private final ClientSessions sessions;
    private final Handshakes handshakes;
    private final OrphanedWrites orphans;
    private final KeeperService keeper;
    private final RequestForwarder forwarder;
    private final FrameIntake intake;
    private final ClientMemory memory;
    private final EffectSink out;

    /** The upstream that may still have requests in flight from before this server stopped serving; null if there is none. */
    private @Nullable Upstream lost;

    ServingTransitions(
            ServingState serving,
            ClientConnections connections,
            ClientSessions sessions,
            Handshakes handshakes,
            OrphanedWrites orphans,
            KeeperService keeper,
            RequestForwarder forwarder,
            FrameIntake intake,
            ClientMemory memory,
            EffectSink out) {
        this.serving = serving;
        this.connections = connections;
        this.sessions = sessions;
        this.handshakes = handshakes;
        this.orphans = orphans;
        this.keeper = keeper;
        this.forwarder = forwarder;
        this.intake = intake;
        this.memory = memory;
        this.out = out;
    }

    void serve(Now now, Upstream through) {
        if (serving.hasQuorum()) {
            suspend(now, "the leader changed");
        }
        endReadOnly("the quorum is available again");
        serving.forwardTo(through);
        keeper.logChange();
        sessions.local().startClocks(now);
        // A held request would otherwise overtake those of its connection that are not resent yet, and be resent with
        // them.
        intake.runAheadOfHeld(now, () -> resolveRequestsInDoubt(now, through));
        memory.enforce(now);
    }

    /** Closes the connections that cannot continue under the new leader, and forwards the unresolved requests of the others again. */
    private void resolveRequestsInDoubt(Now now, Upstream through) {
        boolean isInDoubt = lost != null && through.mayYetPropose(lost);
        for (ClientConnection link : connections.copy()) {
            if (link.isEstablished() && !sessions.isKnown(link.sessionId())) {
                connections.close(link, "session " + Hex.of(link.sessionId()) + " ended");
            } else if (keeper.lacksLeaderSupport() && usesKeeperWrites(link)) {
                connections.close(link, "it uses Keeper's operations, which the new leader does not support");
            } else if (link.requests().hasWriteInFlight()
                    && (isInDoubt || (lost != null && forwarder.mayBeAbandoned(now, link)))) {
                connections.close(link, "the outcome of its last request is unknown");
            }
        }
        if (!isInDoubt) {
            orphans.clear();
        }
        connections.copy().forEach(forwarder::resend);
    }

    private static boolean usesKeeperWrites(ClientConnection link) {
        return link.keeperDetector().isKeeperClient()
                || link.requests().stream()
                        .anyMatch(request -> request.isUnresolved() && KeeperRequest.isExtension(request.request()));
    }

    void suspend(Now now, String reason) {
        stop(now, reason, serving.upstream());
    }

    void handOver(Now now, String reason) {
        stop(now, reason, null);
    }

    private void stop(Now now, String reason, @Nullable Upstream mayPropose) {
        serving.extendLease(now, Long.MAX_VALUE);
        if (!serving.hasQuorum()) {
            return;
        }
        serving.forwardTo(null);
        lost = mayPropose;
        sessions.local().stopClocks();
        for (ClientConnection link : connections.copy()) {
            if (link.dependsOnCurrentLeader() || !forwarder.canResend(link)) {
                connections.close(link, reason);
            } else {
                link.timers().startHolding(now);
            }
        }
        forwarder.forgetSyncs();
        handshakes.clear();
    }

    void serveUntil(Now now, long untilNanos) {
        if (serving.extendLease(now, untilNanos)) {
            intake.takeAllHeld(now);
            memory.enforce(now);
        }
    }

    void allowHeldReads(Now now, long untilNanos) {
        serving.allowHeldReads(untilNanos);
        intake.takeAllHeld(now);
        memory.enforce(now);
    }

    void serveReadOnly(Now now) {
        if (serving.hasQuorum()) {
            throw new IllegalStateException("a server that has a quorum cannot enter read-only mode");
        }
        serving.setReadOnly(true);
        sessions.local().startClocks(now);
        out.trace(new TraceEvent.ReadOnlyChanged(true));
        intake.takeAllHeld(now);
        memory.enforce(now);
    }

    void endReadOnly(String reason) {
        serving.allowHeldReads(null);
        if (!serving.isReadOnly()) {
            return;
        }
        serving.setReadOnly(false);
        sessions.local().stopClocks();
        out.trace(new TraceEvent.ReadOnlyChanged(false));
        sessions.local().endReadOnly();
        for (ClientConnection link : connections.copy()) {
            if (link.isReadOnly()) {
                connections.close(link, reason);
            }
        }
    }
}
