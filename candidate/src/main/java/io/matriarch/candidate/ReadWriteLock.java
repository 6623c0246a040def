package io.matriarch.candidate;

/**
 * A fair lock for many readers or one writer. A reader waits only for the writers that are ahead of it in the queue. Thread-safe.
 *
 * <p>A thread that holds the write lock gets the read lock at once, on the same session. The two then share one znode and one fencing
 * token, and other readers wait until both are closed. A reader must close its lock before it acquires the write lock, or it waits for itself.
 */
public final class ReadWriteLock {
    private final DistributedLock reading;
    private final DistributedLock writing;

    ReadWriteLock(ElectionSession session, String path) {
        reading = new DistributedLock(session, path, Layout.READ);
        writing = new DistributedLock(session, path, Layout.WRITE);
    }

    /** Returns the shared lock. */
    public DistributedLock reading() {
        return reading;
    }

    /** Returns the exclusive lock. */
    public DistributedLock writing() {
        return writing;
    }
}
