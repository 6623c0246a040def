package io.matriarch.server.waiting;

import io.matriarch.core.port.TraceEvent;
import java.util.concurrent.TimeUnit;

/** Leaders that this server lost soon after it had found them. Times are monotonic, in nanoseconds. */
public final class Losses {
    /** So many in a row are no accident. */
    public static final int MANY = 4;

    private static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private int count;
    private long lastNanos;
    private String last = "";

    /** Counts {@code event} if it tells of a loss. */
    public void traced(long now, TraceEvent event) {
        if (event instanceof TraceEvent.LeaderLost lost) {
            count = now - lastNanos < STEADY_NANOS ? count + 1 : 1;
            lastNanos = now;
            last = lost.why() + "; check the log of server " + lost.leader() + " for the cause";
        }
    }

    /** Whether a leader that is there now is not to be relied on. */
    public boolean areMany(long now) {
        return count >= MANY && now - lastNanos < STEADY_NANOS;
    }

    public String headline(long seconds) {
        return "no lasting leader for " + seconds + " s: the leader was lost " + count + " times; most recent cause: " + last;
    }
}
