package io.matriarch.bench.soak;

import io.matriarch.bench.soak.framework.Fault;
import io.matriarch.bench.soak.framework.LocalEnsemble;
import io.matriarch.harness.ensemble.ServerProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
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

    /** The faults of this scenario, with their relative frequencies. */
    private static final Map<Fault, Integer> WEIGHTS = Map.ofEntries(
            Map.entry(Fault.KILL_FOLLOWER, 1),
            Map.entry(Fault.KILL_LEADER, 2),
            Map.entry(Fault.FREEZE_FOLLOWER, 1),
            Map.entry(Fault.FREEZE_LEADER, 2),
            Map.entry(Fault.FREEZE_ALL, 1),
            Map.entry(Fault.KILL_CLIENT, 4),
            Map.entry(Fault.FREEZE_CLIENT, 5),
            Map.entry(Fault.ISOLATE_CLIENT, 4),
            Map.entry(Fault.DISCONNECT_CLIENT, 2),
            Map.entry(Fault.RESIGN, 3),
            Map.entry(Fault.KILL_SIDECAR, 3),
            Map.entry(Fault.STOP_SIDECAR, 3),
            Map.entry(Fault.FREEZE_SIDECAR, 3));

    private interface Step {
        void run() throws IOException;
    }

    /** The end of an active fault. The victim is a host, or the ensemble. */
    private record Healing(long atNanos, String what, Object victim, Step step) {}

    private final SoakSettings settings;
    private final Random random;
    private final LocalEnsemble ensemble;
    private final List<CandidateHost> hosts;
    private final LeadershipHistory history;
    private final Consumer<String> story;

    private final PriorityQueue<Healing> healings = new PriorityQueue<>(Comparator.comparingLong(Healing::atNanos));
    private final Map<Fault, Integer> counts = new EnumMap<>(Fault.class);
    private final List<Long> moments = new ArrayList<>();
    private final List<String> ended = new ArrayList<>();

    /**
     * Creates the injector.
     * @param hosts the candidate processes; the first is never killed
     */
    SoakFaultInjector(
            SoakSettings settings,
            LocalEnsemble ensemble,
            List<CandidateHost> hosts,
            LeadershipHistory history,
            Consumer<String> story) {
        this.settings = settings;
        this.random = settings.run().random("faults");
        this.ensemble = ensemble;
        this.hosts = hosts;
        this.history = history;
        this.story = story;
    }

    /** Returns the faults that this scenario can inject. */
    static List<Fault> supported(boolean hasSidecars) {
        return WEIGHTS.keySet().stream()
                .filter(fault -> hasSidecars || fault.target() != Fault.Target.SIDECAR)
                .sorted()
                .toList();
    }

    /** Returns the number of injected faults by kind. */
    Map<Fault, Integer> counts() {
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
    void injectUntil(long endNanos) throws IOException, InterruptedException {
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

    private void strike() throws IOException {
        List<Fault> weighted = settings.faults().stream()
                .flatMap(fault -> Collections.nCopies(WEIGHTS.getOrDefault(fault, 1), fault).stream())
                .toList();
        Fault fault = weighted.get(random.nextInt(weighted.size()));
        lookForEnded();
        if (fault == Fault.RESIGN) {
            begins(fault, "the current leader");
            hosts.stream().filter(this::isHealthy).forEach(host -> host.inject(fault));
        } else if (fault.target() == Fault.Target.CLIENT || fault.target() == Fault.Target.SIDECAR) {
            strikeHost(fault);
        } else {
            strikeServers(fault);
        }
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
        for (CandidateHost host : hosts) {
            Optional<Integer> exitCode = host.exitCode();
            if (isHealthy(host) && exitCode.isPresent()) {
                String how = host + " exited unexpectedly with exit code " + exitCode.get();
                story.accept(how + "; restarting it");
                ended.add(how + "; see its log in " + settings.run().directory());
                moments.add(System.nanoTime());
                host.start();
            }
        }
    }

    private boolean isHealthy(Object victim) {
        return healings.stream().noneMatch(healing -> healing.victim().equals(victim));
    }

    private void strikeServers(Fault fault) throws IOException {
        int millis = between(
                SHORTEST_FAULT_MILLIS, fault.strikesMinority() ? SERVER_FAULT_MILLIS : settings.timeoutMillis());
        // The choices are drawn in any case, so that the seed fixes the later ones.
        Random choice = new Random(random.nextLong());
        if (isHealthy(ensemble)) {
            List<Integer> all = ensemble.chooseVictims(fault, choice);
            List<Integer> victims = fault.strikesMinority() ? all.subList(0, 1) : all;
            begins(fault, "servers " + victims);
            ensemble.inject(fault, victims);
            later(millis, fault + " ends: servers " + victims, ensemble, () -> ensemble.heal(fault, victims));
        }
    }

    private void strikeHost(Fault fault) {
        CandidateHost drawn = hosts.get(random.nextInt(hosts.size()));
        boolean isLeaderWanted = random.nextInt(3) > 0;
        int millis = between(SHORTEST_FAULT_MILLIS, settings.timeoutMillis() * 5 / 2);
        String leader = history.leader().orElse("");
        CandidateHost host = isLeaderWanted
                ? hosts.stream().filter(each -> each.has(leader)).findFirst().orElse(drawn)
                : drawn;
        boolean endsProcess = fault.action() == Fault.Action.KILL || fault.action() == Fault.Action.STOP;
        if (!isHealthy(host) || (endsProcess && hosts.indexOf(host) == 0)) {
            return;
        }
        begins(fault, host.toString());
        host.inject(fault);
        if (fault != Fault.DISCONNECT_CLIENT) {
            later(millis, fault + " ends: " + host, host, () -> host.heal(fault));
        }
    }

    private void begins(Fault fault, String victim) {
        counts.merge(fault, 1, Integer::sum);
        moments.add(System.nanoTime());
        story.accept(fault + ": " + victim);
    }

    private void later(int millis, String what, Object victim, Step step) {
        healings.add(new Healing(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis), what, victim, step));
    }

    private void heal(Healing healing) throws IOException {
        healing.step().run();
        moments.add(System.nanoTime());
        story.accept(healing.what());
    }
}
