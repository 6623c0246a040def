package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.session.ManagedSession;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The server forgets its watches without a word, and then something changes. Every waiting recipe must notice by itself. */
@Timeout(90)
@VerifyTier
class LostWatchTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RECHECK = Duration.ofMillis(400);

    @TempDir
    private Path directory;

    private ApacheServer server;
    private ClientProxy proxy;
    private ZooKeeper operator;
    private ElectionSession waiting;
    private ElectionSession other;

    /** A call that changes znodes. */
    private interface Change {
        void apply() throws Exception;
    }

    @BeforeEach
    void start() throws Exception {
        server = ApacheServer.start(directory);
        proxy = new ClientProxy(server.port());
        operator = server.client();
        waiting = ElectionSession.builder(proxy.connectString())
                .recheckInterval(RECHECK)
                .start();
        other = ElectionSession.builder(server.address()).start();
    }

    @AfterEach
    void stop() throws Exception {
        waiting.close();
        other.close();
        operator.close();
        proxy.close();
        server.close();
    }

    /** Waits for a watch on {@code watched}, loses all watches and makes the change. */
    private void unnoticed(String watched, Change change) throws Exception {
        await().until(() -> server.watchedPaths(watched).contains(watched));
        server.loseWatches();
        change.apply();
    }

    private void create(String path, String content) throws Exception {
        operator.create(path, content.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    @Test
    void candidate_leads() throws Exception {
        Candidacy leader = other.candidacy("/race").start();
        String path = leader.awaitLeadership(TIMEOUT).orElseThrow().path();
        Candidacy next = waiting.candidacy("/race").start();
        next.delegate().whenQueued().get();

        unnoticed(path, leader::close);

        assertThat(next.awaitLeadership(TIMEOUT)).isPresent();
    }

    @Test
    void waitingCandidate_sendsOneRequestPerRecheck_andNoFurtherEvents() throws Exception {
        assertThat(other.candidacy("/race").start().awaitLeadership(TIMEOUT)).isPresent();
        other.candidacy("/race").start().delegate().whenQueued().get();
        List<CandidacyEvent> events = new CopyOnWriteArrayList<>();
        waiting.candidacy("/race")
                .listener(events::add)
                .start()
                .delegate()
                .whenQueued()
                .get();
        await().until(() -> server.watchedPaths("/race").stream()
                        .filter(path -> !path.equals("/race"))
                        .count()
                == 3);
        List<Integer> operations = new CopyOnWriteArrayList<>();
        proxy.intercept(request -> {
            if (request.operation() != ZooDefs.OpCode.ping) {
                operations.add(request.operation());
            }
            return ClientProxy.Cut.NONE;
        });
        long startNanos = System.nanoTime();

        await().until(() -> operations.size() >= 4);

        assertThat(operations).containsOnly(ZooDefs.OpCode.exists);
        assertThat(System.nanoTime() - startNanos)
                .as("four requests span several intervals")
                .isGreaterThan(2 * RECHECK.toNanos());
        assertThat(events).filteredOn(CandidacyEvent.Waiting.class::isInstance).hasSize(1);
        assertThat(1000.0 / ManagedSession.RECHECK_INTERVAL.toSeconds())
                .as("requests a second of 1,000 candidates")
                .isLessThan(50);
    }

    @Test
    void semaphore_getsThePermit() throws Exception {
        HeldLock held = other.semaphore("/s", 1).tryAcquire(TIMEOUT).orElseThrow();
        FutureTask<Optional<HeldLock>> next =
                new FutureTask<>(() -> waiting.semaphore("/s", 1).tryAcquire(TIMEOUT));
        new Thread(next).start();

        unnoticed("/s/permits", held::close);

        assertThat(next.get()).isPresent();
    }

    @Test
    void follower_reportsTheFirstAndTheNextLeader() throws Exception {
        AtomicReference<Optional<Member>> seen = new AtomicReference<>(Optional.empty());
        waiting.follow("/race").listener(seen::set).start();
        AtomicReference<Candidacy> leader = new AtomicReference<>();

        unnoticed("/race", () -> leader.set(other.candidacy("/race").start()));
        await().until(() -> seen.get().isPresent());
        unnoticed(seen.get().orElseThrow().path(), leader.get()::close);
        await().until(() -> seen.get().isEmpty());
    }

    @Test
    void group_reportsMembersAndTheirContent_andAMemberRejoins() throws Exception {
        AtomicReference<List<Member>> seen = new AtomicReference<>(List.of());
        waiting.group("/group").watch(seen::set);

        unnoticed("/group", () -> waiting.group("/group").join(new byte[0]));
        await().until(() -> seen.get().size() == 1);
        String member = seen.get().get(0).path();
        unnoticed(member, () -> operator.setData(member, new byte[1], -1));
        await().until(() -> seen.get().get(0).content().length == 1);
        unnoticed(member, () -> operator.delete(member, -1));
        await().until(() -> seen.get().stream().anyMatch(one -> !one.path().equals(member)));
    }

    @Test
    void keptZnode_isCreatedAgain() throws Exception {
        waiting.keep("/kept", new byte[0]);
        await().until(() -> operator.exists("/kept", false) != null);

        unnoticed("/kept", () -> operator.delete("/kept", -1));

        await().until(() -> operator.exists("/kept", false) != null);
    }

    @Test
    void contentWatch_reportsCreationChangeAndDeletion() throws Exception {
        AtomicReference<String> seen = new AtomicReference<>("");
        waiting.watchContent(
                "/setting",
                content ->
                        seen.set(content.map(bytes -> new String(bytes, UTF_8)).orElse("none")));

        unnoticed("/setting", () -> create("/setting", "a"));
        await().until(() -> seen.get().equals("a"));
        unnoticed("/setting", () -> operator.setData("/setting", "b".getBytes(UTF_8), -1));
        await().until(() -> seen.get().equals("b"));
        unnoticed("/setting", () -> operator.delete("/setting", -1));
        await().until(() -> seen.get().equals("none"));
    }

    @Test
    void treeWatch_findsAllDifferences_inATreeThatNeedsSeveralRechecks() throws Exception {
        create("/tree", "");
        for (int i = 10; i < 50; i++) {
            create("/tree/" + i, "old");
        }
        AtomicBoolean isCompleteAgain = new AtomicBoolean();
        TreeWatch watch = waiting.watchTree("/tree", event -> isCompleteAgain.set(event instanceof TreeEvent.Complete));
        assertThat(watch.awaitComplete(TIMEOUT)).isTrue();

        unnoticed("/tree", () -> {
            operator.delete("/tree/48", -1);
            operator.setData("/tree/49", "new".getBytes(UTF_8), -1);
            create("/tree/30/child", "");
            create("/tree/50", "");
        });

        await().until(() -> watch.tree().keySet().containsAll(Set.of("/tree/30/child", "/tree/50"))
                && !watch.tree().containsKey("/tree/48")
                && new String(watch.tree().get("/tree/49").content(), UTF_8).equals("new"));
        assertThat(isCompleteAgain).as("a recheck is no full scan").isFalse();
    }
}
