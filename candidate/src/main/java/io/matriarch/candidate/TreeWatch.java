package io.matriarch.candidate;

import io.matriarch.candidate.internal.cache.TreeCache;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Set;
import org.apache.zookeeper.data.Stat;

/**
 * A cache of a subtree that reports every change. It uses one persistent, recursive watch (servers from 3.6 on). After each reconnect it
 * reads the tree again and reports the differences. Of several quick changes to one znode only the last may be reported;
 * {@code stat.getVersion()} counts them all.
 *
 * <p>A znode that this client may not read is left out together with its descendants; see {@link #unreadable()}. The public methods are
 * thread-safe, and all other state belongs to the session's thread.
 *
 * <p>A parent is reported before its children, and removed after them. The differences after a reconnect are followed by {@code Complete}.
 * The cache has at most 32 reads in flight, so that lease renewals on the same session do not wait for it. It pauses while 10,000 events
 * are waiting for the listener.
 */
public final class TreeWatch implements AutoCloseable {
    private final TreeCache cache;

    TreeWatch(TreeCache cache) {
        this.cache = cache;
    }

    /** The content and stat of a znode when it was last read. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Znode(byte[] content, Stat stat) {}

    /** A live view of the tree by path, also while no server is reachable. It changes just before the listener receives each event. */
    public NavigableMap<String, Znode> tree() {
        return cache.tree();
    }

    /** A live view of the znodes that are left out because this client may not read them. They are checked again every 5 seconds. */
    public Set<String> unreadable() {
        return cache.unreadable();
    }

    /**
     * Waits until {@link #tree()} has been loaded for the first time, and returns false after the timeout. Loading does not complete while
     * the root is unreadable or a list of children exceeds {@code jute.maxbuffer}; {@link ElectionSession.Builder#onWarning} reports both.
     */
    public boolean awaitComplete(Duration timeout) throws InterruptedException {
        return cache.awaitComplete(timeout);
    }

    /** Stops the events and removes the watch. */
    @Override
    public void close() {
        cache.close();
    }
}
