package io.matriarch.spring;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.ScheduledJob;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/** Starts and stops the {@link ScheduledOnce} methods. */
final class Jobs {
    private static final Log LOG = LogFactory.getLog(Jobs.class);

    /** Time for an interrupted run to return, and for its znode to be deleted. */
    private static final Duration AFTER_INTERRUPT = Duration.ofSeconds(2);

    private final Registrations<JobMethod> methods;
    private final @Nullable ElectionSession session;
    private final ZnodePaths paths;
    private final RunningCalls running;
    private final EventForwarder events;

    /** For each started job, the action that stops it within a timeout. */
    private final Map<JobMethod, Consumer<Duration>> started = new HashMap<>();

    private final Map<JobMethod, Call> currentRuns = new ConcurrentHashMap<>();

    private boolean isActive;
    private @Nullable Thread keepAlive;

    /** @param session null to run every job on this instance without coordination */
    Jobs(
            Registrations<JobMethod> methods,
            @Nullable ElectionSession session,
            ZnodePaths paths,
            RunningCalls running,
            EventForwarder events) {
        this.methods = methods;
        this.session = session;
        this.paths = paths;
        this.running = running;
        this.events = events;
        methods.subscribe(this::startIfActive);
    }

    synchronized void start() {
        isActive = true;
        methods.all().forEach(this::startIfActive);
    }

    private synchronized void startIfActive(JobMethod method) {
        if (isActive && !started.containsKey(method)) {
            started.put(method, session == null ? startUnguarded(method) : startOn(session, method));
            if (keepAlive == null) {
                keepAlive = new Thread(Jobs::awaitInterrupt, "matriarch-jobs-keep-alive");
                keepAlive.setDaemon(false);
                keepAlive.start();
            }
        }
    }

    /** The library's threads are daemons. As with {@code @Scheduled}, an application that has only jobs must keep running. */
    private static void awaitInterrupt() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Consumer<Duration> startOn(ElectionSession shared, JobMethod method) {
        String path = paths.job(method.name());
        ScheduledJob job = shared.job(path, method.schedule())
                .missedRuns(method.annotation().missedRuns())
                .retryAbandoned(method.annotation().retryAbandoned())
                .overrun(leadership -> events.overrun(path, leadership))
                .start((due, leadership) -> run(method, due, leadership));
        return job::close;
    }

    private void run(JobMethod method, Instant due, Leadership leadership) throws Exception {
        running.started();
        Call call = Call.begin(leadership);
        currentRuns.put(method, call);
        try {
            method.invoke(due, leadership);
        } catch (InterruptedException e) {
            LOG.warn("Job '" + method.name() + "' was interrupted in its run for " + due);
            throw e;
        } catch (Exception | Error e) {
            LOG.error("Job '" + method.name() + "' failed in its run for " + due, e);
            throw e;
        } finally {
            currentRuns.remove(method, call);
            call.end();
            running.ended();
        }
    }

    private Consumer<Duration> startUnguarded(JobMethod method) {
        CountDownLatch stopped = new CountDownLatch(1);
        Thread thread = RunningCalls.daemon("matriarch-job-" + method.name(), () -> runUnguarded(method, stopped));
        thread.start();
        return timeout -> {
            stopped.countDown();
            try {
                TimeUnit.NANOSECONDS.timedJoin(thread, timeout.toNanos());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            thread.interrupt();
        };
    }

    private void runUnguarded(JobMethod method, CountDownLatch stopped) {
        Instant due = Instant.MIN;
        while (stopped.getCount() > 0) {
            Instant now = Instant.now();
            due = method.schedule().next(now.isAfter(due) ? now : due);
            try {
                if (!stopped.await(Duration.between(now, due).toMillis() + 1, TimeUnit.MILLISECONDS)) {
                    run(method, due, Unguarded.LEADERSHIP);
                }
            } catch (Exception | Error e) {
                LOG.debug("Continuing with the next scheduled time", e); // run() has logged it
            }
        }
    }

    /** Stops all jobs in parallel. A current run is interrupted after the timeout. Returns the threads for {@link #await}. */
    synchronized List<Thread> stop(Duration timeout) {
        isActive = false;
        if (keepAlive != null) {
            keepAlive.interrupt();
            keepAlive = null;
        }
        currentRuns.forEach((method, call) -> {
            if (call.isExiting()) {
                started.remove(method); // the run never returns
            }
        });
        List<Thread> threads = started.values().stream()
                .map(stop -> RunningCalls.daemon("matriarch-close", () -> stop.accept(timeout)))
                .toList();
        started.clear();
        threads.forEach(Thread::start);
        return threads;
    }

    static void await(List<Thread> stopping, long deadlineNanos) throws InterruptedException {
        if (Call.current() != null) {
            return; // a job is closing the application and would wait for itself
        }
        for (Thread thread : stopping) {
            TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNanos + AFTER_INTERRUPT.toNanos() - System.nanoTime());
        }
    }
}
