package io.matriarch.admin.connection;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A deadline on the monotonic clock. It counts all elapsed time, whether that is spent in sleeps or in requests. Immutable. */
public final class TimeLimit {
    private final long startNanos = System.nanoTime();
    private final long millis;

    /** A call that can block for longer than its own timeouts suggest. */
    public interface BlockingCall<T> {
        T run() throws IOException;
    }

    private TimeLimit(long millis) {
        this.millis = millis;
    }

    /** Returns a limit that ends {@code millis} from now. */
    public static TimeLimit after(long millis) {
        return new TimeLimit(millis);
    }

    /** Returns the whole length. */
    public long millis() {
        return millis;
    }

    /** Returns the remaining time; 0 after the deadline. */
    public long leftMillis() {
        return Math.max(0, millis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
    }

    public boolean isOver() {
        return leftMillis() == 0;
    }

    /** Returns the remaining time for a socket, which would treat 0 as no timeout. */
    int socketTimeoutMillis() {
        return (int) Math.max(1, Math.min(leftMillis(), Integer.MAX_VALUE));
    }

    /** Sleeps for {@code pauseMillis} or until the deadline, and returns whether any time is left. */
    public boolean pause(long pauseMillis) throws InterruptedException {
        Thread.sleep(Math.min(pauseMillis, leftMillis()));
        return !isOver();
    }

    /**
     * Runs {@code task} on a daemon thread and waits for its result. Like a socket read, the wait ignores interrupts.
     *
     * @throws SocketTimeoutException at the deadline; the task continues, and its result is discarded
     */
    public <T> T call(BlockingCall<T> task) throws IOException {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        result.complete(task.run());
                    } catch (IOException | RuntimeException | Error e) {
                        result.completeExceptionally(e);
                    }
                },
                "matriarch-timed-call");
        thread.setDaemon(true);
        thread.start();
        try {
            return result.orTimeout(leftMillis(), TimeUnit.MILLISECONDS).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof TimeoutException) {
                throw new SocketTimeoutException("timed out after " + millis + " ms");
            } else if (e.getCause() instanceof IOException failure) {
                throw failure;
            } else if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }
}
