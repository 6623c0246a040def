package io.matriarch.admin.leader;

import io.matriarch.candidate.internal.znode.Contenders;
import io.matriarch.candidate.internal.znode.JobControl;
import io.matriarch.wire.ZnodePath;
import java.time.Instant;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled job.
 *
 * @param pausedSince by the servers' clock; null unless the job is paused
 */
public record JobState(String path, @Nullable Instant pausedSince) {
    static final String INSTANCES = "instances";
    static final String RUNS = "runs";
    static final String SINCE = "since";

    /** Whether these are the children of a job. Its election is missing while no instance runs, and an operator may delete its runs. */
    static boolean isJob(List<String> children) {
        return children.contains(SINCE)
                && (children.contains(RUNS) || children.contains(INSTANCES))
                && Contenders.of(children).first() == null;
    }

    static JobState read(ZooKeeper client, String path, List<String> children)
            throws KeeperException, InterruptedException {
        Stat paused = children.contains(JobControl.PAUSED)
                ? client.exists(ZnodePath.childOf(path, JobControl.PAUSED), false)
                : null;
        return new JobState(path, paused == null ? null : Instant.ofEpochMilli(paused.getCtime()));
    }

    /** Returns the job that an election belongs to, or null. */
    static @Nullable JobState ofElection(ZooKeeper client, String election, @Nullable Watcher watcher)
            throws KeeperException, InterruptedException {
        if (!election.endsWith("/" + INSTANCES)) {
            return null;
        }
        String path = election.substring(0, Math.max(1, election.lastIndexOf('/')));
        try {
            List<String> children = client.getChildren(path, watcher);
            return isJob(children) ? read(client, path, children) : null;
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException e) {
            return null;
        }
    }
}
