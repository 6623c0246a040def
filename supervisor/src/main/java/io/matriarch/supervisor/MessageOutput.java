package io.matriarch.supervisor;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Prints messages on its own thread, so that a blocked standard error cannot prevent a stop or a handover. Thread-safe. */
public final class MessageOutput implements Consumer<String> {
    private static final int MAX_QUEUED = 1000;

    /** The wait for a message, which keeps it in order with the command's output and ahead of an exit. */
    private static final int WAIT_MILLIS = 250;

    private final Consumer<String> target;
    private final ThreadPoolExecutor printer = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(MAX_QUEUED),
            task -> {
                Thread thread = new Thread(task, "messages");
                thread.setDaemon(true);
                return thread;
            },
            new ThreadPoolExecutor.DiscardOldestPolicy());

    /** The last message that was not printed in time. Nobody waits while it is blocked. */
    private volatile @Nullable Future<?> late;

    public MessageOutput(Consumer<String> target) {
        this.target = target;
    }

    /** Queues a message without waiting for it. */
    public void post(String message) {
        printer.execute(() -> target.accept(message));
    }

    @Override
    public void accept(String message) {
        Future<?> printed = printer.submit(() -> target.accept(message));
        Future<?> blocked = late;
        if (blocked != null && !blocked.isDone()) {
            late = printed;
            return;
        }
        try {
            printed.get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            late = printed;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
