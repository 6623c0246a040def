package io.matriarch.testkit;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.request.BlockedSession;
import io.matriarch.core.request.BlockedSession.Contact;
import io.matriarch.server.MatriarchServer;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Expires one session. Its client is first cut off from all servers, without being told why, and the leader then closes the session.
 *
 * <p>A real expiry follows a session timeout T of silence. This class skips the part of that silence on which no client relies. A
 * candidate's lease and its time to stop end 3T/4 after its last multi. Any other client relies on its connection, and notices the loss
 * within 2T/3. The caller polls, and each poll blocks the session again, because a server may have restarted or resumed.
 */
final class SessionExpirer {
    private final List<TestServer> servers;
    private final long sessionId;
    private final Transcript transcript;
    private final long blockedNanos = System.nanoTime();

    private boolean isLeaseNoted;
    /** The epoch whose leader was asked to close the session. */
    private long askedEpoch = -1;

    private record View(MatriarchServer server, PeerStatus status, BlockedSession session) {
        boolean isKnown() {
            return status.isServing() && (session.isGlobal() || session.isLocal());
        }
    }

    SessionExpirer(List<TestServer> servers, long sessionId, Transcript transcript) {
        this.servers = servers;
        this.sessionId = sessionId;
        this.transcript = transcript;
    }

    /** Blocks the session, and returns its timeout (0 for a local session); empty if no server knows it. */
    Optional<Integer> begin() {
        return block().stream()
                .filter(View::isKnown)
                .map(view -> view.session.timeoutMillis())
                .max(Comparator.naturalOrder());
    }

    /** Whether the client has stopped relying on its ephemeral znodes, or has none. */
    boolean hasClientLetGo() {
        List<View> views = block();
        BlockedSession session = leader(views).map(View::session).orElse(null);
        if (session == null || !session.ownsZnodes()) {
            return session != null;
        }
        long leaseMillis = (session.timeoutMillis() * 3L + 3) / 4 - session.millisSinceMulti();
        if (leaseMillis > 0 && !isLeaseNoted) {
            isLeaseNoted = true;
            transcript.note("the expiry waits " + leaseMillis + " ms for the session's lease to run out");
        }
        boolean hasNoticed = !has(views, Contact.DISCONNECTED)
                || has(views, Contact.RETURNED)
                || TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - blockedNanos) > session.timeoutMillis() * 2L / 3;
        return leaseMillis <= 0 && hasNoticed;
    }

    /** Requests the end of the session. Returns true once no serving server knows it. */
    boolean end() {
        List<View> views = block();
        views.stream()
                .filter(view -> view.session.isLocal())
                .forEach(view -> view.server.sessionFaults().end(sessionId));
        View leader = leader(views).orElse(null);
        if (leader != null && leader.session.isGlobal() && leader.status.currentEpoch() != askedEpoch) {
            askedEpoch = leader.status.currentEpoch();
            leader.server.sessionFaults().end(sessionId);
        }
        return leader != null && views.stream().noneMatch(View::isKnown);
    }

    private static boolean has(List<View> views, Contact contact) {
        return views.stream().anyMatch(view -> view.session.contact() == contact);
    }

    private static Optional<View> leader(List<View> views) {
        return views.stream()
                .filter(view -> view.status.role() == PeerState.LEADING && view.status.isServing())
                .max(Comparator.comparingLong(view -> view.status.currentEpoch()));
    }

    /** Blocks the session on each server that is running and not paused. */
    private List<View> block() {
        List<View> views = new ArrayList<>();
        for (TestServer each : servers) {
            PeerStatus status = each.status().orElse(null);
            MatriarchServer server = each.server().orElse(null);
            if (status != null && server != null) {
                BlockedSession session = server.sessionFaults().block(sessionId);
                if (session != null) {
                    views.add(new View(server, status, session));
                }
            }
        }
        return views;
    }
}
