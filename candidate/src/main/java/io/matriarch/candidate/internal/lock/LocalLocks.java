package io.matriarch.candidate.internal.lock;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The locks of a session that has no servers, which the Spring Boot starter provides for tests. They are fair, and exclude only the other
 * callers of that session. Thread-safe.
 */
public final class LocalLocks {
    /** The connect string of such a session. No host can have this name (RFC 6761). */
    public static final String NO_SERVERS = "unguarded.invalid:2181";

    private static final Duration UNLIMITED = Duration.ofDays(365);

    /** The holders and waiters of each path, in their order of arrival. Guarded by {@code this}. */
    private final Map<String, List<Place>> queues = new HashMap<>();

    private final Session session;
    private volatile boolean isEnabled;

    private LocalLocks(Session session) {
        this.session = session;
    }

    /** The instance that belongs to {@code session}. */
    public static LocalLocks of(Session session) {
        return session.shared(LocalLocks.class, () -> new LocalLocks(session));
    }

    public void enable() {
        isEnabled = true;
    }

    public boolean isEnabled() {
        return isEnabled;
    }

    /** Waits until fewer than {@code permits} callers are ahead, or only shared ones if this one is shared. Empty after the timeout. */
    synchronized Optional<LockGrant> tryAcquire(String path, boolean isShared, int permits, TimeLimit limit)
            throws InterruptedException {
        session.requireOpen();
        Place place = new Place(path, isShared);
        List<Place> queue = queues.computeIfAbsent(path, key -> new ArrayList<>());
        queue.add(place);
        try {
            while (queue.indexOf(place) >= permits
                    && !queue.subList(0, queue.indexOf(place) + 1).stream().allMatch(one -> one.isShared)) {
                if (limit.isOver()) {
                    leave(place);
                    return Optional.empty();
                }
                TimeUnit.NANOSECONDS.timedWait(this, limit.remainingNanos());
            }
        } catch (InterruptedException e) {
            leave(place);
            throw e;
        }
        Runnable release = () -> leave(place);
        return Optional.of(new LockGrant(
                new LockGrant.Holder(new CompletableFuture<>(), release, release), place, session.userThreads()));
    }

    private synchronized void leave(Place place) {
        place.hasLeft = true;
        queues.computeIfPresent(place.lock, (path, queue) -> queue.remove(place) && queue.isEmpty() ? null : queue);
        notifyAll();
    }

    /** One caller's place in a queue. Its token is 0, so that a test leaves nothing in a database that would fence a later run. */
    private static final class Place implements Leadership {
        final String lock;
        final boolean isShared;
        volatile boolean hasLeft;

        Place(String lock, boolean isShared) {
            this.lock = lock;
            this.isShared = isShared;
        }

        @Override
        public String path() {
            return lock + "/local";
        }

        @Override
        public long sessionId() {
            return 0;
        }

        @Override
        public long term() {
            return 0;
        }

        @Override
        public long fencingToken() {
            return 0;
        }

        @Override
        public boolean isCurrent() {
            return !hasLeft;
        }

        @Override
        public Duration remaining() {
            return hasLeft ? Duration.ZERO : UNLIMITED;
        }

        @Override
        public Duration timeToStop() {
            return remaining();
        }
    }
}
