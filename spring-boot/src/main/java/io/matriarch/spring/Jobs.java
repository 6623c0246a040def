package io.matriarch.spring;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.ScheduledJob;
import io.matriarch.candidate.internal.concurrent.KeepAlive;
import io.matriarch.candidate.internal.election.SignaledCheck;
import io.matriarch.candidate.internal.job.DrainingCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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

    /** A change of the schedule does not interrupt a run. */
    private static final Duration UNLIMITED = Duration.ofDays(365);

    private final Registrations<JobMethod> methods;
    private final @Nullable ElectionSession session;
    private final ZnodePaths paths;
    private final RunningCalls running;
    private final EventForwarder events;

    private final StarterProperties properties;
    private final Availability availability;
    private final Map<JobMethod, Started> started = new HashMap<>();

    /** The jobs that have stopped taking part, but whose last run may not have returned. */
    private final Set<Started> retiring = ConcurrentHashMap.newKeySet();

    private boolean isActive;

    /** Completes at the next stop. */
    private CompletableFuture<Void> stopped = new CompletableFuture<>();

    /** A started job, with the action that stops it within a timeout. */
    private record Started(JobMethod method, JobTask task, Consumer<Duration> stop) {}

    /** @param session null to run every job on this instance without coordination */
    Jobs(
            Registrations<JobMethod> methods,
            @Nullable ElectionSession session,
            ZnodePaths paths,
            StarterProperties properties,
            RunningCalls running,
            Availability availability,
            EventForwarder events) {
        this.methods = methods;
        this.session = session;
        this.paths = paths;
        this.running = running;
        this.events = events;
        this.properties = properties;
        this.availability = availability;
        methods.subscribe(method -> {
            method.onChange(this::reconcile);
            reconcile();
        });
    }

    synchronized void start() {
        isActive = true;
        reconcile();
    }

    /** Makes each job take part with its current schedule, unless it is disabled. */
    private synchronized void reconcile() {
        if (!isActive) {
            return;
        }
        for (JobMethod method : methods.all()) {
            JobTask wanted = method.task().orElse(null);
            if (!started.containsKey(method)) {
                KeepAlive.until(stopped); // also without a session, and while a refresh has disabled the job
            }
            Started old = started.get(method);
            if (old != null && !old.task().equals(wanted)) {
                started.remove(method);
                retire(old, UNLIMITED);
            }
            if (wanted != null && !started.containsKey(method)) {
                Consumer<Duration> stop =
                        session == null ? startUnguarded(method, wanted) : startOn(session, method, wanted);
                started.put(method, new Started(method, wanted, stop));
            }
        }
    }

    private Thread retire(Started job, Duration timeout) {
        retiring.add(job);
        Thread thread = RunningCalls.daemon("matriarch-close", () -> {
            job.stop().accept(timeout);
            retiring.remove(job);
        });
        thread.start();
        return thread;
    }

    private Consumer<Duration> startOn(ElectionSession shared, JobMethod method, JobTask task) {
        String path = paths.job(method.name());
        ScheduledJob.Builder builder = shared.job(path, task.schedule());
        SignaledCheck health = DrainingCheck.of(availability::isAvailable, availability::isOverdue);
        Runnable signal = health::signal;
        if (availability.canBeUnavailable()) {
            availability.onChange(signal);
            builder.healthy(health, Election.CHECK_INTERVAL);
        }
        Optional.ofNullable(properties.abandonAfter()).ifPresent(builder::abandonAfter);
        task.timeLimit().ifPresent(builder::timeLimit);
        ScheduledJob job = builder.priority(properties.priority())
                .shutdownHook(false)
                .missedRuns(method.annotation().missedRuns())
                .retryAbandoned(method.annotation().retryAbandoned())
                .overrun(leadership -> events.overrun(path, leadership))
                .start((due, leadership) -> run(method, task, due, leadership));
        method.countFor(job);
        return timeout -> {
            job.close(timeout);
            availability.unsubscribe(signal);
        };
    }

    private void run(JobMethod method, JobTask task, Instant due, Leadership leadership) throws Exception {
        running.started();
        try {
            method.invoke(task, due, leadership);
        } catch (InterruptedException e) {
            LOG.warn("Job '" + method.name() + "' was interrupted in its run for " + due);
            throw e;
        } catch (Exception | Error e) {
            if (e instanceof Exception && !leadership.isCurrent()) {
                LOG.warn("Job '" + method.name() + "' was interrupted in its run for " + due + ": " + e);
                throw new InterruptedException(); // so that the library logs no stack trace either
            }
            LOG.error("Job '" + method.name() + "' failed in its run for " + due, e);
            throw e;
        } finally {
            running.ended();
        }
    }

    private Consumer<Duration> startUnguarded(JobMethod method, JobTask task) {
        CountDownLatch ended = new CountDownLatch(1);
        Thread thread = RunningCalls.daemon("matriarch-job-" + method.name(), () -> runUnguarded(method, task, ended));
        thread.start();
        return timeout -> {
            ended.countDown();
            try {
                TimeUnit.NANOSECONDS.timedJoin(thread, timeout.toNanos());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            thread.interrupt();
        };
    }

    private void runUnguarded(JobMethod method, JobTask task, CountDownLatch ended) {
        Instant due = Instant.MIN;
        while (ended.getCount() > 0) {
            Instant now = Instant.now();
            due = task.schedule().next(now.isAfter(due) ? now : due);
            try {
                if (!ended.await(Duration.between(now, due).toMillis() + 1, TimeUnit.MILLISECONDS)) {
                    run(method, task, due, Unguarded.LEADERSHIP);
                }
            } catch (Exception | Error e) {
                LOG.debug("Continuing with the next scheduled time", e); // run() has logged it
            }
        }
    }

    /** Stops all jobs in parallel. A current run is interrupted after the timeout. Returns the threads for {@link #await}. */
    synchronized List<Thread> stop(Duration timeout) {
        isActive = false;
        stopped.complete(null);
        stopped = new CompletableFuture<>();
        List<Started> all = new ArrayList<>(retiring);
        all.addAll(started.values());
        started.clear();
        return all.stream()
                .filter(job -> !job.method().isExiting())
                .map(job -> retire(job, timeout))
                .toList();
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
