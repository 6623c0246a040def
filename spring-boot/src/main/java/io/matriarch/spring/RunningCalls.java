package io.matriarch.spring;

import io.matriarch.candidate.ElectionSession;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;

/**
 * Counts the annotated methods that are running, and closes the starter's session after the last one has returned. Closing the session
 * earlier would delete its znodes and let another instance start the same work.
 */
final class RunningCalls implements DisposableBean {
    static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, task -> daemon("matriarch-guard", task));
    private @Nullable ElectionSession session;
    private int count;
    private boolean isDestroyed;

    RunningCalls() {
        // The thread ends when it is idle, so calls that outlive the application context are still checked.
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    synchronized ElectionSession closeAtShutdown(ElectionSession owned) {
        session = owned;
        return owned;
    }

    /** Whether the starter has created this session, as opposed to the application. */
    synchronized boolean owns(ElectionSession other) {
        return other.equals(session);
    }

    /** Repeats a short check until the result is cancelled. No application code runs on this thread. */
    Future<?> poll(Runnable check) {
        long nanos = POLL_INTERVAL.toNanos();
        return timer.scheduleWithFixedDelay(check, nanos, nanos, TimeUnit.NANOSECONDS);
    }

    synchronized void started() {
        count++;
    }

    synchronized void ended() {
        count--;
        ElectionSession unused = takeUnusedSession();
        if (unused != null) {
            daemon("matriarch-close", unused::close).start();
        }
    }

    @Override
    public void destroy() {
        ElectionSession unused;
        synchronized (this) {
            isDestroyed = true;
            unused = takeUnusedSession();
        }
        if (unused != null) {
            unused.close();
        }
    }

    private @Nullable ElectionSession takeUnusedSession() {
        if (!isDestroyed || count > 0) {
            return null;
        }
        ElectionSession unused = session;
        session = null;
        return unused;
    }
}
