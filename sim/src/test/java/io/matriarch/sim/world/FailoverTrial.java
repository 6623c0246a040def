package io.matriarch.sim.world;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.sim.client.SimClient;
import io.matriarch.sim.net.MessageFate;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One simulated failover with the default timeouts, and at most one more fault. Trials with the same {@link Setup} are identical up to
 * that fault, so the position of a message identifies it.
 */
final class FailoverTrial implements MessageFate.Interceptor {
    private static final long MILLI = 1_000_000;
    private static final int TICK_MILLIS = 2_000;
    private static final int LIMIT_MILLIS = 60_000;
    private static final int POLL_MILLIS = 2;
    private static final int FIRST_PROBE = 2_000;

    /** Three servers have no quorum after two crashes, so the second server restarts after this time. */
    static final long RESTART_MILLIS = 100;

    /** The ensemble, the kind of the leader's crash, and the number of clients that write throughout. */
    record Setup(long seed, int servers, FailoverFault crash, int writers) {}

    /** A message that a server sent during the failover. */
    record Message(int from, int to, Object content) {}

    /** A fault at the message in this position. {@code victim} is the server that crashes, if the fault is a crash. */
    record Injection(int position, FailoverFault fault, int victim) {}

    private final Setup setup;
    private final @Nullable Injection injection;
    private final World world;
    private final List<Message> messages = new ArrayList<>();

    /** The latest client of each server. It opens a session and creates one znode. */
    private final Map<Integer, ScriptedWriter> probes = new HashMap<>();

    private int probeCount;
    private int lostLeader;
    private boolean isRestarting;

    /** A follower whose own messages are stalled although the others have a quorum. Only its clients wait, so it is not measured. */
    private int unheard;

    FailoverTrial(Setup setup, @Nullable Injection injection, @Nullable Consumer<String> trace) {
        this.setup = setup;
        this.injection = injection;
        WorldPlan plan = ScriptedPlan.of(setup.servers, 0, new TreeMap<>(), TICK_MILLIS, HeartbeatConfig.DEFAULT);
        this.world = new World(setup.seed, plan, WorldParts.CORRECT, trace, false);
    }

    /** Returns the time from the leader's crash until every running server has acknowledged a write that was sent after both faults. */
    long outageMillis() {
        world.hosts().forEach(SimHost::start);
        RandomSource random = new RandomSource(setup.seed).fork("failover");
        SlowProcessorsTest.run(world, 1_200);
        for (int i = 0; i < setup.writers; i++) {
            new SteadyWriter(world, i, random.fork("writer " + i), nanos -> {}).connect();
        }
        SlowProcessorsTest.run(world, random.between(30, 50));
        SimHost leader = world.leader();
        lostLeader = leader.sid();
        long epoch = leader.peer().status().currentEpoch();
        world.conditions().intercept(this);
        setup.crash.crash(leader);
        long millis = 0;
        while (!hasRecovered(epoch) && millis < LIMIT_MILLIS) {
            SlowProcessorsTest.run(world, POLL_MILLIS);
            millis += POLL_MILLIS;
        }
        return millis;
    }

    /** All messages between servers during the outage, in the order in which they were sent. */
    List<Message> messages() {
        return messages;
    }

    int lostLeader() {
        return lostLeader;
    }

    private boolean hasRecovered(long oldEpoch) {
        boolean isDone = !isRestarting;
        for (SimHost host : world.hosts()) {
            ScriptedWriter probe = probes.get(host.sid());
            if (!host.isUp() || host.sid() == unheard || (probe != null && probe.acknowledged() == 1)) {
                continue;
            }
            isDone = false;
            boolean isReady = host.server().isServing() && host.peer().status().currentEpoch() > oldEpoch;
            if (isReady && (probe == null || probe.isOver())) {
                probe = new ScriptedWriter(++probeCount, 1);
                probes.put(host.sid(), probe);
                world.network().dial(FIRST_PROBE + probeCount, host.sid(), host.clientPort(), probe);
            }
        }
        return isDone;
    }

    @Override
    public MessageFate sent(int from, int to, Object content) {
        if (Math.max(from, to) >= SimClient.FIRST) {
            return MessageFate.DELIVERED;
        }
        messages.add(new Message(from, to, content));
        if (injection == null || injection.position != messages.size() - 1) {
            return MessageFate.DELIVERED;
        }
        world.trace().note(world.heap().nowNanos(), from, "fault " + injection);
        probes.clear();
        if (injection.fault == FailoverFault.DELAY_3_S && setup.servers > 3 && isFollowing(from)) {
            unheard = from;
        }
        if (injection.fault.isCrash()) {
            SimHost victim = world.hosts().get(injection.victim - 1);
            world.heap().after(0, () -> injection.fault.crash(victim));
            if (setup.servers == 3) {
                isRestarting = true;
                world.heap().after(RESTART_MILLIS * MILLI, () -> {
                    isRestarting = false;
                    victim.start();
                });
            }
        }
        return injection.fault.fate();
    }

    private boolean isFollowing(int sid) {
        PeerStatus status = world.hosts().get(sid - 1).peer().status();
        return status.isServing() && status.role() == PeerState.FOLLOWING;
    }
}
