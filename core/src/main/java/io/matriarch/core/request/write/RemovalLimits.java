package io.matriarch.core.request.write;

import java.util.HashMap;
import java.util.Map;

/**
 * Bounds the leader's work for recursive removals. A removal that succeeds costs no more than the creates before it did. One that fails
 * can be repeated with a request of a few bytes, so each session has an allowance for those.
 */
final class RemovalLimits {
    /** The most znodes that the recursive removals of one transaction delete. Preparing them is one step, which must stay under 50 ms. */
    static final int MAX_ZNODES = 12_000;

    /** The limit of a session that has used up its allowance. */
    private static final int THROTTLED_ZNODES = 100;

    private static final int WASTED_ZNODES_PER_SECOND = 4 * MAX_ZNODES;
    private static final int SECOND_MILLIS = 1000;

    private final Map<Long, Long> wastedBySession = new HashMap<>();
    private long second;

    /** Returns the most znodes that the session's next transaction may remove. */
    int maxZnodes(long sessionId, long wallMillis) {
        if (second != wallMillis / SECOND_MILLIS) {
            second = wallMillis / SECOND_MILLIS;
            wastedBySession.clear();
        }
        return wastedBySession.getOrDefault(sessionId, 0L) < WASTED_ZNODES_PER_SECOND ? MAX_ZNODES : THROTTLED_ZNODES;
    }

    /** Records the znodes that a failed transaction visited. */
    void wasted(long sessionId, int znodes) {
        if (znodes > THROTTLED_ZNODES) {
            wastedBySession.merge(sessionId, (long) znodes, Long::sum);
        }
    }
}
