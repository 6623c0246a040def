package io.matriarch.supervisor.elect;

import io.matriarch.candidate.Leadership;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Keeps the {@link CommandGuard} informed of when one run must stop, so that the run ends in time even if this process stalls. The guard
 * sends the stop signal when the lease ends, and SIGKILL before another instance can lead. Both times are absolute, so a message that is
 * delayed extends nothing. Thread-safe.
 *
 * <p>While this process runs, it keeps the guard's stop signal a few renewals ahead, because it can stop the command with more care.
 */
final class GuardDeadline {
    private static final int RENEWALS_PER_STOP_TIME = 8;
    private static final int MISSED_RENEWALS = 3;
    private static final long MIN_INTERVAL_MILLIS = 20;
    private static final long MAX_INTERVAL_MILLIS = 1000;
    private static final int CENTISECOND_MILLIS = 10;

    /** Keeps the arithmetic of the shell from overflowing. */
    private static final Duration HORIZON = Duration.ofDays(3650);

    private final Leadership leadership;
    private final CommandGuard guard;
    private final String stopSignal;
    private final Consumer<String> errorOutput;
    private final long intervalMillis;
    private final CountDownLatch closed = new CountDownLatch(1);

    /** The words that the guard has reported; see {@code command-guard.sh}. */
    private final Set<String> report = ConcurrentHashMap.newKeySet();

    private GuardDeadline(Leadership leadership, CommandGuard guard, String stopSignal, Consumer<String> errorOutput) {
        this.leadership = leadership;
        this.guard = guard;
        this.stopSignal = stopSignal;
        this.errorOutput = errorOutput;
        long stopMillis = millis(CommandProcess.timeAfterLoss(leadership));
        intervalMillis =
                Math.max(MIN_INTERVAL_MILLIS, Math.min(MAX_INTERVAL_MILLIS, stopMillis / RENEWALS_PER_STOP_TIME));
    }

    /** Sends the first deadline, and renews it until {@link #close}. Call it before the command starts. */
    static GuardDeadline start(
            Leadership leadership, CommandGuard guard, String stopSignal, Consumer<String> errorOutput) {
        GuardDeadline deadline = new GuardDeadline(leadership, guard, stopSignal, errorOutput);
        CompletableFuture<Void> first = deadline.renew();
        Thread renewer = new Thread(() -> deadline.keepRenewing(first), "guard-deadline");
        renewer.setDaemon(true);
        renewer.start();
        return deadline;
    }

    private void keepRenewing(CompletableFuture<Void> first) {
        CompletableFuture<Void> last = first;
        try {
            while (!closed.await(intervalMillis, TimeUnit.MILLISECONDS)) {
                // The pipe to a guard that is suspended would fill up, and block the stop of the command.
                last = last.isDone() ? renew() : last;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends the current deadline. The future completes when the guard has reported all that it has done so far. */
    synchronized CompletableFuture<Void> renew() {
        while (closed.getCount() > 0) {
            OptionalLong before = Uptime.centiseconds();
            long stopMillis = Math.max(millis(leadership.remaining()), MISSED_RENEWALS * intervalMillis);
            long killMillis = millis(leadership.timeToStop().minus(CommandProcess.MARGIN));
            OptionalLong after = Uptime.centiseconds();
            if (before.isEmpty() || after.isEmpty()) {
                break;
            }
            // A pause between the readings would make the deadline too early.
            if (after.getAsLong() - before.getAsLong() <= 1) {
                long now = before.getAsLong();
                return guard.limit(
                                now + stopMillis / CENTISECOND_MILLIS,
                                now + killMillis / CENTISECOND_MILLIS,
                                stopSignal)
                        .thenAccept(this::record);
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    private static long millis(Duration time) {
        return (time.compareTo(HORIZON) < 0 ? time : HORIZON).toMillis();
    }

    private void record(List<String> words) {
        for (String word : words) {
            if (report.add(word) && word.equals("stalled")) {
                errorOutput.accept("this process stalled and could not extend its lease, so the guard shell stopped"
                        + " COMMAND. Check the host for swapping and CPU starvation, or raise --session-timeout.");
            }
        }
    }

    /** Returns whether the guard has sent the stop signals, because no renewal arrived. */
    boolean isStalled() {
        return report.contains("stalled");
    }

    /** Returns whether the guard has sent SIGKILL. */
    boolean hasKilled() {
        return report.contains("killed");
    }

    /** Returns whether the main process was still running when the guard acted. */
    boolean hasInterrupted() {
        return report.contains("interrupted");
    }

    /** Sends no further deadline. */
    synchronized void close() {
        closed.countDown();
    }
}
