package io.matriarch.spring;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;

/**
 * The guarded runners and startup listeners of one election. Spring calls them before the instance can lead, so they wait here and run in
 * order when it does. Startup continues meanwhile.
 */
final class StartupCalls {
    private static final Log LOG = LogFactory.getLog(StartupCalls.class);

    private final String electionName;
    private final Guard guard;

    /** The first call may be running. A thread exists exactly while this is not empty. Guarded by {@code this}. */
    private final Deque<ProxyMethodInvocation> pending = new ArrayDeque<>();

    private boolean isFirstStarted;

    StartupCalls(String electionName, Guard guard) {
        this.electionName = electionName;
        this.guard = guard;
    }

    /** Runs the call if this instance leads and no earlier call waits. Otherwise keeps it, and returns {@link Election.Skipped#CALL}. */
    @Nullable
    Object invoke(ProxyMethodInvocation invocation) throws Throwable {
        if (isEmpty() && guard.admitsCalls(electionName)) {
            Object result = guard.invoke(electionName, invocation::proceed);
            if (result != Election.Skipped.CALL) {
                return result;
            }
        }
        LOG.info(describe(invocation) + " runs when this instance first leads");
        add((ProxyMethodInvocation) invocation.invocableClone());
        return Election.Skipped.CALL;
    }

    private synchronized boolean isEmpty() {
        return pending.isEmpty();
    }

    private synchronized void add(ProxyMethodInvocation invocation) {
        pending.add(invocation);
        if (pending.size() == 1) {
            // The library's threads are daemons, and an application that has only a runner must not exit before it has
            // run.
            Thread thread = new Thread(this::runAll, "matriarch-startup");
            thread.setDaemon(false);
            thread.start();
        }
    }

    private void runAll() {
        ProxyMethodInvocation next = awaitTurn();
        while (next != null && (!attempt(next) || removeFirst())) {
            next = awaitTurn();
        }
    }

    /** Returns the first call when this instance leads, or null at shutdown. */
    private synchronized @Nullable ProxyMethodInvocation awaitTurn() {
        isFirstStarted = false;
        while (!guard.isClosed()) {
            if (guard.admitsCalls(electionName)) {
                isFirstStarted = true;
                return pending.peek();
            }
            try {
                wait(RunningCalls.POLL_INTERVAL.toMillis());
            } catch (InterruptedException e) {
                LOG.debug("Ignoring an interrupt that a startup method has left behind", e);
            }
        }
        return null;
    }

    /** Returns whether more calls wait. */
    private synchronized boolean removeFirst() {
        pending.remove();
        return !pending.isEmpty();
    }

    /** Returns false if the call was skipped, or interrupted by the end of the leadership. */
    private boolean attempt(ProxyMethodInvocation invocation) {
        try {
            return Boolean.TRUE.equals(guard.invoke(electionName, () -> runToItsEnd(invocation)));
        } catch (Throwable e) { // an Error in user code too
            LOG.error(describe(invocation) + " failed, and is not repeated on this instance", e);
            return true;
        }
    }

    private boolean runToItsEnd(ProxyMethodInvocation invocation) throws Throwable {
        Call call = Objects.requireNonNull(Call.current());
        Throwable failure = null;
        try {
            invocation.invocableClone().proceed();
        } catch (Throwable e) { // an interrupt often arrives wrapped in another exception
            if (!call.isInterrupted() && call.leadership().isCurrent()) {
                throw e;
            }
            failure = e;
        }
        boolean isCutShort = failure != null || call.isInterrupted();
        if (isCutShort) {
            LOG.warn(describe(invocation) + " was interrupted. It runs again if this instance leads again", failure);
        }
        return !isCutShort;
    }

    /** Reports the calls that never ran, unless another instance led, which is the normal life of a follower. */
    synchronized void close() {
        notifyAll();
        if (!pending.isEmpty()
                && guard.election(electionName).filter(Election::hasWaited).isEmpty()) {
            pending.stream()
                    .skip(isFirstStarted ? 1 : 0)
                    .forEach(invocation -> LOG.warn(describe(invocation)
                            + " has not run: the application stopped before this instance could run it as the leader"));
        }
    }

    private static String describe(ProxyMethodInvocation invocation) {
        return "@LeaderOnly startup method " + AnnotatedMethods.describe(invocation.getMethod());
    }
}
