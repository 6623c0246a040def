package io.matriarch.candidate;

/**
 * Two locks on one line: those who read may hold theirs together, one who writes holds it alone. First come, first
 * served: whoever asks for reading waits for those who asked for writing before, and for nobody else.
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

    public DistributedLock reading() {
        return reading;
    }

    public DistributedLock writing() {
        return writing;
    }
}
