package io.matriarch.core.zab.learner;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.quorum.PacketType;

/**
 * Detects a dead leader or connection between LEADERINFO and the first heartbeat (ZAB-R31). While the leader is silent, the learner sends
 * KEEPALIVE, which the leader echoes without waiting for its disk. A slow disk therefore keeps its full {@code initLimit}.
 *
 * <p>The timeout counts intervals instead of elapsed time, so that a pause of this process is not blamed on the leader.
 */
final class KeepAlives {
    private static final int INTERVAL_MILLIS = 100;

    private final ZabContext zab;
    private final LinkId link;
    private long deadlineNanos = Long.MAX_VALUE;
    private long silentMillis;

    KeepAlives(ZabContext zab, LinkId link) {
        this.zab = zab;
        this.link = link;
    }

    /** Restarts the timeout after a packet from the leader, or stops it if the leader cannot respond from now on. */
    void heard(boolean isWatching) {
        silentMillis = 0;
        deadlineNanos = isWatching ? zab.now().plusMillis(INTERVAL_MILLIS) : Long.MAX_VALUE;
    }

    void timePassed(Now now, RoleExit exit) {
        if (!now.isAtOrAfter(deadlineNanos)) {
            return;
        }
        deadlineNanos = now.plusMillis(INTERVAL_MILLIS);
        // The host stops reading from the leader while the log has a backlog.
        silentMillis = zab.gate().waitingBytes() > 0 ? 0 : silentMillis + INTERVAL_MILLIS;
        if (silentMillis < zab.joinTimeout().silenceMillis()) {
            zab.packets().send(link, PacketType.KEEPALIVE, 0, null);
        } else {
            zab.joinTimeout().failed(silentMillis);
            exit.because("the leader was silent for " + silentMillis + " ms during synchronization");
        }
    }

    long deadlineNanos() {
        return deadlineNanos;
    }
}
