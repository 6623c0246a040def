package io.matriarch.sim.world;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.SessionPassword;
import java.util.ArrayList;
import java.util.List;

/**
 * Simulates an operator who reconfigures the ensemble at random times. It removes servers, including the leader, and adds them back in
 * either role. In runs with blackouts, all servers sometimes stop during a reconfiguration.
 */
final class Operator {
    /** The digest of "super:test", as in ZooKeeper's documentation. */
    static final String DIGEST = "super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

    private static final Bytes PASSWORD = Bytes.utf8("super:test");
    private static final long MILLI = 1_000_000;
    private static final long FIRST_LINK = 1L << 40;
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int XID_AUTH = -4;
    private static final int FEWEST_VOTERS = 2;
    /** Poll every 100 microseconds, for half a second, until a reconfiguration is on some disk. */
    private static final long WATCH_NANOS = MILLI / 10;

    private static final int WATCHES = 5_000;

    private final World world;
    private final RandomSource randomSource;
    private final RandomSource stops;
    private long links = FIRST_LINK;
    private boolean isOver;

    Operator(World world, RandomSource random) {
        this.world = world;
        this.randomSource = random;
        this.stops = random.fork("stops");
    }

    void begin() {
        if (world.plan().isReconfigurable()) {
            next();
        }
    }

    void end() {
        isOver = true;
    }

    /**
     * Restarts a ZooKeeper leader that a server cannot join. Compat: such a leader continues although a server has accepted a later epoch,
     * so an operator must intervene. A Matriarch leader steps down instead (ZAB-R4).
     */
    void restartUnjoinableLeader() {
        SimHost leader = world.leader();
        if (leader == null || world.plan().releaseOf(leader.sid()) == null) {
            return;
        }
        for (SimHost host : world.hosts()) {
            boolean isLeftOut = host.isUp() && !host.server().isServing();
            if (isLeftOut && world.observed().hasPromisedAbove(host.sid(), leader.sid())) {
                leader.kill("restarted, for server " + host.sid() + " cannot join it");
                return;
            }
        }
    }

    /**
     * Restarts a ZooKeeper server that cannot join the leader. Compat: this happens if the server has seen an uncommitted configuration of
     * two voters that includes itself (ELECTION-3.5, ELECTION-3.8; also in 3.9.5). A real operator may need two restarts: the first deletes
     * {@code zoo.cfg.dynamic.next}, and the second starts without it.
     */
    void restartLockedOutServers() {
        SimHost leader = world.leader();
        if (leader == null) {
            return;
        }
        for (SimHost host : world.hosts()) {
            long version = host.process() instanceof ApacheProcess process ? process.lockedOutBy() : 0;
            // If a voter had acknowledged the configuration, the leader of a later epoch would have completed it.
            boolean isInVain = leader.server().configuration().version() < version
                    && new Zxid(version).epoch() < world.observed().epochOf(leader.sid());
            if (isInVain) {
                host.apacheDisk().forgetProposed();
                host.kill("restarted without configuration " + new Zxid(version) + ", which locked it out");
            }
        }
    }

    /**
     * Restarts a ZooKeeper leader that can no longer commit. Compat: it treats a joining learner's first ack as the ack of NEWLEADER, but
     * ZooKeeper learners sometimes acknowledge a proposal first. If too many do, that proposal and all later ones never commit (ZAB-D5),
     * and only clients notice. Matriarch learners acknowledge NEWLEADER first (ZAB-R19).
     */
    void restartStuckLeader() {
        SimHost leader = world.leader();
        if (leader != null && leader.process() instanceof ApacheProcess process && process.isStuckLeader()) {
            leader.kill("restarted, for it commits nothing any more");
        }
    }

    private void next() {
        world.heap().after(randomSource.between(100, 3000) * MILLI, () -> {
            if (!isOver) {
                change();
                next();
            }
        });
    }

    private void change() {
        SimHost leader = world.leader();
        HostedServer any = randomSource.pick(matriarchHosts()).process();
        if (leader == null || !(any instanceof SimProcess process)) {
            return;
        }
        Configuration now = leader.server().configuration();
        Request.Reconfig change = drawn(now, leader.sid());
        if (world.storageFaults().isEnabled()) {
            if (!world.storageFaults().allowsChange(now, votersAfter(now, change))) {
                return;
            }
            // The check holds only for the configuration that it was made for.
            change = new Request.Reconfig(change.joining(), change.leaving(), null, now.version());
        }
        ask(process, change);
        if (world.plan().faults().contains(Fault.BLACKOUT) && stops.hits(0.3)) {
            cutOff(WATCHES);
        }
    }

    /** Stops all servers after the first has stored the new configuration and before the last has learned that it is committed. */
    private void cutOff(int watches) {
        if (isOver || watches == 0) {
            return;
        }
        if (world.hosts().stream().anyMatch(SimHost::hasPendingConfiguration)) {
            world.heap().after(stops.between(0, MILLI + 2 * world.plan().forceNanos()), this::stopAll);
        } else {
            world.heap().after(WATCH_NANOS, () -> cutOff(watches - 1));
        }
    }

    private void stopAll() {
        if (isOver) {
            return;
        }
        boolean isPending = world.hosts().stream().anyMatch(SimHost::hasPendingConfiguration);
        world.tally()
                .count(
                        CoverageCounters.FAULTS,
                        isPending ? "all stop while members change" : "all stop after a change");
        for (SimHost host : world.hosts()) {
            if (stops.hits(0.5)) {
                host.kill("killed while members change");
            } else {
                host.losePower("while members change");
            }
        }
        world.loseDiskNow();
    }

    /** Connects to a server, authenticates and requests one reconfiguration. Closes the session and disconnects after a delay. */
    void ask(SimProcess process, Request.Reconfig change) {
        world.trace().note(world.heap().nowNanos(), "operator", change.toString());
        LinkId link = new LinkId(links++);
        int timeoutMillis = world.plan().sessionTimeoutMillis();
        process.deliver(new Event.ClientLinkUp(link, "10.0.2.1"));
        process.deliver(new Event.ClientFrame(
                link, new ConnectRequest(0, 0, timeoutMillis, 0, SessionPassword.of(0), true, false).encode()));
        Request auth = new Request.Auth(0, "digest", PASSWORD);
        process.deliver(new Event.ClientFrame(link, frame(XID_AUTH, auth)));
        process.deliver(new Event.ClientFrame(link, frame(1, change)));
        process.after(Math.min(TIMEOUT_MILLIS, timeoutMillis / 2) * MILLI, () -> {
            process.deliver(new Event.ClientFrame(link, frame(2, new Request.CloseSession())));
            process.deliver(new Event.LinkDown(link, "the operator left"));
        });
    }

    /** Returns the Matriarch servers, which are the ones that accept writes from clients. */
    private List<SimHost> matriarchHosts() {
        return world.hosts().stream()
                .filter(host -> world.plan().releaseOf(host.sid()) == null)
                .toList();
    }

    private static Bytes frame(int xid, Request request) {
        return new ClientRequest(xid, request.opcode(), request.encode()).encode();
    }

    private Request.Reconfig drawn(Configuration now, int leader) {
        List<Integer> voters = new ArrayList<>();
        List<Integer> others = new ArrayList<>();
        for (int sid = 1; sid <= world.plan().servers(); sid++) {
            (now.isParticipant(new ServerId(sid)) ? voters : others).add(sid);
        }
        boolean mayShrink = voters.size() > FEWEST_VOTERS;
        int voter = randomSource.hits(0.4) && voters.contains(leader) ? leader : randomSource.pick(voters);
        if (mayShrink && (others.isEmpty() || randomSource.hits(0.5))) {
            return randomSource.hits(0.5)
                    ? new Request.Reconfig(null, String.valueOf(voter), null, -1)
                    : new Request.Reconfig(line(voter, false), null, null, -1);
        }
        int other = randomSource.pick(others.isEmpty() ? voters : others);
        if (mayShrink && randomSource.hits(0.3)) {
            // Replace one voter by another in a single reconfiguration.
            return new Request.Reconfig(line(other, true), String.valueOf(voter), null, now.version());
        }
        return new Request.Reconfig(line(other, randomSource.hits(0.8)), null, null, -1);
    }

    private List<Integer> votersAfter(Configuration now, Request.Reconfig change) {
        List<Integer> voters = new ArrayList<>();
        for (int sid = 1; sid <= world.plan().servers(); sid++) {
            boolean isLeaving = String.valueOf(sid).equals(change.leaving())
                    || line(sid, false).equals(change.joining());
            if (line(sid, true).equals(change.joining()) || (now.isParticipant(new ServerId(sid)) && !isLeaving)) {
                voters.add(sid);
            }
        }
        return voters;
    }

    private static String line(int sid, boolean isParticipant) {
        Member member = Member.parse(
                new ServerId(sid),
                "10.0.0." + sid + ":2888:3888:" + (isParticipant ? "participant" : "observer") + ";2181");
        return "server." + sid + "=" + member.text();
    }
}
