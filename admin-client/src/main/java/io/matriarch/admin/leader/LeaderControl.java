package io.matriarch.admin.leader;

import io.matriarch.admin.report.Progress;
import java.time.Duration;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Carries out an operator's request to an election or a job. The servers check it against the ACL of the path. A method throws
 * {@link KeeperException} only if nothing has changed.
 *
 * @param client a connected session for this request alone. Close it afterward: that removes a request which could not be withdrawn
 * @param path the path of an election or a job
 * @param timeoutMillis how long to wait for the leader. A lost connection can extend the wait
 */
public record LeaderControl(ZooKeeper client, String path, long timeoutMillis, Progress progress) {
    /** The longest time for which a leader can be asked to stay out of the election. */
    public static final Duration MAX_REST = Duration.ofDays(7);

    private interface Operation {
        ControlResult run(ControlSession session, ElectionState state)
                throws RequestRefusedException, KeeperException, InterruptedException;
    }

    /**
     * Asks the leader to drain and step down, and waits for its successor.
     *
     * @param to the successor's host, PID@HOST, data or znode; null for the next candidate
     * @param rest how long the leader then stays out of the election, from zero to {@link #MAX_REST}
     * @param expectedLeader the name of the znode that must still be the leader; null for any
     */
    public ControlResult stepDown(@Nullable String to, Duration rest, @Nullable String expectedLeader)
            throws KeeperException, InterruptedException {
        return perform((session, state) -> new StepDown(session, state).run(to, rest, expectedLeader));
    }

    /** Requests one run of the job, and waits until it has started. */
    public ControlResult run() throws KeeperException, InterruptedException {
        return perform((session, state) -> new JobRequests(session, state).run());
    }

    public ControlResult pause() throws KeeperException, InterruptedException {
        return perform((session, state) -> new JobRequests(session, state).pause());
    }

    public ControlResult resume() throws KeeperException, InterruptedException {
        return perform((session, state) -> new JobRequests(session, state).resume());
    }

    private ControlResult perform(Operation operation) throws KeeperException, InterruptedException {
        ControlSession session = new ControlSession(client, path, timeoutMillis, progress);
        try {
            session.sync();
            return operation.run(session, session.read());
        } catch (RequestRefusedException e) {
            return session.result(ControlResult.RequestOutcome.REFUSED, String.valueOf(e.getMessage()));
        } finally {
            progress.clear();
        }
    }
}
