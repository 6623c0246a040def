package io.matriarch.candidate;

import io.matriarch.candidate.internal.lock.QueuedLock;
import io.matriarch.candidate.internal.session.Session;

/**
 * A fair lock for many readers or one writer. A reader waits only for the writers that are ahead of it in the queue. Thread-safe.
 *
 * <p>A thread that holds the write lock gets the read lock at once, on the same session. The two then share one znode and one fencing
 * token, and other readers wait until both are closed. A reader must close its lock before it acquires the write lock, or it waits for itself.
 *
 * <p>Readers that find no writer ahead acquire up to 256 at a time.
 */
public final class ReadWriteLock {
    private final DistributedLock readLock;
    private final DistributedLock writeLock;

    ReadWriteLock(Session session, String path, LockLayout layout) {
        readLock = new DistributedLock(new QueuedLock(session, path, layout.read(), true), true);
        writeLock = new DistributedLock(new QueuedLock(session, path, layout.write(), false));
    }

    /** Returns the shared lock. */
    public DistributedLock readLock() {
        return readLock;
    }

    /** Returns the exclusive lock. */
    public DistributedLock writeLock() {
        return writeLock;
    }
}
