package io.matriarch.bench.soak;

import io.matriarch.bench.soak.framework.Checks;
import io.matriarch.bench.soak.framework.LocalEnsemble;
import io.matriarch.bench.soak.framework.Operator;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;

/** Runs one soak test: starts servers and candidates, injects faults for the given time, removes them, and reports the result. */
final class Soak {
    static final String PATH = "/soak/candidates";

    private static final long LOOK_AGAIN_MILLIS = 50;
    private static final Duration OPERATOR_TIMEOUT = Duration.ofSeconds(30);

    private final SoakSettings settings;
    private final Consumer<String> story;
    private final LeadershipHistory history = new LeadershipHistory();
    private final List<CandidateHost> hosts = new ArrayList<>();
    private final long beganNanos = System.nanoTime();

    private Soak(SoakSettings settings, Consumer<String> story) {
        this.settings = settings;
        this.story = line ->
                story.accept(String.format(Locale.ROOT, "%8.3f s  %s", (System.nanoTime() - beganNanos) / 1e9, line));
    }

    /**
     * Runs a soak test.
     * @param story receives one timestamped line per fault event
     * @throws IllegalStateException if the servers do not start or no initial leader is elected
     */
    static SoakReport run(SoakSettings settings, Consumer<String> story) throws IOException, InterruptedException {
        return new Soak(settings, story).run();
    }

    private SoakReport run() throws IOException, InterruptedException {
        EnsembleOptions options = EnsembleOptions.of(settings.run().directory(), settings.flavor(), settings.servers())
                .withSetting("tickTime", Integer.toString(settings.tickMillis()))
                .withSetting("syncLimit", Integer.toString(SoakSettings.SYNC_LIMIT))
                .withApacheLogLevel("WARN");
        try (LocalEnsemble ensemble = new LocalEnsemble(options, settings.faults());
                Operator operator = new Operator(ensemble.connectString(), OPERATOR_TIMEOUT)) {
            ensemble.startAll();
            List<Integer> ports = ensemble.servers().stream()
                    .map(server -> server.clientAddress().getPort())
                    .toList();
            try {
                return soak(ensemble, operator, ports);
            } finally {
                hosts.forEach(CandidateHost::close);
            }
        }
    }

    private SoakReport soak(LocalEnsemble ensemble, Operator operator, List<Integer> ports)
            throws IOException, InterruptedException {
        for (int i = 0; i < settings.processes(); i++) {
            CandidateHost host = host(i, ports);
            hosts.add(host);
            host.start();
        }
        if (!isWhole(operator, Checks.TIMEOUT.toNanos())) {
            throw new IllegalStateException("only " + count(operator) + " of " + settings.candidates()
                    + " candidates joined, or there is no leader; see the logs in "
                    + settings.run().directory());
        }
        story.accept(settings.candidates() + " candidates joined, and one is the leader");
        CandidateHost.Size firstSize = hosts.get(0).size();
        Optional<Footprint> firstServers = servers(ensemble);
        SoakFaultInjector faults = new SoakFaultInjector(settings, ensemble, hosts, history, story);
        faults.injectUntil(System.nanoTime() + settings.duration().toNanos());
        story.accept("fault injection stopped");
        boolean isWhole = isWhole(operator, settings.bound().multipliedBy(2).toNanos());
        return new SoakReport(
                settings,
                history,
                faults,
                List.copyOf(LeaderlessPeriod.between(history.leaderships(), faults.moments())),
                beganNanos,
                isWhole,
                count(operator),
                CandidateGrowth.measure(firstSize, hosts.get(0)::size, Duration.ofSeconds(1)),
                new SoakReport.Growth<>(firstServers, servers(ensemble)));
    }

    private CandidateHost host(int index, List<Integer> ports) {
        String name = "p" + (index + 1);
        List<ExampleService> services = settings.services();
        if (!services.isEmpty()) {
            return new SidecarHost(name, services.get(index % services.size()), settings, ports, history);
        }
        int share = settings.candidates() * (index + 1) / settings.processes()
                - settings.candidates() * index / settings.processes();
        return new LibraryHost(name, share, settings, ports, history);
    }

    private static Optional<Footprint> servers(LocalEnsemble ensemble) {
        return Footprint.of(ensemble.servers().stream().map(ServerProcess::pid).toList());
    }

    /** Returns the number of candidates, or -1 if the request fails. */
    private static int count(Operator operator) throws InterruptedException {
        try {
            return operator.children(PATH).size();
        } catch (KeeperException e) {
            return -1;
        }
    }

    /** Waits until all candidates have joined and one is the leader. Returns false on timeout. */
    private boolean isWhole(Operator operator, long timeoutNanos) throws InterruptedException {
        long deadline = System.nanoTime() + timeoutNanos;
        while (count(operator) != settings.candidates() || history.leader().isEmpty()) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_AGAIN_MILLIS);
        }
        return true;
    }
}
