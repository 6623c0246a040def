package io.matriarch.server.waiting;

import io.matriarch.core.port.TraceEvent;
import java.util.concurrent.TimeUnit;

/** Detects flapping: this server repeatedly loses its leader soon after finding it. Times are monotonic nanoseconds. */
public final class Losses {
    /** The number of consecutive losses that counts as flapping. */
    public static final int MANY = 4;

    private static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private int count;
    private long firstNanos;
    private long lastNanos;
    private String last = "";

    /** Counts {@code event} if it reports the loss of the leader. */
    public void traced(long now, TraceEvent event) {
        if (event instanceof TraceEvent.LeaderLost lost) {
            count = now - lastNanos < STEADY_NANOS ? count + 1 : 1;
            firstNanos = count == 1 ? now : firstNanos;
            lastNanos = now;
            last = lost.why() + "; check the log of server " + lost.leader() + " for the cause";
        }
    }

    /** Returns whether leadership is flapping, so that the current leader cannot be considered stable. */
    public boolean areMany(long now) {
        return count >= MANY && now - lastNanos < STEADY_NANOS;
    }

    public String headline(long seconds) {
        return "no lasting leader for " + seconds + " s: the leader was lost " + count + " times in "
                + TimeUnit.NANOSECONDS.toSeconds(lastNanos - firstNanos) + " s; most recent cause: " + last;
    }
}
