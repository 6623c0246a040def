package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.zab.HeartbeatConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Checks that a leader answers no read once another leader is established, also after it has stepped down (ZAB-R41). A ZooKeeper
 * follower that restarts or loses its connection does not wait, which excuses reads for three quarters of the maximum heartbeat timeout.
 */
final class StaleLeaderChecks {
    private final Map<Integer, Tenure> tenures = new TreeMap<>();
    private final HeartbeatConfig heartbeat;

    /** Without fast heartbeats, a leader does not know its followers' timeouts, so the check for stale leaders is disabled. */
    StaleLeaderChecks(HeartbeatConfig heartbeat) {
        this.heartbeat = heartbeat;
    }

    private static final class Tenure {
        private final List<Long> epochs = new ArrayList<>();
        /** Whether a follower has left since the leader's last step. */
        private boolean isAbandoned;

        private OptionalLong excusedUntilNanos = OptionalLong.empty();

        private long epoch() {
            return epochs.get(epochs.size() - 1);
        }
    }

    /** Records that {@code sid} leads this epoch, possibly after a rollover from an earlier one. */
    void leads(int sid, long epoch) {
        tenures.computeIfAbsent(sid, leader -> new Tenure()).epochs.add(epoch);
    }

    /** Records that {@code sid} has restarted, has begun to serve in a new role, or has entered read-only mode. */
    void ended(int sid) {
        tenures.remove(sid);
    }

    /** Records that a ZooKeeper follower left this epoch's leader for a reason other than a timeout. */
    void left(long epoch) {
        tenures.values().stream()
                .filter(tenure -> tenure.epochs.contains(epoch))
                .forEach(tenure -> tenure.isAbandoned = true);
    }

    /** Called before each step of a server. */
    void steps(int sid, long localNanos) {
        Tenure own = tenures.get(sid);
        if (own != null && own.isAbandoned) {
            int millis = heartbeat.maxMillis() - heartbeat.maxMillis() / 4;
            own.excusedUntilNanos = OptionalLong.of(localNanos + TimeUnit.MILLISECONDS.toNanos(millis));
            own.isAbandoned = false;
        }
    }

    /** Checks a server that answers a read in the step in which it arrives. */
    void answered(int sid, long localNanos) {
        Tenure own = tenures.get(sid);
        if (!heartbeat.isEnabled() || own == null || localNanos - own.excusedUntilNanos.orElse(localNanos) < 0) {
            return;
        }
        tenures.forEach((other, tenure) -> require(
                other == sid || tenure.epoch() < own.epoch(),
                Invariant.ONE_LEADER_ANSWERS,
                () -> "server " + sid + ", leader of epoch " + own.epoch() + ", answers a read after server " + other
                        + " has established epoch " + tenure.epoch()));
    }
}
