package io.matriarch.candidate;

import io.matriarch.candidate.internal.lock.LockGrant;
import io.matriarch.candidate.internal.sql.LeaseCheck;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.Op;

/** An acquired lock. It is held until it is closed or its lease expires. {@link SqlFence} protects its transactions. Thread-safe. */
public final class HeldLock implements AutoCloseable {
    private final LockGrant grant;
    private final boolean isShared;

    /** @param isShared whether other holders are admitted at the same time */
    HeldLock(LockGrant grant, boolean isShared) {
        this.grant = grant;
        this.isShared = isShared;
    }

    /** Returns the lease for a {@link SqlFence}, whose takeover would end the transactions of other holders. */
    Leadership exclusiveLeadership() {
        Leadership leadership = grant.leadership();
        if (isShared) {
            throw new IllegalArgumentException("Cannot fence a transaction with " + leadership.path()
                    + ": a read lock or a semaphore has several holders. Use a lock or a write lock.");
        } else if (!isHeld()) {
            throw LeaseCheck.ended(leadership, null);
        }
        return leadership;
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

    /** Releases the lock. Close a lost one too. Waits until its znode is deleted, for at most a session timeout. */
    @Override
    public void close() {
        grant.close();
    }
}
