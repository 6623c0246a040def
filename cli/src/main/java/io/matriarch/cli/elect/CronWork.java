package io.matriarch.cli.elect;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.ScheduledJob;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** Runs {@code elect}'s command for one scheduled time. */
final class CronWork implements ScheduledJob.ExitCodeWork {
    private final CommandRunner runner;
    private final CronMetrics metrics;
    private final Consumer<String> infoOutput;

    CronWork(CommandRunner runner, CronMetrics metrics, Consumer<String> infoOutput) {
        this.runner = runner;
        this.metrics = metrics;
        this.infoOutput = infoOutput;
        runner.runOnSchedule();
    }

    @Override
    public int run(Instant due, Leadership leadership) throws InterruptedException, ExecutionException {
        infoOutput.accept("starting the run for " + due + ", fencing token " + leadership.fencingToken());
        CommandProcess process = runner.start(leadership, Map.of("MATRIARCH_SCHEDULED_TIME", due.toString()));
        long startNanos = System.nanoTime();
        boolean isSuccess = false;
        try {
            if (process != null) {
                int status = process.ended().get();
                if (!process.isStopping()) {
                    infoOutput.accept("the run for " + due + " exited with status " + status);
                    isSuccess = status == 0;
                    return status;
                }
                infoOutput.accept("the run for " + due + " was stopped, and exited with status " + status);
            }
        } finally {
            runner.stop();
            metrics.addRun(isSuccess, System.nanoTime() - startNanos);
        }
        // The leadership is about to end, which interrupts this thread. The run then counts as abandoned.
        new CountDownLatch(1).await();
        throw new IllegalStateException("the latch is never released");
    }
}
