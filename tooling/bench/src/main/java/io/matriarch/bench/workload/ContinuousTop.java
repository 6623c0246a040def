package io.matriarch.bench.workload;

import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.load.LoadResult;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/** Keeps the servers measuring their load during a workload, as {@code matriarch ensemble top --follow} does. */
final class ContinuousTop {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private ContinuousTop() {}

    static LoadResult during(List<InetSocketAddress> servers, WorkloadRound.Activity workload) throws IOException {
        AtomicBoolean isDone = new AtomicBoolean();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<?>> queries = new ArrayList<>();
            servers.forEach(server -> queries.add(threads.submit(() -> query(server, isDone))));
            LoadResult result = workload.run();
            isDone.set(true);
            for (Future<?> query : queries) {
                query.get();
            }
            return result;
        } catch (ExecutionException e) {
            throw new IOException("a server did not measure its load: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } finally {
            isDone.set(true);
            threads.shutdown();
        }
    }

    private static boolean query(InetSocketAddress server, AtomicBoolean isDone) throws IOException {
        while (!isDone.get()) {
            String response = FourLetterWord.send(server, "busy", TIMEOUT);
            if (!response.startsWith("{")) {
                throw new IOException(server + " responded with '" + response.strip() + "'");
            }
        }
        return true;
    }
}
