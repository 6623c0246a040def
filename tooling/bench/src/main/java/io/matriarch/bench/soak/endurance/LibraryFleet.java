package io.matriarch.bench.soak.endurance;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.matriarch.bench.soak.framework.Checks;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyMetrics;
import io.matriarch.candidate.ContentWatch;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.KeptZnode;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.SessionMetrics;
import io.matriarch.candidate.TreeWatch;
import io.matriarch.candidate.WorkQueue;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.ClientCnxn;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;

/**
 * The process of the candidate library's fleet. Three instances keep their sessions, an election and their caches throughout. Reads the
 * commands of {@link FleetProcess}, responds to each with a line, and exits if a recipe fails. Logs to standard error.
 */
final class LibraryFleet {
    static final String ROUND = "round";
    static final String END_CYCLE = "end";
    static final String SERIES = "series";
    static final int INSTANCES = 3;

    private static final String ELECTION = "/fleet/leader";
    private static final String CACHED = "/fleet/cached";
    private static final String QUEUE = "/fleet/queue";

    /** The parent of the paths that only one round uses. */
    private static final String TEMPORARY = "/fleet/temporary";

    /** A session remembers the number of children for this many paths. */
    private static final int REMEMBERED_PATHS = 4_096;

    private static final int FILLING_THREADS = 32;
    private static final int ROUNDS_PER_SHORT_INSTANCE = 8;

    private record Instance(ElectionSession session, Candidacy candidacy, TreeWatch cache) {}

    private final String servers;
    private final Path credentials;
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final List<Instance> instances = new ArrayList<>();
    private int round;

    private LibraryFleet(String servers, Path credentials) {
        this.servers = servers;
        this.credentials = credentials;
    }

    public static void main(String[] arguments) throws Exception {
        PrintStream responses = System.out;
        System.setOut(System.err);
        try {
            LibraryFleet fleet = new LibraryFleet(arguments[0], Path.of(arguments[1]));
            for (int i = 0; i < INSTANCES; i++) {
                fleet.instances.add(fleet.startInstance());
            }
            fleet.fillBoundedTable();
            BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                responses.println(fleet.execute(line.split(" ", -1)));
            }
        } finally {
            responses.close();
        }
    }

    private String execute(String[] command) throws Exception {
        switch (command[0]) {
            case ROUND -> round();
            case END_CYCLE -> endCycle(Integer.parseInt(command[1]));
            case SERIES -> {
                return registry.getMeters().stream()
                        .map(meter -> meter.getId().toString())
                        .collect(Collectors.joining("\t"));
            }
            default -> throw new IllegalArgumentException("unknown command " + command[0]);
        }
        return "ok";
    }

    private ElectionSession.Builder session() {
        return ElectionSession.builder(servers).onWarning(System.err::println);
    }

    private Instance startInstance() {
        ElectionSession session =
                session().clientConfig(TlsClient.settings(credentials)).start();
        Candidacy candidacy = session.candidacy(ELECTION).start();
        new SessionMetrics(session).bindTo(registry);
        new CandidacyMetrics(candidacy).bindTo(registry);
        return new Instance(session, candidacy, session.watchTree(CACHED, event -> {}));
    }

    /** Only this session uses the temporary paths, so that the table of one session has to be filled. */
    private ElectionSession temporaryUser() {
        return instances.get(0).session;
    }

    /** Otherwise the table would grow throughout the run, like a leak. */
    private void fillBoundedTable() throws InterruptedException, ExecutionException {
        List<Callable<Integer>> locks = new ArrayList<>();
        IntStream.range(0, REMEMBERED_PATHS)
                .forEach(number -> locks.add(() -> {
                    lock(temporaryUser(), TEMPORARY + "/filling-" + number);
                    return number;
                }));
        ExecutorService threads = Executors.newFixedThreadPool(FILLING_THREADS);
        for (Future<Integer> result : threads.invokeAll(locks)) {
            result.get();
        }
        threads.shutdown();
    }

    private void round() throws InterruptedException {
        round++;
        ElectionSession one = instances.get(round % INSTANCES).session;
        ElectionSession other = instances.get((round + 1) % INSTANCES).session;
        changeLeader();
        try (Candidacy candidacy =
                temporaryUser().candidacy(TEMPORARY + "/election-" + round).start()) {
            Checks.require(candidacy.awaitLeadership(Checks.TIMEOUT).isPresent(), "no leader in %s", candidacy.path());
        }
        lock(one, "/fleet/lock");
        lock(temporaryUser(), TEMPORARY + "/lock-" + round);
        if (round % 2 == 0) {
            passItem(one, other, QUEUE);
        } else {
            passItem(temporaryUser(), temporaryUser(), TEMPORARY + "/queue-" + round);
        }
        updateCaches(one, other);
        if (round % ROUNDS_PER_SHORT_INSTANCE == 0) {
            try (ElectionSession session = startInstance().session) {
                lock(session, "/fleet/lock");
            }
        }
    }

    private void changeLeader() {
        Checks.await("the fleet has a leader", () -> token() != 0);
        long before = token();
        instances.stream()
                .map(Instance::candidacy)
                .filter(one -> one.leadership().isPresent())
                .findFirst()
                .ifPresent(Candidacy::resign);
        Checks.await("the fleet has another leader", () -> token() > before);
    }

    private long token() {
        return instances.stream()
                .flatMap(one -> one.candidacy.leadership().stream())
                .mapToLong(Leadership::fencingToken)
                .max()
                .orElse(0);
    }

    private static void lock(ElectionSession session, String path) throws InterruptedException {
        session.lock(path).tryAcquire(Checks.TIMEOUT).orElseThrow().close();
    }

    private void passItem(ElectionSession producer, ElectionSession consumer, String queue)
            throws InterruptedException {
        String id = "item-" + round;
        producer.queue(queue).add(id, new byte[100]);
        // After a fault, an item can be delivered again.
        for (boolean isDone = false; !isDone; ) {
            try (WorkQueue.Item item =
                    consumer.queue(queue).take(Checks.TIMEOUT).orElseThrow()) {
                isDone = item.done() && item.id().equals(id);
            }
        }
    }

    private void updateCaches(ElectionSession writer, ElectionSession reader) {
        String path = CACHED + "/entry-" + round;
        CompletableFuture<byte[]> seen = new CompletableFuture<>();
        ContentWatch watch = reader.watchContent(path, content -> content.ifPresent(seen::complete));
        KeptZnode znode = writer.keep(path, new byte[100]);
        try (watch;
                znode) {
            Checks.await(
                    "each cache has " + path,
                    () -> seen.isDone()
                            && instances.stream()
                                    .allMatch(one -> one.cache.tree().containsKey(path)));
        }
    }

    /** Takes the xid of ZooKeeper's client and the versions of two recipes across their wraps, and deletes the temporary paths. */
    private void endCycle(int cycle) throws Exception {
        CompletableFuture<ZooKeeper> created = new CompletableFuture<>();
        ElectionSession.Builder builder = session().clientFactory((hosts, timeoutMillis, watcher) -> {
            ZooKeeper client = new ZooKeeper(hosts, timeoutMillis, watcher, TlsClient.settings(credentials));
            created.complete(client);
            return client;
        });
        try (ElectionSession session = builder.start()) {
            ZooKeeper client = created.get(Checks.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            Object connection = field(ZooKeeper.class, "cnxn").get(client);
            Field xid = field(ClientCnxn.class, "xid");
            synchronized (connection) {
                xid.setInt(connection, Integer.MAX_VALUE - SeedData.HEADROOM);
            }
            for (int step = 1; step <= SeedData.HEADROOM + 2; step++) {
                long value = session.counter(SeedData.Znode.FLEET_COUNTER.path(cycle))
                        .add(1);
                Checks.require(value == step, "the counter is %d after %d additions", value, step);
                lock(session, SeedData.Znode.FLEET_LOCK.path(cycle));
            }
            Checks.require(
                    xid.getInt(connection) > 0 && xid.getInt(connection) < 1_000,
                    "the xid is %d",
                    xid.getInt(connection));
            Checks.await(TEMPORARY + " is deleted", () -> isDeleted(client));
        }
    }

    /** The leader may delete some of the containers at the same time. */
    private static boolean isDeleted(ZooKeeper client) throws IOException {
        try {
            return client.exists(TEMPORARY, false) == null || ZKUtil.deleteRecursive(client, TEMPORARY, 100);
        } catch (KeeperException | InterruptedException e) {
            throw new IOException(e);
        }
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
