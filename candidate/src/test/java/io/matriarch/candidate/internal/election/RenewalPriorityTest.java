package io.matriarch.candidate.internal.election;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ApacheServer;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Internals;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Counts what is ahead of a lease renewal in each queue that it passes, while that queue is stopped and filled. */
@Timeout(90)
@VerifyTier
class RenewalPriorityTest {
    private static final int BURST = 2000;
    private static final int TIMEOUT_MILLIS = 10_000;

    /** Lets the stopped thread continue. */
    private final CompletableFuture<Void> resume = new CompletableFuture<>();

    private final AtomicInteger reads = new AtomicInteger();
    /** For each confirmation that the client was given: completes when its callback has returned. */
    private final List<CompletableFuture<Void>> confirmations = new CopyOnWriteArrayList<>();

    private ApacheServer server;
    private ElectionSession owner;
    private Session session;
    private ZooKeeper client;

    @SuppressWarnings("try") // ZooKeeper.close throws InterruptedException
    private final class CountingClient extends ZooKeeper {
        CountingClient(String servers, int timeoutMillis, Watcher watcher) throws IOException {
            super(servers, timeoutMillis, watcher);
        }

        /** A candidate's first request. */
        @Override
        public void exists(String path, boolean watch, AsyncCallback.StatCallback then, Object context) {
            reads.incrementAndGet();
            super.exists(path, watch, then, context);
        }

        @Override
        public void multi(Iterable<Op> ops, AsyncCallback.MultiCallback then, Object context) {
            CompletableFuture<Void> answered = new CompletableFuture<>();
            confirmations.add(answered);
            super.multi(
                    ops,
                    (code, path, same, results) -> {
                        then.processResult(code, path, same, results);
                        answered.complete(null);
                    },
                    context);
        }
    }

    @BeforeEach
    void connect(@TempDir Path directory) throws Exception {
        server = ApacheServer.start(directory, TIMEOUT_MILLIS);
        owner = ElectionSession.builder(server.address())
                .clientFactory(CountingClient::new)
                .start();
        session = Internals.of(owner);
        owner.lock("/connected").acquire().close();
        client = Objects.requireNonNull(session.keeper().present());
    }

    @AfterEach
    void close() {
        resume.complete(null);
        owner.close();
        server.close();
    }

    private void awaitSessionThread() throws Exception {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        session.execute(() -> reached.complete(null));
        reached.get();
    }

    /** No reply is handled from now on, so each request that the client is given stays in one of its queues. */
    private void stopCallbackThread() throws Exception {
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        client.sync(
                "/",
                (code, path, context) -> {
                    stopped.complete(null);
                    resume.join();
                },
                null);
        stopped.get();
        awaitSessionThread();
        reads.set(0);
        confirmations.clear();
    }

    private CompletableFuture<Code> confirm(String path) throws Exception {
        CompletableFuture<Code> reply = new CompletableFuture<>();
        session.execute(() -> LeaseRenewals.of(session).confirm(client, path, reply::complete));
        awaitSessionThread();
        awaitSessionThread();
        return reply;
    }

    @Test
    void burstOfCandidates_putsOneWindowOfRequestsAheadOfARenewal() throws Exception {
        stopCallbackThread();
        for (int i = 0; i < BURST; i++) {
            new CandidateOptions("/locks/" + i).start(session);
        }

        CompletableFuture<Code> renewal = confirm("/");

        assertThat(confirmations).hasSize(1);
        assertThat(reads).hasValue(32);
        resume.complete(null);
        assertThat(renewal.get()).isEqualTo(Code.OK);
    }

    @Test
    void burstOfConfirmations_sharesTransactions_andEachGetsItsOwnResult() throws Exception {
        stopCallbackThread();
        List<CompletableFuture<Code>> replies = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            replies.add(confirm(i % 40 == 20 ? "/missing" : "/"));
        }

        assertThat(confirmations).hasSize(4);
        resume.complete(null);
        for (int i = 0; i < replies.size(); i++) {
            assertThat(replies.get(i).get()).isEqualTo(i % 40 == 20 ? Code.NONODE : Code.OK);
        }
    }

    @Test
    void renewalAndItsReply_overtakeAllTasksOfTheSessionsThread() throws Exception {
        Lease lease = (Lease)
                new CandidateOptions("/race").start(session).nextLeadership().get();
        CompletableFuture<Long> stoppedNanos = new CompletableFuture<>();
        session.execute(() -> {
            confirmations.clear();
            stoppedNanos.complete(SuspendAwareClock.now());
            resume.join();
        });
        long dueNanos = stoppedNanos.get() + Lease.renewalNanos(TIMEOUT_MILLIS);
        CompletableFuture<Integer> sentBeforeFirstTask = new CompletableFuture<>();
        CompletableFuture<Long> untilAtSecondTask = new CompletableFuture<>();
        session.execute(() -> {
            sentBeforeFirstTask.complete(confirmations.size());
            confirmations.forEach(CompletableFuture::join);
        });
        session.execute(() -> untilAtSecondTask.complete(lease.untilNanos()));
        await().until(() -> SuspendAwareClock.now() - dueNanos > 0);

        resume.complete(null);

        assertThat(sentBeforeFirstTask.get()).isPositive();
        assertThat(untilAtSecondTask.get() - Lease.endNanos(dueNanos, TIMEOUT_MILLIS))
                .as("the lease counts from the renewal")
                .isPositive();
    }
}
