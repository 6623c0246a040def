package io.matriarch.candidate.internal.counter;

import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the counters for which a session competes with others, from a conflict until the session stops adding. During that time, each
 * receipt is kept for the next addition, which deletes it in its own transaction. Any other receipt is deleted at once. Thread-safe.
 */
final class Contention implements SessionListener {
    /** A burst ends at most two of these intervals after its last addition. */
    private static final Duration IDLE_AFTER = Duration.ofMillis(100);

    private final Session session;
    private final long idleNanos;

    /** By the path of the counter. */
    private final Map<String, Burst> bursts = new HashMap<>();

    private boolean isFollowing;
    private boolean isClosing;

    /** Additions to one counter in quick succession, of which the first had a conflict. */
    private static final class Burst {
        final Backoff backoff = new Backoff();

        @Nullable
        String receipt;

        boolean isAdding = true;

        /** Whether an addition has ended since the timer was set. */
        boolean wasUsed;

        /** No timer is set while an addition pauses, so that waiting costs no wakeups. */
        boolean hasTimer;
    }

    Contention(Session session, Duration idleAfter) {
        this.session = session;
        this.idleNanos = idleAfter.toNanos();
    }

    /** The instance that belongs to {@code session}. */
    static Contention of(Session session) {
        return session.shared(Contention.class, () -> new Contention(session, IDLE_AFTER));
    }

    /** A session runs one addition at a time for each counter. */
    synchronized void additionStarted(String counter) {
        Burst burst = bursts.get(counter);
        if (burst != null) {
            burst.isAdding = true;
            burst.backoff.additionStarted(System.nanoTime());
        }
    }

    synchronized void additionEnded(String counter) {
        Burst burst = bursts.get(counter);
        if (burst != null) {
            burst.isAdding = false;
            burst.wasUsed = true;
            burst.backoff.additionEnded(System.nanoTime());
            if (!burst.hasTimer) {
                setTimer(counter, burst);
            }
        }
    }

    /** Records a conflict of the running addition, and returns the nanoseconds for which it should pause. */
    synchronized long conflict(String counter, long attemptNanos) {
        if (!isFollowing) {
            isFollowing = true;
            session.follow(this);
        }
        Burst burst = bursts.computeIfAbsent(counter, _ -> new Burst());
        return burst.backoff.nextNanos(System.nanoTime(), attemptNanos, ThreadLocalRandom.current());
    }

    /** Returns a receipt that the caller must delete or {@linkplain #dispose dispose} of, or null. */
    synchronized @Nullable String takeReceipt(String counter) {
        Burst burst = bursts.get(counter);
        return burst == null ? null : exchange(burst, null);
    }

    /** Deletes a receipt, now or later. The outcome of its transaction must be known. */
    void dispose(String counter, String receipt) {
        String surplus;
        synchronized (this) {
            Burst burst = bursts.get(counter);
            surplus = burst == null || isClosing ? receipt : exchange(burst, receipt);
        }
        delete(surplus);
    }

    private static @Nullable String exchange(Burst burst, @Nullable String next) {
        String previous = burst.receipt;
        burst.receipt = next;
        return previous;
    }

    private void setTimer(String counter, Burst burst) {
        burst.hasTimer = true;
        burst.wasUsed = false;
        session.later(idleNanos, () -> delete(endIfIdle(counter, burst)));
    }

    /** Returns the last receipt of a burst that has ended, or null. */
    private synchronized @Nullable String endIfIdle(String counter, Burst burst) {
        burst.hasTimer = false;
        if (burst.isAdding) {
            return null;
        }
        if (burst.wasUsed) {
            setTimer(counter, burst);
            return null;
        }
        return bursts.remove(counter, burst) ? burst.receipt : null;
    }

    /** The client sends these deletions before it closes the session. */
    @Override
    public CompletableFuture<?> closing() {
        List<Burst> ended;
        synchronized (this) {
            isClosing = true;
            ended = List.copyOf(bursts.values());
            bursts.clear();
        }
        ended.forEach(burst -> delete(burst.receipt));
        return CompletableFuture.completedFuture(null);
    }

    private void delete(@Nullable String receipt) {
        if (receipt != null) {
            session.services().cleanup().deleteUnique(receipt);
        }
    }
}
