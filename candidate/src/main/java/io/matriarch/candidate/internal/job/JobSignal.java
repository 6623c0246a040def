package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Notifies the leader of a job that its history or its controls may have changed. The periodic check for a lost watch needs no thread, and
 * notifies the leader only of a difference. Thread-safe, with one waiting caller.
 */
final class JobSignal implements AutoCloseable {
    private final Session session;
    private final String path;
    private final WatchScope scope;
    private volatile CompletableFuture<Void> changed = new CompletableFuture<>();
    private volatile @Nullable Seen seen;

    private record Seen(JobHistory.Snapshot history, Set<String> children) {}

    JobSignal(Session session, String path) {
        this.session = session;
        this.path = path;
        this.scope = WatchScope.onSessionThread(session, changedPath -> wake(), this::recheck);
    }

    WatchScope scope() {
        return scope;
    }

    /** Records what the leader has read: the history, and the children of the job's path. */
    void expect(JobHistory.Snapshot history, List<String> children) {
        seen = new Seen(history, Set.copyOf(children));
    }

    /** Returns a future that completes when {@link #await} would return true. */
    CompletableFuture<Void> whenChanged() {
        return changed;
    }

    /** Returns true if something changed since the previous call, and false after {@code nanos} without a change. */
    boolean await(long nanos) throws InterruptedException {
        if (!TimeLimit.await(changed, nanos)) {
            return false;
        }
        // A notification that still reaches the old future precedes the caller's next read.
        changed = new CompletableFuture<>();
        return true;
    }

    private void wake() {
        changed.complete(null);
    }

    /** An error counts as a difference, so that the leader's own read retries or reports it. */
    private void recheck() {
        Seen expected = seen;
        ZooKeeper client = session.keeper().present();
        if (expected == null || client == null || changed.isDone()) {
            return;
        }
        session.services().childLists().list(client, path, scope, (code, names) -> {
            if (code != Code.OK || !expected.children().equals(Set.copyOf(names))) {
                wake();
            }
        });
        Requests.on(client).getData(JobHistory.runsPathOf(path), (code, p, context, content, stat) -> {
            if (ResultCodes.codeOf(code) != Code.OK || !expected.history().isCurrentAt(stat)) {
                wake();
            }
        });
    }

    @Override
    public void close() {
        scope.close();
    }
}
