package io.matriarch.compat.overload;

import io.matriarch.harness.ensemble.Loopback;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A quiet client and an election on each server. None of their requests may fail, and they may not lose a connection or a session. */
final class Bystanders {
    private static final String QUIET = "/quiet";
    private static final String CONFIG = "/quiet-config";
    private static final int CONFIG_BYTES = 100_000;
    private static final int CANDIDATES = 3;
    private static final int PAUSE_MILLIS = 50;

    /** At the limit of connections, a server can tell applications apart only by their address. */
    private static final InetAddress SOURCE = otherLoopbackAddress();

    private final Trial trial;
    private final List<Semaphore> rounds = new ArrayList<>();
    private final List<CompletableFuture<Void>> running = new ArrayList<>();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private long slowestMillis;
    private String slowestRequest = "none";
    private long largeCloseMillis;

    Bystanders(Trial trial) {
        this.trial = trial;
    }

    private static InetAddress otherLoopbackAddress() {
        return new InetSocketAddress(Loopback.has("127.0.0.2") ? "127.0.0.2" : "127.0.0.1", 0).getAddress();
    }

    void start(PipelineClient admin, List<InetSocketAddress> servers) throws IOException {
        // These znodes remain from the previous trial, unless the servers are new.
        admin.attempt(Requests.create(QUIET, 8, Requests.PERSISTENT));
        admin.attempt(Requests.create(CONFIG, CONFIG_BYTES, Requests.PERSISTENT));
        for (InetSocketAddress server : servers) {
            String election = "/election-" + server.getPort();
            admin.attempt(Requests.create(election, 0, Requests.PERSISTENT));
            PipelineClient quiet = open(server);
            repeat(
                    "quiet client",
                    () -> {
                        timed("small read", () -> quiet.call(Requests.get(QUIET)));
                        timed("100 KB read", () -> quiet.call(Requests.get(CONFIG)));
                        timed("write", () -> quiet.call(Requests.set(QUIET, 8)));
                    },
                    List.of(quiet));
            Deque<PipelineClient> candidates = new ArrayDeque<>();
            for (int i = 0; i < CANDIDATES; i++) {
                join(server, election, candidates);
            }
            repeat("election", () -> restartLeader(server, election, candidates), candidates);
        }
    }

    /** Waits until each bystander has completed a round that started after this call. */
    void awaitRound() throws InterruptedException {
        rounds.forEach(Semaphore::drainPermits);
        for (Semaphore completed : rounds) {
            completed.acquire(2);
        }
    }

    void stop() {
        stopped.countDown();
        running.forEach(CompletableFuture::join);
    }

    synchronized long slowestMillis() {
        return slowestMillis;
    }

    synchronized String slowestRequest() {
        return slowestRequest;
    }

    /** Returns the highest latency during a {@link LargeClose}, which {@link #slowestMillis} excludes. */
    synchronized long largeCloseMillis() {
        return largeCloseMillis;
    }

    private void restartLeader(InetSocketAddress server, String election, Deque<PipelineClient> candidates)
            throws Exception {
        PipelineClient leader = candidates.remove();
        PipelineClient successor = candidates.element();
        timed("watch", () -> successor.call(new Request.GetChildren(election, true, false)));
        timed("closeSession", leader::closeSession);
        timed("event", () -> successor.awaitEvents(1));
        // Another application can take the free room before the candidate returns.
        stopped.await(PAUSE_MILLIS / 2, TimeUnit.MILLISECONDS);
        timed("join", () -> join(server, election, candidates));
        timed("getChildren", () -> {
            List<String> names = candidates.getLast().children(election);
            if (names.size() != CANDIDATES) {
                throw new IllegalStateException("expected " + CANDIDATES + " candidates, but found " + names);
            }
        });
    }

    private void join(InetSocketAddress server, String election, Deque<PipelineClient> candidates) throws IOException {
        PipelineClient candidate = open(server);
        candidate.call(Requests.create(Requests.child(election, 0, 46), 20, Requests.EPHEMERAL | Requests.SEQUENTIAL));
        candidates.add(candidate);
    }

    private PipelineClient open(InetSocketAddress server) throws IOException {
        // A candidate sends no pings while the others restart.
        return trial.open(server, SOURCE, Pace.HEALTHY, 4 * trial.deadlineMillis());
    }

    private void repeat(String name, Workload.Task round, Collection<PipelineClient> sessions) {
        Semaphore completed = new Semaphore(0);
        rounds.add(completed);
        running.add(trial.startRequired(name, () -> {
            do {
                round.run();
                completed.release();
            } while (!stopped.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS));
            for (PipelineClient session : sessions) {
                session.call(new Request.Ping());
                session.closeSession();
            }
        }));
    }

    private void timed(String request, Workload.Task task) throws Exception {
        String phase = trial.phase();
        long startNanos = System.nanoTime();
        try {
            task.run();
        } finally {
            recordLatency(request + " during " + phase, (System.nanoTime() - startNanos) / 1_000_000);
        }
    }

    private synchronized void recordLatency(String request, long millis) {
        if (trial.phase().equals(LargeClose.PHASE)) {
            largeCloseMillis = Math.max(largeCloseMillis, millis);
        } else if (millis > slowestMillis) {
            slowestMillis = millis;
            slowestRequest = request;
        }
    }
}
