package io.matriarch.sim.world;

import io.matriarch.sim.client.SimClient;
import io.matriarch.sim.disk.PowerLoss;
import io.matriarch.sim.time.RandomSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Injects random faults, choosing their kind, time, target and duration. */
final class RandomFaultInjector {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000_000_000;
    private static final long HOUR_MILLIS = 3_600_000;

    /** In a focused run, the next fault waits at most this long for the ensemble to recover. */
    private static final long RECOVERY_NANOS = 1_000 * MILLI;

    /** It waits longer if all servers are up, because another fault could rescue an ensemble that is stuck. */
    private static final long STUCK_NANOS = 5 * SECOND;

    private static final long LONGEST_WAIT_NANOS = 3 * SECOND;
    private static final long WATCH_NANOS = 10 * MILLI;

    /** The faults that wait for a suitable moment, and are counted when it comes. */
    private static final Set<Fault> DEFERRED = EnumSet.of(
            Fault.CHANGED_TREE,
            Fault.POWER_LOSS_IN_WRITE,
            Fault.DISK_ERROR,
            Fault.CRASH_AT_STEP,
            Fault.CUT_SNAPSHOT,
            Fault.CUT_TRUNCATION,
            Fault.STRAY_TAIL,
            Fault.LOG_GAP,
            Fault.ABANDONED_CANDIDATE,
            Fault.BUSY_TRANSFER,
            Fault.BUSY_RECONNECT,
            Fault.ISOLATED_LEADER,
            Fault.FORSAKEN_LEADER,
            Fault.LOST_DISK,
            Fault.CORRUPTION,
            Fault.LOST_FILE,
            Fault.FOREIGN_HISTORY);

    /** The faults that have no effect on a server that is down. */
    private static final Set<Fault> OF_PROCESS = EnumSet.of(
            Fault.KILL, Fault.POWER_LOSS, Fault.LAGGARD, Fault.PAUSE, Fault.STOP, Fault.TRANSFER, Fault.STRANGERS);

    private final World world;
    private final RandomSource random;
    private final List<Fault> drawn;
    private final StrayMessages strangers;
    private final StorageFaults storageFaults;
    private final FaultScenarios scenarios;
    private final DiskLossInjector diskLosses;
    /** The end of the last partition or port fault. Servers may serve until then without having recovered. */
    private long healedNanos;

    private final TreeFaults treeFaults;
    private boolean isFocused;
    private boolean isOver;

    RandomFaultInjector(World world, RandomSource random) {
        this.world = world;
        this.random = random;
        this.strangers = new StrayMessages(world, random.fork("strangers"));
        this.storageFaults = new StorageFaults(world, random.fork("storage faults"));
        this.treeFaults = new TreeFaults(world, random.fork("trees"));
        this.diskLosses = new DiskLossInjector(world, random.fork("disk losses"), storageFaults);
        this.scenarios = new FaultScenarios(world, random.fork("scenarios"));
        this.drawn = new ArrayList<>(world.plan().faults());
    }

    void begin(@Nullable Focus focus) {
        if (focus != null) {
            isFocused = true;
            world.tally().count(CoverageCounters.FOCUS, focus.name());
        }
        for (SimHost host : world.hosts()) {
            host.disk()
                    .onFault(fault -> world.tally()
                            .injected(fault instanceof PowerLoss ? Fault.POWER_LOSS_IN_WRITE : Fault.DISK_ERROR));
        }
        drawn.removeAll(storageFaults.unsupported());
        drawn.removeAll(treeFaults.unsupported());
        if (!diskLosses.isSupported()) {
            drawn.remove(Fault.LOST_DISK);
        }
        if (!drawn.isEmpty()) {
            next();
        }
    }

    void end() {
        isOver = true;
        storageFaults.end();
        diskLosses.end();
        scenarios.end();
        treeFaults.end();
    }

    /** Wipes a disk at a moment that the caller has chosen, if this run loses disks. */
    void loseDiskNow() {
        if (drawn.contains(Fault.LOST_DISK)) {
            diskLosses.injectNow();
        }
    }

    TreeFaults treeFaults() {
        return treeFaults;
    }

    StorageFaults storageFaults() {
        return storageFaults;
    }

    /** Returns a random downtime. It is usually short, and sometimes long enough to exceed timeouts. */
    long downNanos() {
        return switch (random.weighted(isFocused ? 30 : 6, 3, 1)) {
            case 0 -> random.between(5, 300) * MILLI;
            case 1 -> random.between(300, 3000) * MILLI;
            default -> random.between(3000, 9000) * MILLI;
        };
    }

    private void next() {
        if (!isFocused) {
            injectAfter(random.exponential(world.plan().meanFaultNanos()));
        } else if (random.hits(0.2)) {
            injectAfter(random.exponential(100 * MILLI));
        } else {
            world.heap().after(250 * MILLI, () -> {
                long fromNanos = Math.max(world.heap().nowNanos(), healedNanos);
                world.heap().at(fromNanos, () -> injectOnceRecovered(fromNanos));
            });
        }
    }

    /** Most faults show nothing new in an ensemble that is still down. */
    private void injectOnceRecovered(long sinceNanos) {
        boolean areAllUp = world.hosts().stream().allMatch(SimHost::isUp);
        long deadlineNanos = sinceNanos + (areAllUp ? STUCK_NANOS : RECOVERY_NANOS);
        if (scenarios.isRecovered() || isOver || world.heap().nowNanos() >= deadlineNanos) {
            injectAfter(random.between(0, 200 * MILLI));
        } else {
            world.heap().after(WATCH_NANOS, () -> injectOnceRecovered(sinceNanos));
        }
    }

    private void injectAfter(long nanos) {
        world.heap().after(nanos, () -> {
            if (!isOver) {
                inject(random.pick(drawn));
                next();
            }
        });
    }

    private void inject(Fault fault) {
        SimHost host = victim();
        world.trace().note(world.heap().nowNanos(), host.sid(), "fault " + fault);
        world.tally().count(CoverageCounters.DRAWN, fault.name());
        if (!DEFERRED.contains(fault) && takesEffect(fault, host)) {
            world.tally().injected(fault);
        }
        switch (fault) {
            case KILL -> ifUp(host, () -> host.kill("killed"));
            case POWER_LOSS -> ifUp(host, () -> host.losePower("out of the blue"));
            case POWER_LOSS_IN_WRITE -> host.disk().armPowerLoss((int) random.between(1, 30));
            case BLACKOUT -> world.hosts().forEach(each -> ifUp(each, () -> each.losePower("blackout")));
            case STRAY_TAIL -> scenarios.strayTail(host);
            case LOG_GAP -> scenarios.logGap();
            case ABANDONED_CANDIDATE -> scenarios.abandonCandidate();
            case BUSY_RECONNECT -> scenarios.busyReconnect();
            case QUORUM_LOSS -> scenarios.loseQuorum(host);
            case BURST -> scenarios.burst((int) random.between(10, 40));
            case BUSY_TRANSFER -> scenarios.busyTransfer();
            case LAGGARD -> lag(host);
            case CRASH_AT_STEP -> host.crashPoints().arm();
            case CUT_SNAPSHOT ->
                world.hosts().forEach(each -> each.crashPoints().armForSnapshot());
            case CUT_TRUNCATION ->
                world.hosts().forEach(each -> each.crashPoints().armForTruncation());
            case STRANGERS -> sendStrayMessages(host);
            case LOST_DISK -> diskLosses.inject(host);
            case CORRUPTION, LOST_FILE, FOREIGN_HISTORY -> storageFaults.inject(fault);
            case CHANGED_TREE -> treeFaults.inject();
            case DISK_ERROR -> host.disk().armError((int) random.between(1, 30));
            case SLOW_DISK -> slowDisk(host);
            case PARTITION -> partition();
            case ISOLATED_LEADER -> scenarios.withReadersAtLeader(random.hits(0.2), this::isolateLeader);
            case FORSAKEN_LEADER -> scenarios.withReadersAtLeader(true, this::forsakeLeader);
            case ONE_WAY_PARTITION -> oneWay(host);
            case QUORUM_PORT -> troubleQuorumPorts(host);
            case BROKEN_CONNECTIONS -> breakConnections();
            case DELAYS -> delay();
            case LOST_NOTIFICATIONS -> loseNotifications();
            case PAUSE -> pause(host);
            case SLOW_PROCESSORS -> slowProcessors(host);
            case STOP -> ifUp(host, () -> host.server().requestStop());
            case TRANSFER ->
                ifUp(
                        host,
                        () -> host.server()
                                .requestTransfer(random.pick(world.hosts()).sid()));
            case CLOCK_JUMP -> host.clock().jumpWall(random.between(-HOUR_MILLIS, HOUR_MILLIS));
            case CLIENT_SILENCE ->
                client().vanish(random.between(10, 3L * world.plan().sessionTimeoutMillis()) * MILLI);
            case CLIENT_MOVE -> move(client());
        }
    }

    private static boolean takesEffect(Fault fault, SimHost host) {
        boolean needsMatriarch = fault == Fault.STOP || fault == Fault.TRANSFER || fault == Fault.STRANGERS;
        return (host.isUp() || !OF_PROCESS.contains(fault)) && (host.isMatriarch() || !needsMatriarch);
    }

    /** Chooses a random server, with a bias toward the leader. */
    private SimHost victim() {
        SimHost leader = world.leader();
        return leader != null && random.hits(0.4) ? leader : random.pick(world.hosts());
    }

    private SimClient client() {
        return random.pick(world.clients());
    }

    private static void ifUp(SimHost host, Runnable blow) {
        if (host.isUp()) {
            blow.run();
        }
    }

    private void lag(SimHost laggard) {
        if (!laggard.isUp()) {
            return;
        }
        long awayNanos = random.between(2000, 6000) * MILLI;
        laggard.killFor(awayNanos);
        long at = awayNanos * 2 / 3;
        for (SimHost other : world.hosts()) {
            if (other != laggard) {
                world.heap().after(at, () -> {
                    if (!isOver && other.isUp()) {
                        other.killFor(random.between(5, 50) * MILLI);
                    }
                });
                at += random.between(50, 600) * MILLI;
            }
        }
    }

    private void sendStrayMessages(SimHost host) {
        if (host.isMatriarch() && random.hits(0.3)) {
            scenarios.whileLooking(host, () -> strangers.visit(host));
        } else if (host.isMatriarch()) {
            strangers.visit(host);
        }
    }

    private void breakConnections() {
        world.network().breakSome((int) random.between(1, 4));
        world.mesh().breakOne();
    }

    private void delay() {
        world.conditions().spikes(random.below(3) / 10.0, random.between(1, 400) * MILLI);
        world.heap()
                .after(
                        random.between(100, 3000) * MILLI,
                        () -> world.conditions().spikes(0, 0));
    }

    private void loseNotifications() {
        world.conditions().notificationLoss(random.below(8) / 10.0);
        world.heap()
                .after(
                        random.between(500, 4000) * MILLI,
                        () -> world.conditions().notificationLoss(0));
    }

    private void slowDisk(SimHost host) {
        host.slowDisk(10 + random.below(300));
        world.heap().after(random.between(100, 4000) * MILLI, () -> host.slowDisk(1));
    }

    private void pause(SimHost host) {
        HostedServer process = host.process();
        if (process != null) {
            process.pause(random.hits(0.5) ? random.between(1, 200) * MILLI : random.between(200, 4000) * MILLI);
        }
    }

    /** Adds CPU delays that range from unnoticeable to so long that no leader survives. */
    private void slowProcessors(SimHost victim) {
        List<SimHost> slow = random.hits(0.5) ? world.hosts() : List.of(victim);
        long meanWaitNanos = random.between(1, 100) * MILLI;
        slow.forEach(host -> host.cpuLoad().set(meanWaitNanos));
        world.heap()
                .after(
                        random.between(500, 8000) * MILLI,
                        () -> slow.forEach(host -> host.cpuLoad().set(0)));
    }

    /** Moves a client. Often pauses its old server first, so that the requests sent through it arrive late. */
    private void move(SimClient client) {
        HostedServer process = client.server() == 0
                ? null
                : world.hosts().get(client.server() - 1).process();
        if (process != null && random.hits(0.5)) {
            process.pause(random.between(20, 600) * MILLI);
            world.heap().after(random.between(0, 60) * MILLI, client::reconnect);
        } else {
            client.reconnect();
        }
    }

    private void oneWay(SimHost host) {
        SimHost other = random.pick(world.hosts());
        world.topology().block(host.sid(), other.sid());
        world.heap().after(healNanos(), () -> world.topology().unblock(host.sid(), other.sid()));
    }

    /** Breaks the port of one server, or of all but one so that the next election probably chooses an unreachable leader. */
    private void troubleQuorumPorts(SimHost host) {
        SimHost leader = world.leader();
        if (leader == null || random.hits(0.5)) {
            troubleQuorumPort(host);
            return;
        }
        QuorumPorts.Trouble trouble = random.pick(List.of(QuorumPorts.Trouble.values()));
        List<SimHost> unreachable = world.hosts().subList(1, world.plan().voters());
        for (SimHost to : unreachable) {
            world.hosts().forEach(from -> world.quorumPorts().trouble(from.sid(), to.sid(), trouble));
        }
        // A restarted server waits for a leader much longer than one that has just lost its leader.
        List<SimHost> restarted = random.hits(0.7) ? world.hosts() : List.of(leader);
        restarted.forEach(each -> each.killFor(random.between(5, 300) * MILLI));
        healAfter(random.between(3_000, 5_000) * MILLI, () -> unreachable.forEach(world.quorumPorts()::heal));
    }

    /** Breaks a quorum port, with a bias toward the server that is likely to lead next. */
    private void troubleQuorumPort(SimHost victim) {
        SimHost leader = world.leader();
        int highest = world.plan().voters();
        int likely = leader != null && leader.sid() == highest && highest > 1 ? highest - 1 : highest;
        SimHost host = random.hits(0.7) ? world.hosts().get(likely - 1) : victim;
        QuorumPorts.Trouble trouble = random.pick(List.of(QuorumPorts.Trouble.values()));
        QuorumPorts ports = world.quorumPorts();
        boolean isListening = host.isUp() && host.server().isListeningForLearners();
        if (random.hits(0.3) && !isListening) {
            ports.take(world, host, trouble);
        } else {
            double share = random.hits(0.5) ? 1 : 0.5;
            world.hosts().stream()
                    .filter(other -> random.hits(share))
                    .forEach(other -> ports.trouble(other.sid(), host.sid(), trouble));
        }
        if (leader != null && random.hits(0.7)) {
            leader.killFor(downNanos());
        }
        world.heap().after(2 * healNanos(), () -> ports.heal(host));
    }

    /** Splits the servers and clients randomly into two partitions. */
    private void partition() {
        List<Integer> left = new ArrayList<>();
        List<Integer> right = new ArrayList<>();
        world.hosts().forEach(host -> (random.hits(0.5) ? left : right).add(host.sid()));
        world.clients().forEach(client -> (random.hits(0.5) ? left : right).add(client.node()));
        cut(left, right, healNanos());
    }

    /** Partitions the leader. Most clients stay with it, so that it has writes to log. */
    private void isolateLeader() {
        SimHost leader = world.leader();
        if (leader == null) {
            return;
        }
        world.tally().injected(Fault.ISOLATED_LEADER);
        List<Integer> left = new ArrayList<>(List.of(leader.sid()));
        List<Integer> right = new ArrayList<>();
        world.hosts().stream().filter(host -> host != leader).forEach(host -> right.add(host.sid()));
        // If its clients only read, no failed write reveals to a leader that it is deposed (ZAB-R27).
        boolean isReadOnly = random.hits(0.3);
        world.clients().stream()
                .filter(client -> !client.isReader() && (isReadOnly || random.hits(0.3)))
                .forEach(client -> right.add(client.node()));
        cut(left, right, random.hits(0.6) ? random.between(900, 1_300) * MILLI : healNanos());
    }

    /** Lets a new leader serve writes while the old leader's clients keep reading (ZAB-R27). */
    private void forsakeLeader() {
        SimHost leader = world.leader();
        if (leader == null) {
            return;
        }
        world.tally().injected(Fault.FORSAKEN_LEADER);
        List<Integer> left = new ArrayList<>(List.of(leader.sid()));
        List<Integer> right = new ArrayList<>();
        world.clients().forEach(client -> (client.isReader() ? left : right).add(client.node()));
        world.hosts().stream().filter(host -> host != leader).forEach(host -> right.add(host.sid()));
        cut(left, right, healNanos());
        boolean restarts = random.hits(0.5);
        for (SimHost host : world.hosts()) {
            if (host != leader && restarts) {
                host.killFor(random.between(1, 10) * MILLI);
            } else if (host != leader) {
                world.network().resetDialed(host.sid(), leader.sid());
            }
        }
    }

    private void cut(List<Integer> left, List<Integer> right, long nanos) {
        for (int a : left) {
            for (int b : right) {
                world.topology().block(a, b);
                world.topology().block(b, a);
            }
        }
        healAfter(nanos, () -> {
            for (int a : left) {
                for (int b : right) {
                    world.topology().unblock(a, b);
                    world.topology().unblock(b, a);
                }
            }
        });
    }

    private void healAfter(long nanos, Runnable healing) {
        healedNanos = world.heap().nowNanos() + Math.min(nanos, LONGEST_WAIT_NANOS);
        world.heap().after(nanos, healing);
    }

    private long healNanos() {
        return random.hits(isFocused ? 0.7 : 0.5) ? random.between(20, 800) * MILLI : random.between(1, 6) * SECOND;
    }
}
