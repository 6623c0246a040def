package io.matriarch.candidate.internal.lock;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.election.Candidate;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.Op;

/** An acquired lock or permit: one leadership of one candidate. Thread-safe. */
public final class LockGrant implements AutoCloseable {
    /**
     * The znode of a lock, or its place among the {@link LocalLocks}.
     *
     * @param whenLost completes when the leadership has ended
     * @param release waits for the servers
     * @param releaseAsync does not wait
     */
    record Holder(CompletableFuture<Void> whenLost, Runnable release, Runnable releaseAsync) {}

    private final Holder holder;
    private final Leadership leadership;

    private final Executor userThreads;
    /** The number of open locks on this znode: a writer's read locks share it. Also guards {@link #isClosed}. */
    private final AtomicInteger holders;

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private volatile boolean isClosed;

    LockGrant(Candidate candidate, Leadership leadership, Executor userThreads) {
        this(new Holder(candidate.whenSteppedDown(), candidate::close, candidate::leave), leadership, userThreads);
    }

    LockGrant(Holder holder, Leadership leadership, Executor userThreads) {
        this(holder, leadership, userThreads, new AtomicInteger(1));
    }

    private LockGrant(Holder holder, Leadership leadership, Executor userThreads, AtomicInteger holders) {
        this.holder = holder;
        this.leadership = leadership;
        this.userThreads = userThreads;
        this.holders = holders;
        CompletableFuture<Void> _ = holder.whenLost().thenRun(() -> {
            if (!isClosed) {
                released.complete(null);
            }
        });
    }

    /** Another lock on the same znode, which stays until both are closed. Empty unless this lock is held. */
    Optional<LockGrant> share() {
        synchronized (holders) {
            if (!isHeld()) {
                return Optional.empty();
            }
            holders.incrementAndGet();
            return Optional.of(new LockGrant(holder, leadership, userThreads, holders));
        }
    }

    /** Returns the lease of the lock's znode, which a writer shares with its read locks. */
    public Leadership leadership() {
        return leadership;
    }

    /** Returns whether the lock is still held. */
    public boolean isHeld() {
        return !isClosed && leadership.isCurrent();
    }

    /** Returns a number that grows with each holder; see {@link Leadership#fencingToken()}. */
    public long fencingToken() {
        return leadership.fencingToken();
    }

    /** Returns a check for a {@code multi} that fails once the lock's znode is gone; see {@link Leadership#guard()}. */
    public Op guard() {
        return leadership.guard();
    }

    /** Returns a future that completes when the lock is closed or lost. */
    public CompletableFuture<Void> whenReleased() {
        // Each caller's actions get their own thread, so that one that hangs delays no other.
        return released.isDone() ? released.copy() : released.thenRunAsync(() -> {}, userThreads);
    }

    /** Runs {@code action} when the lock is closed or lost, possibly on the session's thread. It must not block. */
    void onReleased(Runnable action) {
        CompletableFuture<Void> _ = released.thenRun(action);
    }

    /** Releases the lock. */
    @Override
    public void close() {
        release(holder.release());
    }

    /** Releases the lock without waiting for the servers, for a call that was interrupted or has failed. */
    void undo() {
        release(holder.releaseAsync());
    }

    private void release(Runnable leave) {
        boolean isLast;
        synchronized (holders) {
            isLast = (isClosed ? holders.get() : holders.decrementAndGet()) == 0;
            isClosed = true;
        }
        if (isLast) {
            leave.run();
        }
        released.complete(null);
    }
}
