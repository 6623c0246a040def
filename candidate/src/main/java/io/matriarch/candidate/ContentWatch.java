package io.matriarch.candidate;

import io.matriarch.candidate.internal.cache.ContentCache;

/** Reports the content of one znode, across reconnects and session expiries. Its state belongs to the session's thread. */
public final class ContentWatch implements AutoCloseable {
    private final ContentCache cache;

    ContentWatch(ContentCache cache) {
        this.cache = cache;
    }

    /** Stops the notifications and removes the watch. */
    @Override
    public void close() {
        cache.close();
    }
}
