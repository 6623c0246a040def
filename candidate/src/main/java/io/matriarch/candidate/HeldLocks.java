package io.matriarch.candidate;

import io.matriarch.candidate.internal.lock.LockGrant;
import io.matriarch.candidate.internal.lock.OrderedLocks;
import java.util.List;
import org.apache.zookeeper.Op;

/** The acquired locks of a {@link MultiLock}. They are held until they are closed or one lease expires. Thread-safe. */
public final class HeldLocks implements AutoCloseable {
    private final List<LockGrant> locks;

    HeldLocks(List<LockGrant> locks) {
        this.locks = List.copyOf(locks);
    }

    /** Returns whether all locks are still held. Once false, it stays false. */
    public boolean isHeld() {
        return locks.stream().allMatch(LockGrant::isHeld);
    }

    /** Returns checks for a {@code multi} that fail once any lock's znode is gone; see {@link Leadership#guard()}. */
    public List<Op> guards() {
        return locks.stream().map(LockGrant::guard).toList();
    }

    /** Releases the locks in reverse order. */
    @Override
    public void close() {
        OrderedLocks.release(locks);
    }
}
