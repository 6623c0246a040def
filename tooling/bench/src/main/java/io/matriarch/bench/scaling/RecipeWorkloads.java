package io.matriarch.bench.scaling;

import io.matriarch.bench.scaling.RecipeClient.Resource;
import io.matriarch.bench.scaling.RecipeClient.Step;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ScheduledJob;
import io.matriarch.candidate.Shares;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** The rows of the recipes. A workload runs unchanged on both libraries, and verifies its result. */
final class RecipeWorkloads {
    private static final int PERMITS = 3;
    private static final int SESSIONS_PER_WRITER = 5;
    private static final int BARRIER_ROUNDS = 5;
    private static final int SHARED_QUEUE_ITEMS = 500;

    static final List<RecipeRow> ALL = List.of(
            compared("elections", 100, RecipeWorkloads::elections),
            compared("election-turns", 10, trial -> exclusive(trial, 1, RecipeWorkloads::leadership)),
            compared("lock-free", 100, trial -> uncontended(trial, RecipeClient::lock)),
            compared("lock", 10, trial -> exclusive(trial, 1, RecipeClient::lock)),
            compared("read-write-lock", 10, RecipeWorkloads::readWriteLock),
            compared("semaphore-free", 100, trial -> uncontended(trial, RecipeWorkloads::permit)),
            compared("semaphore", 10, trial -> exclusive(trial, PERMITS, RecipeWorkloads::permit)),
            compared("counter", 10, RecipeWorkloads::counter),
            compared("queue-add", 100, RecipeWorkloads::queueAdd),
            compared("queue-take", 100, trial -> queueTake(trial, trial.size(), 1)),
            compared("queue-consumers", 1, trial -> queueTake(trial, trial.scaled(SHARED_QUEUE_ITEMS), trial.size())),
            new RecipeRow("jobs", 100, Optional.empty(), RecipeWorkloads::jobs),
            new RecipeRow("shares", 100, Optional.empty(), RecipeWorkloads::shares),
            compared("group", 100, RecipeWorkloads::group),
            compared("barrier", 10, RecipeWorkloads::barrier),
            compared("cache-tree", 5000, RecipeWorkloads::treeCache),
            compared("cache-content", 100, RecipeWorkloads::contentCaches),
            compared("discovery", 100, RecipeWorkloads::discovery));

    private RecipeWorkloads() {}

    private static RecipeRow compared(String name, int usualSize, RecipeRow.Workload workload) {
        return new RecipeRow(name, usualSize, Optional.of("Curator"), workload);
    }

    private static Resource leadership(RecipeClient client, String path) {
        return () -> client.elect(path).acquire();
    }

    private static Resource permit(RecipeClient client, String path) {
        return client.semaphore(path, PERMITS);
    }

    private static void elections(RecipeTrial trial) throws Exception {
        RecipeClient client = trial.connect();
        trial.measure(trial.size(), () -> leadElections(client, trial.path(), trial.size()));
    }

    /** Joins elections below the path, and waits until the session leads all of them. */
    static void leadElections(RecipeClient client, String path, int count) throws InterruptedException {
        List<Resource> candidates = IntStream.range(0, count)
                .mapToObj(i -> client.elect(path + "/" + i))
                .toList();
        try {
            for (Resource candidate : candidates) {
                candidate.acquire();
            }
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static void uncontended(RecipeTrial trial, BiFunction<RecipeClient, String, Resource> recipe)
            throws Exception {
        Resource resource = recipe.apply(trial.connect(), trial.path());
        // The first acquisition creates the path.
        resource.acquire().run();
        trial.measure(trial.size(), () -> {
            for (int i = 0; i < trial.size(); i++) {
                resource.acquire().run();
            }
        });
    }

    private static void exclusive(RecipeTrial trial, int capacity, BiFunction<RecipeClient, String, Resource> recipe)
            throws Exception {
        Occupancy occupancy = new Occupancy(capacity);
        contend(
                trial,
                trial.connect(trial.size()).stream()
                        .map(client -> occupancy.turn(recipe.apply(client, trial.path()), 1))
                        .toList());
    }

    private static void readWriteLock(RecipeTrial trial) throws Exception {
        Occupancy occupancy = new Occupancy(trial.size());
        List<Step> turns = new ArrayList<>();
        for (RecipeClient client : trial.connect(trial.size())) {
            turns.add(
                    turns.size() % SESSIONS_PER_WRITER == 0
                            ? occupancy.turn(client.writeLock(trial.path()), trial.size())
                            : occupancy.turn(client.readLock(trial.path()), 1));
        }
        contend(trial, turns);
    }

    /** Verifies that the weights of the concurrent holders of a resource never exceed its capacity. */
    private static final class Occupancy {
        private final int capacity;
        private final AtomicInteger used = new AtomicInteger();

        Occupancy(int capacity) {
            this.capacity = capacity;
        }

        Step turn(Resource resource, int weight) {
            return () -> {
                Step release = resource.acquire();
                int total = used.addAndGet(weight);
                // Lets other threads run, so that a second holder would be noticed.
                LockSupport.parkNanos(1);
                used.addAndGet(-weight);
                release.run();
                RecipeTrial.verify(total <= capacity, "too many sessions held the resource at once");
            };
        }
    }

    /** Repeats each step on its own thread. Returns the number of all repetitions, including those that ended after the measurement. */
    private static long contend(RecipeTrial trial, List<Step> steps) throws Exception {
        AtomicLong done = new AtomicLong();
        AtomicBoolean isStopped = new AtomicBoolean();
        Step join = RecipeTrial.startAll(steps.stream()
                .<Step>map(step -> () -> {
                    try {
                        while (!isStopped.get()) {
                            step.run();
                            done.incrementAndGet();
                        }
                    } finally {
                        isStopped.set(true);
                    }
                })
                .toList());
        trial.await(() -> done.get() > 0 || isStopped.get());
        trial.measure(() -> {
            long before = done.get();
            Thread.sleep(trial.duration());
            trial.await(() -> done.get() > before || isStopped.get());
            return done.get() - before;
        });
        isStopped.set(true);
        join.run();
        return done.get();
    }

    private static void counter(RecipeTrial trial) throws Exception {
        List<RecipeClient> clients = trial.connect(trial.size());
        long additions = contend(
                trial,
                clients.stream().map(client -> client.incrementer(trial.path())).toList());
        long value = clients.getFirst().counterValue(trial.path());
        RecipeTrial.verify(value == additions, "the counter is " + value + " after " + additions + " additions");
    }

    private static void queueAdd(RecipeTrial trial) throws Exception {
        RecipeClient client = trial.connect();
        trial.measure(trial.size(), () -> client.produce(trial.path(), trial.size()));
        drain(trial, List.of(client), trial.size());
    }

    private static void queueTake(RecipeTrial trial, int items, int consumers) throws Exception {
        List<RecipeClient> clients = trial.connect(consumers);
        clients.getFirst().produce(trial.path(), items);
        trial.measure(items, () -> drain(trial, clients, items));
    }

    private static void drain(RecipeTrial trial, List<RecipeClient> consumers, int items) throws Exception {
        List<Integer> delivered = Collections.synchronizedList(new ArrayList<>());
        for (RecipeClient consumer : consumers) {
            consumer.consume(trial.path(), delivered::add);
        }
        trial.await(() -> delivered.size() >= items);
        RecipeTrial.verify(
                List.copyOf(delivered).stream()
                        .sorted()
                        .toList()
                        .equals(IntStream.range(0, items).boxed().toList()),
                "an item was lost or delivered twice");
    }

    private static void jobs(RecipeTrial trial) throws Exception {
        ElectionSession session = trial.connectMatriarch().session();
        Schedule daily = Schedule.every(Duration.ofDays(1));
        trial.measure(trial.size(), () -> {
            List<ScheduledJob> jobs = IntStream.range(0, trial.size())
                    .mapToObj(i -> session.job(trial.path() + "/" + i, daily, due -> {}))
                    .toList();
            for (ScheduledJob job : jobs) {
                trial.await(() -> job.leadership().isPresent());
            }
        });
    }

    /** One instance takes all parts, and then a second takes half of them. */
    private static void shares(RecipeTrial trial) throws Exception {
        List<String> parts =
                IntStream.range(0, trial.size()).mapToObj(i -> "part-" + i).toList();
        List<ElectionSession> sessions = List.of(
                trial.connectMatriarch().session(), trial.connectMatriarch().session());
        List<Shares> instances = new ArrayList<>();
        List<AtomicInteger> running = List.of(new AtomicInteger(), new AtomicInteger());
        trial.measure(parts.size(), () -> {
            for (ElectionSession session : sessions) {
                AtomicInteger own = running.get(instances.size());
                instances.add(session.share(trial.path(), parts, (part, leadership) -> {
                    own.incrementAndGet();
                    try {
                        Thread.sleep(Duration.ofDays(1));
                    } finally {
                        own.decrementAndGet();
                    }
                }));
                trial.await(() -> own.get() >= parts.size() / instances.size()
                        && running.stream().mapToInt(AtomicInteger::get).sum() == parts.size());
            }
        });
        RecipeTrial.verify(
                Collections.disjoint(instances.get(0).parts(), instances.get(1).parts()), "a part has two owners");
    }

    private static void group(RecipeTrial trial) throws Exception {
        AtomicInteger seen = new AtomicInteger();
        trial.connect().watchGroup(trial.path(), seen::set);
        RecipeClient members = trial.connect();
        trial.measure(trial.size(), () -> {
            IntStream.range(0, trial.size()).forEach(member -> members.joinGroup(trial.path(), member));
            trial.await(() -> seen.get() == trial.size());
        });
    }

    private static void barrier(RecipeTrial trial) throws Exception {
        List<RecipeClient> parties = trial.connect(trial.size());
        trial.measure((long) BARRIER_ROUNDS * parties.size(), () -> {
            for (int round = 0; round < BARRIER_ROUNDS; round++) {
                // Curator's barrier cannot be entered again while other parties leave.
                String path = trial.path() + "/" + round;
                AtomicInteger arrived = new AtomicInteger();
                CountDownLatch entered = new CountDownLatch(parties.size());
                AtomicInteger finished = new AtomicInteger();
                RecipeTrial.startAll(parties.stream()
                                .<Step>map(party -> () -> {
                                    arrived.incrementAndGet();
                                    party.passBarrier(path, parties.size(), () -> {
                                        RecipeTrial.verify(arrived.get() == parties.size(), "a party entered early");
                                        // Curator's enter can block forever if another party has already left.
                                        entered.countDown();
                                        entered.await();
                                        finished.incrementAndGet();
                                    });
                                    RecipeTrial.verify(finished.get() == parties.size(), "a party left early");
                                })
                                .toList())
                        .run();
            }
        });
    }

    private static void treeCache(RecipeTrial trial) throws Exception {
        SampleTree tree = trial.createTree();
        RecipeClient client = trial.connect();
        Set<String> seen = ConcurrentHashMap.newKeySet();
        trial.measure(tree.size(), () -> {
            client.watchTree(tree.root(), seen::add);
            trial.await(() -> seen.size() == tree.size());
        });
    }

    private static void contentCaches(RecipeTrial trial) throws Exception {
        SampleTree tree = trial.createTree();
        RecipeClient client = trial.connect();
        Set<String> seen = ConcurrentHashMap.newKeySet();
        trial.measure(tree.size(), () -> {
            IntStream.range(0, tree.size()).forEach(i -> client.watchContent(tree.path(i), seen::add));
            trial.await(() -> seen.size() == tree.size());
        });
    }

    private static void discovery(RecipeTrial trial) throws Exception {
        AtomicInteger seen = new AtomicInteger();
        trial.connect().watchServices(trial.path(), seen::set);
        RecipeClient services = trial.connect();
        trial.measure(trial.size(), () -> {
            for (int i = 0; i < trial.size(); i++) {
                services.register(trial.path(), 1 + i % 65_535);
            }
            trial.await(() -> seen.get() == trial.size());
        });
    }
}
