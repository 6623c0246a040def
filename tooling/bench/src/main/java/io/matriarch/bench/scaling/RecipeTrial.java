package io.matriarch.bench.scaling;

import io.matriarch.bench.scaling.RecipeClient.Step;
import io.matriarch.harness.await.Await;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/** One run of a recipe's workload on a new path, and the main class of the process that runs it. */
final class RecipeTrial {
    static final String TIMED_OUT = "timed out";

    private final Settings settings;
    private final String path = "/" + UUID.randomUUID();
    private final InetSocketAddress server;
    private final List<RecipeClient> clients = new CopyOnWriteArrayList<>();
    private long operations;
    private @Nullable Cost cost;

    /** The arguments of the process. {@code servers} can be a relay, whereas {@code port} is the server's own. */
    record Settings(
            String recipe,
            int size,
            boolean isPeer,
            String servers,
            int port,
            double scale,
            Duration duration,
            Duration limit) {
        static Settings parse(String[] words) {
            return new Settings(
                    words[0],
                    Integer.parseInt(words[1]),
                    Boolean.parseBoolean(words[2]),
                    words[3],
                    Integer.parseInt(words[4]),
                    Double.parseDouble(words[5]),
                    Duration.parse(words[6]),
                    Duration.parse(words[7]));
        }

        List<String> arguments() {
            return Stream.<Object>of(recipe, size, isPeer, servers, port, scale, duration, limit)
                    .map(String::valueOf)
                    .toList();
        }

        /** Returns the settings of the warm-up, which is the same at both sizes. */
        Settings warmUp(int usualSize) {
            return new Settings(
                    recipe,
                    Testbed.scaled(usualSize, scale),
                    isPeer,
                    servers,
                    port,
                    scale,
                    duration.dividedBy(4),
                    limit);
        }
    }

    private RecipeTrial(Settings settings) {
        this.settings = settings;
        server = new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.port());
    }

    /** Prints the operations and the fields of their cost, one per line. Exits with 1 if the workload fails. */
    public static void main(String[] arguments) throws InterruptedException {
        Settings settings = Settings.parse(arguments);
        RecipeRow recipe = RecipeWorkloads.ALL.stream()
                .filter(row -> row.name().equals(settings.recipe()))
                .findFirst()
                .orElseThrow();
        int exitCode = 0;
        try {
            new RecipeTrial(settings.warmUp(recipe.usualSize())).run(recipe);
            RecipeTrial trial = new RecipeTrial(settings);
            Cost cost = trial.run(recipe);
            Stream.of(trial.operations, cost.nanos(), cost.requests(), cost.transactions())
                    .forEach(System.out::println);
        } catch (TimeoutException e) {
            System.out.println(TIMED_OUT);
        } catch (ExecutionException e) {
            System.err.println(e.getMessage());
            exitCode = 1;
        }
        Runtime.getRuntime().halt(exitCode);
    }

    private Cost run(RecipeRow recipe) throws InterruptedException, ExecutionException, TimeoutException {
        FutureTask<Cost> task = new FutureTask<>(() -> {
            recipe.workload().run(this);
            return Objects.requireNonNull(cost);
        });
        Thread.ofPlatform().daemon().start(task);
        try {
            return task.get(settings.limit().toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            // Sessions that expired later would add transactions to another row. ZooKeeper's client sleeps when it
            // closes.
            List<Thread> closers = clients.stream()
                    .map(client -> Thread.startVirtualThread(client::close))
                    .toList();
            for (Thread closer : closers) {
                closer.join();
            }
        }
    }

    int size() {
        return settings.size();
    }

    /** Applies {@code --scale} to a number that is the same at both sizes. */
    int scaled(int count) {
        return Testbed.scaled(count, settings.scale());
    }

    String path() {
        return path;
    }

    Duration duration() {
        return settings.duration();
    }

    /** Opens a session of the measured library, which is closed after the trial. */
    RecipeClient connect() throws InterruptedException {
        if (!settings.isPeer()) {
            return connectMatriarch();
        }
        RecipeClient client = new CuratorClient(settings.servers());
        clients.add(client);
        return client;
    }

    MatriarchClient connectMatriarch() throws InterruptedException {
        MatriarchClient client = new MatriarchClient(settings.servers());
        clients.add(client);
        return client;
    }

    List<RecipeClient> connect(int count) throws InterruptedException {
        List<RecipeClient> opened = new ArrayList<>();
        while (opened.size() < count) {
            opened.add(connect());
        }
        return opened;
    }

    /** Creates a tree of {@link #size} znodes at {@link #path}. */
    SampleTree createTree() throws Exception {
        SampleTree tree = new SampleTree(path, size());
        ZooKeeper client =
                new ZooKeeper(server.getAddress().getHostAddress() + ":" + server.getPort(), 30_000, event -> {});
        try {
            tree.create(client);
        } finally {
            client.close();
        }
        return tree;
    }

    /** Measures a step that performs this many operations. */
    void measure(long count, Step step) throws Exception {
        measure(() -> {
            step.run();
            return count;
        });
    }

    /** Measures work that returns its number of operations. */
    void measure(Callable<Long> work) throws Exception {
        Cost start = Cost.start(server);
        operations = work.call();
        cost = start.untilNow(server);
    }

    /** Starts a thread for each step. The returned step waits for all of them, and throws at the first failure. */
    static Step startAll(List<Step> steps) {
        ExecutorCompletionService<Boolean> threads = new ExecutorCompletionService<>(
                task -> Thread.ofPlatform().daemon().start(task));
        List<Future<Boolean>> futures = steps.stream()
                .map(step -> threads.submit(() -> {
                    step.run();
                    return true;
                }))
                .toList();
        return () -> {
            for (int i = 0; i < futures.size(); i++) {
                threads.take().get();
            }
        };
    }

    /** Waits for a condition. The time limit ends the trial before this wait gives up. */
    void await(BooleanSupplier condition) {
        verify(Await.isTrueWithin(settings.limit().multipliedBy(2), Duration.ofMillis(1), condition), TIMED_OUT);
    }

    static void verify(boolean isRight, String problem) {
        if (!isRight) {
            throw new IllegalStateException(problem);
        }
    }
}
