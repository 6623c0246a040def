package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.Witness;
import io.matriarch.candidate.internal.concurrent.SerialExecutor;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Leaves a last will with a {@link Witness} after each connection, because the session, its password or the servers' addresses may have
 * changed. Retries until the preferred witness holds the will, because the host's service may start late or restart. Without a witness,
 * the session of a dead process expires after its timeout.
 */
public final class WillKeeper implements SessionListener {
    private static final long FIRST_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Each attempt may start a process, and most hosts without a witness never get one. */
    private static final long LONGEST_RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    /**
     * A way to obtain a witness.
     *
     * @param name identifies the source across attempts
     * @param opener starts or connects to the witness; may block
     * @param risk the reason why the witness may fail to close the session, or null if it is reliable. An unreliable witness receives the
     *     will, but the application is notified that there is none
     */
    record Source(
            String name,
            Callable<? extends Witness> opener,
            @Nullable String risk) {}

    /** The witness that holds the will. Compared by identity, because a supplier may return the same witness again. */
    private static final class Holder {
        final String source;
        final Witness witness;

        Holder(String source, Witness witness) {
            this.source = source;
            this.witness = witness;
        }
    }

    private final Session session;
    private final Function<ZooKeeper, List<Source>> sources;
    private final Function<ZooKeeper, LastWill> wills;
    private final Consumer<String> warn;
    private final WillStatus status;
    private final WitnessCalls calls;

    /** Runs everything that waits for a witness. */
    private final SerialExecutor work;

    /** The client of the session that needs a will, or null. Changed together with {@link #status}, while holding this object's lock. */
    private volatile @Nullable ZooKeeper client;

    /** The session that connected last. Confined to the session's thread. */
    private long sessionId;

    // The remaining fields are confined to the work executor.
    private @Nullable Holder holder;
    private String lastProblem = "";
    private long retryNanos = FIRST_RETRY_NANOS;

    /** Counts scheduled retries, so that only the latest one runs. */
    private long retries;

    /**
     * Creates a keeper that has to be added as a listener of the session.
     *
     * @param sources returns the sources that are currently available, in order of preference
     * @param warn receives the reason why there is no last will, whenever it changes
     */
    WillKeeper(
            Session session,
            Function<ZooKeeper, List<Source>> sources,
            Function<ZooKeeper, LastWill> wills,
            Consumer<Boolean> listener,
            Consumer<String> warn) {
        this.session = session;
        this.warn = warn;
        this.sources = sources;
        this.wills = wills;
        this.status = new WillStatus(listener, session.userThreads(), session.requestedTimeoutMillis());
        this.calls = new WitnessCalls(session.userThreads(), CALL_TIMEOUT);
        this.work = new SerialExecutor(session.userThreads());
    }

    public boolean hasWill() {
        return status.hasWill();
    }

    @Override
    public void connected(long id, int timeoutMillis) {
        if (id != sessionId) {
            sessionId = id;
            changeClient(session.keeper().client());
        }
        work.execute(this::leaveWill);
    }

    private synchronized void changeClient(@Nullable ZooKeeper next) {
        client = next;
        status.set(false);
    }

    /** Does nothing if the session of {@code owner} ended while a witness was being called. */
    private synchronized void confirm(ZooKeeper owner, boolean hasWill) {
        if (owner == client) {
            status.set(hasWill);
        }
    }

    private void leaveWill() {
        ZooKeeper owner = client;
        if (owner == null) {
            return;
        }
        LastWill will = wills.apply(owner);
        List<String> problems = new ArrayList<>();
        for (Source source : sources.apply(owner)) {
            try {
                handOver(will, source);
                accepted(owner, source, problems);
                return;
            } catch (IOException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        dismissHolder();
        report(owner, problems);
        retryLater();
    }

    /** @param problems the failures of the sources that would have been preferred */
    private void accepted(ZooKeeper owner, Source source, List<String> problems) {
        String risk = source.risk();
        confirm(owner, risk == null);
        if (risk == null) {
            lastProblem = "";
        } else {
            problems.add(risk);
            report(owner, problems);
        }
        if (problems.isEmpty()) {
            retryNanos = FIRST_RETRY_NANOS;
        } else {
            retryLater();
        }
    }

    /** Makes the witness of {@code source} the holder. Another holder keeps the will until then. */
    private void handOver(LastWill will, Source source) throws IOException {
        if (will.servers().isEmpty()) {
            throw new IOException("only the ClientFactory knows the addresses of the servers");
        }
        Holder previous = holder;
        if (previous != null && previous.source.equals(source.name())) {
            try {
                var _ = calls.take(previous.witness, will);
                return;
            } catch (IOException e) {
                dismissHolder();
                throw e;
            }
        }
        Holder next = new Holder(source.name(), calls.open(source.opener()));
        CompletableFuture<Void> gone;
        try {
            gone = calls.take(next.witness, will);
        } catch (IOException e) {
            calls.close(next.witness);
            throw e;
        }
        holder = next;
        var _ = gone.whenComplete((result, failure) -> work.execute(() -> lost(next)));
        if (previous != null) {
            calls.close(previous.witness);
        }
    }

    private void lost(Holder gone) {
        if (holder == gone) {
            dismissHolder();
            retryLater();
        }
    }

    private void dismissHolder() {
        status.set(false);
        Holder previous = holder;
        holder = null;
        if (previous != null) {
            calls.close(previous.witness);
        }
    }

    private void report(ZooKeeper owner, List<String> problems) {
        String problem = String.join("; ", problems.stream().distinct().toList());
        if (owner == client && !problem.isEmpty() && !problem.equals(lastProblem)) {
            lastProblem = problem;
            warn.accept("no last will is left, so the session may outlive this process by its timeout: " + problem);
        }
    }

    private void retryLater() {
        long retry = ++retries;
        session.later(
                retryNanos,
                () -> work.execute(() -> {
                    if (retry == retries) {
                        leaveWill();
                    }
                }));
        retryNanos = Math.min(2 * retryNanos, LONGEST_RETRY_NANOS);
    }

    /** Dismisses the witness, because the session is closed permanently. Does not wait. */
    public void close() {
        status.close();
        changeClient(null);
        calls.cancel();
        work.execute(this::dismissHolder);
    }

    @Override
    public void expired() {
        sessionId = 0;
        changeClient(null);
    }

    @Override
    public void closed() {
        close();
    }
}
