package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.apache.zookeeper.ZooKeeper;

/**
 * Deletes temporary znodes in the background and retries after a connection loss. No method blocks, so an interrupted caller can use them
 * too. A deletion is ordered after the requests that the caller has already sent. Thread-safe.
 */
public final class Cleanup {
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final SessionKeeper keeper;
    private final SessionThread thread;
    private final FormerZnodes formerZnodes;

    Cleanup(SessionKeeper keeper, SessionThread thread, FormerZnodes formerZnodes) {
        this.formerZnodes = formerZnodes;
        this.keeper = keeper;
        this.thread = thread;
    }

    /** Deletes a znode whose name is never used again, on the current session or a later one. */
    public void deleteUnique(String path) {
        ZooKeeper client = keeper.present();
        if (client == null) {
            thread.later(RETRY_NANOS, () -> deleteUnique(path));
        } else {
            delete(client, path, () -> deleteUnique(path));
        }
    }

    /**
     * Deletes an ephemeral znode that the caller is known to own. Another client may create the same path as soon as it is gone, so a retry
     * checks the owner first.
     */
    void deleteHeld(ZooKeeper client, String path, Predicate<byte[]> isOwnContent) {
        delete(client, path, () -> deleteIfOwned(client, path, isOwnContent));
    }

    /** Deletes an ephemeral znode if it belongs to the session of {@code client} and has the caller's content. */
    public void deleteIfOwned(ZooKeeper client, String path, Predicate<byte[]> isOwnContent) {
        if (!client.getState().isAlive()) {
            formerZnodes.remove(new FormerZnodes.Former(client.getSessionId(), path, false));
            return;
        }
        // Without the sync, a lagging server could still show the znode that an earlier attempt deleted.
        AtomicBoolean isSynced = new AtomicBoolean();
        Requests.on(client)
                .sync(path, (code, p, context) -> isSynced.set(!ResultCodes.isUnanswered(ResultCodes.codeOf(code))));
        Requests.on(client).getData(path, (code, p, context, content, stat) -> {
            if (!isSynced.get() || ResultCodes.isUnanswered(ResultCodes.codeOf(code))) {
                thread.later(RETRY_NANOS, () -> deleteIfOwned(client, path, isOwnContent));
            } else if (stat != null
                    && stat.getEphemeralOwner() == client.getSessionId()
                    && isOwnContent.test(content)) {
                deleteHeld(client, path, isOwnContent);
            }
        });
    }

    private void delete(ZooKeeper client, String path, Runnable retry) {
        Requests.on(client).delete(path, -1, (code, p, context) -> {
            if (ResultCodes.isUnanswered(ResultCodes.codeOf(code))) {
                thread.later(RETRY_NANOS, retry);
            }
        });
    }
}
