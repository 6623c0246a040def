package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.concurrent.SerialExecutor;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Passes warnings to a listener, each distinct message at most once a minute. */
public final class WarningLimiter {
    /** The default listener. */
    public static final Consumer<String> LOGGED =
            what -> System.getLogger("io.matriarch.candidate").log(System.Logger.Level.WARNING, what);

    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final SerialExecutor listening;
    private final Consumer<String> listener;
    private final Map<String, Long> reportedAtNanos = new HashMap<>();

    /** Creates a reporter that runs the listener on {@code threads}, one call at a time. */
    public WarningLimiter(Consumer<String> listener, Executor threads) {
        this.listener = listener;
        this.listening = new SerialExecutor(threads);
    }

    public void report(String what) {
        if (isDue(what, System.nanoTime())) {
            listening.execute(() -> listener.accept(what));
        }
    }

    private synchronized boolean isDue(String what, long now) {
        reportedAtNanos.values().removeIf(at -> now - at >= PAUSE_NANOS);
        return reportedAtNanos.putIfAbsent(what, now) == null;
    }
}
