package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Barrier;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ServiceInstance;
import io.matriarch.candidate.Shares;
import io.matriarch.candidate.TreeWatch;
import io.matriarch.candidate.WorkQueue;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.junit.VerifyTier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.queue.DistributedQueue;
import org.apache.curator.framework.recipes.queue.QueueBuilder;
import org.apache.curator.framework.recipes.queue.QueueConsumer;
import org.apache.curator.framework.recipes.queue.QueueSerializer;
import org.apache.curator.framework.recipes.queue.SimpleDistributedQueue;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deletes the subtree of a running application that uses every recipe, and undoes that with the command that {@code history} prints. */
@Timeout(400)
@VerifyTier
class RestoredApplicationTest {
    private static final Duration BOUND = Duration.ofSeconds(90);
    private static final Duration SHORT = Duration.ofMillis(200);

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Workers workers = new Workers();
    private final Set<String> added = ConcurrentHashMap.newKeySet();
    private final Set<String> delivered = ConcurrentHashMap.newKeySet();
    private final List<Instant> jobRuns = new CopyOnWriteArrayList<>();
    private final AtomicLong nextItem = new AtomicLong();
    private final AtomicLong highestCount = new AtomicLong();
    private final AtomicBoolean isDraining = new AtomicBoolean();
    private final ReentrantLock counting = new ReentrantLock(true);
    private final AtomicInteger overlaps = new AtomicInteger();

    /** Repeats steps on their own threads, as an application does that logs its errors, and counts the successes by name. */
    private static final class Workers {
        private final ExecutorService threads = Executors.newCachedThreadPool();
        private final Map<String, AtomicLong> successes = new ConcurrentHashMap<>();

        void repeat(String name, Callable<Boolean> step) {
            AtomicLong count = successes.computeIfAbsent(name, any -> new AtomicLong());
            threads.execute(() -> {
                while (!threads.isShutdown() && successes.containsKey(name)) {
                    try {
                        count.addAndGet(step.call() ? 1 : 0);
                    } catch (Exception deleted) {
                        // The next step finds the restored znodes.
                    }
                    LockSupport.parkNanos(20_000_000);
                }
            });
        }

        void stopAllExcept(String... names) {
            successes.keySet().retainAll(List.of(names));
        }

        void awaitProgress() {
            successes.forEach((name, count) -> {
                long before = count.get();
                await(name).atMost(BOUND).until(() -> count.get() > before + 2);
            });
        }
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.push(resource);
        return resource;
    }

    @AfterEach
    void close() throws Exception {
        workers.threads.shutdownNow();
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyRecipeContinues(boolean isZooKeeper) throws Exception {
        EnsembleProcess ensemble = open(SERVERS.create(
                "application-" + isZooKeeper,
                List.of(isZooKeeper ? Flavor.APACHE : Flavor.MATRIARCH),
                options -> options.withSetting("forceSync", "no")));
        ensemble.startAll(Clients.SERVING_BOUND);
        String servers = ensemble.connectString();
        CuratorFramework curator = open(CuratorFrameworkFactory.newClient(servers, new RetryOneTime(100)));
        curator.start();
        curator.create().forPath("/app", bytes("root"));
        curator.create().creatingParentsIfNeeded().forPath("/app/settings/url", bytes("db"));
        ElectionSession one =
                open(ElectionSession.builder(servers).onWarning(warning -> {}).start());
        ElectionSession two =
                open(ElectionSession.builder(servers).onWarning(warning -> {}).start());
        startQueues(one, two, curator);
        startLocks(one, two, curator);
        List<Candidacy> candidates = List.of(
                open(one.candidacy("/app/leader").start()),
                open(two.candidacy("/app/leader").start()));
        List<Callable<Boolean>> healthy = startViews(one, two, curator);
        workers.awaitProgress();
        long token = handOver(candidates);
        long count = highestCount.get();

        CommandRun.of("shell", "--servers", servers, "deleteall", "/app");
        List<String> undo = printedCommand(ensemble.server(1).directory().resolve("zoo.cfg"));
        CommandRun restored = run(undo);
        assertThat(restored.exit()).as(restored.text()).isZero();
        restoreCounter(undo, restored);

        assertThat(one.counter("/app/counter").add(1)).isGreaterThan(count);
        assertThat(curator.getData().forPath("/app")).isEqualTo(bytes("root"));
        for (Callable<Boolean> check : healthy) {
            await("view " + healthy.indexOf(check)).atMost(BOUND).until(check);
        }
        assertThat(handOver(candidates)).isGreaterThan(token);
        // A deleted lock can have two holders until the first has released it.
        workers.awaitProgress();
        overlaps.set(0);
        int runs = jobRuns.size();
        workers.awaitProgress();
        await("job").atMost(BOUND).until(() -> jobRuns.size() > runs + 1);
        assertThat(overlaps).hasValue(0);
        assertThat(jobRuns).doesNotHaveDuplicates();
        workers.stopAllExcept("queue consumer", "Curator consumer");
        isDraining.set(true);
        open(distributedQueue(curator, true)).put("after the restore");
        added.add("after the restore");
        for (String item : added) {
            awaitDelivery(item);
        }
    }

    /** Fails when the consumers have stopped without having received the item. */
    private void awaitDelivery(String item) {
        while (!delivered.contains(item)) {
            int before = delivered.size();
            await(item).atMost(BOUND).until(() -> delivered.contains(item) || delivered.size() > before);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static List<String> printedCommand(Path zooCfg) throws Exception {
        CommandRun history =
                CommandRun.of("history", "/app", "--from", zooCfg.toString(), "--since", "1h ago", "--summary");
        List<String> commands = history.output().stream()
                .filter(line -> line.startsWith("  matriarch restore "))
                .toList();
        assertThat(commands).as(history.text()).hasSize(1);
        List<String> words = new ArrayList<>(CommandRun.argumentsOf(commands.get(0)));
        words.addAll(List.of("--yes", "--save-dir", zooCfg.getParent().toString()));
        return words;
    }

    private static CommandRun run(List<String> words) throws Exception {
        return CommandRun.of(words.toArray(String[]::new));
    }

    /** Follows the warning about a counter that its user has created again. */
    private void restoreCounter(List<String> undo, CommandRun restored) throws Exception {
        assertThat(restored.text()).containsPattern("(?s)Warning: [^\n]*--overwrite.*/app/counter");
        List<String> words = new ArrayList<>(undo);
        words.set(words.indexOf("--path") + 1, "/app/counter");
        words.add("--overwrite");
        counting.lock();
        try {
            CommandRun run = run(words);
            assertThat(run.exit()).as(run.text()).isZero();
        } finally {
            counting.unlock();
        }
    }

    /** Returns the fencing token of the next leader, after every candidate has rejoined the election. */
    private static long handOver(List<Candidacy> candidates) {
        long token = -1;
        for (int round = 0; round <= candidates.size(); round++) {
            long former = token;
            Leadership leadership = await("leader")
                    .atMost(BOUND)
                    .until(
                            () -> candidates.stream()
                                    .flatMap(each -> each.leadership().stream())
                                    .findFirst(),
                            found -> found.isPresent() && found.get().fencingToken() > former)
                    .orElseThrow();
            token = leadership.fencingToken();
            candidates.stream().filter(each -> each.leadership().isPresent()).forEach(Candidacy::resign);
        }
        return token;
    }

    private boolean offer(Offer queue) throws Exception {
        String item = "item" + nextItem.incrementAndGet();
        queue.add(item);
        added.add(item);
        return true;
    }

    private interface Offer {
        void add(String item) throws Exception;
    }

    /** Each queue is half consumed when it is deleted, and Matriarch's has a backlog. */
    private void startQueues(ElectionSession producer, ElectionSession consumer, CuratorFramework curator)
            throws Exception {
        WorkQueue in = producer.queue("/app/orders");
        WorkQueue out = consumer.queue("/app/orders");
        SimpleDistributedQueue simple = new SimpleDistributedQueue(curator, "/app/simple");
        DistributedQueue<String> unconsumed = open(distributedQueue(curator, false));
        for (int i = 0; i < 1200; i++) {
            offer(item -> in.add(item, bytes(item)));
        }
        for (int i = 0; i < 100; i++) {
            offer(item -> simple.offer(bytes(item)));
            offer(unconsumed::put);
        }
        AtomicBoolean hasPolled = new AtomicBoolean();
        AtomicBoolean hasCuratorPolled = new AtomicBoolean();
        workers.repeat("queue producer", () -> hasPolled.getAndSet(false) && offer(item -> in.add(item, bytes(item))));
        workers.repeat(
                "Curator producer",
                () -> hasCuratorPolled.getAndSet(false) && offer(item -> simple.offer(bytes(item))));
        workers.repeat(
                "queue consumer",
                () -> consume(hasPolled, () -> {
                    try (WorkQueue.Item item = out.take(SHORT).orElse(null)) {
                        if (item != null) {
                            delivered.add(item.id());
                            item.done();
                        }
                        return item != null;
                    }
                }));
        workers.repeat(
                "Curator consumer",
                () -> consume(hasCuratorPolled, () -> {
                    byte[] item = simple.poll();
                    if (item != null) {
                        delivered.add(new String(item, StandardCharsets.UTF_8));
                    }
                    return item != null;
                }));
    }

    /** Allows the producer one item for each attempt, so that the backlog stays the same however long the commands take. */
    private boolean consume(AtomicBoolean hasPolled, Callable<Boolean> take) throws Exception {
        hasPolled.set(true);
        while (isDraining.get() && take.call()) {
            // The next item follows at once.
        }
        LockSupport.parkNanos(30_000_000); // longer than the producer's pause, so that it keeps up
        return take.call();
    }

    private DistributedQueue<String> distributedQueue(CuratorFramework curator, boolean consumes) throws Exception {
        QueueConsumer<String> consumer = new QueueConsumer<>() {
            @Override
            public void consumeMessage(String item) {
                delivered.add(item);
            }

            @Override
            public void stateChanged(CuratorFramework client, ConnectionState state) {}
        };
        QueueSerializer<String> serializer = new QueueSerializer<>() {
            @Override
            public byte[] serialize(String item) {
                return bytes(item);
            }

            @Override
            public String deserialize(byte[] item) {
                return new String(item, StandardCharsets.UTF_8);
            }
        };
        DistributedQueue<String> queue = QueueBuilder.builder(
                        curator, consumes ? consumer : null, serializer, "/app/distributed")
                .putInBackground(false)
                .buildQueue();
        queue.start();
        return queue;
    }

    private void startLocks(ElectionSession one, ElectionSession two, CuratorFramework curator) {
        Map<String, AtomicInteger> holders = new ConcurrentHashMap<>();
        Predicate<String> work = name -> {
            AtomicInteger inside = holders.computeIfAbsent(name, any -> new AtomicInteger());
            overlaps.addAndGet(inside.incrementAndGet() - 1);
            LockSupport.parkNanos(10_000_000);
            inside.decrementAndGet();
            return true;
        };
        for (ElectionSession session : List.of(one, two)) {
            Map<String, Callable<Optional<? extends AutoCloseable>>> locks = Map.of(
                    "lock", () -> session.lock("/app/lock").tryAcquire(SHORT),
                    "write lock",
                            () -> session.readWriteLock("/app/rw").writeLock().tryAcquire(SHORT),
                    "multi lock",
                            () -> session.multiLock(List.of("/app/m1", "/app/m2"))
                                    .tryAcquire(SHORT),
                    "semaphore", () -> session.semaphore("/app/permits", 1).tryAcquire(SHORT));
            locks.forEach((name, lock) -> workers.repeat(name, () -> {
                try (AutoCloseable held = lock.call().orElse(null)) {
                    return held != null && work.test(name);
                }
            }));
            workers.repeat("Curator lock", () -> {
                InterProcessMutex mutex = new InterProcessMutex(curator, "/app/mutex");
                boolean isHeld = mutex.acquire(SHORT.toMillis(), TimeUnit.MILLISECONDS) && work.test("Curator lock");
                if (isHeld) {
                    mutex.release();
                }
                return isHeld;
            });
        }
        workers.repeat("counter", () -> {
            counting.lockInterruptibly();
            try {
                return highestCount.accumulateAndGet(one.counter("/app/counter").add(1), Math::max) > 0;
            } finally {
                counting.unlock();
            }
        });
    }

    /** Starts the recipes that keep a state, and returns the conditions under which each is correct. */
    private List<Callable<Boolean>> startViews(ElectionSession one, ElectionSession two, CuratorFramework curator)
            throws Exception {
        one.counter("/app/counter").add(1_000_000);
        List<Shares> shares = new ArrayList<>();
        List<Barrier> parties = new ArrayList<>();
        for (ElectionSession session : List.of(one, two)) {
            open(session.job("/app/job", Schedule.every(Duration.ofSeconds(1)), jobRuns::add));
            shares.add(open(session.share(
                    "/app/shares", List.of("a", "b"), (part, leadership) -> new CountDownLatch(1).await())));
            open(session.group("/app/group").join(bytes("member")));
            parties.add(open(session.barrier("/app/barrier", 2)));
        }
        AtomicInteger members = new AtomicInteger();
        AtomicInteger instances = new AtomicInteger();
        open(one.group("/app/group").watch(all -> members.set(all.size())));
        open(one.keep("/app/kept", bytes("kept")));
        open(one.services("/app/services").register(ServiceInstance.of("billing", "127.0.0.1", 1)));
        open(two.services("/app/services").watch("billing", all -> instances.set(all.size())));
        TreeWatch tree = open(two.watchTree("/app/settings", event -> {}));
        CuratorCache cache = open(CuratorCache.build(curator, "/app"));
        cache.start();
        FutureTask<Boolean> arrival = new FutureTask<>(() -> {
            while (true) {
                try {
                    return parties.get(0).enter(BOUND.multipliedBy(4));
                } catch (IllegalStateException denied) {
                    // deleteall removes the CREATE permission from a znode that clients keep refilling.
                    LockSupport.parkNanos(20_000_000);
                }
            }
        });
        workers.threads.execute(arrival);
        return List.of(
                () -> shares.stream().allMatch(each -> each.parts().size() == 1),
                () -> members.get() == 2 && instances.get() == 1,
                () -> curator.checkExists().forPath("/app/kept") != null,
                () -> tree.tree().containsKey("/app/settings/url"),
                () -> cache.get("/app/settings/url").isPresent()
                        && cache.stream().noneMatch(znode -> znode.getPath().contains("counter-step")),
                () -> parties.get(1).enter(BOUND) && arrival.get());
    }
}
