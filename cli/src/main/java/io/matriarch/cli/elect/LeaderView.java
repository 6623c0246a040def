package io.matriarch.cli.elect;

import io.matriarch.admin.leader.ElectionQueue;
import io.matriarch.admin.leader.ElectionState;
import io.matriarch.admin.leader.JobState;
import io.matriarch.admin.leader.RunHistory;
import io.matriarch.admin.report.Outcome;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Everything that {@code matriarch leader} shows for a path.
 *
 * @param history null unless the path is a job
 * @param below null if the path is itself an election or a job, except for the root
 */
record LeaderView(
        ElectionState state,
        @Nullable RunHistory history,
        @Nullable ElectionListing below) {
    static LeaderView read(ZooKeeper client, String path, @Nullable Watcher watcher)
            throws IOException, KeeperException, InterruptedException {
        ElectionState state = ElectionState.readOrEmpty(client, path, ElectionQueue.Selection.ALL, watcher);
        if (state.queue().candidates().size() < state.queue().names().size()) {
            throw new IOException("reading a candidate of " + path + ": " + ResultCodes.text(Code.NOAUTH));
        }
        JobState job = state.job();
        RunHistory history = job == null ? null : RunHistory.read(client, job, watcher);
        if (history != null && history.problem() != null) {
            throw new IOException(history.problem());
        }
        return new LeaderView(
                state, history, state.exists() && !path.equals("/") ? null : ElectionListing.read(client, path));
    }

    /** Ignores the start of the leadership, which follows shortly after each change of leader. */
    boolean isSameAs(LeaderView other) {
        return state.queue().equals(other.state.queue())
                && Objects.equals(state.job(), other.state.job())
                && Objects.equals(state.stuckSince(), other.state.stuckSince())
                && Objects.equals(history, other.history)
                && Objects.equals(below, other.below);
    }

    /** Checks that the path has a leader. The leadership of a stuck candidate has ended, although it is still first. */
    Outcome outcome() {
        return Outcome.of(leaderName().isPresent() && state.stuckSince() == null);
    }

    Optional<String> leaderName() {
        return state.queue().names().stream().findFirst();
    }
}
