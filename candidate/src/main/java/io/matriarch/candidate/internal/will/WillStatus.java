package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.internal.concurrent.SerialExecutor;
import io.matriarch.candidate.internal.concurrent.UserThreads;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tracks whether a session has a last will, and reports each change to the application's listener without waiting for it. */
final class WillStatus {
    /** The changes alternate, so a listener that falls further behind skips them in pairs. */
    private static final int MAX_PENDING = 16;

    private final Consumer<Boolean> listener;
    private final Executor threads;
    private final SerialExecutor listening;
    private final long graceMillis;

    private volatile boolean hasWill;

    /** The changes for which the listener has not returned. Guarded by this, like the fields below. */
    private int pending;

    private boolean lastReported;
    private boolean isClosed;
    private @Nullable FutureTask<?> currentCall;

    /** @param graceMillis the time that each call of the listener may take once the session is closed, before it is interrupted */
    WillStatus(Consumer<Boolean> listener, Executor threads, long graceMillis) {
        this.listener = listener;
        this.threads = threads;
        this.listening = new SerialExecutor(threads);
        this.graceMillis = graceMillis;
    }

    boolean hasWill() {
        return hasWill;
    }

    synchronized void set(boolean now) {
        if (isClosed || hasWill == now) {
            return;
        }
        hasWill = now;
        pending++;
        if (pending == 1) {
            listening.execute(this::deliver);
        } else if (pending > MAX_PENDING) {
            pending -= 2;
        }
    }

    /** Reports that there is no last will, and ignores later changes. */
    synchronized void close() {
        if (!isClosed) {
            set(false);
            isClosed = true;
            limit(currentCall);
        }
    }

    private void deliver() {
        do {
            nextCall().run();
        } while (hasMore());
    }

    private synchronized Runnable nextCall() {
        lastReported = !lastReported;
        boolean value = lastReported;
        FutureTask<?> call = new FutureTask<>(() -> notifyListener(value), true);
        currentCall = call;
        if (isClosed) {
            limit(call);
        }
        return call;
    }

    private void notifyListener(boolean value) {
        try {
            listener.accept(value);
        } catch (Throwable e) { // Application code may also throw an Error.
            UserThreads.reportUncaught(e);
        }
    }

    private synchronized boolean hasMore() {
        var _ = Thread.interrupted(); // The interrupt was meant for the previous call.
        currentCall = null;
        pending--;
        return pending > 0;
    }

    private void limit(@Nullable FutureTask<?> call) {
        if (call != null) {
            threads.execute(() -> {
                try {
                    call.get(graceMillis, TimeUnit.MILLISECONDS);
                } catch (TimeoutException | InterruptedException | ExecutionException e) {
                    call.cancel(true);
                }
            });
        }
    }
}
