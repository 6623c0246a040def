package io.matriarch.admin.http;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Gives each request of the JDK's HTTP server a thread, because that server blocks while it reads a request. At the limit, the oldest
 * request is interrupted, which closes its connection. Slow clients therefore cannot delay a probe.
 */
final class ExchangeThreads implements Executor, AutoCloseable {
    static final int MAX_REQUESTS = 64;

    private final Deque<Future<?>> running = new ArrayDeque<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "http");
        thread.setDaemon(true);
        return thread;
    });

    @Override
    public synchronized void execute(Runnable exchange) {
        running.removeIf(Future::isDone);
        if (running.size() == MAX_REQUESTS) {
            running.remove().cancel(true);
        }
        running.add(threads.submit(exchange));
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
