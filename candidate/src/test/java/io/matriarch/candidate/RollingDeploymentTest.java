package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.job.JobInternals;
import io.matriarch.candidate.rolling.Application;
import io.matriarch.candidate.rolling.Application.Candidate;
import io.matriarch.candidate.rolling.Application.Claim;
import io.matriarch.candidate.rolling.Application.Job;
import io.matriarch.candidate.rolling.Application.LockKind;
import io.matriarch.candidate.rolling.Application.Ownership;
import io.matriarch.candidate.rolling.Application.Party;
import io.matriarch.candidate.rolling.Application.Run;
import io.matriarch.candidate.rolling.LibraryVersions;
import io.matriarch.candidate.rolling.LibraryVersions.Version;
import io.matriarch.candidate.rolling.Resource;
import io.matriarch.junit.VerifyTier;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The previous release of the library shares every recipe with the current one on one server, as in a rolling deployment or a rollback.
 * Both run the same application, which is compiled against the previous API; see {@link LibraryVersions}.
 */
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT) // each test has its own path, and mostly waits
@VerifyTier
class RollingDeploymentTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The timeout of calls that are expected to fail. */
    private static final Duration SHORT = Duration.ofMillis(150);

    private static final Duration PERIOD = Duration.ofMillis(100);

    /** A queue's head holds only a few ids of this length. */
    private static final String LONG_ID = "x".repeat(50_000);

    private static LibraryVersions versions;
    private static ApacheServer server;
    private static ZooKeeper observer;
    private static final AtomicInteger TESTS = new AtomicInteger();

    private final List<Application> applications = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private String path;

    /** The versions of the instances that start first and second. */
    enum Pair {
        UPGRADE(Version.PREVIOUS, Version.NEW),
        ROLLBACK(Version.NEW, Version.PREVIOUS);

        final Version first;
        final Version second;

        Pair(Version first, Version second) {
            this.first = first;
            this.second = second;
        }
    }

    /** Runs a test for each {@link Pair}. */
    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest(name = "{0}")
    @EnumSource(Pair.class)
    @interface BothDirections {}

    @BeforeAll
    static void startServer(@TempDir Path classes, @TempDir Path data) throws Exception {
        versions = new LibraryVersions(classes);
        server = ApacheServer.start(data);
        observer = server.client();
    }

    @AfterAll
    static void stopServer() throws Exception {
        observer.close();
        server.close();
        versions.close();
    }

    @BeforeEach
    void choosePath() {
        path = "/test-" + TESTS.incrementAndGet();
    }

    @AfterEach
    void stopApplications() throws InterruptedException {
        // Closing a session takes 100 ms, most of which is spent waiting.
        threads.invokeAll(
                applications.stream().map(one -> Executors.callable(one::close)).toList());
        threads.shutdownNow();
    }

    private Application start(Version version) throws Exception {
        Application application = versions.start(version, server.address());
        applications.add(application);
        return application;
    }

    private static void awaitChildren(String parent, int count) throws Exception {
        await().until(() -> observer.exists(parent, false) != null
                && observer.getChildren(parent, false).size() == count);
    }

    private static <T> void awaitValue(AtomicReference<T> latest, T expected) throws Exception {
        await().untilAsserted(() -> assertThat(latest).hasValue(expected));
    }

    @Test
    void onlyTheNewApplication_usesTheCurrentClasses() throws Exception {
        assertThat(start(Version.NEW).libraryLoader()).isSameAs(ElectionSession.class.getClassLoader());
        assertThat(start(Version.PREVIOUS).libraryLoader()).isNotSameAs(ElectionSession.class.getClassLoader());
    }

    @BothDirections
    void election_hasOneLeaderAndIncreasingTokens(Pair pair) throws Exception {
        Application first = start(pair.first);
        Application second = start(pair.second);
        AtomicReference<String> followed = new AtomicReference<>();
        second.followElection(path, followed::set);
        Candidate a = first.joinElection(path, "a", 0);
        long firstToken = a.awaitLeadership(TIMEOUT).orElseThrow();
        Candidate b = second.joinElection(path, "b", 0);
        awaitChildren(path, 2);
        awaitValue(followed, "a");
        assertThat(b.awaitLeadership(SHORT)).isEmpty();

        a.resign();
        long secondToken = b.awaitLeadership(TIMEOUT).orElseThrow();
        assertThat(secondToken).isGreaterThan(firstToken);
        assertThat(a.awaitLeadership(SHORT)).isEmpty();
        b.close();
        assertThat(a.awaitLeadership(TIMEOUT).orElseThrow()).isGreaterThan(secondToken);
    }

    @BothDirections
    void election_honorsThePriorityOfTheOtherVersion(Pair pair) throws Exception {
        Application first = start(pair.first);
        Candidate leader = first.joinElection(path, "leader", 0);
        assertThat(leader.awaitLeadership(TIMEOUT)).isPresent();
        Candidate low = first.joinElection(path, "low", 0);
        awaitChildren(path, 2);
        Candidate high = start(pair.second).joinElection(path, "high", 5);
        awaitChildren(path, 3);

        leader.close();
        assertThat(high.awaitLeadership(TIMEOUT)).isPresent();
        assertThat(low.awaitLeadership(SHORT)).isEmpty();
    }

    @BothDirections
    void lock_excludesTheOtherVersion(Pair pair) throws Exception {
        Application second = start(pair.second);
        Ownership held =
                start(pair.first).tryLock(path, LockKind.EXCLUSIVE, TIMEOUT).orElseThrow();
        assertThat(second.tryLock(path, LockKind.EXCLUSIVE, SHORT)).isEmpty();
        awaitChildren(path, 1);

        Future<Optional<Ownership>> waiting = threads.submit(() -> second.tryLock(path, LockKind.EXCLUSIVE, TIMEOUT));
        awaitChildren(path, 2);
        held.close();
        assertThat(waiting.get().orElseThrow().fencingToken()).isGreaterThan(held.fencingToken());
    }

    @BothDirections
    void readWriteLock_admitsReadersOfBothVersionsOrOneWriter(Pair pair) throws Exception {
        Application first = start(pair.first);
        Application second = start(pair.second);
        Ownership firstReader = first.tryLock(path, LockKind.READ, TIMEOUT).orElseThrow();
        second.tryLock(path, LockKind.READ, TIMEOUT).orElseThrow().close();
        assertThat(second.tryLock(path, LockKind.WRITE, SHORT)).isEmpty();

        firstReader.close();
        Ownership writer = second.tryLock(path, LockKind.WRITE, TIMEOUT).orElseThrow();
        assertThat(first.tryLock(path, LockKind.READ, SHORT)).isEmpty();
        assertThat(first.tryLock(path, LockKind.WRITE, SHORT)).isEmpty();
        writer.close();
        assertThat(first.tryLock(path, LockKind.READ, TIMEOUT)).isPresent();
    }

    @BothDirections
    void semaphore_countsThePermitsOfBothVersions(Pair pair) throws Exception {
        Application first = start(pair.first);
        Application second = start(pair.second);
        Ownership permit = first.tryPermit(path, 2, TIMEOUT).orElseThrow();
        assertThat(second.tryPermit(path, 2, TIMEOUT)).isPresent();
        assertThat(second.tryPermit(path, 2, SHORT)).isEmpty();

        Future<Optional<Ownership>> waiting = threads.submit(() -> second.tryPermit(path, 2, TIMEOUT));
        permit.close();
        assertThat(waiting.get()).isPresent();
        assertThat(first.tryPermit(path, 2, SHORT)).isEmpty();
    }

    @BothDirections
    void counter_returnsEachValueOnce(Pair pair) throws Exception {
        List<Application> both = List.of(start(pair.first), start(pair.second));
        List<Long> values = new CopyOnWriteArrayList<>(List.of(both.get(0).addToCounter(path, 1)));
        onEach(both, application -> {
            for (int i = 0; i < 20; i++) {
                values.add(application.addToCounter(path, 1));
            }
        });
        assertThat(values).hasSize(41).doesNotHaveDuplicates().contains(1L, 41L);
        for (Application application : both) {
            await().until(() -> application.readCounter(path) == 41);
        }
    }

    /** Runs the task for all subjects concurrently, and rethrows its failures. */
    private <T> void onEach(List<T> subjects, Application.Task<T> task) throws Exception {
        List<Callable<T>> calls = new ArrayList<>();
        for (T subject : subjects) {
            calls.add(() -> {
                task.run(subject);
                return subject;
            });
        }
        for (Future<T> result : threads.invokeAll(calls)) {
            result.get();
        }
    }

    @BothDirections
    void group_listsTheMembersOfBothVersions(Pair pair) throws Exception {
        Application first = start(pair.first);
        AtomicReference<List<String>> members = new AtomicReference<>();
        first.watchGroup(path, members::set);
        first.joinGroup(path, "a");
        awaitValue(members, List.of("a"));
        Resource b = start(pair.second).joinGroup(path, "b");
        awaitValue(members, List.of("a", "b"));
        b.close();
        awaitValue(members, List.of("a"));
    }

    @BothDirections
    void barrier_opensForPartiesOfBothVersions_inEachRound(Pair pair) throws Exception {
        Party first = start(pair.first).barrier(path, 2);
        Party second = start(pair.second).barrier(path, 2);
        assertThat(first.enter(SHORT)).isFalse();
        for (int round = 0; round < 2; round++) {
            onEach(
                    List.of(first, second),
                    party -> assertThat(party.enter(TIMEOUT)).isTrue());
            onEach(
                    List.of(first, second),
                    party -> assertThat(party.leave(TIMEOUT)).isTrue());
        }
    }

    @BothDirections
    void queue_deliversItemsOfBothVersionsInOrder(Pair pair) throws Exception {
        List<Application> both = List.of(start(pair.first), start(pair.second));
        List<String> ids =
                IntStream.range(0, 8).mapToObj(i -> "order-" + i + "x").toList();
        for (int i = 0; i < ids.size(); i++) {
            both.get(i % 2).enqueue(path, ids.get(i), "content of " + ids.get(i));
        }
        for (int i = 0; i < ids.size(); i++) {
            Claim claim = both.get(i / 2 % 2).take(path, TIMEOUT).orElseThrow();
            assertThat(claim.id()).isEqualTo(ids.get(i));
            assertThat(claim.content()).isEqualTo("content of " + ids.get(i));
            assertThat(claim.done()).isTrue();
        }
        onEach(both, application -> assertThat(application.take(path, SHORT)).isEmpty());
    }

    @BothDirections
    void queue_wakesAConsumerOfTheOtherVersion(Pair pair) throws Exception {
        Application consumer = start(pair.first);
        assertThat(consumer.take(path, SHORT)).isEmpty();
        Future<Optional<Claim>> waiting = threads.submit(() -> consumer.take(path, TIMEOUT));
        start(pair.second).enqueue(path, "late", "");
        assertThat(waiting.get().orElseThrow().id()).isEqualTo("late");
    }

    @BothDirections
    void queue_respectsAClaimOfTheOtherVersion_untilItIsReleased(Pair pair) throws Exception {
        Application first = start(pair.first);
        Application second = start(pair.second);
        first.enqueue(path, "claimed", "x");
        Claim original = first.take(path, TIMEOUT).orElseThrow();
        assertThat(second.take(path, SHORT)).isEmpty();
        assertThat(second.remove(path, "claimed")).isZero();

        original.close();
        Claim redelivered = second.take(path, TIMEOUT).orElseThrow();
        assertThat(redelivered.content()).isEqualTo("x");
        assertThat(redelivered.fencingToken()).isGreaterThan(original.fencingToken());
        assertThat(first.take(path, SHORT)).isEmpty();

        second.close();
        Claim recovered = first.take(path, TIMEOUT).orElseThrow();
        assertThat(recovered.id()).isEqualTo("claimed");
        assertThat(recovered.content()).isEqualTo("x");
        assertThat(recovered.done()).isTrue();
        assertThat(first.take(path, SHORT)).isEmpty();
    }

    @BothDirections
    void queue_letsTheOtherVersionFinishOrRemoveAReturnedItem(Pair pair) throws Exception {
        Application first = start(pair.first);
        Application second = start(pair.second);
        first.enqueue(path, "finished", "");
        first.take(path, TIMEOUT).orElseThrow().close();
        assertThat(second.take(path, TIMEOUT).orElseThrow().done()).isTrue();

        first.enqueue(path, "returned", "");
        first.take(path, TIMEOUT).orElseThrow().close();
        first.enqueue(path, "untouched", "");
        assertThat(second.remove(path, "untouched")).isOne();
        await().until(() -> second.remove(path, "returned") == 1);
        assertThat(first.take(path, SHORT)).isEmpty();
    }

    @Test
    void queue_deliversALargeBacklogOfANewProducerToAnOldConsumer() throws Exception {
        Application producer = start(Version.NEW);
        Application consumer = start(Version.PREVIOUS);
        List<String> ids = IntStream.range(0, 1500).mapToObj(i -> "n" + i).toList();
        for (String id : ids) {
            producer.enqueue(path, id, id);
        }
        for (String id : ids) {
            Claim claim = consumer.take(path, TIMEOUT).orElseThrow(() -> new AssertionError(id + " was not delivered"));
            assertThat(claim.id()).isEqualTo(id);
            assertThat(claim.content()).isEqualTo(id);
            assertThat(claim.done()).isTrue();
        }
        assertThat(consumer.take(path, SHORT)).isEmpty();
        assertThat(producer.take(path, SHORT)).isEmpty();
    }

    @Test
    void queue_deliversToAnOldConsumer_whatANewOneLeavesOrReturnsFromItsOverflow() throws Exception {
        Application holder = start(Version.NEW);
        Application consumer = start(Version.PREVIOUS);
        List<Claim> held = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            holder.enqueue(path, LONG_ID + i, "content " + i);
            held.add(holder.take(path, TIMEOUT).orElseThrow());
        }
        holder.enqueue(path, "fine", "");
        Claim fine = consumer.take(path, TIMEOUT).orElseThrow();
        assertThat(fine.content()).isEmpty();
        assertThat(fine.done()).isTrue();

        for (int i : List.of(0, 11)) {
            held.get(i).close();
            Claim returned = consumer.take(path, TIMEOUT).orElseThrow();
            assertThat(returned.id().substring(LONG_ID.length())).isEqualTo("" + i);
            assertThat(returned.content()).isEqualTo("content " + i);
            assertThat(returned.fencingToken()).isGreaterThan(held.get(i).fencingToken());
            assertThat(returned.done()).isTrue();
        }
    }

    @Test
    void job_continuesAfterARollbackAndASecondUpgrade() throws Exception {
        List<Instant> executed = new CopyOnWriteArrayList<>();
        List<Run> history = List.of();
        for (Version version : List.of(Version.NEW, Version.PREVIOUS, Version.NEW)) {
            int before = executed.size();
            Job job = start(version).schedule(path, PERIOD, executed::add);
            await().until(() -> executed.size() >= before + 2);
            job.close();
            history = job.runs();
        }
        assertThat(executed).isSorted().doesNotHaveDuplicates();
        Instant first = history.get(0).due();
        assertThat(history.get(history.size() - 1).due())
                .isEqualTo(first.plus(PERIOD.multipliedBy(history.size() - 1)));
    }

    @Test
    void job_whoseScheduleChangesWithTheUpgrade_runsNoPastTime() throws Exception {
        Job before = start(Version.PREVIOUS).schedule(path, PERIOD, due -> {});
        await().until(() -> !before.runs().isEmpty());
        before.close();
        List<Run> history = before.runs();
        Instant unscheduled = history.get(history.size() - 1).due().plusMillis(1);

        // The first multiple of this period since 1970 has just passed.
        Job after = start(Version.NEW).schedule(path, Duration.ofMillis(unscheduled.toEpochMilli()), due -> {});
        // The old version may have left its own next time.
        Instant next = Instant.ofEpochMilli(2 * unscheduled.toEpochMilli());
        await().until(() -> observer.exists(path + "/next", false) != null
                && next.equals(
                        JobInternals.nextTimeOf(new String(observer.getData(path + "/next", false, null), UTF_8))));
        assertThat(after.runs()).extracting(Run::due).doesNotContain(unscheduled);
    }

    @BothDirections
    void job_isHandedOverWithoutRepeatingOrSkippingATime(Pair pair) throws Exception {
        List<Instant> byFirst = new CopyOnWriteArrayList<>();
        List<Instant> bySecond = new CopyOnWriteArrayList<>();

        Job first = start(pair.first).schedule(path, PERIOD, byFirst::add);
        await().until(() -> !byFirst.isEmpty());
        Job second = start(pair.second).schedule(path, PERIOD, bySecond::add);
        await().until(() -> second.runs().size() >= 3);
        assertThat(bySecond).isEmpty();

        first.close();
        await().until(() -> bySecond.size() >= 3);
        second.close();
        List<Run> history = second.runs();
        assertThat(first.runs()).isEqualTo(history);
        List<Instant> executed = new ArrayList<>(byFirst);
        executed.addAll(bySecond);
        assertThat(executed).isSorted().doesNotHaveDuplicates();
        for (int i = 0; i < history.size(); i++) {
            Run run = history.get(i);
            assertThat(run.due()).isEqualTo(history.get(0).due().plus(PERIOD.multipliedBy(i)));
            // A run can be recorded just before its instance leaves, and then does not start.
            assertThat(executed.contains(run.due()) || !run.outcome().equals("DONE"))
                    .as("%s", run)
                    .isTrue();
        }
        assertThat(history).extracting(Run::due).contains(bySecond.get(bySecond.size() - 1));
        assertThat(history).filteredOn(run -> !run.outcome().equals("DONE")).hasSizeLessThanOrEqualTo(2);
    }

    @BothDirections
    void job_recordsARunThatTheOtherVersionAbandoned_andDoesNotRepeatIt(Pair pair) throws Exception {
        Application crashing = start(pair.first);
        long sessionId = crashing.sessionId();
        CompletableFuture<Instant> started = new CompletableFuture<>();
        Job first = crashing.schedule(path, PERIOD, due -> {
            if (started.complete(due)) {
                new CountDownLatch(1).await();
            }
        });
        Instant abandoned = started.get();
        List<Instant> bySecond = new CopyOnWriteArrayList<>();
        Job second = start(pair.second).schedule(path, PERIOD, bySecond::add);
        assertThat(second.runs()).containsExactly(new Run(abandoned, "RUNNING"));

        server.expire(sessionId);
        await().until(() -> bySecond.size() >= 2);
        second.close();
        assertThat(bySecond).doesNotContain(abandoned);
        assertThat(second.runs()).contains(new Run(abandoned, "LEFT"), new Run(bySecond.get(0), "DONE"));
        assertThat(first.runs()).contains(new Run(abandoned, "LEFT"), new Run(bySecond.get(0), "DONE"));
    }

    /** The first instance is the planner, because it is alone until it has all parts. */
    @BothDirections
    void shares_followThePlannerOfTheOtherVersion(Pair pair) throws Exception {
        Workload workload = new Workload();
        Resource planner = workload.join(start(pair.first), "planner");
        workload.awaitShares(Map.of("planner", 6));
        Resource a = workload.join(start(pair.second), "a");
        workload.join(start(pair.second), "b");
        workload.awaitShares(Map.of("planner", 2, "a", 2, "b", 2));
        a.close();
        workload.awaitShares(Map.of("planner", 3, "b", 3));
        planner.close();
        workload.awaitShares(Map.of("b", 6));
        assertThat(workload.overlaps).isEmpty();
    }

    /** Tracks which instance works on each of six parts. */
    private final class Workload {
        private final Map<String, String> owners = new ConcurrentHashMap<>();
        private final List<String> overlaps = new CopyOnWriteArrayList<>();

        Resource join(Application application, String name) {
            return application.share(path, List.of("0", "1", "2", "3", "4", "5"), part -> {
                String previous = owners.put(part, name);
                if (previous != null) {
                    overlaps.add(previous + " and " + name + " on part " + part);
                }
                try {
                    new CountDownLatch(1).await();
                } finally {
                    owners.remove(part, name);
                }
            });
        }

        void awaitShares(Map<String, Integer> counts) throws Exception {
            List<String> expected = new ArrayList<>();
            counts.forEach((name, count) -> expected.addAll(Collections.nCopies(count, name)));
            await().untilAsserted(() ->
                    assertThat(new ArrayList<>(owners.values())).containsExactlyInAnyOrderElementsOf(expected));
        }
    }

    @BothDirections
    void serviceDiscovery_findsTheInstancesOfBothVersions(Pair pair) throws Exception {
        Application first = start(pair.first);
        AtomicReference<List<String>> found = new AtomicReference<>();
        first.register(path, "billing", "a", 80, "");
        first.watchService(path, "billing", found::set);
        Resource b = start(pair.second).register(path, "billing", "b", 81, "blue");
        awaitValue(found, List.of("a host:80 ", "b host:81 blue"));
        b.close();
        awaitValue(found, List.of("a host:80 "));
    }
}
