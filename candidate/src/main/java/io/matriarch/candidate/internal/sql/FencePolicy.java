package io.matriarch.candidate.internal.sql;

import io.matriarch.candidate.EndReason;
import io.matriarch.candidate.Leadership;
import java.util.Set;

/** The rules that differ between the users of a fence. Without a row in {@code matriarch_fence}, the servers confirm each commit. */
public enum FencePolicy {
    /** {@code SqlFence} with a lock. It has no row, because the paths of locks are unbounded. */
    LOCK,

    /** {@code SqlFence} with a leadership. It needs the table, and its exception ends the task of a leader that steps down. */
    TASK,

    /**
     * The starter, whose fence the application has not requested. It uses the table if it can. A method that is running when its leader
     * steps down finishes as it would without a fence, because the successor would repeat work that it could not record.
     */
    METHOD;

    private static final Set<EndReason> VOLUNTARY = Set.of(EndReason.RESIGNED, EndReason.HANDED_OVER, EndReason.CLOSED);

    void requireMayBegin(Leadership leadership) {
        if (this == METHOD) {
            LeaseCheck.requireExclusive(leadership);
        } else {
            LeaseCheck.requireCurrent(leadership);
        }
    }

    boolean abortsConnections(Leadership ended) {
        return this != METHOD || ended.endReason().filter(VOLUNTARY::contains).isEmpty();
    }
}
