package io.matriarch.supervisor.elect;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.ScheduledJob;
import io.matriarch.candidate.internal.job.DrainingCheck;
import io.matriarch.candidate.internal.job.LeaseGivenUp;
import io.matriarch.candidate.internal.job.OverrunCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Runs {@code elect}'s command for one scheduled time. Leaves the job to other instances while the command cannot be started. */
final class CronWork implements ScheduledJob.ExitCodeWork {
    /** The exit statuses with which shells and launchers report a program that they cannot start. */
    private static final Set<Integer> NOT_STARTED = Set.of(126, CommandProcess.NOT_STARTED);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** Long enough for a check, which moves this instance to the end of the queue. */
    private static final long REST_NANOS = 3 * CHECK_INTERVAL.toNanos();

    private final CommandRunner runner;
    private final CronMetrics metrics;
    private final Consumer<String> infoOutput;
    private final Consumer<String> errorOutput;
    private final AtomicBoolean hasObstacle = new AtomicBoolean();
    private volatile long restUntilNanos = System.nanoTime();
    private volatile boolean isRunning;

    CronWork(CommandRunner runner, CronMetrics metrics, Consumer<String> infoOutput, Consumer<String> errorOutput) {
        this.runner = runner;
        this.metrics = metrics;
        this.infoOutput = infoOutput;
        this.errorOutput = errorOutput;
        runner.runOnSchedule();
    }

    ScheduledJob start(ScheduledJob.Builder builder) {
        ScheduledJob job = builder.healthy(DrainingCheck.polled(() -> isRunning || canStart()), CHECK_INTERVAL)
                .overrun(new OverrunCheck(this::overrun))
                .startWithExitCode(this);
        metrics.countFor(job);
        return job;
    }

    /** The command is killed when its time to stop ends, so only processes that are still alive block the job. */
    private Optional<String> overrun() {
        return runner.hasProcesses()
                ? Optional.of("blocks the job until its processes have been killed.")
                : Optional.empty();
    }

    private boolean canStart() {
        Optional<String> obstacle = runner.obstacle();
        if (hasObstacle.getAndSet(obstacle.isPresent()) != obstacle.isPresent()) {
            errorOutput.accept(obstacle.map(why -> why + "; leaving the job to other instances")
                    .orElse("COMMAND can be started again; rejoining the job"));
        }
        return obstacle.isEmpty() && System.nanoTime() - restUntilNanos >= 0;
    }

    @Override
    public int run(Instant due, Leadership leadership) throws InterruptedException, ExecutionException {
        infoOutput.accept("starting the run for " + due + ", fencing token " + leadership.fencingToken());
        CommandProcess process = runner.start(leadership, Map.of("MATRIARCH_SCHEDULED_TIME", due.toString()));
        long startNanos = System.nanoTime();
        boolean isSuccess = false;
        isRunning = true;
        try {
            if (process != null) {
                int status = process.ended().get();
                if (!process.isStopping()) {
                    infoOutput.accept("the run for " + due + " exited with status " + status);
                    if (NOT_STARTED.contains(status)) {
                        errorOutput.accept(
                                "status " + status + " means that a program could not be started on this host;"
                                        + " another instance gets the next run, if there is one");
                        restUntilNanos = System.nanoTime() + REST_NANOS;
                    }
                    isSuccess = status == 0;
                    return status;
                }
                infoOutput.accept("the run for " + due + " was stopped, and exited with status " + status);
                if (process.isStalled()) {
                    // The lease may still be valid, if its last renewal did not reach the guard.
                    throw new LeaseGivenUp();
                }
            }
        } finally {
            runner.stop();
            isRunning = false;
            metrics.addRun(isSuccess, System.nanoTime() - startNanos);
        }
        // The leadership is about to end, which interrupts this thread. The run then counts as abandoned.
        new CountDownLatch(1).await();
        throw new IllegalStateException("the latch is never released");
    }
}
