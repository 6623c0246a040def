package io.matriarch.candidate;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/**
 * One term as the leader, protected by a lease. The lease expires unless the ensemble confirms, with a committed write, that the
 * candidate's znode and session still exist. Thread-safe.
 *
 * <p>The lease runs on the local monotonic clock from the time at which the last confirmation was <em>sent</em>. It is shorter than the
 * remaining life of the session. It therefore expires before another candidate can lead, even if the process is paused, the machine is
 * suspended or the network fails.
 *
 * <p>A lease cannot recall requests that were already sent, or stop a thread that has passed {@link #isCurrent()}. For work that must not
 * be done twice, send the {@linkplain #fencingToken() fencing token} with it, or add {@link #guard()} to the transaction. For a
 * relational database, use {@link SqlFence}.
 *
 * <p>The leadership ends half a session timeout after the last confirmation was sent. The work must have stopped by three quarters of that
 * timeout. The full timing is in docs/reference/candidate.md. The leadership of a job's run can last longer; see docs/reference/jobs.md.
 *
 * <p>An operator bypasses the lease by deleting a leader's znode, closing its session, or skipping the wait after a restore. Only the
 * fencing token and the guard protect against that.
 */
public interface Leadership {
    /** Returns the path of the candidate's znode. */
    String path();

    /** Returns the chroot of the connect string, to which {@link #path()} is relative, or an empty string. */
    default String chroot() {
        return "";
    }

    /** Returns the ID of the session that owns the znode. */
    long sessionId();

    /**
     * Returns the sequence number of the znode. It grows with each leader unless the election's path is deleted and recreated. {@link
     * #fencingToken()} grows even then.
     */
    long term();

    /**
     * Returns the zxid at which the candidate's znode was created, which grows with each leader. A system that receives work from leaders
     * can reject a token lower than the highest it has seen.
     */
    long fencingToken();

    /** Returns whether the lease is still valid. Once false, it stays false. */
    boolean isCurrent();

    /** Returns the time until the lease expires unless it is renewed, or zero if it has ended. */
    Duration remaining();

    /**
     * Returns the time left to stop the work before another candidate could lead because the session expired. It can be positive after the
     * leadership has ended.
     */
    Duration timeToStop();

    /**
     * Runs {@code action} if the lease is valid, and returns whether it ran. The action should take much less time than {@link
     * #remaining()}.
     */
    default boolean ifLeading(Runnable action) {
        if (!isCurrent()) {
            return false;
        }
        action.run();
        return true;
    }

    /**
     * Returns a check for the application's own {@code multi}, on any session. The transaction fails with NONODE once the candidate's znode
     * is gone.
     */
    default Op guard() {
        return Op.check(path(), -1);
    }

    /** Returns why this leadership has ended, or empty while it {@linkplain #isCurrent() is current}. */
    default Optional<EndReason> endReason() {
        return isCurrent() ? Optional.empty() : Optional.of(EndReason.LEASE_EXPIRED);
    }

    /**
     * Closes {@code resource} when this leadership ends, or at once if it has ended. Use it for I/O that ignores interrupts, such as a read
     * from a socket. {@link SqlFence} does this for its connections.
     *
     * <p>Each resource is closed on a thread of its own, and an exception is logged. The candidate keeps its znode until {@code close} has
     * returned. The default implementation, for test doubles, closes nothing.
     *
     * @return the registration; cancel it if the resource is no longer in use
     */
    default Registration closeOnEnd(AutoCloseable resource) {
        return () -> {};
    }

    /**
     * Commits {@code ops} together with the {@link #guard()}, on the session that owns the candidate's znode. The transaction is sent once.
     * Waits for the reply, or for the loss of the connection.
     *
     * @return the results of {@code ops}
     * @throws KeeperException.NoNodeException with the candidate's {@link #path()} if its znode is gone
     * @throws KeeperException.ConnectionLossException if the outcome is unknown
     * @throws KeeperException if the session has ended or an operation fails; {@code getResults()} then starts with that of the guard
     * @throws UnsupportedOperationException if this leadership has no session, as in a test
     */
    default List<OpResult> multi(List<Op> ops) throws KeeperException, InterruptedException {
        throw new UnsupportedOperationException("Cannot send a multi: " + this + " has no session");
    }

    /** A resource that {@link #closeOnEnd} is going to close. */
    interface Registration {
        /** Leaves the resource open, unless it is being closed already. */
        void cancel();
    }
}
