package io.matriarch.server.admin;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.wire.election.PeerState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Responds to health probes within {@link #TIMEOUT_MILLIS}, however busy the server is. Each probe queries the event loop, and falls back
 * to the last known state if the query times out. Called on the HTTP thread.
 */
final class HealthProbes {
    static final int TIMEOUT_MILLIS = 250;

    /** The server is not ready if its event loop has not responded for this long. */
    private static final int READY_SECONDS = 5;

    /** The server needs a restart if its event loop has not responded for this long. */
    private static final int LIVE_SECONDS = 60;

    private static final State STARTING = new State(false, false, false, "is starting: loading its database");

    private volatile State last = STARTING;
    /** When the oldest pending query was sent, or 0 if there is none. */
    private volatile long openSinceNanos;

    /**
     * The state that the server reported.
     *
     * @param isAnswering whether it serves clients, possibly read-only
     * @param isReady whether it serves clients as part of a quorum
     * @param text a description that follows the words "this server"
     */
    record State(boolean isAnswering, boolean isReady, boolean isLeading, String text) {}

    /** The liveness probe, which fails only if a restart would help. */
    CompletableFuture<HttpAnswer> live(@Nullable AskedServer server) {
        return state(server)
                .thenApply(state -> silentSeconds() < LIVE_SECONDS
                        ? answer(200, "alive", state.text)
                        : answer(503, "not alive", "has not responded for " + silentSeconds() + " s"));
    }

    /** The readiness probe, which succeeds if clients should be sent to this server. */
    CompletableFuture<HttpAnswer> ready(@Nullable AskedServer server) {
        return state(server).thenApply(state -> {
            if (silentSeconds() >= READY_SECONDS) {
                return answer(503, "not ready", "has not responded for " + silentSeconds() + " s");
            }
            return state.isReady ? answer(200, "ready", state.text) : answer(503, "not ready", state.text);
        });
    }

    /** The leader probe, which succeeds only on the leader or a standalone server. */
    CompletableFuture<HttpAnswer> leading(@Nullable AskedServer server) {
        return state(server)
                .thenApply(state -> state.isLeading && silentSeconds() < READY_SECONDS
                        ? answer(200, "leader", state.text)
                        : answer(503, "not the leader", state.text));
    }

    /** Returns whether the server serves clients, possibly read-only. */
    CompletableFuture<Boolean> isAnswering(AskedServer server) {
        return state(server).thenApply(state -> state.isAnswering && silentSeconds() < READY_SECONDS);
    }

    private static HttpAnswer answer(int status, String verdict, String text) {
        return HttpAnswer.text(status, verdict + ": this server " + text + "\n").with("Cache-Control", "no-store");
    }

    private CompletableFuture<State> state(@Nullable AskedServer server) {
        if (server == null) {
            return CompletableFuture.completedFuture(last);
        }
        if (openSinceNanos == 0) {
            openSinceNanos = Math.max(1, System.nanoTime());
        }
        CompletableFuture<State> now = new CompletableFuture<>();
        server.ask(view -> {
            last = stateOf(view);
            openSinceNanos = 0;
            now.complete(last);
        });
        return now.orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).exceptionally(late -> last);
    }

    private long silentSeconds() {
        long since = openSinceNanos;
        return since == 0 ? 0 : TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - since);
    }

    private static State stateOf(AskedServer.Now now) {
        PeerStatus status = now.status();
        if (status == null) {
            return STARTING;
        }
        if (!status.isServing()) {
            String readers = status.isReadOnly() ? "is read-only because it has no quorum; " : "";
            return new State(status.isReadOnly(), false, false, readers + now.obstacle());
        }
        boolean isLeading = status.role() == PeerState.LEADING;
        if (status.isStandalone()) {
            return new State(true, true, true, "is standalone");
        }
        return new State(
                true, true, isLeading, isLeading ? "leads" : "is up to date; server " + status.leader() + " leads");
    }
}
