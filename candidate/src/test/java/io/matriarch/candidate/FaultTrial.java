package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.proxy.ClientProxy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.awaitility.core.ThrowingRunnable;

/**
 * One run of a {@link RecipeScenario} with a plan of faults. The faults hit the {@link #victim} session; the {@link #rival} session
 * competes with it undisturbed. Afterwards nothing may be left behind, and an unrelated election on the victim must still have its leader.
 */
final class FaultTrial {
    static final Duration TIMEOUT = Duration.ofSeconds(Integer.getInteger("faults.timeoutSeconds", 60));

    /** Matches the names of temporary znodes: they contain a UUID or a long number. */
    private static final Pattern TEMPORARY = Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}|\\d{10}");

    private static final AtomicInteger NUMBERS = new AtomicInteger();

    final String root = "/trial-" + NUMBERS.incrementAndGet() + "-root";
    final ElectionSession victim;
    final ElectionSession rival;
    /** A plain client for the scenario's own reads and writes. */
    final ZooKeeper observer;

    final FaultInjector faults;

    private final String unrelated = root.replace("-root", "-unrelated");
    private final ApacheServer server;
    private final ClientProxy proxy;
    private final AtomicReference<InspectedClient> client = new AtomicReference<>();
    private final List<Throwable> violations = new CopyOnWriteArrayList<>();
    private final List<String> troubles = new CopyOnWriteArrayList<>();
    private final List<Future<?>> background = new CopyOnWriteArrayList<>();
    private final long startNanos = System.nanoTime();
    private volatile boolean isOver;

    FaultTrial(ApacheServer server, ZooKeeper observer, List<Fault> plan) throws IOException {
        this.server = server;
        this.observer = observer;
        faults = new FaultInjector(server, root, plan);
        proxy = new ClientProxy(server.port());
        proxy.intercept(faults);
        // The names of a session's threads contain its connect string.
        victim = ElectionSession.builder("victim" + root.replace('/', '-') + ":1")
                .clientFactory((ignored, timeout, watcher) -> {
                    InspectedClient made = new InspectedClient(proxy.connectString(), timeout, watcher);
                    client.set(made);
                    return made;
                })
                .onWarning(troubles::add)
                .start();
        rival = ElectionSession.builder(server.address())
                .onWarning(troubles::add)
                .start();
    }

    /** Throws AssertionError if an invariant is violated or something is left behind. */
    void run(RecipeScenario scenario) throws Exception {
        try (proxy;
                victim;
                rival) {
            Candidacy bystander = victim.candidacy(unrelated).start();
            long token = bystander.awaitLeadership(TIMEOUT).orElseThrow().fencingToken();
            scenario.run(this);
            untilEmpty("nothing is left behind", this::leftovers);
            isOver = true;
            long tokenAfter = bystander.awaitLeadership(TIMEOUT).orElseThrow().fencingToken();
            check(faults.hasExpired() || tokenAfter == token, "the unrelated election kept its leader");
            for (Future<?> task : background) {
                task.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
        }
        untilEmpty("all threads end with the session", this::threads);
        assertThat(violations).isEmpty();
    }

    /** Describes the temporary znodes, watches and busy threads that still exist. */
    private List<String> leftovers() throws Exception {
        List<String> znodes;
        try {
            znodes = ZKUtil.listSubTreeBFS(observer, root);
        } catch (KeeperException.NoNodeException e) {
            if (observer.exists(root, false) != null) {
                return List.of("znodes are still changing");
            }
            znodes = List.of();
        }
        for (String path : znodes) {
            Stat stat = observer.exists(path, false);
            if (stat == null
                    || stat.getEphemeralOwner() != 0
                    || TEMPORARY.matcher(path).find()) {
                return List.of("znode " + path);
            }
        }
        List<String> left = new ArrayList<>();
        client.get().watchedPaths(root).forEach(path -> left.add("watcher in the client for " + path));
        server.watchedPaths(root).forEach(path -> left.add("watch on the server for " + path));
        if (Internals.of(victim).userThreads().activeCount() != 0) {
            left.add("busy threads");
        }
        return left;
    }

    private List<String> threads() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        Thread[] threads = new Thread[2 * group.activeCount()];
        return Arrays.stream(threads, 0, group.enumerate(threads))
                .map(Thread::getName)
                .filter(name -> name.contains(root.substring(1)))
                .toList();
    }

    /** A blocking call of the library. */
    interface Call<T> {
        T call() throws Exception;
    }

    /** Makes a call that the trial may interrupt; empty if it ended with InterruptedException. */
    <T> Optional<T> attempt(Call<T> call) throws Exception {
        faults.caller(Thread.currentThread());
        try {
            return Optional.of(call.call());
        } catch (InterruptedException e) {
            return Optional.empty();
        } finally {
            faults.caller(null);
            Thread.interrupted();
        }
    }

    /** Repeats a call until it is not interrupted. The plan has a finite number of interrupts. */
    <T> T retry(Call<T> call) throws Exception {
        Optional<T> result = attempt(call);
        return result.isPresent() ? result.get() : retry(call);
    }

    void close(AutoCloseable resource) throws Exception {
        attempt(() -> {
            resource.close();
            return true;
        });
    }

    /** Runs a part of the rival's work on its own thread. */
    <T> Future<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        background.add(task);
        Thread thread = new Thread(task, "rival");
        thread.setDaemon(true);
        thread.start();
        return task;
    }

    /** Marks a user callback of the victim. The trial may make it throw or hang here. */
    void callback() {
        callback(() -> true);
    }

    /** @param despiteHang must become true while the callback hangs */
    void callback(BooleanSupplier despiteHang) {
        if (isOver || !faults.enterCallback()) {
            return;
        }
        CompletableFuture<Void> released = new CompletableFuture<>();
        Future<?> _ = inBackground(() -> {
            try {
                until("a safety action despite a hanging callback", despiteHang::getAsBoolean);
                victim.lock(unrelated + "-lock")
                        .tryAcquire(TIMEOUT)
                        .orElseThrow()
                        .close();
                return true;
            } finally {
                released.complete(null);
            }
        });
        released.join(); // ignores interrupts
    }

    /** Records a violation, on any thread. */
    void check(boolean holds, String invariant) {
        if (!holds) {
            violations.add(new AssertionError("violated: " + invariant));
        }
    }

    void until(String what, Callable<Boolean> condition) {
        await(what).atMost(TIMEOUT).until(condition);
    }

    private static void untilEmpty(String what, Callable<List<String>> source) {
        await(what).atMost(TIMEOUT).until(source, List::isEmpty);
    }

    void eventually(String what, ThrowingRunnable assertion) {
        await(what).atMost(TIMEOUT).untilAsserted(assertion);
    }

    /** Bounds a loop in a scenario. */
    boolean isOverdue() {
        return System.nanoTime() - startNanos > 2 * TIMEOUT.toNanos();
    }

    int children(String path) throws Exception {
        Stat stat = observer.exists(path, false);
        return stat == null ? 0 : stat.getNumChildren();
    }

    @Override
    public String toString() {
        return "injected " + faults.injected() + ", violations " + violations + ", warnings " + troubles;
    }
}
