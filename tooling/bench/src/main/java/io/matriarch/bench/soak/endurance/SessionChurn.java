package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.Checks;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Runs short sessions on many threads, so that they share fsyncs. Replaces each session that a fault interrupts. */
final class SessionChurn implements AutoCloseable {
    private static final int THREADS = 32;

    /** The other threads use TLS 1.2, whose resumption needs no key exchange and costs a fraction. */
    private static final int TLS_1_3_THREADS = 2;

    /** A thread then reads the application's certificate again and forgets its TLS sessions, like a new process. */
    private static final int SESSIONS_PER_TLS_CLIENT = 1_000;

    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    private final DeployedEnsemble ensemble;
    private final Events events;
    private final long seed;
    private final Semaphore due = new Semaphore(0);
    private final AtomicLong lastNumber = new AtomicLong();
    private final List<Thread> threads = new ArrayList<>();
    private long requested;
    private volatile @Nullable RuntimeException failure;
    private volatile @Nullable IOException lastInterruption;

    SessionChurn(DeployedEnsemble ensemble, Events events, long seed) {
        this.ensemble = ensemble;
        this.events = events;
        this.seed = seed;
    }

    /** Starts the threads, which wait for {@link #add}. */
    void start() {
        for (int i = 0; i < THREADS; i++) {
            String protocol = i < TLS_1_3_THREADS ? TlsClient.TLS_1_3 : TlsClient.TLS_1_2;
            Thread thread = new Thread(() -> work(protocol), "churn-" + i);
            thread.setDaemon(true);
            thread.start();
            threads.add(thread);
        }
    }

    void add(int sessions) {
        requested += sessions;
        due.release(sessions);
    }

    /** Waits until at most this many of the added sessions are incomplete. */
    void awaitBacklog(int sessions) {
        Checks.await("the sessions are complete", () -> {
            if (failure != null) {
                throw new IllegalStateException("a session failed", failure);
            }
            boolean isDone = requested - events.get(Events.Kind.SESSIONS) <= sessions;
            IOException interruption = lastInterruption;
            if (!isDone && interruption != null) {
                throw interruption; // as the cause of a timeout
            }
            return isDone;
        });
    }

    private void work(String protocol) {
        try {
            TlsClient tls = null;
            for (long count = 0; ; count++) {
                due.acquire();
                try {
                    if (tls == null || count % SESSIONS_PER_TLS_CLIENT == 0) {
                        tls = new TlsClient(ensemble.appCredentials(), protocol);
                    }
                    new ChurnSession(ensemble, events, seed, lastNumber.incrementAndGet()).run(tls);
                } catch (IOException e) {
                    lastInterruption = e;
                    events.count(Events.Kind.INTERRUPTED_SESSIONS);
                    due.release();
                    Thread.sleep(RETRY_DELAY.toMillis());
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
