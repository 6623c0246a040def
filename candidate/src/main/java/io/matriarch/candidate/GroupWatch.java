package io.matriarch.candidate;

import io.matriarch.candidate.internal.cache.MemberCache;

/** Tracks the members under a path. Its state belongs to the session's thread. */
public final class GroupWatch implements AutoCloseable, SessionCallbacks {
    private final MemberCache cache;

    GroupWatch(MemberCache cache) {
        this.cache = cache;
    }

    /** Stops the notifications and removes the watches. */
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

    @Override
    public void openFailed(String what) {
        cache.openFailed(what);
    }

    @Override
    public void denied(String why) {
        cache.denied(why);
    }
}
