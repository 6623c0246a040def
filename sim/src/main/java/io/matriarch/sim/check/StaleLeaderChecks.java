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
 * Checks that a leader whose followers timed out stops replying before another leader is established. A follower that left for another
 * reason, such as a broken connection or a crash, made no promise to wait, so the check is then skipped. It is also skipped for a moment
 * after a slow packet (ZAB-R33), because the leader cannot know that a partition has held that packet back.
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

    void ended(int sid) {
        tenures.remove(sid);
    }

    /** Records that a follower left this epoch's leader for a reason other than a timeout. */
    void left(long epoch) {
        tenures.values().stream()
                .filter(tenure -> tenure.epochs.contains(epoch))
                .forEach(tenure -> tenure.isAbandoned = true);
    }

    /** Records that a server has read a part of a packet, or a learner's report of one. */
    void sawSlowPacket(int sid, long localNanos) {
        Tenure own = tenures.get(sid);
        if (own != null) {
            int millis = heartbeat.minMillis() - heartbeat.minMillis() / 4;
            own.excusedUntilNanos = OptionalLong.of(localNanos + TimeUnit.MILLISECONDS.toNanos(millis));
        }
    }

    /** Checks a reply that a leader sends from its local tree. */
    void answered(int sid, long localNanos) {
        Tenure own = tenures.get(sid);
        if (!heartbeat.isEnabled()
                || own == null
                || own.isAbandoned
                || localNanos - own.excusedUntilNanos.orElse(localNanos) < 0) {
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
