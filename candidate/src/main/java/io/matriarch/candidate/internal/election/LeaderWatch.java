package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/** Reports the lists of {@link Rivals} during one leadership, with a pause after each list. Used on the session's thread. */
final class LeaderWatch {
    /** A shorter leadership costs no request. It would be over before the leader could react to a rival. */
    static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Extends the pause after a long list, so that a leader reads at most 1,000 names a second. */
    private static final long PAUSE_PER_NAME_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Session session;
    private final Rivals rivals;
    private final Consumer<List<String>> listener;
    private final WatchScope scope;
    private boolean isPausing;
    private boolean isDue;
    private boolean isClosed;

    /** Sends the first list. */
    LeaderWatch(Session session, Rivals rivals, Consumer<List<String>> listener) {
        this.session = session;
        this.rivals = rivals;
        this.listener = listener;
        this.scope = WatchScope.onSessionThread(session, path -> list(), this::list);
        list();
    }

    void close() {
        isClosed = true;
        scope.close();
    }

    private void pause(long nanos) {
        session.later(nanos, () -> {
            isPausing = false;
            if (isDue) {
                list();
            }
        });
    }

    private void list() {
        ZooKeeper client = session.keeper().present();
        isDue = true;
        if (isPausing || isClosed || client == null) {
            return;
        }
        isPausing = true;
        isDue = false;
        rivals.list(client, scope, (code, names) -> session.execute(() -> listed(code, names)));
    }

    private void listed(Code code, List<String> names) {
        if (code == Code.OK && !isClosed) {
            listener.accept(names);
        }
        isDue |= ResultCodes.isLoss(code);
        pause(code == Code.OK ? Math.max(PAUSE_NANOS, names.size() * PAUSE_PER_NAME_NANOS) : RETRY_NANOS);
    }
}
