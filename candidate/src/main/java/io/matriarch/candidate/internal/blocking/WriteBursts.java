package io.matriarch.candidate.internal.blocking;

import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the bursts of a session's writes, by the parent of their {@link Receipts}. After a conflict, and in a loop, each receipt is kept
 * for the next write, which deletes it in its own transaction. Any other receipt is deleted at once. Thread-safe.
 */
public final class WriteBursts implements SessionListener {
    /** A few writes in a row are not a loop, and leave no receipt behind if the process then exits. */
    public static final int MIN_LOOP_WRITES = 8;

    /** A burst ends at most two of these intervals after its last write. */
    private static final Duration IDLE_AFTER = Duration.ofMillis(100);

    /** The longest time between two writes of a loop. A write by another client hardly fits into it. */
    private static final Duration LOOP_GAP = Duration.ofNanos(200_000);

    private final Session session;
    private final long idleNanos;
    private final long loopGapNanos;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** By the parent of the receipts. */
    private final Map<String, Burst> bursts = new HashMap<>();

    private boolean isFollowing;
    private boolean isClosing;

    /** Writes with one parent in quick succession. */
    private static final class Burst {
        final LoopPacer pacer = new LoopPacer();

        @Nullable
        String receipt;

        boolean keepsReceipts;

        /** The writes that have ended since the last gap. */
        long loopWrites;

        long endedNanos;
        int runningWrites;

        /** Whether a write has ended since the timer was set. */
        boolean wasUsed;

        /** No timer is set while a write pauses, so that waiting costs no wakeups. */
        boolean hasTimer;
    }

    public WriteBursts(Session session, Duration idleAfter, Duration loopGap) {
        this.session = session;
        this.idleNanos = idleAfter.toNanos();
        this.loopGapNanos = loopGap.toNanos();
    }

    /** The instance that belongs to {@code session}. */
    public static WriteBursts of(Session session) {
        return session.shared(WriteBursts.class, () -> new WriteBursts(session, IDLE_AFTER, LOOP_GAP));
    }

    /** Returns whether the write directly follows another. The caller must call {@link #writeEnded}. */
    public synchronized boolean writeStarted(String parent) {
        if (!isFollowing) {
            session.follow(this);
            isFollowing = true;
        }
        long nowNanos = System.nanoTime();
        Burst burst = burst(parent);
        burst.runningWrites++;
        if (nowNanos - burst.endedNanos > loopGapNanos) {
            burst.loopWrites = 0;
        }
        burst.keepsReceipts |= burst.loopWrites >= MIN_LOOP_WRITES;
        return burst.loopWrites > 0;
    }

    public synchronized void writeEnded(String parent) {
        Burst burst = burst(parent);
        burst.runningWrites = Math.max(0, burst.runningWrites - 1); // closing drops a running burst
        burst.wasUsed = true;
        burst.loopWrites++;
        burst.endedNanos = System.nanoTime();
        if (!burst.hasTimer) {
            setTimer(parent, burst);
        }
    }

    /** Records a conflict of the running write. Its burst then keeps a receipt, by which its rivals count it. */
    public synchronized void conflict(String parent) {
        burst(parent).keepsReceipts = true;
    }

    /** The pacer of the running write's burst. It is not thread-safe, so its users must write one at a time. */
    public synchronized LoopPacer pacer(String parent) {
        return burst(parent).pacer;
    }

    /** Returns early if the session is closed. */
    public void pause(long nanos) throws InterruptedException {
        boolean _ = closed.await(nanos, TimeUnit.NANOSECONDS);
    }

    private Burst burst(String parent) {
        return bursts.computeIfAbsent(parent, _ -> new Burst());
    }

    /** Returns a receipt that the caller must delete or {@linkplain #dispose dispose} of, or null. */
    synchronized @Nullable String takeReceipt(String parent) {
        Burst burst = bursts.get(parent);
        return burst == null ? null : exchange(burst, null);
    }

    /** Deletes a receipt, now or later. The outcome of its transaction must be known. */
    void dispose(String parent, String receipt) {
        String surplus;
        synchronized (this) {
            Burst burst = bursts.get(parent);
            surplus = burst == null || !burst.keepsReceipts || isClosing ? receipt : exchange(burst, receipt);
        }
        delete(surplus);
    }

    private static @Nullable String exchange(Burst burst, @Nullable String next) {
        String previous = burst.receipt;
        burst.receipt = next;
        return previous;
    }

    private void setTimer(String parent, Burst burst) {
        burst.hasTimer = true;
        burst.wasUsed = false;
        session.later(idleNanos, () -> delete(endIfIdle(parent, burst)));
    }

    /** Returns the last receipt of a burst that has ended, or null. */
    private synchronized @Nullable String endIfIdle(String parent, Burst burst) {
        burst.hasTimer = false;
        if (burst.runningWrites > 0) {
            return null;
        }
        if (burst.wasUsed) {
            setTimer(parent, burst);
            return null;
        }
        return bursts.remove(parent, burst) ? burst.receipt : null;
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
