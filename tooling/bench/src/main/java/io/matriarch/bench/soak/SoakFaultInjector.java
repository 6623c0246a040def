package io.matriarch.bench.soak;

import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.ServerProcess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Injects seeded random faults into servers and candidates, and later removes them. Several faults can overlap, but only one server fault
 * is active at a time, so that a quorum returns soon. Some pauses between faults are so long that a leader must be elected.
 */
final class SoakFaultInjector {
    private static final int QUIET_ONE_IN = 5;
    private static final int SHORTEST_PAUSE_MILLIS = 300;
    private static final int LONGEST_PAUSE_MILLIS = 2500;
    private static final int SHORTEST_FAULT_MILLIS = 100;
    private static final int SERVER_FAULT_MILLIS = 4000;

    private record Healing(long atNanos, String what, Object struck, Runnable healing) {}

    private final SoakSettings settings;
    private final Random random;
    private final EnsembleProcess ensemble;
    private final List<CandidateHost> crews;
    private final LeadershipChecker witness;
    private final Consumer<String> story;
    private final Set<Object> ill = new HashSet<>();
    private final PriorityQueue<Healing> healings = new PriorityQueue<>(Comparator.comparingLong(Healing::atNanos));
    private final Map<FaultKind, Integer> counts = new EnumMap<>(FaultKind.class);
    private final List<Long> moments = new ArrayList<>();
    private final List<String> ended = new ArrayList<>();

    /**
     * Creates the injector.
     * @param crews the candidate processes; the first is never killed
     */
    SoakFaultInjector(
            SoakSettings settings,
            EnsembleProcess ensemble,
            List<CandidateHost> crews,
            LeadershipChecker witness,
            Consumer<String> story) {
        this.settings = settings;
        this.random = new Random(settings.seed());
        this.ensemble = ensemble;
        this.crews = crews;
        this.witness = witness;
        this.story = story;
    }

    /** Returns the number of injected faults by kind. */
    Map<FaultKind, Integer> counts() {
        return counts;
    }

    /** Returns the times at which a fault started or ended, in ascending order. */
    List<Long> moments() {
        return moments;
    }

    /** Returns the processes that exited unexpectedly, with their log tails or log locations. */
    List<String> ended() {
        return ended;
    }

    /** Injects and removes faults until {@code endNanos}, and then removes the remaining ones. */
    void injectUntil(long endNanos) throws InterruptedException {
        long next = System.nanoTime();
        while (System.nanoTime() - endNanos < 0) {
            Healing healing = healings.peek();
            if (healing != null && healing.atNanos() - next < 0) {
                sleepUntil(Math.min(healing.atNanos(), endNanos));
                if (System.nanoTime() - healing.atNanos() >= 0) {
                    heal(healings.remove());
                }
            } else {
                sleepUntil(Math.min(next, endNanos));
                strike();
                next = System.nanoTime() + pauseNanos();
            }
        }
        while (!healings.isEmpty()) {
            heal(healings.remove());
        }
        lookForEnded();
    }

    private long pauseNanos() {
        long quiet = settings.bound().toMillis() + LONGEST_PAUSE_MILLIS;
        boolean isQuiet = quiet * QUIET_ONE_IN < settings.duration().toMillis() && random.nextInt(QUIET_ONE_IN) == 0;
        return TimeUnit.MILLISECONDS.toNanos(isQuiet ? quiet : between(SHORTEST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS));
    }

    private int between(int least, int most) {
        return least + random.nextInt(most - least);
    }

    private static void sleepUntil(long nanos) throws InterruptedException {
        long left = nanos - System.nanoTime();
        if (left > 0) {
            TimeUnit.NANOSECONDS.sleep(left);
        }
    }

    // --- one fault ---------------------------------------------------------------------------------------------------

    private void strike() {
        FaultKind kind = draw();
        lookForEnded();
        switch (kind) {
            case SERVER_KILLED, SERVER_PAUSED -> strikeServer(kind);
            case QUORUM_PAUSED -> pauseServers();
            case RESIGNED -> {
                begins(kind, "the current leader");
                crews.stream().filter(crew -> !ill.contains(crew)).forEach(CandidateHost::resign);
            }
            default -> strikeCrew(kind);
        }
    }

    private FaultKind draw() {
        List<FaultKind> kinds = settings.kinds().stream()
                .filter(kind -> !kind.needsSidecar() || !settings.services().isEmpty())
                .sorted()
                .toList();
        int left = random.nextInt(kinds.stream().mapToInt(FaultKind::weight).sum());
        for (FaultKind kind : kinds) {
            left -= kind.weight();
            if (left < 0) {
                return kind;
            }
        }
        throw new IllegalStateException();
    }

    private void lookForEnded() {
        for (ServerProcess server : ensemble.servers()) {
            if (server.hasExitedUnexpectedly()) {
                ended.add(server + " exited unexpectedly; " + server.logTail());
                story.accept(server + " exited unexpectedly; restarting it");
                moments.add(System.nanoTime());
                server.start();
            }
        }
        for (CandidateHost crew : crews) {
            Optional<Integer> exitCode = crew.exitCode();
            if (!ill.contains(crew) && exitCode.isPresent()) {
                String how = crew + " exited unexpectedly with exit code " + exitCode.get();
                story.accept(how + "; restarting it");
                ended.add(how + "; see its log in " + settings.directory());
                moments.add(System.nanoTime());
                crew.start();
            }
        }
    }

    private boolean areServersWell() {
        return ensemble.servers().stream().noneMatch(ill::contains);
    }

    private void strikeServer(FaultKind kind) {
        List<ServerProcess> servers = ensemble.servers();
        ServerProcess drawn = servers.get(random.nextInt(servers.size()));
        boolean isLeaderWanted = random.nextBoolean();
        int millis = between(SHORTEST_FAULT_MILLIS, SERVER_FAULT_MILLIS);
        if (!areServersWell()) {
            return;
        }
        ServerProcess server = isLeaderWanted
                ? servers.stream()
                        .filter(s ->
                                s.status().filter(status -> status.isLeader()).isPresent())
                        .findFirst()
                        .orElse(drawn)
                : drawn;
        begins(kind, server.toString());
        if (kind == FaultKind.SERVER_KILLED) {
            server.kill();
            later(millis, "starts " + server, server, server::start);
        } else {
            server.pause();
            later(millis, "resumes " + server, server, () -> resume(server));
        }
    }

    private static void resume(ServerProcess server) {
        if (server.isAlive()) {
            server.resume();
        }
    }

    private void pauseServers() {
        int millis = between(SHORTEST_FAULT_MILLIS, settings.timeoutMillis());
        if (areServersWell()) {
            begins(FaultKind.QUORUM_PAUSED, ensemble.servers().size() + " servers");
            for (ServerProcess server : ensemble.servers()) {
                server.pause();
                later(millis, "resumes " + server, server, () -> resume(server));
            }
        }
    }

    private void strikeCrew(FaultKind kind) {
        CandidateHost drawn = crews.get(random.nextInt(crews.size()));
        boolean isLeaderWanted = random.nextInt(3) > 0;
        int millis = between(SHORTEST_FAULT_MILLIS, settings.timeoutMillis() * 5 / 2);
        String leader = witness.leader().orElse("");
        CandidateHost crew = isLeaderWanted
                ? crews.stream().filter(c -> c.has(leader)).findFirst().orElse(drawn)
                : drawn;
        if (ill.contains(crew) || (kind.endsProcess() && crew == crews.get(0))) {
            return;
        }
        begins(kind, crew.name());
        switch (kind) {
            case CANDIDATES_KILLED -> {
                crew.kill();
                later(millis, "starts " + crew, crew, crew::start);
            }
            case CANDIDATES_PAUSED -> {
                crew.pause();
                later(millis, "resumes " + crew, crew, crew::resume);
            }
            case CANDIDATES_SILENCED -> {
                crew.silence();
                later(millis, "reconnects " + crew, crew, crew::heal);
            }
            case CONNECTIONS_BROKEN -> crew.breakConnections();
            default -> strikeSidecar(kind, (SidecarHost) crew, millis);
        }
    }

    private void strikeSidecar(FaultKind kind, SidecarHost host, int millis) {
        if (kind == FaultKind.SIDECAR_PAUSED) {
            host.pauseSidecar();
            later(millis, "resumes the sidecar of " + host, host, host::resume);
            return;
        }
        if (kind == FaultKind.SIDECAR_KILLED) {
            host.killSidecar();
        } else {
            host.stopSidecar();
        }
        later(millis, "starts the sidecar of " + host, host, host::restartSidecar);
    }

    private void begins(FaultKind kind, String whom) {
        counts.merge(kind, 1, Integer::sum);
        moments.add(System.nanoTime());
        story.accept(kind.label() + ": " + whom);
    }

    private void later(int millis, String what, Object struck, Runnable healing) {
        ill.add(struck);
        healings.add(new Healing(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis), what, struck, healing));
    }

    private void heal(Healing healing) {
        healing.healing().run();
        ill.remove(healing.struck());
        moments.add(System.nanoTime());
        story.accept(healing.what());
    }
}
