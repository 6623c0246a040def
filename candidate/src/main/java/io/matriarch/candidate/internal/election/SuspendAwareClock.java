package io.matriarch.candidate.internal.election;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * A monotonic clock that includes the time during which the process was suspended. {@code System.nanoTime} stops while the machine sleeps,
 * and between a checkpoint and its restore. The wall clock then jumps ahead, and this clock adds the jump. If an operator sets the wall
 * clock forward, a lease expires early, which is safe.
 */
public final class SuspendAwareClock {
    private static final SuspendAwareClock OWN = new SuspendAwareClock(System::nanoTime, System::currentTimeMillis);

    private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

    /** Smaller jumps of the wall clock are ignored. */
    private static final long NOTED_NANOS = 10 * MILLISECOND;

    private final LongSupplier monotonicNanos;
    private final LongSupplier wallMillis;
    private final AtomicReference<Lead> lead;

    /**
     * The state since the last jump of the wall clock.
     *
     * @param nanos an upper bound on the wall clock's offset from the monotonic clock
     * @param sleptNanos the total time spent suspended
     */
    private record Lead(long nanos, long sleptNanos) {}

    SuspendAwareClock(LongSupplier monotonicNanos, LongSupplier wallMillis) {
        this.monotonicNanos = monotonicNanos;
        this.wallMillis = wallMillis;
        long before = monotonicNanos.getAsLong();
        lead = new AtomicReference<>(new Lead(wallMillis.getAsLong() * MILLISECOND + MILLISECOND - before, 0));
    }

    /** The current time in nanoseconds. Only differences are meaningful. */
    public static long now() {
        return OWN.nanos();
    }

    @SuppressWarnings("NullAway") // predates the check
    long nanos() {
        while (true) {
            Lead known = lead.get();
            // The thread may be descheduled between any two of these reads.
            long before = monotonicNanos.getAsLong();
            long wall = wallMillis.getAsLong() * MILLISECOND;
            long after = monotonicNanos.getAsLong();
            long most = wall + MILLISECOND - before;
            long gained = wall - after - known.nanos;
            if (gained <= NOTED_NANOS && known.nanos - most <= NOTED_NANOS) {
                return after + known.sleptNanos;
            }
            lead.compareAndSet(known, new Lead(most, known.sleptNanos + Math.max(0, gained)));
        }
    }
}
