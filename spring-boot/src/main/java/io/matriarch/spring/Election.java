package io.matriarch.spring;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyBuilder;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.election.SignaledCheck;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * A candidacy and the {@link LeaderOnly} calls that run under it.
 *
 * <p>The library deletes a znode only after the listener has returned from {@code SteppedDown}. This listener returns after the last call
 * has ended, so leadership does not pass to another instance while a call is running.
 */
final class Election {
    private static final Log LOG = LogFactory.getLog(Election.class);

    /** The candidacy exists early so that beans can inject it. Its health check keeps it out of the election until {@link #join}. */
    static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    /** Limits how long a call waits for this election to follow the application's own candidacy. */
    private static final Duration FOLLOW_TIMEOUT = Duration.ofSeconds(1);

    /** Limits how long a drain waits for a call with fenced transactions, which may be an endless loop. */
    private static final Duration FENCED_CALL_TIMEOUT = Duration.ofSeconds(5);

    /** The pause before a leader rejoins after an event listener has failed to start its work. */
    private static final Duration REST_AFTER_FAILURE = Duration.ofSeconds(5);

    private final RunningCalls running;
    private final Listener listener;
    private final @Nullable Candidacy followed;
    private final Candidacy candidacy;
    private final Availability availability;
    private final ProblemLog problems;
    private final List<LeaderContainer> containers = new CopyOnWriteArrayList<>();
    private final SignaledCheck health = new SignaledCheck(this::isHealthy, this::staysHealthy);
    private final LongAdder runCalls = new LongAdder();
    private final LongAdder skippedCalls = new LongAdder();

    /** Each running call, with the leadership of this election that admitted it. Guarded by {@code this}. */
    private final Map<Call, Leadership> calls = new HashMap<>();

    /** The calls that started during a drain, except for messages. They admit no others, so the drain ends. Guarded by {@code this}. */
    private final Set<Call> lateCalls = new HashSet<>();

    /** True from {@code Leading} until {@code SteppedDown} has been handled. Guarded by {@code this}. */
    private boolean isLeading;

    /** True from {@code Leading} or the first call until the listeners have returned from {@code SteppedDown}. Guarded by {@code this}. */
    private boolean owesSteppedDown;

    /** The leadership that is about to end, and admits no new calls. */
    private volatile @Nullable Leadership draining;

    private volatile boolean hasJoined;
    private volatile boolean isClosed;
    private volatile boolean isConnected;
    private volatile @Nullable Thread listenerThread;
    private volatile boolean isSteppingDown;
    private volatile boolean hasWaited;

    /** Receives the election's events. It does not throw, because many services halt in their uncaught exception handler. */
    interface Listener {
        Listener NONE = event -> List.of();

        /** Returns the exceptions of the application's listeners. */
        List<Throwable> publish(Object event);
    }

    /** The code of a guarded call. */
    interface Body {
        @Nullable
        Object proceed() throws Throwable;
    }

    /** The kinds of calls, which differ during a drain. A drain always admits a nested call on the same thread. */
    enum Work {
        /** A timer's call, a request or a startup step. It is not admitted. */
        NEW,
        /** A call by other code. It is admitted while an earlier call runs, which may have passed it to an executor. */
        DIRECT,
        /** A message that a container has received. It is admitted. */
        MESSAGE,
        /** An admitted call that advice has moved to another thread. It is admitted again. */
        MOVED
    }

    /** The result of a call that did not run. */
    enum Skipped {
        CALL
    }

    /**
     * Starts a candidacy that has not joined its election yet.
     *
     * @param followed a candidacy that the application created. Its handover cannot be delayed from here, so the instance that leads it
     *     also joins this election, and calls require both leaderships.
     */
    Election(
            CandidacyBuilder builder,
            RunningCalls running,
            Availability availability,
            ProblemLog problems,
            Listener listener,
            @Nullable Candidacy followed) {
        this.running = running;
        this.availability = availability;
        this.problems = problems;
        this.listener = listener;
        this.followed = followed;
        this.candidacy = builder.listener(this::handle)
                .healthy(health, CHECK_INTERVAL)
                .drain(this::drain)
                .start();
        availability.onChange(this::forgetLateCalls);
        availability.onChange(health::signal);
    }

    /** A call that outlasts one drain is an earlier call for the next one. */
    private synchronized void forgetLateCalls() {
        if (isAvailable()) {
            lateCalls.clear();
        }
    }

    /** Returns the candidacy that the application sees. */
    Candidacy candidacy() {
        return followed == null ? candidacy : followed;
    }

    /** The path under which this election has its znodes. */
    String ownPath() {
        return candidacy.path();
    }

    boolean isConnected() {
        return isConnected;
    }

    boolean isClosed() {
        return isClosed;
    }

    long runCalls() {
        return runCalls.sum();
    }

    long skippedCalls() {
        return skippedCalls.sum();
    }

    private boolean isEligible() {
        return hasJoined && (followed == null || followed.leadership().isPresent());
    }

    /** An unavailable leader stays until it has drained. */
    private boolean isHealthy() {
        return isEligible()
                && (isAvailable() || (candidacy.leadership().isPresent() && !isIdle() && !availability.isOverdue()));
    }

    /** The application's own candidacy reports no changes here, so an election that follows it keeps polling. */
    private boolean staysHealthy() {
        return hasJoined && followed == null && availability.isAvailable();
    }

    /** The application's own candidacy would keep leading, so no other instance could take over its calls. */
    private boolean isAvailable() {
        return followed != null || availability.isAvailable();
    }

    Duration drainTimeout() {
        return availability.drainTimeout();
    }

    void addContainer(LeaderContainer container) {
        containers.add(container);
    }

    private boolean hasStoppedContainers() {
        return containers.stream().allMatch(LeaderContainer::isStopped);
    }

    /** Whether a call is inside {@code System.exit}. If it is a listener, its container cannot stop. */
    synchronized boolean isExiting() {
        return calls.keySet().stream().anyMatch(Call::isExiting);
    }

    private synchronized boolean isIdle() {
        return calls.isEmpty() && hasStoppedContainers();
    }

    /** Admits no new calls under the current leadership, which also stops the listener containers. */
    void startDrain() {
        draining = candidacy.leadership().orElse(null);
    }

    /** As at shutdown, an ordinary call is not awaited. It may run until it is interrupted, and would delay all other work. */
    private void drain(Leadership leadership) {
        draining = leadership;
        long startNanos = System.nanoTime();
        Monitors.poll(
                () -> isDrained(startNanos) || !leadership.isCurrent(),
                startNanos + drainTimeout().toNanos());
    }

    /** Whether the work that an interrupt would make the next leader repeat has finished: messages, and calls with fenced transactions. */
    synchronized boolean isDrained(long sinceNanos) {
        return hasStoppedContainers()
                && (System.nanoTime() - sinceNanos > FENCED_CALL_TIMEOUT.toNanos()
                        || calls.keySet().stream().noneMatch(Call::isFenced));
    }

    void join() {
        hasJoined = true;
    }

    /** Leaves the election until the next {@link #join}. */
    void pause() {
        if (hasJoined) {
            candidacy.resign(CHECK_INTERVAL.multipliedBy(2));
        }
        rejectCalls();
    }

    CompletableFuture<Void> closeAsync() {
        isClosed = true;
        CompletableFuture<Void> closed = candidacy.closeAsync();
        rejectCalls();
        return closed;
    }

    /** Call after the leadership has ended, whose reason would otherwise be a failed health check. */
    private synchronized void rejectCalls() {
        hasJoined = false;
        health.signal();
    }

    boolean isListenerThread() {
        return Thread.currentThread().equals(listenerThread);
    }

    /** Whether the current thread is inside a listener for {@code SteppedDown}. */
    boolean isPublishingSteppedDown() {
        return isListenerThread() && isSteppingDown;
    }

    /** Whether this instance has ever waited behind another candidate. */
    boolean hasWaited() {
        return hasWaited || followed != null; // the events of the application's own candidacy are not visible
    }

    /** Whether {@link #invoke} would run new work now. */
    boolean admitsCalls() {
        return admission(Work.NEW) != null;
    }

    /** Returns the leadership under which a call would run now, or null. */
    synchronized @Nullable Leadership admission(Work work) {
        Leadership own = candidacy.leadership().orElse(null);
        if (!hasJoined || own == null) {
            return null;
        }
        Call outer = Call.current();
        boolean isInFlight = work == Work.DIRECT ? calls.size() > lateCalls.size() : work != Work.NEW;
        boolean isNew = !isInFlight && (outer == null || !outer.isWithin(calls.keySet()));
        if (isNew && isDraining(own)) {
            return null;
        }
        return followed == null ? own : followed.leadership().orElse(null);
    }

    private boolean isDraining(Leadership own) {
        return own.equals(draining) || !isAvailable();
    }

    void countSkippedCall() {
        skippedCalls.increment();
        Call outer = Call.current();
        if (outer != null) {
            outer.noteSkippedWork();
        }
    }

    /** Waits until all calls have ended and the listeners have handled {@code SteppedDown}; returns false on timeout. */
    synchronized boolean awaitStopped(long deadlineNanos) throws InterruptedException {
        while ((isLeading && !Call.isExiting(listenerThread)) || !calls.isEmpty()) {
            long remainingNanos = deadlineNanos - System.nanoTime();
            if (remainingNanos <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, remainingNanos);
        }
        return true;
    }

    /** Waits until the listeners have handled {@code SteppedDown}, but not for calls. */
    synchronized void awaitSteppedDown(long deadlineNanos) {
        Monitors.awaitUninterruptibly(this, () -> !owesSteppedDown || Call.isExiting(listenerThread), deadlineNanos);
    }

    /** Runs the body if it has an {@link #admission}; otherwise returns {@link Skipped#CALL}. */
    @Nullable
    Object invoke(Work work, Body body) throws Throwable {
        awaitFollowed();
        Call call;
        Leadership own;
        synchronized (this) {
            // Leadership ends before handle() takes this lock, so handle() sees every call that is admitted here.
            own = candidacy.leadership().orElse(null);
            boolean isLate = own != null && work != Work.MESSAGE && isDraining(own);
            Leadership visible = admission(work);
            if (own == null || visible == null) {
                countSkippedCall();
                return Skipped.CALL;
            }
            call = Call.begin(visible);
            calls.put(call, own);
            owesSteppedDown = true; // Leading may still be queued
            if (isLate) {
                lateCalls.add(call);
            }
            running.started();
        }
        runCalls.increment();
        Future<?> watchdog = null;
        try {
            // SteppedDown can be late: it is queued behind an application listener that may be blocked.
            watchdog = running.poll(() -> watch(call, own));
            return body.proceed();
        } finally {
            if (watchdog != null) {
                watchdog.cancel(false);
            }
            end(call);
        }
    }

    private void awaitFollowed() {
        if (followed == null || !isEligible() || candidacy.leadership().isPresent()) {
            return;
        }
        try {
            candidacy.awaitLeadership(FOLLOW_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IllegalStateException e) {
            LOG.debug("Skipping a @LeaderOnly call", e);
        }
    }

    private void watch(Call call, Leadership own) {
        interruptIfEnded(call, own);
        if (call.isInterrupted() && call.isExiting()) {
            release(call);
        }
    }

    private static void interruptIfEnded(Call call, Leadership own) {
        if (!own.isCurrent() || !call.leadership().isCurrent()) {
            call.interrupt();
        }
    }

    private synchronized void end(Call call) {
        call.end();
        release(call);
    }

    private synchronized void release(Call call) {
        if (calls.remove(call) != null) {
            lateCalls.remove(call);
            running.ended();
            notifyAll();
        }
    }

    private void handle(CandidacyEvent event) {
        track(event);
        isSteppingDown = event instanceof CandidacyEvent.SteppedDown;
        listenerThread = Thread.currentThread();
        try {
            List<Throwable> failures = listener.publish(event);
            if (event instanceof CandidacyEvent.Leading leading && !failures.isEmpty()) {
                resignAfter(failures.get(0), leading.leadership());
            }
        } finally {
            listenerThread = null;
            if (event instanceof CandidacyEvent.SteppedDown down) {
                awaitCalls(down.leadership());
            }
        }
    }

    private void resignAfter(Throwable failure, Leadership leadership) {
        String message = "An event listener threw " + failure + " on the event Leading";
        if (leadership.isCurrent()) {
            message += "; resigning, and rejoining in " + REST_AFTER_FAILURE.toSeconds() + " s";
            candidacy.resign(REST_AFTER_FAILURE);
        }
        handle(CandidacyEvent.Warning.of(message));
    }

    private synchronized void track(CandidacyEvent event) {
        if (event instanceof CandidacyEvent.Connected) {
            isConnected = true;
        } else if (event instanceof CandidacyEvent.Disconnected || event instanceof CandidacyEvent.Closed) {
            isConnected = false;
        } else if (event instanceof CandidacyEvent.Waiting) {
            hasWaited = true;
        } else if (event instanceof CandidacyEvent.Leading leading) {
            isLeading = true;
            owesSteppedDown = true;
            LOG.info("Acquired " + leading.leadership());
        } else if (event instanceof CandidacyEvent.SteppedDown down) {
            calls.forEach(Election::interruptIfEnded);
            LOG.info("Ended " + down.leadership() + ": " + down.reason());
        } else if (event instanceof CandidacyEvent.Warning warning) {
            problems.warn(warning.message());
        }
    }

    private synchronized void awaitCalls(Leadership ended) {
        owesSteppedDown = false;
        notifyAll();
        boolean wasInterrupted = false;
        while (calls.containsValue(ended)) {
            try {
                wait();
            } catch (InterruptedException e) {
                wasInterrupted = true; // returning now would release the znode
            }
        }
        isLeading = false;
        notifyAll();
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
