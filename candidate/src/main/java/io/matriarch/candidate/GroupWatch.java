package io.matriarch.candidate;

import io.matriarch.candidate.internal.cache.MemberCache;

/** Tracks the members under a path. Its state belongs to the session's thread. */
public final class GroupWatch implements AutoCloseable {
    private final MemberCache cache;

    GroupWatch(MemberCache cache) {
        this.cache = cache;
    }

    /** Stops the notifications and removes the watches. */
    @Override
    public void close() {
        cache.close();
    }
}
