package io.matriarch.bench.soak;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.ServerProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs one soak test: starts servers and candidates, injects faults for the given time, removes them, and reports the result. */
public final class Soak {
    static final String PATH = "/soak/candidates";

    private static final long LOOK_AGAIN_MILLIS = 50;
    private static final long READY_SECONDS = 120;

    private final SoakSettings settings;
    private final Consumer<String> story;
    private final LeadershipChecker witness = new LeadershipChecker();
    private final List<CandidateHost> crews = new ArrayList<>();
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
    public static SoakReport run(SoakSettings settings, Consumer<String> story) throws InterruptedException {
        return new Soak(settings, story).run();
    }

    private SoakReport run() throws InterruptedException {
        EnsembleOptions options = EnsembleOptions.of(settings.directory(), settings.flavor(), settings.servers())
                .withSetting("tickTime", Integer.toString(settings.tickMillis()))
                .withSetting("syncLimit", Integer.toString(SoakSettings.SYNC_LIMIT))
                .withApacheLogLevel("WARN");
        try (EnsembleProcess ensemble = EnsembleProcess.start(options);
                CandidateCount line = new CandidateCount(ensemble.connectString())) {
            List<Integer> ports = ensemble.servers().stream()
                    .map(server -> server.clientAddress().getPort())
                    .toList();
            try {
                return soak(ensemble, line, ports);
            } finally {
                crews.forEach(CandidateHost::close);
            }
        }
    }

    private SoakReport soak(EnsembleProcess ensemble, CandidateCount line, List<Integer> ports)
            throws InterruptedException {
        for (int i = 0; i < settings.processes(); i++) {
            CandidateHost crew = host(i, ports);
            crews.add(crew);
            crew.start();
        }
        if (!isWhole(line, TimeUnit.SECONDS.toNanos(READY_SECONDS))) {
            throw new IllegalStateException("only " + line.size() + " of " + settings.candidates()
                    + " candidates joined, or there is no leader; see the logs in " + settings.directory());
        }
        story.accept(settings.candidates() + " candidates joined, and one is the leader");
        CandidateHost.Size firstSize = crews.get(0).size();
        Optional<Footprint> firstServers = servers(ensemble);
        SoakFaultInjector faults = new SoakFaultInjector(settings, ensemble, crews, witness, story);
        faults.injectUntil(System.nanoTime() + settings.duration().toNanos());
        story.accept("fault injection stopped");
        boolean isWhole = isWhole(line, settings.bound().multipliedBy(2).toNanos());
        return new SoakReport(
                settings,
                witness,
                faults,
                List.copyOf(LeaderlessPeriod.between(witness.leaderships(), faults.moments())),
                beganNanos,
                isWhole,
                line.size(),
                CandidateGrowth.measure(firstSize, crews.get(0)::size, Duration.ofSeconds(1)),
                new SoakReport.Growth<>(firstServers, servers(ensemble)));
    }

    private CandidateHost host(int index, List<Integer> ports) {
        String name = "p" + (index + 1);
        List<ExampleService> services = settings.services();
        if (!services.isEmpty()) {
            return new SidecarHost(name, services.get(index % services.size()), settings, ports, witness);
        }
        int share = settings.candidates() * (index + 1) / settings.processes()
                - settings.candidates() * index / settings.processes();
        return new CandidateProcessHandle(name, share, settings, ports, witness);
    }

    private static Optional<Footprint> servers(EnsembleProcess ensemble) {
        return Footprint.of(ensemble.servers().stream().map(ServerProcess::pid).toList());
    }

    /** Waits until all candidates have joined and one is the leader. Returns false on timeout. */
    private boolean isWhole(CandidateCount line, long timeoutNanos) throws InterruptedException {
        long deadline = System.nanoTime() + timeoutNanos;
        while (line.size() != settings.candidates() || witness.leader().isEmpty()) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_AGAIN_MILLIS);
        }
        return true;
    }
}
