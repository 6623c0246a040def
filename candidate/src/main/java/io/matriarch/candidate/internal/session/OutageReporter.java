package io.matriarch.candidate.internal.session;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reports why no server is reachable, a few seconds into an outage and then at growing intervals. Used on the session's thread. */
final class OutageReporter {
    private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final SessionThread thread;
    private final Executor blockingExecutor;
    private final Supplier<String> cause;
    private final Consumer<String> told;

    private final long firstNanos;

    private boolean isGoingOn;

    /** Identifies the current outage. Timers and probes of an earlier one are ignored. */
    private int number;

    /**
     * Creates a reporter for which no outage is in progress.
     *
     * @param blockingExecutor runs {@code cause}, which may block for some seconds
     * @param told receives the message on {@code thread}
     * @param timeoutMillis the session timeout; a short one advances the first report
     */
    OutageReporter(
            SessionThread thread,
            Executor blockingExecutor,
            Supplier<String> cause,
            Consumer<String> told,
            int timeoutMillis) {
        this.firstNanos = Math.min(FIRST_NANOS, TimeUnit.MILLISECONDS.toNanos(Math.max(timeoutMillis / 2, 1000)));
        this.thread = thread;
        this.blockingExecutor = blockingExecutor;
        this.cause = cause;
        this.told = told;
    }

    void begin() {
        if (!isGoingOn) {
            isGoingOn = true;
            number++;
            tellAfter(firstNanos);
        }
    }

    void end() {
        isGoingOn = false;
        number++;
    }

    private void tellAfter(long nanos) {
        int mine = number;
        thread.later(nanos, () -> {
            if (mine == number) {
                blockingExecutor.execute(() -> {
                    String found = cause.get();
                    thread.run(() -> tell(mine, found, nanos));
                });
            }
        });
    }

    private void tell(int mine, String found, long nanos) {
        if (mine == number) {
            told.accept("no server can be reached: " + found + "; retrying");
            tellAfter(Math.min(2 * nanos, LONGEST_NANOS));
        }
    }
}
