package io.matriarch.compat.parity;

import io.matriarch.harness.await.Await;
import io.matriarch.harness.ensemble.ChildProcesses;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;

/** Runs one sequence on one product, from empty disks. A step after which the service does not return is the last. */
final class SequenceTrial {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** The time for an event's effect to reach the clients. A response that arrives earlier does not show that the service is back. */
    private static final long SETTLE_NANOS = 750_000_000;

    /** Only one ensemble starts at a time, because starting JVMs take the CPUs from the running trials. */
    private static final Semaphore STARTING = new Semaphore(1, true);

    private final SharedFixtures fixtures;
    private final ServerBuild build;
    private final EventSequence sequence;
    private final Path logs;
    private final Timeline timeline = new Timeline();
    private final Map<UserOutcome, Double> values = new EnumMap<>(UserOutcome.class);
    private TrialResult.Cost cost = new TrialResult.Cost(0, 0, 0, 0);
    private List<Map<UserOutcome, Double>> steps = List.of();

    SequenceTrial(SharedFixtures fixtures, ServerBuild build, EventSequence sequence, Path logs) {
        this.fixtures = fixtures;
        this.build = build;
        this.sequence = sequence;
        this.logs = logs;
    }

    TrialResult run(String name, int attempt) throws IOException {
        Path directory = Files.createTempDirectory(fixtures.directory(), "trial");
        timeline.note(build.name() + ": " + sequence);
        try (TrialEnsemble ensemble = new TrialEnsemble(fixtures, build, sequence.topology(), directory, timeline)) {
            measure(ensemble);
        } catch (IOException | GeneralSecurityException | KeeperException | InterruptedException | RuntimeException e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            timeline.note("the trial has no result: " + trace);
            values.clear();
        }
        timeline.note(values + " " + cost);
        timeline.keepWithLogs(directory, logs);
        ChildProcesses.delete(directory.toFile());
        return new TrialResult(
                name,
                sequence.toString(),
                build.name(),
                build.hasLightJit(),
                attempt,
                values,
                steps,
                cost,
                logs.toString());
    }

    private void measure(TrialEnsemble ensemble) throws KeeperException, InterruptedException {
        long startNanos = start(ensemble);
        try (ClientLoad load = new ClientLoad(ensemble)) {
            TrialMonitor monitor = new TrialMonitor(ensemble, load, timeline);
            try (monitor) {
                if (awaitService(ensemble, load, 0).isEmpty()) {
                    throw new IllegalStateException("the new ensemble does not serve its clients");
                }
                load.openSessions();
                load.probeSideChannel();
                playSteps(ensemble, load, monitor);
            }
            values.putAll(monitor.outcomes());
            values.putAll(load.audit(timeline));
            steps = monitor.steps();
            cost = monitor.cost((System.nanoTime() - startNanos) / 1e9);
        }
    }

    /** Starts the servers, and returns when it began to do so. */
    private static long start(TrialEnsemble ensemble) throws InterruptedException {
        long startNanos;
        Predicate<Predicate<ServerHost>> all = condition -> {
            ensemble.members().forEach(host -> host.resources().sample());
            return ensemble.members().stream().allMatch(condition);
        };
        STARTING.acquire();
        try {
            startNanos = System.nanoTime();
            ensemble.members().forEach(ServerHost::start);
            Await.isTrueWithin(Duration.ofSeconds(10), POLL_INTERVAL, () -> all.test(ServerHost::hasStarted));
        } finally {
            STARTING.release();
        }
        if (!Await.isTrueWithin(
                START_TIMEOUT,
                POLL_INTERVAL,
                () -> all.test(host -> host.status().isPresent()))) {
            throw new IllegalStateException("the servers do not serve within " + START_TIMEOUT);
        }
        return startNanos;
    }

    private void playSteps(TrialEnsemble ensemble, ClientLoad load, TrialMonitor monitor) throws InterruptedException {
        Optional<ServerHost> leader = awaitService(ensemble, load, 0);
        boolean hasFinished = true;
        for (List<OperatorEvent> step : sequence.steps()) {
            if (leader.isEmpty() || !hasFinished) {
                break;
            }
            timeline.note("all servers serve, and server " + leader.get().id() + " leads");
            monitor.startStep(leader.get());
            hasFinished = new StepPlayer(ensemble, load, timeline, leader.get()).play(step);
            leader = awaitService(ensemble, load, SETTLE_NANOS);
        }
        timeline.note(leader.map(host -> "all servers serve, and server " + host.id() + " leads")
                .orElse("the service did not return"));
        values.put(UserOutcome.UNFINISHED, hasFinished ? 0.0 : 1.0);
        values.put(UserOutcome.NO_RECOVERY, leader.isPresent() ? 0.0 : 1.0);
        try {
            if (leader.isPresent()) {
                load.probeSideChannel();
            }
        } catch (KeeperException e) {
            timeline.note("the last probe of the side channel failed: " + e.code());
            values.put(UserOutcome.NO_RECOVERY, awaitService(ensemble, load, 0).isPresent() ? 0.0 : 1.0);
        }
    }

    /** Waits until every member serves writes and reads, and returns the leader. Returns empty on timeout. */
    private static Optional<ServerHost> awaitService(TrialEnsemble ensemble, ClientLoad load, long settleNanos) {
        load.clients();
        long earliestNanos = System.nanoTime() + settleNanos;
        AtomicReference<Optional<ServerHost>> leader = new AtomicReference<>(Optional.empty());
        Await.isTrueWithin(ensemble.topology().recoveryTimeout(), POLL_INTERVAL, () -> {
            if (load.isServedSince(Math.max(earliestNanos, System.nanoTime() - SETTLE_NANOS))) {
                leader.set(ensemble.leader());
            }
            return leader.get().isPresent();
        });
        return leader.get();
    }
}
