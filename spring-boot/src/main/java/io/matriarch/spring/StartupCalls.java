package io.matriarch.spring;

import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * The guarded runners and startup listeners of one election. Spring calls them before the instance can lead, so they wait here and run in
 * order when it does. Startup continues meanwhile. An {@code @Async} call leaves the queue when its executor has accepted it.
 */
final class StartupCalls {
    private static final Log LOG = LogFactory.getLog(StartupCalls.class);

    /** The call that this thread is sending through its proxy, until the call has reached {@link GuardedMethod#enter}. */
    private static final ThreadLocal<@Nullable StartupCall> REPLAYED = new ThreadLocal<>();

    private final String electionName;
    private final Guard guard;

    /** The calls that have not started. Guarded by {@code this}. */
    private final Deque<StartupCall> pending = new ArrayDeque<>();

    /** Makes the calls, and exists until it finds none. Guarded by {@code this}. */
    private @Nullable Thread thread;

    /** @param replay makes the call again, through all of the bean's advice */
    record StartupCall(GuardedMethod owner, Method method, Election.Body replay) {
        String describe() {
            return "@LeaderOnly startup method " + AnnotatedMethods.describe(method);
        }
    }

    StartupCalls(String electionName, Guard guard) {
        this.electionName = electionName;
        this.guard = guard;
    }

    /** Returns the deferred call of that method that this thread is making, or null. */
    static @Nullable StartupCall takeReplayed(GuardedMethod owner) {
        StartupCall call = REPLAYED.get();
        if (call == null || !call.owner().equals(owner)) {
            return null;
        }
        REPLAYED.remove();
        return call;
    }

    /** Returns true if the call has its turn, or if this instance leads and no earlier call waits. Otherwise keeps the call. */
    boolean enter(StartupCall call) {
        boolean leads = guard.admitsCalls(electionName); // may create beans, so not under the lock
        synchronized (this) {
            if (thread == null ? leads : thread.equals(Thread.currentThread())) {
                return true;
            }
            LOG.info(call.describe() + " runs when this instance first leads");
            pending.addLast(call);
            startThread();
            return false;
        }
    }

    /** Runs the method under the guard. Keeps the call for the next leadership if it is skipped or interrupted. */
    @Nullable
    Object invoke(StartupCall call, Election.Body method) throws Throwable {
        Object result = guard.invoke(electionName, Election.Work.NEW, () -> runToItsEnd(call, method));
        if (result == Election.Skipped.CALL) {
            synchronized (this) {
                pending.addFirst(call);
                startThread();
            }
        }
        return result;
    }

    private @Nullable Object runToItsEnd(StartupCall startup, Election.Body method) throws Throwable {
        Call call = Objects.requireNonNull(Call.current());
        Throwable failure = null;
        try {
            Object result = method.proceed();
            if (!call.isInterrupted() || guard.isClosed()) { // a runner may close the application itself
                return result;
            }
        } catch (Throwable e) { // an interrupt often arrives wrapped in another exception
            if (!call.isInterrupted() && call.leadership().isCurrent()) {
                throw e;
            }
            failure = e;
        }
        boolean isFinal =
                guard.election(electionName).filter(Election::isClosed).isPresent();
        String outcome = isFinal ? " by shutdown" : ". It runs again if this instance leads again";
        LOG.warn(startup.describe() + " was interrupted" + outcome, failure);
        return isFinal ? startup.owner().skippedResult() : Election.Skipped.CALL;
    }

    private void startThread() {
        if (thread == null) {
            thread = new Thread(this::runAll, "matriarch-startup");
            thread.setDaemon(false); // an application that has only a runner must not exit before it has run
            thread.start();
        }
    }

    private void runAll() {
        for (StartupCall call = awaitTurn(); call != null; call = awaitTurn()) {
            REPLAYED.set(call);
            try {
                call.replay().proceed();
            } catch (Throwable e) { // an Error in user code too
                LOG.error(call.describe() + " failed, and is not repeated on this instance", e);
            } finally {
                REPLAYED.remove();
            }
        }
    }

    /** Removes the first call when this instance leads. Returns null if no call waits, or at shutdown. */
    private synchronized @Nullable StartupCall awaitTurn() {
        while (!guard.isClosed() && !pending.isEmpty()) {
            if (guard.admitsCalls(electionName)) {
                return pending.remove();
            }
            try {
                wait(RunningCalls.POLL_INTERVAL.toMillis());
            } catch (InterruptedException e) {
                LOG.debug("Ignoring an interrupt that a startup method has left behind", e);
            }
        }
        thread = null;
        return null;
    }

    /** Reports the calls that never ran, unless another instance led, which is the normal life of a follower. */
    synchronized void close() {
        notifyAll();
        if (!pending.isEmpty()
                && guard.election(electionName).filter(Election::hasWaited).isEmpty()) {
            pending.forEach(call -> LOG.warn(call.describe()
                    + " has not run: the application stopped before this instance could run it as the leader"));
        }
    }
}
