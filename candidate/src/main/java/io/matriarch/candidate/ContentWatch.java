package io.matriarch.candidate;

import io.matriarch.candidate.internal.cache.ContentCache;

/** Reports the content of one znode, across reconnects and session expiries. Its state belongs to the session's thread. */
public final class ContentWatch implements AutoCloseable, SessionCallbacks {
    private final ContentCache cache;

    ContentWatch(ContentCache cache) {
        this.cache = cache;
    }

    /** Stops the notifications and removes the watch. */
    @Override
    public void close() {
        cache.close();
    }

    @Override
    public void connected(long sessionId, int timeoutMillis) {
        cache.connected(sessionId, timeoutMillis);
    }

    @Override
    public void disconnected() {
        cache.disconnected();
    }

    @Override
    public void expired() {
        cache.expired();
    }

    @Override
    public void closed() {
        cache.closed();
    }
}
