package io.matriarch.bench.candidates;

import io.matriarch.harness.proxy.ClientProxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Measures failover between candidates on one server: the leader resigns or crashes, and the second candidate takes over. Each election
 * uses a new path.
 */
final class CandidateFailoverBenchmark {
    private static final long TIMEOUT_SECONDS = 60;

    private final int port;
    private final int timeoutMillis;
    private final int candidates;
    private int elections;

    /**
     * Creates the benchmark.
     * @param port the client port of the local server
     * @param candidates the size of each election; at least 2
     */
    CandidateFailoverBenchmark(int port, int timeoutMillis, int candidates) {
        this.candidates = candidates;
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
        List<MeasuredCandidate> others = enterOthers(library, path);
        long beganNanos = System.nanoTime();
        first.leave();
        double millis = (await(secondLeads) - beganNanos) / 1e6;
        others.forEach(MeasuredCandidate::end);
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
        try (ClientProxy proxy = ClientProxy.raw(port)) {
            MeasuredCandidate first = library.enter(proxy.connectString(), path, timeoutMillis, firstLeads::complete);
            await(firstLeads);
            MeasuredCandidate second = library.enter(direct(), path, timeoutMillis, secondLeads::complete);
            CandidateList.awaitSize(direct(), path, 2);
            List<MeasuredCandidate> others = enterOthers(library, path);
            proxy.dropTraffic();
            long overNanos = proxy.lastSentNanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
            double millis = (await(secondLeads) - overNanos) / 1e6;
            others.forEach(MeasuredCandidate::end);
            second.end();
            proxy.heal();
            first.end();
            return millis;
        }
    }

    /** Adds the candidates that wait behind the successor. */
    private List<MeasuredCandidate> enterOthers(MeasuredCandidate.Library library, String path)
            throws InterruptedException {
        List<MeasuredCandidate> others = new ArrayList<>();
        for (int i = 2; i < candidates; i++) {
            others.add(library.enter(direct(), path, timeoutMillis, nanos -> {}));
        }
        if (!others.isEmpty()) {
            CandidateList.awaitSize(direct(), path, candidates);
        }
        return others;
    }

    private static long await(CompletableFuture<Long> moment) throws InterruptedException {
        try {
            return moment.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("no candidate became leader within " + TIMEOUT_SECONDS + " s", e);
        }
    }
}
