package io.matriarch.core.zab.role;

import io.matriarch.core.port.Now;
import io.matriarch.core.zab.Limits;
import org.jspecify.annotations.Nullable;

/**
 * Measures how late this server's timers fire, as an indicator of CPU starvation. On an overloaded machine, a live leader is as silent as a
 * stopped one.
 *
 * <p>A timer fires 20 times per second. If it is typically late ({@link TypicalDelay}), threads are waiting for a CPU, and every heartbeat is
 * delayed several times along its path. Failure detection timeouts are then extended by {@link #allowanceMillis}. A single process pause
 * delays only one timer and extends nothing.
 *
 * <p>While recent timers were punctual, the timer {@linkplain #postponeUntil waits for the next heartbeat}, so an idle server does not
 * wake up for it. One late timer restores the full rate.
 *
 * <p>Unnecessary elections do not extend the timeouts. On an idle machine an election takes a few milliseconds, which costs less than
 * detecting the next real failure later.
 */
public final class TimerLateness {
    /** A timer that is later than this shows that the process was not running. */
    public static final int STALL_MILLIS = 20;

    private static final int INTERVAL_MILLIS = 50;
    /**
     * The allowance, as a multiple of the typical timer lateness. In the simulator, slow leaders are abandoned twice an hour with 6, and
     * never with 10.
     */
    private static final int MARGIN = 10;

    private final Limits limits;
    private final StepClock clock;
    private final TypicalDelay late = new TypicalDelay();
    private long deadlineNanos = Long.MAX_VALUE;
    private int pauseMillis;
    private long pauseEndNanos;
    /** The number of consecutive timers that were not late. */
    private long punctual;
    /** The end of the last process pause; null if there was none. */
    private @Nullable Now resumed;

    TimerLateness(Limits limits, StepClock clock) {
        this.limits = limits;
        this.clock = clock;
    }

    /** Restarts the timer when a role that uses heartbeats starts. The timer was not serviced before that. */
    public void begin() {
        if (limits.heartbeat().isEnabled()) {
            deadlineNanos = clock.now().plusMillis(INTERVAL_MILLIS);
        }
    }

    public void timePassed(Now now) {
        if (now.isAtOrAfter(deadlineNanos)) {
            late.add(now.nanos() - deadlineNanos);
            punctual = detectPause(now, deadlineNanos) ? 0 : punctual + 1;
            deadlineNanos = now.plusMillis(INTERVAL_MILLIS);
        }
    }

    /** Records a process pause and returns true if a timer that expired at {@code dueNanos} is late. */
    public boolean detectPause(Now now, long dueNanos) {
        boolean isLate = now.millisSince(dueNanos) > STALL_MILLIS;
        if (isLate) {
            resumed = now;
        }
        return isLate;
    }

    /**
     * The time by which this server has read what arrived during its last pause, if that takes {@code readMillis}. A timeout that expires
     * earlier proves nothing, because the awaited event may be queued behind the timer.
     */
    public long caughtUpNanos(long readMillis) {
        return resumed == null ? clock.now().nanos() : resumed.plusMillis(readMillis);
    }

    /** Delays the next measurement until {@code nanos}, unless there is a sign of overload. */
    public void postponeUntil(long nanos) {
        timePassed(clock.now());
        if (punctual >= TypicalDelay.REMEMBERED && usualMillis() <= STALL_MILLIS) {
            deadlineNanos = nanos;
        }
    }

    public long deadlineNanos() {
        return deadlineNanos;
    }

    /** The typical timer lateness. */
    public int usualMillis() {
        return (int) Math.min(limits.syncMillis(), Now.millis(late.nanos()));
    }

    /** Adds a transaction that will block every server to the allowance, for as long as the leader and then a follower may need. */
    public void expectPause(long millis) {
        pauseMillis = (int) Math.min(limits.syncMillis(), millis);
        pauseEndNanos = clock.now().plusMillis(limits.heartbeat().maxMillis() + 2L * pauseMillis);
    }

    /** The extra time to allow other servers; 0 if this server is not overloaded and expects no pause. */
    public int allowanceMillis() {
        int lateMillis = usualMillis() > STALL_MILLIS ? MARGIN * usualMillis() : 0;
        boolean isPausing = pauseMillis > 0 && !clock.now().isAtOrAfter(pauseEndNanos);
        return Math.min(limits.syncMillis(), lateMillis + (isPausing ? pauseMillis : 0));
    }
}
