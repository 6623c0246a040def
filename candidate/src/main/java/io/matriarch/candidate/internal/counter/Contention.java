package io.matriarch.candidate.internal.counter;

import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the bursts of a session's additions. After a conflict, and in a loop, each receipt is kept for the next addition, which deletes it
 * in its own transaction. Any other receipt is deleted at once. Thread-safe.
 */
final class Contention implements SessionListener {
    /** A few additions in a row are not a loop, and leave no receipt behind if the process then exits. */
    static final int MIN_LOOP_ADDITIONS = 8;

    /** A burst ends at most two of these intervals after its last addition. */
    private static final Duration IDLE_AFTER = Duration.ofMillis(100);

    /** The longest time between two additions of a loop. An addition by another client hardly fits into it. */
    private static final Duration LOOP_GAP = Duration.ofNanos(200_000);

    private final Session session;
    private final long idleNanos;
    private final long loopGapNanos;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** By the path of the counter. */
    private final Map<String, Burst> bursts = new HashMap<>();

    private boolean isFollowing;
    private boolean isClosing;

    /** Additions to one counter in quick succession. */
    private static final class Burst {
        final Backoff backoff = new Backoff();

        @Nullable
        String receipt;

        boolean keepsReceipts;

        /** The additions that have ended since the last gap. */
        long loopAdditions;

        long endedNanos;
        boolean isAdding;

        /** Whether an addition has ended since the timer was set. */
        boolean wasUsed;

        /** No timer is set while an addition pauses, so that waiting costs no wakeups. */
        boolean hasTimer;
    }

    Contention(Session session, Duration idleAfter, Duration loopGap) {
        this.session = session;
        this.idleNanos = idleAfter.toNanos();
        this.loopGapNanos = loopGap.toNanos();
    }

    /** The instance that belongs to {@code session}. */
    static Contention of(Session session) {
        return session.shared(Contention.class, () -> new Contention(session, IDLE_AFTER, LOOP_GAP));
    }

    /** Returns whether the addition directly follows another. A session runs one addition at a time for each counter. */
    synchronized boolean additionStarted(String counter) {
        if (!isFollowing) {
            session.follow(this);
            isFollowing = true;
        }
        long nowNanos = System.nanoTime();
        Burst burst = burst(counter);
        burst.isAdding = true;
        burst.backoff.additionStarted(nowNanos);
        if (nowNanos - burst.endedNanos > loopGapNanos) {
            burst.loopAdditions = 0;
        }
        burst.keepsReceipts |= burst.loopAdditions >= MIN_LOOP_ADDITIONS;
        return burst.loopAdditions > 0;
    }

    synchronized void additionEnded(String counter) {
        Burst burst = burst(counter);
        burst.isAdding = false;
        burst.wasUsed = true;
        burst.loopAdditions++;
        burst.endedNanos = System.nanoTime();
        burst.backoff.additionEnded(burst.endedNanos);
        if (!burst.hasTimer) {
            setTimer(counter, burst);
        }
    }

    /** Records a conflict of the running addition, and returns the nanoseconds for which it should {@link #pause}. */
    synchronized long conflict(String counter, long attemptNanos) {
        Burst burst = burst(counter);
        burst.keepsReceipts = true;
        return burst.backoff.nextNanos(System.nanoTime(), attemptNanos, ThreadLocalRandom.current());
    }

    /** Returns early if the session is closed. */
    void pause(long nanos) throws InterruptedException {
        boolean _ = closed.await(nanos, TimeUnit.NANOSECONDS);
    }

    /** Records how many writes others have made during the pause of the running addition. */
    synchronized void resumed(String counter, int writes) {
        burst(counter).backoff.resumed(writes);
    }

    private Burst burst(String counter) {
        return bursts.computeIfAbsent(counter, _ -> new Burst());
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
            surplus = burst == null || !burst.keepsReceipts || isClosing ? receipt : exchange(burst, receipt);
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

    @Override
    public void closed() {
        closed.countDown();
    }

    private void delete(@Nullable String receipt) {
        if (receipt != null) {
            session.services().cleanup().deleteUnique(receipt);
        }
    }
}
