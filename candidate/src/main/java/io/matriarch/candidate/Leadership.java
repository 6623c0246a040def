package io.matriarch.candidate;

import java.time.Duration;
import org.apache.zookeeper.Op;

/**
 * One term as the leader, protected by a lease. The lease expires unless the ensemble confirms, with a committed write, that the
 * candidate's znode and session still exist. Thread-safe.
 *
 * <p>The lease runs on the local monotonic clock from the time at which the last confirmation was <em>sent</em>. It is shorter than the
 * remaining life of the session. It therefore expires before another candidate can lead, even if the process is paused, the machine is
 * suspended or the network fails.
 *
 * <p>A lease cannot recall requests that were already sent, or stop a thread that has passed {@link #isCurrent()}. For work that must not
 * be done twice, send the {@linkplain #fencingToken() fencing token} with it, or add {@link #guard()} to the transaction.
 *
 * <h2>Timing</h2>
 *
 * <p>T is the session timeout that the servers granted. Times count from when the last confirmation was <em>sent</em>. If the servers grant
 * less than was requested, the session reports a warning.
 *
 * <ul>
 *   <li>Every T/8, the leader confirms its leadership with a committed write. All leases of a session share that write.
 *   <li>From T/4, without a reply to the next confirmation, the session moves to a server that works.
 *   <li>At T/2 without a confirmation, the leadership ends.
 *   <li>By 3T/4 the work must have stopped. After that, {@link CandidacyBuilder#overrun} is called, and another candidate may lead.
 * </ul>
 *
 * <p>An operator bypasses the lease by deleting a leader's znode, closing its session, or skipping the wait after a restore. Only the
 * fencing token and the guard protect against that.
 */
public interface Leadership {
    /** Returns the path of the candidate's znode. */
    String path();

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
}
