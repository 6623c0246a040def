package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.JobRun.Outcome;
import io.matriarch.candidate.rolling.ZnodeFixture;
import io.matriarch.candidate.rolling.ZnodeRecorder;
import io.matriarch.junit.VerifyTier;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every recipe continues from the znodes that an application with an earlier library left behind; see {@link ZnodeRecorder}. */
@Timeout(90)
@VerifyTier
class StoredZnodesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The timeout of calls that are expected to fail. */
    private static final Duration SHORT = Duration.ofMillis(150);

    @TempDir
    Path directory;

    private ApacheServer server;
    private ZooKeeper observer;
    private ElectionSession session;

    /** Runs a test for the three 0.1.0 snapshots, 0.2.0 and 0.3.0. */
    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"2143cacb", "5d536485", "270a3c15", "065a23c2", "4041c716"})
    @interface EachRelease {}

    private void open(String commit) throws Exception {
        ZnodeFixture.restore(ZnodeFixture.of(commit), directory);
        server = ApacheServer.start(directory);
        observer = server.client();
        session = ElectionSession.builder(server.address()).start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        session.close();
        observer.close();
        server.close();
    }

    private long storedToken(String recipe) throws Exception {
        return Long.parseLong(new String(observer.getData("/token-" + recipe, false, null), UTF_8));
    }

    private static InstantSource clockFrom(Instant now) {
        return Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), now));
    }

    @EachRelease
    void electionAndLocks_haveHigherFencingTokens(String commit) throws Exception {
        open(commit);
        Candidacy candidacy = session.candidacy("/election").start();
        assertThat(candidacy.awaitLeadership(TIMEOUT).orElseThrow().fencingToken())
                .isGreaterThan(storedToken("election"));
        assertThat(tokenOf(session.lock("/EXCLUSIVE"))).isGreaterThan(storedToken("EXCLUSIVE"));
        assertThat(tokenOf(session.readWriteLock("/READ").writeLock())).isGreaterThan(storedToken("READ"));
        assertThat(tokenOf(session.readWriteLock("/WRITE").readLock())).isGreaterThan(storedToken("WRITE"));

        Semaphore semaphore = session.semaphore("/semaphore", 2);
        for (int i = 0; i < 2; i++) {
            assertThat(semaphore.tryAcquire(TIMEOUT).orElseThrow().fencingToken())
                    .isGreaterThan(storedToken("semaphore"));
        }
        assertThat(semaphore.tryAcquire(SHORT)).isEmpty();
    }

    private static long tokenOf(DistributedLock lock) throws InterruptedException {
        return lock.tryAcquire(TIMEOUT).orElseThrow().fencingToken();
    }

    @EachRelease
    void counter_continues(String commit) throws Exception {
        open(commit);
        assertThat(session.counter("/counter").get()).isEqualTo(42);
        assertThat(session.counter("/counter").add(1)).isEqualTo(43);
    }

    @EachRelease
    void queues_deliverEveryUnfinishedItem(String commit) throws Exception {
        open(commit);
        WorkQueue queue = session.queue("/queue");
        queue.add("added", "content of added".getBytes(UTF_8));
        for (String id : List.of("claimed", "returned", "new", "added")) {
            WorkQueue.Item item = queue.take(TIMEOUT).orElseThrow();
            assertThat(item.id()).isEqualTo(id);
            assertThat(item.content()).asString(UTF_8).isEqualTo("content of " + id);
            assertThat(item.fencingToken()).isGreaterThan(storedToken("queue"));
            assertThat(item.done()).isTrue();
        }
        assertThat(queue.size()).isZero();

        List<String> contents = IntStream.range(0, ZnodeRecorder.LONG_ITEMS)
                .mapToObj(i -> "item " + i)
                .toList();
        assertThat(drain(session.queue("/backlog"))).isEqualTo(contents);
        assertThat(drain(session.queue("/overflow"))).containsExactlyInAnyOrderElementsOf(contents);
    }

    private static List<String> drain(WorkQueue queue) throws InterruptedException {
        List<String> contents = new ArrayList<>();
        for (long left = queue.size(); left > 0; left--) {
            WorkQueue.Item item = queue.take(TIMEOUT).orElseThrow();
            assertThat(item.id()).isEqualTo(ZnodeRecorder.LONG_ID);
            contents.add(new String(item.content(), UTF_8));
            assertThat(item.done()).isTrue();
        }
        assertThat(queue.size()).isZero();
        return contents;
    }

    @EachRelease
    void job_keepsItsHistory_andNeitherRepeatsNorSkipsATime(String commit) throws Exception {
        open(commit);
        List<JobRun> stored = session.jobRuns("/job");
        assertThat(stored).extracting(JobRun::outcome).containsExactly(Outcome.DONE, Outcome.FAILED, Outcome.RUNNING);
        Instant last = stored.getLast().due();

        List<Instant> executed = new CopyOnWriteArrayList<>();
        ScheduledJob job = session.job("/job", Schedule.every(ZnodeRecorder.PERIOD))
                .missedRuns(ScheduledJob.MissedRuns.ALL)
                .clock(clockFrom(last.plusSeconds(5)))
                .start((due, leadership) -> executed.add(due));
        await().until(() -> executed.size() >= 2);
        job.close();
        assertThat(executed)
                .startsWith(last.plus(ZnodeRecorder.PERIOD), last.plus(ZnodeRecorder.PERIOD.multipliedBy(2)));
        assertThat(job.runs()).startsWith(stored.get(0), stored.get(1));
        assertThat(job.runs().get(2).due()).isEqualTo(last);
        assertThat(job.runs().get(2).outcome()).isEqualTo(Outcome.LEFT);
    }

    /** The first snapshot did not store when a job started. */
    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"5d536485", "270a3c15", "065a23c2", "4041c716"})
    void cronJobThatHasNeverRun_runsTheTimeThatItHasMissed(String commit) throws Exception {
        open(commit);
        Instant created = Instant.ofEpochMilli(observer.exists("/cron", false).getCtime());
        Instant missed = created.truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(1));
        CompletableFuture<Instant> executed = new CompletableFuture<>();
        session.job("/cron", Schedule.cron(ZnodeRecorder.CRON, ZnodeRecorder.ZONE))
                .clock(clockFrom(missed.plus(Duration.ofMinutes(10))))
                .start((due, leadership) -> executed.complete(due));
        assertThat(executed).succeedsWithin(TIMEOUT).isEqualTo(missed);
    }

    @EachRelease
    void share_takesOverThePartsOfTheStoredPlan(String commit) throws Exception {
        open(commit);
        Set<String> working = ConcurrentHashMap.newKeySet();
        session.share("/share", List.of("a", "b"), (part, leadership) -> {
            working.add(part);
            new CountDownLatch(1).await();
        });
        await().untilAsserted(() -> assertThat(working).containsOnly("a", "b"));
    }

    @EachRelease
    void groupBarrierAndServices_useTheirStoredPaths(String commit) throws Exception {
        open(commit);
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        session.group("/group").watch(members -> sizes.add(members.size()));
        session.group("/group").join(new byte[0]);
        await().untilAsserted(() -> assertThat(sizes).endsWith(1));

        List<ServiceInstance> found = new CopyOnWriteArrayList<>();
        session.services("/services").watch("billing", found::addAll);
        session.services("/services").register(new ServiceInstance("billing", "new", "host", 80, ""));
        await().untilAsserted(
                        () -> assertThat(found).extracting(ServiceInstance::id).containsOnly("new"));

        try (Barrier barrier = session.barrier("/barrier", 2)) {
            assertThat(barrier.enter(SHORT)).as("the old party does not count").isFalse();
        }
        assertThat(session.barrier("/barrier", 1).enter(TIMEOUT)).isTrue();
    }
}
