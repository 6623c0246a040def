package io.matriarch.candidate;

import io.matriarch.candidate.internal.election.LeaderTracker;
import io.matriarch.candidate.internal.znode.Limits;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports the leader of an election without taking part. It watches only the first candidate, or the path while there is none, so changes
 * further back in the queue do not wake it. Leaders are reported in the order of their terms, even by a lagging server.
 *
 * <p>The reported leader is the first candidate in the queue. It leads already, or will within a round trip. Every {@link Layout} is
 * supported.
 */
public final class ElectionFollower implements AutoCloseable {
    private final LeaderTracker tracker;
    /** Null if the session is shared. */
    private final @Nullable ElectionSession ownSession;

    private ElectionFollower(LeaderTracker tracker, @Nullable ElectionSession ownSession) {
        this.tracker = tracker;
        this.ownSession = ownSession;
    }

    /** Returns a builder for a follower with its own session. */
    public static Builder builder(String connectString, String path) {
        return new Builder(connectString, path);
    }

    /** Stops the notifications, and closes the session unless it is shared. */
    @Override
    public void close() {
        tracker.close();
        if (ownSession != null) {
            ownSession.close();
        }
    }

    /** A builder for an {@link ElectionFollower}. */
    public static final class Builder {
        private final @Nullable ElectionSession session;
        private final String connectString;
        private final String path;
        private Consumer<Optional<Member>> listener = leader -> {};

        Builder(ElectionSession session, String path) {
            this.session = session;
            this.connectString = "";
            this.path = Limits.recipePath(path);
        }

        private Builder(String connectString, String path) {
            this.session = null;
            this.connectString = connectString;
            this.path = Limits.recipePath(path);
        }

        /**
         * Sets the listener. It receives the first candidate, initially and whenever that candidate or its content changes, and empty if
         * there is none. It runs on its own thread, one call at a time, and is not called while the servers are unreachable.
         */
        public Builder listener(Consumer<Optional<Member>> listener) {
            this.listener = Objects.requireNonNull(listener, "listener");
            return this;
        }

        /** Starts following. The servers need not be reachable yet. */
        public ElectionFollower start() {
            ElectionSession shared = session;
            // A follower holds nothing that a witness could release.
            ElectionSession used = shared == null
                    ? ElectionSession.builder(connectString).ownWitness(false).start()
                    : shared;
            return new ElectionFollower(
                    LeaderTracker.start(used.delegate(), path, listener), shared == null ? used : null);
        }
    }
}
