package io.matriarch.compat.overload;

import io.matriarch.harness.client.RejectedException;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One run of a scenario: prepare the workloads, fill the tree, apply the load, and drain the tree. */
final class Trial {
    static final String ROOT = "/overload";

    private static final int DEADLINES_PER_TRIAL = 8;
    private static final int CLOSING_THREADS = 16;

    private final Scenario scenario;
    private final SmallHeapServers servers;
    private final int deadlineMillis;
    private final List<ServerProcess> leaderFirst;
    private final Scenario.Restart restart;
    private final List<InetSocketAddress> addresses;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<PipelineClient> clients = new ConcurrentLinkedQueue<>();
    private final Queue<PipelineClient> workloadClients = new ConcurrentLinkedQueue<>();
    private final Queue<CompletableFuture<Void>> healthy = new ConcurrentLinkedQueue<>();
    private final Queue<CompletableFuture<Void>> background = new ConcurrentLinkedQueue<>();
    private final Queue<Workload.Task> closers = new ConcurrentLinkedQueue<>();
    private final Map<String, Outcome> outcomes = new ConcurrentHashMap<>();
    private final Map<String, Long> limits = new ConcurrentHashMap<>();
    private final CountDownLatch loadEnded = new CountDownLatch(1);
    private volatile String phase = "preparation";
    private volatile boolean hasCompletedLoad;
    private volatile boolean isAborted;
    private volatile @Nullable PipelineClient treeOwner;
    private volatile int ownedZnodes;

    /** {@code deadline} is the longest wait for one response. */
    Trial(Scenario scenario, SmallHeapServers servers, Duration deadline) throws IOException {
        this.scenario = scenario;
        this.servers = servers;
        deadlineMillis = Math.toIntExact(deadline.toMillis());
        leaderFirst = servers.leaderFirst();
        restart = leaderFirst.size() == 1 ? Scenario.Restart.NEVER : scenario.restart();
        addresses = leaderFirst.stream()
                .limit(restart == Scenario.Restart.NEVER ? 3 : 2)
                .map(ServerProcess::clientAddress)
                .toList();
    }

    SeedResult run() throws IOException, InterruptedException {
        StarvationMeter meter = new StarvationMeter(leaderFirst);
        Bystanders bystanders = new Bystanders(this);
        CompletableFuture<Void> phases = startRequired("operator", () -> runPhases(bystanders));
        while (!phases.isDone() && !isAborted && servers.deaths().isEmpty()) {
            meter.sample();
            if (meter.elapsedMillis() > (long) DEADLINES_PER_TRIAL * deadlineMillis) {
                abort("operator", "did not finish");
            }
        }
        SeedResult.Timing timing = meter.finish(bystanders.slowestMillis(), bystanders.slowestRequest());
        List<String> log = servers.newLogLines();
        // A dying process closes its sockets before it exits, so the log can be ahead of the process status.
        Optional<String> death = log.stream()
                .filter(line -> line.contains("OutOfMemoryError"))
                .findFirst()
                .or(() -> servers.deaths().stream().findFirst());
        death.ifPresent(cause -> {
            isAborted = true;
            outcomes.put("server", Outcome.failed(cause + " during " + phase));
        });
        SmallHeapServers.warnings(log).forEach(this::count);
        SeedResult result = new SeedResult(
                scenario.seed(),
                leaderFirst.size(),
                scenario.toString(),
                hasCompletedLoad,
                new TreeMap<>(outcomes),
                new TreeMap<>(limits),
                timing,
                ownedZnodes == 0 ? null : new LargeClose(ownedZnodes, bystanders.largeCloseMillis(), null));
        if (!result.describe(Outcome.Status.FAILED).isEmpty()
                || !result.describe(Outcome.Status.LIMITED).isEmpty()
                || timing.exceedsBound()
                || result.hasLateClose()) {
            servers.saveLog(scenario.seed(), log);
        }
        cleanUp();
        return result;
    }

    int deadlineMillis() {
        return deadlineMillis;
    }

    String phase() {
        return phase;
    }

    /** Returns a server that stays up. Number 0 is the leader, and the numbers wrap around. */
    InetSocketAddress server(int number) {
        return addresses.get(number % addresses.size());
    }

    /** Opens a session. The trial closes those with the maximum timeout before it drains the tree. */
    PipelineClient open(InetSocketAddress server, Pace pace, int sessionMillis) throws IOException {
        return open(server, server.getAddress(), pace, sessionMillis);
    }

    PipelineClient open(InetSocketAddress server, InetAddress source, Pace pace, int sessionMillis) throws IOException {
        PipelineClient client = new PipelineClient(server, source, threads, deadlineMillis, sessionMillis);
        clients.add(client);
        if (!client.connect(pace)) {
            throw new RejectedException(OpCode.CREATE_SESSION, ErrorCode.SESSION_EXPIRED);
        }
        if (sessionMillis == SmallHeapServers.MAX_SESSION_MILLIS) {
            workloadClients.add(client);
        }
        return client;
    }

    /** Registers the session that owns all znodes of the filling, for a {@link LargeClose}. */
    void closeLast(PipelineClient owner) {
        workloadClients.remove(owner);
        treeOwner = owner;
    }

    void report(String client, Outcome outcome) {
        if (!isAborted) {
            outcomes.merge(client, outcome, Outcome::worse);
        }
    }

    /** Counts one occurrence of a limit or of another situation that the run should cover. */
    void count(String situation) {
        limits.merge(situation, 1L, Long::sum);
    }

    void onClose(Workload.Task closer) {
        closers.add(closer);
    }

    void startHealthy(Runnable task) {
        healthy.add(CompletableFuture.runAsync(task, threads));
    }

    void startBackground(Runnable task) {
        background.add(CompletableFuture.runAsync(task, threads));
    }

    /** Starts a task whose failure, even a rejection, aborts the trial. */
    CompletableFuture<Void> startRequired(String name, Workload.Task task) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        task.run();
                        report(name, Outcome.SERVED);
                    } catch (Exception e) {
                        abort(name, Outcome.of(e).detail());
                    }
                },
                threads);
    }

    /** Waits for this time or until the load ends, and returns whether the load continues. */
    boolean isLoadedAfter(int millis) throws InterruptedException {
        return !loadEnded.await(millis, TimeUnit.MILLISECONDS);
    }

    void awaitEndOfLoad() throws InterruptedException {
        loadEnded.await();
    }

    private void abort(String name, String detail) {
        report(name, Outcome.failed(detail + " during " + phase));
        isAborted = true;
    }

    private void enter(String next) throws InterruptedException {
        if (isAborted) {
            throw new InterruptedException("the trial was aborted");
        }
        phase = next;
    }

    private void runPhases(Bystanders bystanders) throws Exception {
        PipelineClient admin = open(server(0), Pace.HEALTHY, SmallHeapServers.MAX_SESSION_MILLIS);
        admin.call(Requests.create(ROOT, 0, Requests.PERSISTENT));
        bystanders.start(admin, addresses);
        ClientGroup producer = group(admin, "TreeFilling");
        List<Runnable> loads = prepareWorkloads(admin);

        enter("filling");
        if (restart == Scenario.Restart.BEFORE_FILLING) {
            servers.kill(leaderFirst.get(2));
        }
        producer.start(() -> scenario.filling().fill(producer));
        if (!scenario.fillsDuringLoad()) {
            awaitAll(healthy);
        }

        enter("load");
        loads.forEach(Runnable::run);
        if (restart != Scenario.Restart.NEVER) {
            servers.restart(leaderFirst.get(2), Duration.ofMillis(3L * deadlineMillis));
            count("follower restarted");
        }
        isLoadedAfter(scenario.loadMillis());
        awaitAll(healthy);
        // Slow clients stay until here. Otherwise their departure would release a bystander that they block.
        bystanders.awaitRound();
        loadEnded.countDown();
        awaitAll(background);

        enter("closing of sessions");
        hasCompletedLoad = true;
        closeSessions();
        PipelineClient operator = producer.open();
        PipelineClient owner = treeOwner;
        if (owner != null) {
            // The rounds keep other delays out of this phase, and keep the delay on each follower in it.
            bystanders.awaitRound();
            ownedZnodes = operator.childCount(producer.path());
            enter(LargeClose.PHASE);
            owner.closeSession();
            bystanders.awaitRound();
        }

        enter("drain");
        TreeDrain.run(operator);
        operator.closeSession();
        bystanders.stop();
    }

    private List<Runnable> prepareWorkloads(PipelineClient admin) throws IOException {
        List<ClientGroup> groups = new ArrayList<>();
        for (Workload workload : scenario.workloads()) {
            groups.add(group(admin, workload.getClass().getSimpleName() + groups.size()));
        }
        List<Runnable> loads = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            Workload workload = scenario.workloads().get(i);
            ClientGroup group = groups.get(i);
            group.run(() -> {
                Workload.Task load = workload.prepare(group);
                loads.add(() -> group.start(load));
            });
        }
        return loads;
    }

    private ClientGroup group(PipelineClient admin, String name) throws IOException {
        ClientGroup group = new ClientGroup(this, name, scenario.placement());
        admin.call(Requests.create(group.path(), 0, Requests.PERSISTENT));
        return group;
    }

    private void closeSessions() {
        startClosers();
        for (int i = 0; i < CLOSING_THREADS; i++) {
            healthy.add(startRequired("operator", () -> {
                for (PipelineClient client = workloadClients.poll(); client != null; client = workloadClients.poll()) {
                    client.closeSession();
                }
            }));
        }
        awaitAll(healthy);
    }

    private void startClosers() {
        for (Workload.Task closer = closers.poll(); closer != null; closer = closers.poll()) {
            background.add(startRequired("operator", closer));
        }
    }

    private void cleanUp() throws IOException, InterruptedException {
        if (isAborted) {
            servers.discard();
            startClosers();
        } else {
            awaitAll(background);
            servers.purge();
        }
        threads.shutdownNow();
        clients.forEach(PipelineClient::disconnect);
        threads.awaitTermination(deadlineMillis, TimeUnit.MILLISECONDS);
    }

    /** Also waits for the tasks that these tasks start. */
    private static void awaitAll(Queue<CompletableFuture<Void>> tasks) {
        for (CompletableFuture<Void> task = tasks.poll(); task != null; task = tasks.poll()) {
            task.join();
        }
    }
}
