package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that a leader whose followers timed out stops replying before another leader is established. A follower that left for another
 * reason, such as a broken connection or a crash, made no promise to wait, so the check is then skipped.
 */
final class StaleLeaderChecks {
    private final Map<Integer, Tenure> tenures = new TreeMap<>();
    private final boolean hasHeartbeats;

    /** Without fast heartbeats, a leader does not know its followers' timeouts, so the check for stale leaders is disabled. */
    StaleLeaderChecks(boolean hasHeartbeats) {
        this.hasHeartbeats = hasHeartbeats;
    }

    private static final class Tenure {
        private final List<Long> epochs = new ArrayList<>();
        private boolean isAbandoned;

        private long epoch() {
            return epochs.get(epochs.size() - 1);
        }
    }

    /** Records that {@code sid} leads this epoch, possibly after a rollover from an earlier one. */
    void leads(int sid, long epoch) {
        tenures.computeIfAbsent(sid, leader -> new Tenure()).epochs.add(epoch);
    }

    void ended(int sid) {
        tenures.remove(sid);
    }

    /** Records that a follower left this epoch's leader for a reason other than a timeout. */
    void left(long epoch) {
        tenures.values().stream()
                .filter(tenure -> tenure.epochs.contains(epoch))
                .forEach(tenure -> tenure.isAbandoned = true);
    }

    /** Checks a reply that a leader sends from its local tree. */
    void answered(int sid) {
        Tenure own = tenures.get(sid);
        if (!hasHeartbeats || own == null || own.isAbandoned) {
            return;
        }
        tenures.forEach((other, tenure) -> require(
                other == sid || tenure.epoch() < own.epoch(),
                Invariant.ONE_LEADER_ANSWERS,
                () -> "server " + sid + ", leader of epoch " + own.epoch() + ", replies to a client while server "
                        + other
                        + " leads epoch " + tenure.epoch()));
    }
}
