package io.matriarch.core.request.service;

import io.matriarch.core.port.Now;
import io.matriarch.core.request.WorkBudget;
import io.matriarch.core.request.flow.ConnectionOutput;
import io.matriarch.core.request.flow.ConnectionTurns;
import io.matriarch.core.request.flow.SendWindow;
import io.matriarch.core.watch.WatchTable;

/**
 * Continues the work that earlier steps left over, one {@link WorkBudget} of each kind per turn: sliced reads, connections that used up
 * their budget, and the removal of the watches of closed connections. A turn is a timer event, so the host serves its sockets in between.
 */
final class DeferredWork {
    private final SendWindow window;
    private final ConnectionTurns turns;
    private final FrameIntake intake;
    private final WatchTable watches;
    private long nextTurnNanos;
    private boolean isStarted;

    DeferredWork(SendWindow window, FrameIntake intake, WatchTable watches) {
        this.window = window;
        this.turns = window.turns();
        this.intake = intake;
        this.watches = watches;
    }

    /** Must be called before any work is deferred, because the clock has no known origin. */
    void start(Now now) {
        if (!isStarted) {
            isStarted = true;
            nextTurnNanos = now.nanos();
        }
    }

    /** Returns the time of the next turn, which may have passed, or Long.MAX_VALUE if no work is left. */
    long deadlineNanos() {
        boolean hasWork = turns.waitingCount() > 0 || window.hasSlicedReads() || watches.hasRemovals();
        return hasWork ? nextTurnNanos : Long.MAX_VALUE;
    }

    /** Takes a turn if one is due. */
    void takeTurn(Now now) {
        if (deadlineNanos() == Long.MAX_VALUE || !now.isAtOrAfter(nextTurnNanos)) {
            return;
        }
        int units = turns.budget().units();
        nextTurnNanos = now.nanos() + turns.budget().pauseNanos();
        watches.continueRemovals(units);
        long spent = 0;
        for (int left = turns.waitingCount(); left > 0 && spent < units; left--) {
            ConnectionOutput output = turns.next();
            if (output != null) {
                window.sendWaiting(output);
                intake.resume(now, output.id());
                spent += Math.max(1, output.spentUnits());
            }
        }
        ConnectionOutput finished = window.advanceRead();
        if (finished != null) {
            window.sendWaiting(finished);
            // Connections that wait to start a read go before this one's next request.
            intake.sendToWaiting(now);
            intake.resume(now, finished.id());
        }
    }
}
