package io.matriarch.candidate.internal.session;

import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Makes waiting recipes check their state at a low rate, so that a lost watch delays them but never stops them. Thread-safe. */
final class Rechecks {

    private static final int SLOTS = 30;

    private final SessionKeeper keeper;
    private final SessionThread thread;
    private final long intervalNanos;

    Rechecks(SessionKeeper keeper, SessionThread thread, Duration interval) {
        this.keeper = keeper;
        this.thread = thread;
        this.intervalNanos = interval.toNanos();
    }

    long intervalNanos() {
        return intervalNanos;
    }

    /** Runs {@code check} on the session's thread once per interval while the session is connected. */
    Timer start(Runnable check) {
        Timer timer = new Timer(check);
        // The random phase spreads the checks of recipes that start together. The minimum spares short waits.
        timer.schedule(intervalNanos / 6 + ThreadLocalRandom.current().nextLong(intervalNanos));
        return timer;
    }

    /** Rounds a delay, so that the checks of many recipes share a wakeup. */
    private long toNearestSlot(long nanos) {
        long slotNanos = Math.max(1, intervalNanos / SLOTS);
        long latestNanos = nanos + slotNanos / 2;
        return latestNanos - Math.floorMod(System.nanoTime() + latestNanos, slotNanos);
    }

    /** The repeated check of one recipe. */
    final class Timer {
        private final Runnable check;
        private @Nullable ScheduledFuture<?> next;
        private boolean isCanceled;

        private Timer(Runnable check) {
            this.check = check;
        }

        private synchronized boolean schedule(long nanos) {
            if (!isCanceled) {
                next = thread.after(toNearestSlot(nanos), this::run);
            }
            return !isCanceled;
        }

        private void run() {
            if (schedule(intervalNanos) && keeper.isConnected()) {
                check.run();
            }
        }

        synchronized void cancel() {
            isCanceled = true;
            if (next != null) {
                next.cancel(false);
            }
        }
    }
}
