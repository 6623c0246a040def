package io.matriarch.candidate.internal.sql;

import io.matriarch.candidate.Leadership;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

/**
 * Aborts a connection that is still in use long after a leadership has ended, because drivers ignore interrupts. A transaction in progress
 * gets half of the time to stop, so that a deployment repeats no work. The candidate keeps its znode meanwhile.
 */
final class ConnectionAbort implements AutoCloseable {
    private final Connection connection;
    private final Leadership leadership;
    private final FencePolicy policy;
    private final Leadership.Registration registration;

    /** Guarded by {@code this}. */
    private boolean isClosed;

    ConnectionAbort(Connection connection, Leadership leadership, FencePolicy policy) {
        this.connection = connection;
        this.leadership = leadership;
        this.policy = policy;
        this.registration = leadership.closeOnEnd(this::abortUnlessClosedSoon);
    }

    private synchronized void abortUnlessClosedSoon() throws SQLException, InterruptedException {
        long deadlineNanos = System.nanoTime() + leadership.timeToStop().toNanos() / 2;
        while (!isClosed && deadlineNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
        }
        if (!isClosed && policy.abortsConnections(leadership)) {
            connection.abort(Runnable::run);
        }
    }

    /** Call before the connection returns to its pool. */
    @Override
    public void close() {
        registration.cancel();
        synchronized (this) {
            isClosed = true;
            notifyAll();
        }
    }
}
