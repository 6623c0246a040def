package io.matriarch.spring;

import java.lang.reflect.Method;
import java.time.Instant;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;

/**
 * Repeats the last skipped call of a {@code fixedDelay} or {@code fixedRate} timer when this instance leads. The timer's first
 * call comes before the instance has joined, so a method with a period longer than the time between deployments would never run.
 *
 * <p>The late call runs on the method's own scheduler, because beans rely on a scheduler with one thread to serialize their methods.
 */
final class MissedTick implements SchedulingAwareRunnable {
    private static final Log LOG = LogFactory.getLog(MissedTick.class);

    private final Method method;
    private final String electionName;
    private final String schedulerName;
    private final Guard guard;

    /** The bean whose call was skipped. This and the next two fields are guarded by {@code this}. */
    private @Nullable Object missed;

    private @Nullable Future<?> polling;
    private @Nullable Thread lateCaller;

    /** @param schedulerName the qualifier of the scheduler, or an empty string */
    MissedTick(Method method, String electionName, String schedulerName, Guard guard) {
        this.method = method;
        this.electionName = electionName;
        this.schedulerName = schedulerName;
        this.guard = guard;
    }

    /** Returns whether a call of the timer may proceed. It must not overlap the late call, which does the same work. */
    synchronized boolean enter() {
        if (lateCaller != null && !lateCaller.equals(Thread.currentThread())) {
            return false;
        }
        missed = null;
        return true;
    }

    /** Records that a call of the timer was skipped. */
    synchronized void keep(Object bean) {
        missed = bean;
        if (polling == null && !guard.isClosed()) {
            polling = guard.poll(this::submitIfLeading);
        }
    }

    private void submitIfLeading() {
        TaskScheduler scheduler = guard.scheduler();
        if (guard.isClosed()) {
            stopPolling();
        } else if (scheduler != null && guard.admitsCalls(electionName)) {
            stopPolling();
            try {
                Future<?> _ = scheduler.schedule(this, Instant.now());
            } catch (RejectedExecutionException e) {
                LOG.debug("The scheduler has stopped", e);
            }
        }
    }

    private synchronized void stopPolling() {
        if (polling != null) {
            polling.cancel(false);
            polling = null;
        }
    }

    /** Runs the timer's own task, so that all advice applies and a failure goes to the scheduler's error handler. */
    @Override
    public void run() {
        Object bean;
        synchronized (this) {
            bean = missed;
            if (bean == null) {
                return;
            }
            if (lateCaller != null) { // the previous late call was skipped, and has not returned yet
                keep(bean);
                return;
            }
            missed = null;
            lateCaller = Thread.currentThread();
        }
        try {
            TimerTasks.find(guard.beans(), bean, method).ifPresent(Runnable::run);
        } finally {
            synchronized (this) {
                lateCaller = null;
            }
        }
    }

    @Override
    public @Nullable String getQualifier() {
        return schedulerName.isEmpty() ? null : schedulerName;
    }
}
