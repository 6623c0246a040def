package io.matriarch.supervisor.elect;

import io.matriarch.candidate.Leadership;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One run of {@code elect}'s command, under one leadership. The command and its descendants are stopped before this process deletes its
 * candidate znode. If this process stalls or is killed, {@link CommandGuard} stops them.
 */
final class CommandProcess {
    /** The exit status that shells use for a command that cannot be started. */
    static final int NOT_STARTED = 127;

    /** The time reserved for the kernel to terminate processes after SIGKILL. */
    static final Duration MARGIN = Duration.ofMillis(100);

    private static final Duration SAY_AGAIN = Duration.ofSeconds(5);

    /** The descendants are recorded at doubling intervals, because a command starts most of them at once. */
    private static final int FIRST_TRACKING_MILLIS = 10;

    private static final int TRACKING_MILLIS = 1000;

    /** A stop checks the lease at this interval. */
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The wait for the guard's report, which can be delayed by its search for processes. */
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(2);

    private final Leadership leadership;
    private final StopPolicy policy;
    private final Duration timeAfterLoss;
    private final CommandGuard guard;
    private final GuardDeadline deadline;
    private final Consumer<String> errorOutput;
    private final CompletableFuture<Integer> exited;

    /** Follows {@link #exited} once it is known whether the guard has caused the exit. */
    private final CompletableFuture<Integer> ended;

    /** Both are null if the command could not be started. */
    private final @Nullable ProcessHandle main;

    private final @Nullable ProcessTree family;

    private volatile boolean isStopping;

    /**
     * Starts the command. A failure is reported, and counts as an exit with {@link #NOT_STARTED}.
     *
     * @param mark identifies the descendants; see {@link CommandLauncher}
     * @param guard stops the command if this process cannot
     * @param errorOutput receives error messages, one line each
     */
    CommandProcess(
            ProcessBuilder builder,
            String mark,
            Leadership leadership,
            StopPolicy policy,
            CommandGuard guard,
            Consumer<String> errorOutput) {
        this.leadership = leadership;
        this.policy = policy;
        this.timeAfterLoss = timeAfterLoss(leadership);
        this.guard = guard;
        this.errorOutput = errorOutput;
        guard.expect(mark);
        deadline = GuardDeadline.start(leadership, guard, policy.signal(), errorOutput);
        Process process = null;
        try {
            process = builder.start();
            guard.protect(process.pid());
        } catch (IOException e) {
            errorOutput.accept("cannot start " + builder.command().get(0) + ": " + e.getMessage());
            deadline.close();
            guard.release();
        }
        main = process == null ? null : process.toHandle();
        family = process == null ? null : new ProcessTree(process.toHandle(), mark);
        exited = process == null
                ? CompletableFuture.completedFuture(NOT_STARTED)
                : process.onExit().thenApply(Process::exitValue);
        ended = exited.thenCompose(status -> guardReport(REPORT_TIMEOUT).thenApply(nothing -> status));
        track(FIRST_TRACKING_MILLIS);
    }

    private CompletableFuture<Void> guardReport(Duration timeout) {
        return deadline.renew().copy().completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void track(int delayMillis) {
        if (family != null && !exited.isDone()) {
            family.remember();
            CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> track(Math.min(TRACKING_MILLIS, 2 * delayMillis)));
        }
    }

    /** Returns the time from the end of a current lease to SIGKILL. It depends on the session timeout that the servers have granted. */
    static Duration timeAfterLoss(Leadership leadership) {
        return leadership.timeToStop().minus(leadership.remaining()).minus(MARGIN);
    }

    /** Returns a future of the command's exit status, which is 128 plus the signal number if a signal terminated it. */
    CompletableFuture<Integer> ended() {
        return ended.copy();
    }

    /** Returns whether {@link #stop} or the guard began to stop the command before it exited. */
    boolean isStopping() {
        return isStopping || deadline.hasInterrupted();
    }

    /** Returns whether the guard has stopped the command because this process stalled. The lease may just have been renewed. */
    boolean isStalled() {
        return deadline.isStalled() && deadline.hasInterrupted();
    }

    /** Returns whether any process of this run is alive. */
    boolean hasProcesses() {
        return family != null && !family.living().isEmpty();
    }

    /** Sends a signal to the main process, if that is still running. {@code name} has no SIG prefix. */
    void signal(String name) {
        if (main != null && !exited.isDone()) {
            send(name, main);
        }
    }

    private void sendStop(String signal, ProcessHandle process) {
        // After a stall, the guard has signaled all processes.
        if (!deadline.isStalled()) {
            // The mark comes first, so that a stall between the two cannot repeat the signal. It leaves only the
            // guard's SIGKILL.
            guard.markSignaled(process.pid());
            send(signal, process);
        }
    }

    private void send(String signal, ProcessHandle process) {
        if (signal.equals("TERM")) {
            process.destroy();
        } else {
            guard.signal(signal, process.pid());
        }
    }

    /**
     * Stops the command and its descendants, even if the command itself has already exited. Call it once. Blocks until all processes have
     * exited, and returns whether that took no SIGKILL.
     *
     * <p>{@link StopSignals} chooses the processes to signal. All others get SIGTERM shortly before the SIGKILL. That comes after
     * {@code grace}, or earlier if the lease ends. Processes that a command has left behind get no longer than after a lost lease.
     */
    boolean stop(Duration grace) throws InterruptedException {
        if (main == null || family == null) {
            return true;
        }
        // After a stall, this process may not have noticed yet that the command has finished by itself.
        isStopping = isStopping || (!exited.isDone() && ProcessTree.isLiving(main));
        guardReport(MARGIN).join();
        long shortNanos = (grace.compareTo(timeAfterLoss) < 0 ? grace : timeAfterLoss).toNanos();
        long allowedNanos = isStopping ? TimeUnit.NANOSECONDS.convert(grace) : shortNanos;
        long startNanos = System.nanoTime();
        StopSignals signals = new StopSignals(main, family, policy, this::sendStop);
        signals.start();
        boolean isGone = false;
        for (long leftNanos = 1; !isGone && leftNanos > 0; ) {
            boolean hasExited = exited.isDone();
            long elapsedNanos = System.nanoTime() - startNanos;
            allowedNanos = leadership.isCurrent() ? allowedNanos : Math.min(allowedNanos, elapsedNanos + shortNanos);
            leftNanos = Math.min(
                    allowedNanos - elapsedNanos,
                    leadership.timeToStop().minus(MARGIN).toNanos());
            boolean isKillNear = leftNanos <= shortNanos / 2;
            if (isKillNear) {
                signals.signalAll();
            } else {
                signals.advance();
            }
            if (hasExited || isKillNear) {
                isGone = family.isGoneWithin(Duration.ofNanos(Math.min(leftNanos, STEP_NANOS)));
            } else {
                awaitExit(Math.min(leftNanos - shortNanos / 2, STEP_NANOS));
            }
        }
        if (!isGone) {
            kill(family);
        }
        guardReport(REPORT_TIMEOUT).join();
        deadline.close();
        guard.release();
        return isGone && !deadline.hasKilled();
    }

    private void awaitExit(long nanos) throws InterruptedException {
        try {
            exited.get(nanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // The caller checks the future.
        }
    }

    /** Blocks without a timeout until all processes have exited, because another instance may lead as soon as this method returns. */
    private void kill(ProcessTree family) throws InterruptedException {
        long toldNanos = System.nanoTime();
        List<ProcessHandle> left = family.living();
        while (!left.isEmpty()) {
            left.forEach(ProcessHandle::destroyForcibly);
            if (!family.isGoneWithin(MARGIN) && System.nanoTime() - toldNanos > SAY_AGAIN.toNanos()) {
                toldNanos = System.nanoTime();
                errorOutput.accept("cannot kill these processes of COMMAND; keeping the candidate znode until they"
                        + " exit: "
                        + family.living().stream().map(ProcessHandle::pid).toList());
            }
            left = family.living();
        }
    }
}
