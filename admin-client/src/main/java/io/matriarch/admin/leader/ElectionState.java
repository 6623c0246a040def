package io.matriarch.admin.leader;

import io.matriarch.candidate.internal.znode.LeaderRecord;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.text.Hex;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * An election as an operator sees it.
 *
 * @param leaderSince by the leader's clock; null if the leader has not recorded it
 * @param stuckSince when the first candidate found that its work had not stopped after its leadership; null unless it has recorded that
 * @param job null unless the candidates are the instances of a scheduled job
 */
public record ElectionState(
        ElectionQueue queue,
        @Nullable Instant leaderSince,
        @Nullable Instant stuckSince,
        @Nullable JobState job) {
    /** An election whose leader has recorded nothing. */
    public ElectionState(ElectionQueue queue, @Nullable JobState job) {
        this(queue, null, null, job);
    }

    /**
     * Reads an election.
     *
     * @param path the path of an election, of a job, or of a job's election
     * @param watcher notified when the candidates change, or the job is paused or resumed
     */
    public static ElectionState read(
            ZooKeeper client, String path, ElectionQueue.Selection selection, @Nullable Watcher watcher)
            throws KeeperException, InterruptedException {
        List<String> children = client.getChildren(path, watcher);
        boolean isJob = JobState.isJob(children);
        JobState job = isJob ? JobState.read(client, path, children) : JobState.ofElection(client, path, watcher);
        String election = isJob ? ZnodePath.childOf(path, JobState.INSTANCES) : path;
        try {
            ElectionQueue queue = ElectionQueue.read(
                    client, election, isJob ? client.getChildren(election, watcher) : children, selection, watcher);
            return recordOfLeader(client, queue)
                    .map(stored -> new ElectionState(queue, stored.since(), stored.stuckSince(), job))
                    .orElse(new ElectionState(queue, job));
        } catch (KeeperException.NoNodeException e) { // the servers delete an empty container
            return new ElectionState(ElectionQueue.empty(election), job);
        }
    }

    /** As {@link #read}, but a missing path is an election without candidates. */
    public static ElectionState readOrEmpty(
            ZooKeeper client, String path, ElectionQueue.Selection selection, @Nullable Watcher watcher)
            throws KeeperException, InterruptedException {
        while (true) {
            try {
                return read(client, path, selection, watcher);
            } catch (KeeperException.NoNodeException e) {
                if (client.exists(path, watcher) == null) {
                    return new ElectionState(ElectionQueue.empty(path), JobState.ofElection(client, path, watcher));
                }
            }
        }
    }

    private static Optional<LeaderRecord> recordOfLeader(ZooKeeper client, ElectionQueue queue)
            throws KeeperException, InterruptedException {
        if (queue.names().isEmpty()) {
            return Optional.empty();
        }
        return LeaderRecord.parse(client.getData(queue.path(), false, null))
                .filter(stored -> stored.candidate().equals(queue.names().get(0)));
    }

    /** Whether this is a job, or an election with a leader. */
    public boolean exists() {
        return job != null || queue.isElection();
    }

    /** Returns a sentence that says why the leader ignores an operator's requests. Null if it obeys them, or there is no leader. */
    public @Nullable String obstacle() {
        CandidateZnode leader = queue.leader();
        if (leader != null && stuckSince != null) {
            return "The leader, " + leader.label()
                    + ", is stuck: its leadership has ended, but its work has not stopped."
                    + " Stop that process to let the next candidate lead.";
        }
        if (leader == null || leader.process().isPresent() || leaderSince != null) {
            return null;
        }
        String reason = ZnodeNaming.of(leader.name()).map(ElectionState::reason).orElse("it uses another library");
        return "The leader, " + leader.label() + " (session "
                + Hex.of(leader.stat().getEphemeralOwner()) + "), does not accept requests: " + reason + ".";
    }

    private static String reason(ZnodeNaming naming) {
        return switch (naming) {
            case CANDIDATE -> "its znode does not name a process. Stop the leader to move the leadership";
            case CURATOR_LATCH -> "it uses Curator's LeaderLatch";
            case CURATOR_MUTEX -> "it holds a lock, or uses Curator's LeaderSelector";
            case KAZOO -> "it holds a lock, or uses kazoo";
            case MESOS -> "it is a Mesos master, or could not record itself in the election's znode";
            case MEMBER -> "it is only the first member of a group";
            case READ, WRITE, MUTEX, CURATOR_READ, CURATOR_WRITE, CURATOR_LEASE, KAZOO_READ ->
                "it holds a lock, which only the holder can release";
        };
    }
}
