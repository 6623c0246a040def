package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.tree.DataTree;
import java.util.Map;

/**
 * Checks that no ephemeral znode follows a restore until the former owners' sessions could have expired. A leader must have served the
 * restored database for their longest timeout, by its own clock. All servers of a run share one instance.
 */
final class RestoreChecks {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final DeliveredHistory history;
    private final Map<Long, Integer> timeouts;
    private boolean isOver;

    RestoreChecks(DeliveredHistory history, Map<Long, Integer> timeouts) {
        this.history = history;
        this.timeouts = timeouts;
    }

    /** Records that the operator chose not to wait. */
    void waived() {
        isOver = true;
    }

    /** Checks the tree of a leader that has been serving for {@code servedNanos}. */
    void led(int sid, DataTree tree, long servedNanos) {
        if (isOver || tree.lastApplied().value() < history.firstRestore()) {
            return;
        }
        // The reference tree stays as it was before the restore.
        ReferenceTree former = history.tree();
        int longestMillis = former.openSessions().stream()
                .filter(session -> !former.ephemerals(session).isEmpty())
                .mapToInt(session -> timeouts.getOrDefault(session, 0))
                .max()
                .orElse(0);
        long servedMillis = servedNanos / NANOS_PER_MILLI;
        isOver = servedMillis >= longestMillis;
        require(
                isOver || tree.ephemeralCount() == 0,
                Invariant.LEASES_RUN_OUT,
                () -> "server " + sid + " has an ephemeral znode " + servedMillis
                        + " ms after a restore; a former owner's timeout is " + longestMillis + " ms");
    }
}
