package io.matriarch.bench.candidates;

import io.matriarch.harness.proxy.TcpProxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Measures failover between two candidates on one server: the leader resigns or crashes, and the second candidate takes over. Each election
 * uses a new path.
 */
final class CandidateFailoverBenchmark {
    private static final long TIMEOUT_SECONDS = 60;

    private final int port;
    private final int timeoutMillis;
    private int elections;

    /**
     * Creates the benchmark.
     * @param port the client port of the local server
     */
    CandidateFailoverBenchmark(int port, int timeoutMillis) {
        this.port = port;
        this.timeoutMillis = timeoutMillis;
    }

    private String nextPath() {
        return "/bench" + ++elections;
    }

    private String direct() {
        return "127.0.0.1:" + port;
    }

    /** Returns the milliseconds from the leader's resignation until the successor's callback. */
    double resignationMillis(MeasuredCandidate.Library library) throws InterruptedException {
        String path = nextPath();
        CompletableFuture<Long> firstLeads = new CompletableFuture<>();
        CompletableFuture<Long> secondLeads = new CompletableFuture<>();
        MeasuredCandidate first = library.enter(direct(), path, timeoutMillis, firstLeads::complete);
        await(firstLeads);
        MeasuredCandidate second = library.enter(direct(), path, timeoutMillis, secondLeads::complete);
        CandidateList.awaitSize(direct(), path, 2);
        long beganNanos = System.nanoTime();
        first.leave();
        double millis = (await(secondLeads) - beganNanos) / 1e6;
        second.end();
        first.end();
        return millis;
    }

    /**
     * Returns the milliseconds by which the successor's callback exceeds the session timeout. The timeout counts from the last byte that
     * the server received from the leader.
     */
    double crashMillis(MeasuredCandidate.Library library) throws InterruptedException {
        String path = nextPath();
        CompletableFuture<Long> firstLeads = new CompletableFuture<>();
        CompletableFuture<Long> secondLeads = new CompletableFuture<>();
        try (TcpProxy proxy = new TcpProxy(port)) {
            MeasuredCandidate first = library.enter(proxy.connectString(), path, timeoutMillis, firstLeads::complete);
            await(firstLeads);
            MeasuredCandidate second = library.enter(direct(), path, timeoutMillis, secondLeads::complete);
            CandidateList.awaitSize(direct(), path, 2);
            proxy.dropTraffic();
            long overNanos = proxy.lastSentNanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
            double millis = (await(secondLeads) - overNanos) / 1e6;
            second.end();
            proxy.heal();
            first.end();
            return millis;
        }
    }

    private static long await(CompletableFuture<Long> moment) throws InterruptedException {
        try {
            return moment.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("no candidate became leader within " + TIMEOUT_SECONDS + " s", e);
        }
    }
}
