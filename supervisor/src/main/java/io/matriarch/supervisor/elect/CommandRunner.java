package io.matriarch.supervisor.elect;

import io.matriarch.candidate.Leadership;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts, signals and stops the runs of {@code elect}'s command, one at a time. Thread-safe. */
final class CommandRunner {
    /** The exit status after SIGTERM. */
    static final int TERMINATED = 128 + 15;

    private static final Duration DEFAULT_GRACE = Duration.ofSeconds(30);

    private final CommandLauncher launcher;
    private final CommandGuard guard;
    private final StopPolicy policy;
    private final @Nullable Duration grace;
    private final Consumer<String> errorOutput;

    /** Held while a run starts. A process runs before {@link #running} refers to it, and must get the signals of that interval. */
    private final Object starting = new Object();

    private volatile @Nullable CommandProcess running;
    private volatile boolean isClosed;
    private volatile int lastStatus = TERMINATED;
    private volatile boolean isScheduled;
    private boolean hasStarted;

    /** The last leadership that an operator has asked to end. */
    private volatile @Nullable Leadership drained;

    /** {@code errorOutput} receives error messages, one line each. */
    CommandRunner(CommandLauncher launcher, CommandGuard guard, StopPolicy policy, Consumer<String> errorOutput) {
        this.launcher = launcher;
        this.guard = guard;
        this.policy = policy;
        this.grace = policy.grace();
        this.errorOutput = errorOutput;
    }

    /** Makes {@link #lastStatus} 0 unless a run is stopped. A scheduled run that has ended says nothing about a later stop. */
    void runOnSchedule() {
        isScheduled = true;
        lastStatus = 0;
    }

    /** Returns why the command cannot be started now, if that is known. */
    Optional<String> obstacle() {
        return launcher.obstacle();
    }

    /** Starts a run with additional variables. Returns null if the runner is closed or the leadership is drained or over. */
    synchronized @Nullable CommandProcess start(Leadership leadership, Map<String, String> variables) {
        if (isClosed || isDrained(leadership) || !leadership.isCurrent()) {
            return null;
        }
        Duration afterLoss = CommandProcess.timeAfterLoss(leadership);
        if (!hasStarted && grace != null && grace.compareTo(afterLoss) > 0) {
            errorOutput.accept("--grace applies in full only to a voluntary stop. If the leadership is lost, COMMAND is"
                    + " killed after " + afterLoss.toMillis() + " ms, a quarter of the granted session timeout minus"
                    + " a margin");
        }
        hasStarted = true;
        String mark = launcher.newMark();
        ProcessBuilder builder = launcher.builder(mark);
        builder.environment().put("MATRIARCH_TERM", Long.toString(leadership.term()));
        builder.environment().put("MATRIARCH_FENCING_TOKEN", Long.toString(leadership.fencingToken()));
        builder.environment().putAll(variables);
        synchronized (starting) {
            running = new CommandProcess(builder, mark, leadership, policy, guard, errorOutput);
            return running;
        }
    }

    /** Sends a signal to the current run, if there is one. Does not wait for a stop that is in progress. */
    void signal(String name) {
        CommandProcess current;
        synchronized (starting) {
            current = running;
        }
        if (current != null) {
            current.signal(name);
        }
    }

    /** Returns whether any process of the current run is alive. Does not wait for a stop that is in progress. */
    boolean hasProcesses() {
        CommandProcess current = running;
        return current != null && current.hasProcesses();
    }

    /** Stops the current run. Returns only when all of its processes have exited, even if the thread is interrupted. */
    synchronized void stop() {
        CommandProcess ending = running;
        boolean isInterrupted = Thread.interrupted();
        while (ending != null) {
            try {
                if (!ending.stop(grace == null ? DEFAULT_GRACE : grace)) {
                    errorOutput.accept("the command did not exit after SIG" + policy.signal() + " and was killed");
                }
                int status = ending.ended().join();
                lastStatus = isScheduled && !ending.isStopping() ? 0 : status;
                ending = null;
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        running = null;
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops the run of {@code leadership} while its lease is still renewed, or prevents that run if it has not started. */
    synchronized void drain(Leadership leadership) {
        if (leadership.isCurrent()) {
            drained = leadership;
            stop();
        }
    }

    boolean isDrained(Leadership leadership) {
        return leadership.equals(drained);
    }

    /** Starts no further run, and stops the current one while its lease is still renewed. */
    void close() {
        isClosed = true;
        stop();
    }

    /** Returns the exit status of the last run that was stopped, or {@link #TERMINATED} if there was none. */
    int lastStatus() {
        return lastStatus;
    }
}
