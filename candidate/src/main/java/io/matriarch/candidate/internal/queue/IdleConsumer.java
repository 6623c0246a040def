package io.matriarch.candidate.internal.queue;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.WatchScope;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;

/**
 * A consumer's place among those that wait for an item. Only the first watches the queue, and each other watches its predecessor, so an
 * item wakes one consumer. The order comes from the consumers' clocks. A wrong clock only makes a second consumer watch the queue, because
 * claims and not this order keep an item exclusive. Used by one thread.
 */
final class IdleConsumer implements AutoCloseable {
    private final Session session;
    private final String head;
    private final String parent;
    private final String name = String.format(Locale.ROOT, "%015d-%s", System.currentTimeMillis(), UUID.randomUUID());
    private String predecessor = "";
    private boolean isJoined;
    private boolean isFirst;

    IdleConsumer(Session session, QueueLayout layout) {
        this.session = session;
        this.head = layout.items();
        this.parent = layout.waiting();
    }

    /**
     * Returns true if no consumer is ahead. Otherwise watches the predecessor. Until a producer has created the queue, no consumer takes a
     * place, because its parent znodes would stay.
     */
    boolean advance(BlockingRequests calls, WatchScope scope) throws KeeperException, InterruptedException {
        while (!isFirst) {
            scope.release(predecessor);
            if (!isJoined && calls.exists(head) == null) {
                break;
            }
            if (!isJoined && !join(calls)) {
                isFirst = true;
                break;
            }
            NavigableSet<String> names = new TreeSet<>(calls.children(parent));
            isJoined = names.contains(name); // false after a session expiry
            String ahead = names.lower(name);
            isFirst = isJoined && ahead == null;
            if (isJoined && ahead != null) {
                predecessor = parent + "/" + ahead;
                if (calls.watch(predecessor, scope)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns false if this client may not join, and has to watch the queue by itself. */
    private boolean join(BlockingRequests calls) throws KeeperException, InterruptedException {
        try {
            calls.create(parent + "/" + name, new byte[0], CreateMode.EPHEMERAL);
            return true;
        } catch (KeeperException.NoAuthException e) {
            return false;
        }
    }

    @Override
    public void close() {
        session.services().cleanup().deleteUnique(parent + "/" + name);
    }
}
