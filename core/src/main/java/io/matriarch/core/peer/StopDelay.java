package io.matriarch.core.peer;

import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.leader.Leader;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.core.zab.role.ZabRole;

/**
 * Delays a requested stop while this server passes the only running copy of the data to an empty voter (ZAB-21). A rollout that replaces
 * every disk would otherwise depend on whether a transfer is faster than the start of a server.
 */
final class StopDelay {
    /** Ends in time for a leadership transfer before the host halts the core. */
    private static final int MAX_MILLIS = 20_000;

    /** Covers the pauses before a transfer, between a copy and an election, and until the receiver reports its data. */
    private static final int IDLE_MILLIS = 1_000;

    private final ZabContext zab;
    private final CopySender copies;
    private final Now since;
    private Now lastBusy;
    private boolean isLogged;

    /** Created when the stop is requested. */
    StopDelay(ZabContext zab, CopySender copies) {
        this.zab = zab;
        this.copies = copies;
        this.since = zab.now();
        this.lastBusy = zab.now();
    }

    /** Whether the stop may proceed. Called after each step. */
    boolean isOver(ZabRole role) {
        Leader leader = role instanceof Leader it ? it : null;
        if (copies.isSending() || (leader != null && leader.learners() > 0)) {
            lastBusy = zab.now();
        }
        // A voter sends no claims while it serves.
        boolean isShared = leader == null ? role.isServing() : leader.syncedFollowers() > 0;
        if (isShared || !zab.guard().isLastHolder() || zab.now().isAtOrAfter(deadlineNanos())) {
            return true;
        }
        if (!isLogged) {
            isLogged = true;
            zab.out()
                    .trace(new TraceEvent.Notice(
                            TraceEvent.Topic.STORAGE,
                            "no other running voter has the data, so this server waits up to " + MAX_MILLIS / 1000
                                    + " s for an empty one to copy it before it stops"));
        }
        return false;
    }

    long deadlineNanos() {
        return Math.min(since.plusMillis(MAX_MILLIS), lastBusy.plusMillis(IDLE_MILLIS));
    }
}
