package io.matriarch.admin.verify;

import java.util.concurrent.TimeUnit;

/** Counts the connections to leaders and their duration. Thread-safe. */
final class ConnectionCounts {
    private long joins;
    private long firstNanos;
    private long joinedNanos;
    private long followedNanos;
    private boolean isConnected;
    private long epoch;
    private long leaderChanges;
    private long fellBehind;

    synchronized void joined(long newEpoch) {
        joinedNanos = System.nanoTime();
        if (joins++ == 0) {
            firstNanos = joinedNanos;
        } else if (newEpoch != epoch) {
            leaderChanges++;
        }
        epoch = newEpoch;
        isConnected = true;
    }

    /** Records the end of a connection, and returns its duration in nanoseconds. */
    synchronized long left(boolean hasFallenBehind) {
        long lastedNanos = System.nanoTime() - joinedNanos;
        followedNanos += lastedNanos;
        isConnected = false;
        fellBehind += hasFallenBehind ? 1 : 0;
        return lastedNanos;
    }

    synchronized boolean hasJoined() {
        return joins > 0;
    }

    synchronized FollowSummary.Connections summary() {
        long nowNanos = System.nanoTime();
        return new FollowSummary.Connections(
                TimeUnit.NANOSECONDS.toMillis(nowNanos - firstNanos),
                TimeUnit.NANOSECONDS.toMillis(followedNanos + (isConnected ? nowNanos - joinedNanos : 0)),
                leaderChanges,
                joins - 1,
                fellBehind);
    }
}
