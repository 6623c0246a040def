package io.matriarch.candidate;

import io.matriarch.candidate.internal.lock.LockGrant;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.Op;

/** An acquired lock. It is held until it is closed or its lease expires. Thread-safe. */
public final class HeldLock implements AutoCloseable {
    private final LockGrant grant;

    HeldLock(LockGrant grant) {
        this.grant = grant;
    }

    /** Returns whether the lock is still held. Once false, it stays false. */
    public boolean isHeld() {
        return grant.isHeld();
    }

    /** Returns a number that grows with each holder; see {@link Leadership#fencingToken()}. */
    public long fencingToken() {
        return grant.fencingToken();
    }

    /** Returns a check for a {@code multi} that fails once the lock's znode is gone; see {@link Leadership#guard()}. */
    public Op guard() {
        return grant.guard();
    }

    /** Returns a future that completes when the lock is closed or lost. */
    public CompletableFuture<Void> whenReleased() {
        return grant.whenReleased();
    }

    /** Releases the lock. Waits until its znode is deleted, for at most a session timeout. */
    @Override
    public void close() {
        grant.close();
    }
}
