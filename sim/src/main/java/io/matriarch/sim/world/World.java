package io.matriarch.sim.world;

import static java.util.Objects.requireNonNull;

import io.matriarch.core.zab.leader.PreferredLeader;
import io.matriarch.sim.check.EpochFiles;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.check.NotificationResendChecks;
import io.matriarch.sim.check.RunChecks;
import io.matriarch.sim.check.ServerChecks;
import io.matriarch.sim.client.SimClient;
import io.matriarch.sim.net.ElectionMesh;
import io.matriarch.sim.net.NetworkConditions;
import io.matriarch.sim.net.Topology;
import io.matriarch.sim.net.VirtualNetwork;
import io.matriarch.sim.time.EventHeap;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One simulation run: an ensemble and its clients, generated from one seed. {@link #run} injects faults for a while and then removes them.
 * The ensemble must then converge to one leader and equal trees, and accept writes.
 */
public final class World {

    private static final long MILLI = 1_000_000L;

    private static final long POLL_NANOS = 50 * MILLI;
    private static final int WRITES_AFTER_HEALING = 3;

    private final WorldParts parts;
    private final WorldPlan plan;
    private final RandomSource random;
    private final Trace trace;
    private final CoverageCounters tally = new CoverageCounters();
    private final EventHeap heap = new EventHeap();
    private final Topology topology = new Topology();
    private final NetworkConditions conditions;
    private final VirtualNetwork network;
    private final ElectionMesh mesh;
    private final RunChecks observed;
    private final PerfectOracle oracle;
    private final QuorumPorts quorumPorts = new QuorumPorts();
    private final List<SimHost> hosts = new ArrayList<>();
    private final List<SimClient> clients = new ArrayList<>();
    private final RandomFaultInjector faultInjector;
    private final StallInjector stalls;
    private final DiskHangInjector hangs;
    private final FailoverInjector failovers;
    private final LivenessMonitor liveness = new LivenessMonitor(this);
    private final Operator operator;
    private final Datagrams datagrams;

    private final PacketCounters packets;
    private final BulkLoad bulk;
    private final SlowMembers slowMembers;
    private final FinalChecks finalChecks = new FinalChecks(this);
    private Heaps heaps = Heaps.UNLIMITED;
    private int nextServerChecks = 1;
    private boolean isHealed;
    private @Nullable Focus focus;

    /**
     * Creates a run with a random plan.
     * @param seed determines the whole run
     * @param faults the faults that can be injected
     * @param sink receives the trace line by line; null for no trace
     * @param isHashing whether to compute {@link WorldResult#traceHash}
     */
    public World(long seed, Set<Fault> faults, WorldParts parts, @Nullable Consumer<String> sink, boolean isHashing) {
        this(seed, draw(seed, faults, parts), parts, sink, isHashing);
        this.focus = Focus.of(seed, faults, parts.bias());
        if (focus != null && Focus.hasSmallHeaps(seed)) {
            this.heaps = Heaps.drawSmall(random.fork("heaps"), plan.servers(), focus == Focus.FULL_TREE);
        }
    }

    /** Creates a run with a given plan. {@code seed} determines everything else. */
    World(long seed, WorldPlan plan, WorldParts parts, @Nullable Consumer<String> sink, boolean isHashing) {
        this.random = new RandomSource(seed);
        this.parts = parts;
        this.plan = plan;
        this.packets = new PacketCounters(plan, tally);
        this.trace = new Trace(sink, isHashing);
        this.conditions = new NetworkConditions(random.fork("conditions"));
        this.network = new VirtualNetwork(heap, topology, conditions, random.fork("network"));
        this.mesh = new ElectionMesh(
                heap,
                topology,
                conditions,
                random.fork("mesh"),
                new NotificationResendChecks(),
                parts.electionPort() != WorldParts.ElectionPort.FORGETS_LAST_WORD);
        List<EpochFiles> epochFiles = new ArrayList<>();
        for (int sid = 1; sid <= plan.servers(); sid++) {
            int index = sid - 1;
            epochFiles.add(new EpochFiles(sid, name -> hosts.get(index).durableEpoch(name)));
        }
        this.oracle = new PerfectOracle(this);
        this.observed = new RunChecks(
                epochFiles,
                plan.hasOracle() ? plan.quorums().withOracle(oracle::names) : plan.quorums(),
                plan.sessionRules(),
                plan.txnBounds(),
                plan.heartbeat());
        for (int sid = 1; sid <= plan.servers(); sid++) {
            SimHost host = new SimHost(sid, this, random.fork("server " + sid));
            hosts.add(host);
            tally.count(CoverageCounters.SERVERS, plan.kindOf(sid));
            mesh.register(sid, host);
        }
        for (int i = 0; i < plan.clients(); i++) {
            clients.add(newClient(
                    SimClient.FIRST + i,
                    plan.sessionTimeoutMillis(),
                    plan.sessionRules().hasReadOnly()));
        }
        this.faultInjector = new RandomFaultInjector(this, random.fork("misfortune"));
        this.stalls = new StallInjector(this, random.fork("stalls"));
        this.hangs = new DiskHangInjector(this, random.fork("hangs"));
        this.failovers = new FailoverInjector(this, random.fork("failovers"));
        this.bulk = new BulkLoad(this, random.fork("bulk"));
        this.slowMembers = new SlowMembers(this, random.fork("slow members"));
        this.operator = new Operator(this, random.fork("operator"));
        this.datagrams = new Datagrams(this, random.fork("datagrams"));
    }

    private static WorldPlan draw(long seed, Set<Fault> faults, WorldParts parts) {
        Focus focus = Focus.of(seed, faults, parts.bias());
        RandomSource random = new RandomSource(seed).fork("plan");
        WorldPlan plan = focus == null
                ? WorldPlan.draw(random, faults, parts.bias())
                : WorldPlan.draw(random, focus.faults(), focus.bias());
        if (focus != null && Focus.hasSmallHeaps(seed)) {
            plan = OverloadPlan.of(plan, focus.isOfOverload());
        }
        return plan.fittedTo(parts.algorithm());
    }

    /** Runs with faults for {@code faultyMillis} of virtual time, and then without faults until the ensemble converges. */
    public WorldResult run(long faultyMillis) {
        InvariantViolation violation = null;
        try {
            if (focus == Focus.MERGES) {
                MergeRun.runAll(this, random.fork("merge"));
            } else {
                live(faultyMillis * MILLI);
            }
        } catch (InvariantViolation e) {
            if (e.invariant() == Invariant.PROGRESS
                    && faultInjector.treeFaults().isTied()) {
                tally.count(CoverageCounters.LIVENESS, "runs ended by a tie between two trees");
            } else {
                violation = e;
                trace.note(heap.nowNanos(), "world", "VIOLATION " + e.invariant() + ": " + e.getMessage());
            }
        }
        return new WorldResult(
                violation,
                heap.nowNanos(),
                trace.hash(),
                heap.executed(),
                observed.clients().operations(),
                observed.clients().acknowledgedWrites(),
                tally,
                describePlan());
    }

    private String describePlan() {
        return heaps.areSmall() ? plan + " with " + heaps : plan.toString();
    }

    private void live(long faultyNanos) {
        trace.note(0, "world", describePlan());
        RandomSource starts = random.fork("starts");
        boolean hasLatecomer = starts.hits(focus == null ? 0.4 : 0.1);
        for (SimHost host : hosts) {
            // A server that starts late may find that the others' logs begin after the end of its own.
            boolean isLate = hasLatecomer && host == hosts.get(hosts.size() - 1);
            heap.after(starts.between(0, (isLate ? 9_000 : 500) * MILLI), host::start);
        }
        clients.forEach(SimClient::start);
        faultInjector.begin(focus);
        datagrams.begin();
        switch (plan.course()) {
            case USUAL -> {}
            case QUIET -> stalls.begin();
            case HANGING -> hangs.begin();
            case FAILOVERS -> failovers.begin(focus);
        }
        if (heaps.areSmall()) {
            beginOverload();
        }
        liveness.begin();
        operator.begin();
        heap.runUntil(faultyNanos);
        await("writes through a slow server that the quorum needs", 0, slowMembers::hasProgressed);
        heal();
        long writesBefore = observed.clients().acknowledgedWrites();
        await(
                "all servers to serve and accept writes",
                0,
                () -> hosts.stream().allMatch(host -> isServing(host) || plan.rejoinsInEveryEpoch(host.sid()))
                        && observed.clients().acknowledgedWrites() >= writesBefore + WRITES_AFTER_HEALING
                        && !faultInjector.treeFaults().awaitsDigest());
        clients.forEach(SimClient::quiesce);
        slowMembers.stopWriters();
        // A transfer that a fault has interrupted is repeated only after a pause.
        long pauseNanos = (long) PreferredLeader.PAUSE_TICKS * plan.tickMillis() * MILLI;
        await("the preferred server to lead", pauseNanos, this::isLedByPreferred);
        await("all servers to converge on the same tree", 0, this::isAtRest);
        for (SimHost host : hosts) {
            host.checks().compareInFull(host.server().tree());
            if (plan.releaseOf(host.sid()) == null && plan.servers() > 1 && !plan.isReconfigurable()) {
                host.serverChecks().showsConfiguration(host.server().tree(), plan.configText());
            }
        }
        faultInjector.treeFaults().checkOutcome();
        requireLabels();
        finalChecks.run();
        observed.clients().atEnd();
    }

    private void beginOverload() {
        tally.mark(CoverageCounters.OVERLOAD, heaps.smallerSid() == 0 ? "equal small heaps" : "unequal small heaps");
        switch (requireNonNull(focus)) {
            case SLOW_MINORITY -> slowMembers.begin(false);
            case SLOW_QUORUM -> slowMembers.begin(true);
            case SLOW_CLIENTS -> bulk.begin(5, 8, true);
            case FULL_TREE -> {
                // A slow snapshot retains the old versions of znodes.
                random.fork("slow files").pick(hosts).slowFiles(300);
                bulk.begin(3, 2, false);
            }
            default -> {
                slowMembers.slowAnyLink();
                bulk.begin(3, 3, true);
            }
        }
    }

    /** Checks that each Matriarch server's configuration has a version. Its leader has established an epoch by now, which assigns one. */
    private void requireLabels() {
        for (SimHost host : hosts) {
            boolean isLabelled = host.server().configuration().version() > 0;
            if (plan.isReconfigurable() && host.isMatriarch() && !isLabelled) {
                throw new InvariantViolation(
                        Invariant.CONFIGURATION_LABELLED,
                        "server " + host.sid() + " still has the initial configuration, without a version");
            }
        }
    }

    void heal() {
        trace.note(heap.nowNanos(), "world", "everything is healed");
        isHealed = true;
        faultInjector.end();
        datagrams.end();
        stalls.end();
        hangs.end();
        failovers.end();
        operator.end();
        slowMembers.end();
        network.bandwidth().heal();
        bulk.end();
        conditions.calm();
        topology.heal();
        hosts.forEach(quorumPorts::heal);
        for (SimHost host : hosts) {
            host.disk().disarm();
            host.crashPoints().disarm();
            host.slowDisk(1);
            host.slowFiles(1);
            host.endHang();
            host.cpuLoad().set(0);
            heap.after(random.between(0, 300 * MILLI), host::start);
        }
    }

    /** The {@link LivenessMonitor} covers a quorum. This extends its bound to all servers and clients. */
    private void await(String what, long extraNanos, BooleanSupplier condition) {
        long boundNanos = liveness.recoveryBoundNanos() + extraNanos;
        long deadline = heap.nowNanos() + boundNanos;
        while (!condition.getAsBoolean()) {
            if (heap.nowNanos() >= deadline) {
                throw new InvariantViolation(
                        Invariant.PROGRESS,
                        (isHealed ? "no faults are active, but " : "") + "timed out after " + boundNanos / MILLI
                                + " ms waiting for "
                                + what
                                + "; " + describe());
            }
            operator.restartUnjoinableLeader();
            operator.restartLockedOutServers();
            operator.restartStuckLeader();
            heap.runUntil(heap.nowNanos() + POLL_NANOS);
        }
    }

    static boolean isServing(SimHost host) {
        return host.isUp() && host.server().isServing();
    }

    private boolean isLedByPreferred() {
        SimHost leader = leader();
        return leader == null || plan.isPreferred(leader.sid());
    }

    private boolean isAtRest() {
        if (!hosts.stream().allMatch(World::isServing)) {
            return false;
        }
        for (SimClient client : allClients()) {
            if (!client.isIdle()) {
                return false;
            }
        }
        SimHost leader = leader();
        if (!isLedByPreferred() || (leader != null && hasOverdueZnodes(leader))) {
            return false;
        }
        long last = observed.history().last();
        for (SimHost host : hosts) {
            if (host.server().tree().lastApplied().value() < last) {
                return false;
            }
        }
        return true;
    }

    /** Whether the leader still has znodes whose time to live has passed by its own clock (CLIENT-9.5). */
    private boolean hasOverdueZnodes(SimHost leader) {
        long wallMillis = leader.clock().at(heap.nowNanos()).wallMillis();
        return plan.znodes().grantsTtl()
                && !leader.server().tree().expiredTtlNodes(wallMillis).findAny().isEmpty();
    }

    String describe() {
        StringBuilder text = new StringBuilder();
        for (SimHost host : hosts) {
            text.append("server ").append(host.sid()).append(": ");
            text.append(host.isUp() ? host.server().describe() : "down").append("; ");
        }
        for (SimClient client : allClients()) {
            text.append(client).append("; ");
        }
        return text.toString();
    }

    SimClient newClient(int node, int timeoutMillis, boolean mayAllowReadOnly) {
        SimClient.Servers servers = new SimClient.Servers() {
            @Override
            public int count() {
                return plan.servers();
            }

            @Override
            public VirtualNetwork.Acceptor clientPort(int sid) {
                return hosts.get(sid - 1).clientPort();
            }
        };
        return new SimClient(
                node,
                heap,
                network,
                servers,
                observed.clients(),
                random.fork("client " + node),
                timeoutMillis,
                mayAllowReadOnly,
                plan.znodes(),
                plan.apache().isEmpty());
    }

    // --- for the other components ------------------------------------------------------------------------------------

    EventHeap heap() {
        return heap;
    }

    Topology topology() {
        return topology;
    }

    NetworkConditions conditions() {
        return conditions;
    }

    VirtualNetwork network() {
        return network;
    }

    Datagrams datagrams() {
        return datagrams;
    }

    ElectionMesh mesh() {
        return mesh;
    }

    Trace trace() {
        return trace;
    }

    CoverageCounters tally() {
        return tally;
    }

    WorldPlan plan() {
        return plan;
    }

    WorldParts parts() {
        return parts;
    }

    RunChecks observed() {
        return observed;
    }

    PerfectOracle oracle() {
        return oracle;
    }

    List<SimHost> hosts() {
        return hosts;
    }

    List<SimClient> clients() {
        return clients;
    }

    /** Returns the ordinary clients and the bulk clients. */
    List<SimClient> allClients() {
        List<SimClient> all = new ArrayList<>(clients);
        all.addAll(bulk.clients());
        return all;
    }

    BulkLoad bulk() {
        return bulk;
    }

    Heaps heaps() {
        return heaps;
    }

    FinalChecks finalChecks() {
        return finalChecks;
    }

    /** Creates the checks for the next server, in order of server id. */
    ServerChecks nextServerChecks() {
        int sid = nextServerChecks++;
        ServerChecks checks = observed.server(sid);
        checks.hasTick(plan.tickMillis(), plan.initLimit());
        if (plan.keepsInMemory(sid)) {
            checks.keepsInMemory();
        }
        return checks;
    }

    /** Updates the coverage counters for a sent packet. */
    void count(int sid, QuorumPacket packet) {
        packets.count(sid, packet);
    }

    StorageFaults storageFaults() {
        return faultInjector.storageFaults();
    }

    LivenessMonitor liveness() {
        return liveness;
    }

    boolean isHealed() {
        return isHealed;
    }

    QuorumPorts quorumPorts() {
        return quorumPorts;
    }

    void loseDiskNow() {
        faultInjector.loseDiskNow();
    }

    /** Connects to a quorum port, subject to the injected port faults. */
    void dialQuorumPort(int from, int to, VirtualNetwork.Dialler dialler) {
        VirtualNetwork.Acceptor port =
                quorumPorts.between(from, to, hosts.get(to - 1).quorumPort());
        // A probe of the host needs only the TCP handshake.
        network.dial(from, to, port, dialler, dialler instanceof ReachabilityProbe ? 0 : conditions.handshakeNanos());
    }

    void dialServer(int from, int to, Function<SimHost, VirtualNetwork.Acceptor> port, VirtualNetwork.Dialler dialler) {
        network.dial(from, to, port.apply(hosts.get(to - 1)), dialler);
    }

    /** Schedules the restart of a server after a random downtime, or after a short one once the faults have ended. */
    void restartLater(SimHost host) {
        long delay = isHealed ? 100 * MILLI : faultInjector.downNanos();
        heap.after(delay, host::start);
    }

    /** Returns an established leader, or null if there is none. */
    @Nullable
    SimHost leader() {
        for (SimHost host : hosts) {
            if (host.isUp() && host.server().isEstablishedLeader()) {
                return host;
            }
        }
        return null;
    }
}
