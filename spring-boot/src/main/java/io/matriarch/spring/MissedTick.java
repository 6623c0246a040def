package io.matriarch.spring;

import java.time.Instant;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ReflectionUtils;

/**
 * Keeps the last skipped call of a {@code fixedDelay} or {@code fixedRate} method, and makes it when this instance leads. The timer's first
 * call comes before the instance has joined, so a method with a period longer than the time between deployments would never run.
 *
 * <p>The late call runs on the method's own scheduler, because beans rely on a scheduler with one thread to serialize their methods.
 */
final class MissedTick implements SchedulingAwareRunnable {
    private static final Log LOG = LogFactory.getLog(MissedTick.class);

    private final String electionName;
    private final String schedulerName;
    private final Guard guard;

    /** All guarded by {@code this}. */
    private @Nullable ProxyMethodInvocation missed;

    private @Nullable Future<?> polling;
    private boolean isCatchingUp;

    /** @param schedulerName the qualifier of the scheduler, or an empty string */
    MissedTick(String electionName, String schedulerName, Guard guard) {
        this.electionName = electionName;
        this.schedulerName = schedulerName;
        this.guard = guard;
    }

    /** Runs the call if this instance leads. Otherwise keeps it, and returns {@link Election.Skipped#CALL}. */
    @Nullable
    Object invoke(ProxyMethodInvocation invocation) throws Throwable {
        synchronized (this) {
            if (isCatchingUp && Guard.isInside(ScheduledMethodRunnable.class)) {
                return Election.Skipped
                        .CALL; // the timer's calls must not overlap, and the late call does this one's work
            }
            missed = null;
        }
        return runOrKeep(invocation);
    }

    private @Nullable Object runOrKeep(ProxyMethodInvocation invocation) throws Throwable {
        Object result = guard.invoke(electionName, invocation::proceed);
        if (result == Election.Skipped.CALL) {
            keep((ProxyMethodInvocation) invocation.invocableClone());
        }
        return result;
    }

    private synchronized void keep(ProxyMethodInvocation invocation) {
        missed = invocation;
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
                Future<?> unused = scheduler.schedule(this, Instant.now());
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

    /** Makes the late call. A failure goes to the scheduler's error handler, as for the timer's calls. */
    @Override
    public void run() {
        ProxyMethodInvocation invocation;
        synchronized (this) {
            invocation = missed;
            if (invocation == null || isCatchingUp) {
                return;
            }
            missed = null;
            isCatchingUp = true;
        }
        try {
            runOrKeep(invocation);
        } catch (Throwable e) {
            ReflectionUtils.rethrowRuntimeException(e);
        } finally {
            synchronized (this) {
                isCatchingUp = false;
            }
        }
    }

    @Override
    public @Nullable String getQualifier() {
        return schedulerName.isEmpty() ? null : schedulerName;
    }
}
