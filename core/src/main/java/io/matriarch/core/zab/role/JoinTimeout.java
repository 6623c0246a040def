package io.matriarch.core.zab.role;

import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Limits;

/**
 * The timeout for a leader and a learner to reach each other (ELECTION-F14). A lost connection and a slow one look the same, so the timeout
 * starts short and grows toward {@code initLimit} with each failure. It is reset when this server has served under a leader, or as one.
 */
public final class JoinTimeout {
    /** The standard timeout starts at this value or two ticks, whichever is longer. */
    private static final int MIN_STANDARD_MILLIS = 2_000;

    /** With the default settings, the timeouts after a crash are 0.8 s, 3.2 s, 12.8 s and 20 s. */
    private static final int GROWTH = 4;

    private final Limits limits;
    private final TimerLateness lateness;
    private long grownMillis;
    private boolean hasServed;

    JoinTimeout(Limits limits, TimerLateness lateness) {
        this.limits = limits;
        this.lateness = lateness;
    }

    /** The timeout if the other side may be slow for its own reasons: it runs ZooKeeper, or the servers are starting. */
    public long standardMillis() {
        return Math.max(grownMillis, initialStandardMillis());
    }

    /** The standard timeout before any failure. */
    public long initialStandardMillis() {
        return Math.max(MIN_STANDARD_MILLIS, 2L * limits.tickMillis());
    }

    /** The timeout between Matriarch servers in a failover. It starts at the longest heartbeat timeout. */
    public long failoverMillis() {
        return hasServed ? silenceMillis() : standardMillis();
    }

    /** The timeout for a Matriarch leader that has responded on a connection to respond again. */
    public long silenceMillis() {
        if (!limits.heartbeat().isEnabled()) {
            return standardMillis();
        }
        int heartbeatMillis = Math.max(limits.heartbeat().maxMillis(), HeartbeatConfig.DEFAULT.maxMillis());
        return Math.min(standardMillis(), Math.max(grownMillis, heartbeatMillis + lateness.allowanceMillis()));
    }

    /** Records that this server gave up after waiting for {@code waitedMillis}. */
    public void failed(long waitedMillis) {
        grow(waitedMillis, Math.max(limits.initMillis(), initialStandardMillis()));
    }

    /** Records that connections were refused for {@code triedMillis}. Waiting longer than the standard timeout would not help. */
    public void refused(long triedMillis) {
        grow(triedMillis, initialStandardMillis());
    }

    private void grow(long waitedMillis, long maxMillis) {
        grownMillis = Math.max(grownMillis, Math.min(maxMillis, GROWTH * waitedMillis));
    }

    /** Records that a role has ended in which this server served clients. */
    public void served() {
        grownMillis = 0;
        hasServed = true;
    }
}
