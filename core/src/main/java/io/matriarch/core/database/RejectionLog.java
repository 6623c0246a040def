package io.matriarch.core.database;

import java.util.HashSet;
import java.util.Set;

/** Counts one kind of rejection and limits its log lines to one a minute for each session, so that a client that retries hides no other. */
final class RejectionLog {
    private static final long INTERVAL_MILLIS = 60_000;
    private static final int SESSIONS_PER_INTERVAL = 10;

    private final Set<Long> logged = new HashSet<>();
    private long startMillis;
    private long count;

    /** Counts a rejection, and returns whether to log it. */
    boolean add(long sessionId, long wallMillis) {
        if (count++ == 0 || Math.abs(wallMillis - startMillis) >= INTERVAL_MILLIS) {
            startMillis = wallMillis;
            logged.clear();
        }
        return logged.size() < SESSIONS_PER_INTERVAL && logged.add(sessionId);
    }

    long count() {
        return count;
    }
}
