package io.matriarch.server.admin;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.wire.election.PeerState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Answers to probes, within {@link #PATIENCE_MILLIS} however busy the server is: each probe asks it anew, and if it does not
 * answer by then, what it said last counts. For the thread of the port but where another is named.
 */
final class Health {
    static final int PATIENCE_MILLIS = 250;

    /** Without an answer for so long the server cannot be working for its clients. */
    private static final int READY_SECONDS = 5;

    /** And for so long it will not come back by itself. */
    private static final int LIVE_SECONDS = 60;

    private static final State STARTING = new State(false, false, false, "is starting: loading its database");

    private volatile State last = STARTING;
    /** When the question was put that is not answered yet; 0 if there is none. */
    private volatile long openSinceNanos;

    /**
     * What the server said of itself.
     *
     * @param isAnswering whether it serves anybody
     * @param isReady whether a majority serves clients through it
     * @param text a clause about this server
     */
    record State(boolean isAnswering, boolean isReady, boolean isLeading, String text) {}

    /** Whether a restart would help. */
    CompletableFuture<HttpAnswer> live(@Nullable AskedServer server) {
        return state(server)
                .thenApply(state -> silentSeconds() < LIVE_SECONDS
                        ? answer(200, "alive", state.text)
                        : answer(503, "not alive", "has not responded for " + silentSeconds() + " s"));
    }

    /** Whether clients should be sent here. */
    CompletableFuture<HttpAnswer> ready(@Nullable AskedServer server) {
        return state(server).thenApply(state -> {
            if (silentSeconds() >= READY_SECONDS) {
                return answer(503, "not ready", "has not responded for " + silentSeconds() + " s");
            }
            return state.isReady ? answer(200, "ready", state.text) : answer(503, "not ready", state.text);
        });
    }

    /** Whether this is the server that leads. */
    CompletableFuture<HttpAnswer> leading(@Nullable AskedServer server) {
        return state(server)
                .thenApply(state -> state.isLeading && silentSeconds() < READY_SECONDS
                        ? answer(200, "leader", state.text)
                        : answer(503, "not the leader", state.text));
    }

    /** Whether it serves anybody, if only readers. */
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
        server.ask(asked -> {
            last = stateOf(asked);
            openSinceNanos = 0;
            now.complete(last);
        });
        return now.orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS).exceptionally(late -> last);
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
