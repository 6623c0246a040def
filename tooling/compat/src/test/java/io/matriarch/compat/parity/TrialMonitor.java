package io.matriarch.compat.parity;

import io.matriarch.harness.ensemble.Background;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** The timer of a trial. It paces the load, and adds up the downtime, the resources and the signs of a starved machine. */
public final class TrialMonitor implements AutoCloseable {
    private static final int TICK_MILLIS = 125;
    private static final int TICKS_PER_REQUEST = 4;
    private static final int TICKS_PER_RESOURCE_SAMPLE = 8;

    /** A client is without service once it has had no response for one and a half request intervals. */
    private static final long SILENCE_NANOS = 1_500_000L * TICKS_PER_REQUEST * TICK_MILLIS;

    private final TrialEnsemble ensemble;
    private final ClientLoad load;
    private final Timeline timeline;
    private final List<Map<UserOutcome, Double>> steps = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> timer;
    private volatile boolean isClosed;
    private volatile int leaderId;
    private String lastState = "";
    private long stallMillis;
    private long runnableThreads;
    private int ticks;

    public TrialMonitor(TrialEnsemble ensemble, ClientLoad load, Timeline timeline) {
        this.ensemble = ensemble;
        this.load = load;
        this.timeline = timeline;
        timer = Background.run(this::run);
    }

    /** Names the leader of the next step. Downtime counts from the first call. */
    void startStep(ServerHost leader) {
        steps.add(new EnumMap<>(UserOutcome.class));
        leaderId = leader.id();
    }

    /** Stops the timer. The results are valid afterward. */
    @Override
    public void close() {
        isClosed = true;
        timer.join();
    }

    Map<UserOutcome, Double> outcomes() {
        Map<UserOutcome, Double> outcomes = new EnumMap<>(UserOutcome.class);
        steps.forEach(step -> step.forEach((outcome, seconds) -> outcomes.merge(outcome, seconds, Double::sum)));
        for (ServerHost host : ensemble.hosts()) {
            outcomes.merge(UserOutcome.PEAK_CPU, host.resources().peakCpuPercent(), Math::max);
            outcomes.merge(UserOutcome.PEAK_MEMORY, host.resources().peakMegabytes(), Math::max);
        }
        return outcomes;
    }

    List<Map<UserOutcome, Double>> steps() {
        return List.copyOf(steps);
    }

    TrialResult.Cost cost(double seconds) {
        return new TrialResult.Cost(
                seconds,
                ensemble.hosts().stream()
                        .mapToDouble(host -> host.resources().cpuSeconds())
                        .sum(),
                stallMillis,
                (double) runnableThreads
                        / Math.max(1, ticks)
                        / Runtime.getRuntime().availableProcessors());
    }

    private void run() {
        long lastNanos = System.nanoTime();
        while (!isClosed) {
            long beforeNanos = System.nanoTime();
            Timeline.pass(TICK_MILLIS);
            long now = System.nanoTime();
            stallMillis = Math.max(stallMillis, (now - beforeNanos) / 1_000_000 - TICK_MILLIS);
            runnableThreads += otherRunnableThreads();
            if (leaderId != 0) {
                addDowntime(now, (now - lastNanos) / 1e9);
            }
            lastNanos = now;
            if (ticks % TICKS_PER_REQUEST == 0) {
                load.sendRequests(leaderId);
            }
            if (ticks++ % TICKS_PER_RESOURCE_SAMPLE == 0) {
                ensemble.hosts().forEach(host -> host.resources().sample());
            }
        }
    }

    private void addDowntime(long now, double seconds) {
        List<ServerClients> all = load.clients();
        Predicate<ServerClients> noWrites = server -> now - server.lastWriteNanos() > SILENCE_NANOS;
        Predicate<ServerClients> noReads = server -> now - server.lastReadNanos() > SILENCE_NANOS;
        add(UserOutcome.NO_WRITES, all.stream().allMatch(noWrites), seconds);
        add(UserOutcome.NO_READS, all.stream().allMatch(noReads), seconds);
        long others =
                all.stream().filter(server -> server.host().id() != leaderId).count();
        for (ServerClients server : all) {
            boolean isLeader = server.host().id() == leaderId;
            double share = isLeader ? seconds : seconds / others;
            boolean isExpected = server.host().isExpected();
            add(
                    isLeader ? UserOutcome.NO_WRITES_AT_LEADER : UserOutcome.NO_WRITES_AT_OTHERS,
                    isExpected && noWrites.test(server),
                    share);
            add(
                    isLeader ? UserOutcome.NO_READS_AT_LEADER : UserOutcome.NO_READS_AT_OTHERS,
                    isExpected && noReads.test(server),
                    share);
        }
        String state = "no writes at " + ids(all, noWrites) + ", no reads at " + ids(all, noReads);
        if (!state.equals(lastState)) {
            timeline.note(state);
            lastState = state;
        }
    }

    private void add(UserOutcome outcome, boolean isDown, double seconds) {
        steps.get(steps.size() - 1).merge(outcome, isDown ? seconds : 0, Double::sum);
    }

    private static List<Integer> ids(List<ServerClients> servers, Predicate<ServerClients> condition) {
        return servers.stream()
                .filter(condition)
                .map(server -> server.host().id())
                .toList();
    }

    private static int otherRunnableThreads() {
        try {
            return Integer.parseInt(Files.readString(Path.of("/proc/loadavg")).split("[ /]", 5)[3]) - 1;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
