package io.matriarch.sim.world;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * An interactive simulation in which the user schedules the faults and observes the result. The same seed and the same actions produce the
 * same run.
 */
public final class Playground {
    public static final int MAX_SERVERS = 9;
    public static final int MAX_CLIENTS = 5;
    private static final long MILLI = 1_000_000;
    private static final int TICK_MILLIS = 2000;
    private static final int SLICE_MILLIS = 20;
    private static final int PAUSE_MILLIS = 3000;
    private static final int MAX_START_MILLIS = 200;

    private final World world;
    private final PlaygroundListener witness;
    /** The last status of each killed server, which describes its disk. */
    private final Map<Integer, PeerStatus> left = new HashMap<>();

    /**
     * The size and seed of a simulated ensemble.
     * @param seed determines all delays
     * @param clients the number of clients, which write continuously; changing it changes the run
     */
    public record Ensemble(long seed, int servers, int clients) {}

    /** An action on a server. */
    public enum Kind {
        KILL,
        START,
        /** Pauses the server for three seconds. */
        PAUSE,
        /** Partitions the server from all others. */
        CUT,
        /** Removes all partitions. The server id is ignored. */
        HEAL
    }

    /** An action scheduled at a virtual time. */
    public record Action(long atMillis, Kind kind, int sid) {}

    /** Receives the servers' events with their virtual times. */
    public interface PlaygroundListener {
        void started(long nanos, ServerId sid, Zxid lastLogged, long currentEpoch, long acceptedEpoch);

        void traced(long nanos, ServerId sid, TraceEvent event);

        void told(long nanos, ServerId sid, ServerId to, Notification notification);

        /** Called when a client receives the reply to a successful write. */
        void acknowledged(long nanos);
    }

    private Playground(Ensemble ensemble, PlaygroundListener witness) {
        WorldPlan plan = ScriptedPlan.of(ensemble.servers(), 0, new TreeMap<>(), TICK_MILLIS, HeartbeatConfig.DEFAULT);
        this.world = new World(ensemble.seed(), plan, WorldParts.CORRECT, null, false);
        this.witness = witness;
        world.trace().follow(this::stepped);
    }

    /**
     * Starts all servers and runs until {@code untilMillis} of virtual time.
     * @param happenings the actions, in time order
     * @param maxCpuMillis the limit on CPU time, which is independent of the machine's load
     * @return the virtual time reached, in milliseconds; less than {@code untilMillis} if the CPU limit was reached
     */
    public static long run(
            Ensemble ensemble,
            List<Action> happenings,
            long untilMillis,
            long maxCpuMillis,
            PlaygroundListener witness) {
        Playground playground = new Playground(ensemble, witness);
        RandomSource starts = new RandomSource(ensemble.seed()).fork("playground");
        for (int sid = 1; sid <= ensemble.servers(); sid++) {
            int started = sid;
            playground.world.heap().after(starts.between(0, MAX_START_MILLIS * MILLI), () -> playground.start(started));
        }
        for (int i = 0; i < ensemble.clients(); i++) {
            new SteadyWriter(playground.world, i, starts.fork("client " + i), witness::acknowledged).connect();
        }
        for (Action happening : happenings) {
            playground.world.heap().after(happening.atMillis() * MILLI, () -> playground.happen(happening));
        }
        ThreadMXBean processor = ManagementFactory.getThreadMXBean();
        long endNanos = processor.getCurrentThreadCpuTime() + TimeUnit.MILLISECONDS.toNanos(maxCpuMillis);
        long now = 0;
        while (now < untilMillis && processor.getCurrentThreadCpuTime() < endNanos) {
            now = Math.min(untilMillis, now + SLICE_MILLIS);
            playground.world.heap().runUntil(now * MILLI);
        }
        return now;
    }

    private SimHost host(int sid) {
        return world.hosts().get(sid - 1);
    }

    private void start(int sid) {
        if (!host(sid).isUp()) {
            PeerStatus status = left.get(sid);
            witness.started(
                    world.heap().nowNanos(),
                    new ServerId(sid),
                    status == null ? new Zxid(0) : status.lastLogged(),
                    status == null ? 0 : status.currentEpoch(),
                    status == null ? 0 : status.acceptedEpoch());
            host(sid).start();
        }
    }

    private void happen(Action happening) {
        int sid = happening.sid();
        switch (happening.kind()) {
            case START -> start(sid);
            case HEAL -> world.topology().heal();
            case KILL -> {
                if (host(sid).isUp()) {
                    left.put(sid, host(sid).peer().status());
                    host(sid).stop();
                }
            }
            case PAUSE -> {
                if (host(sid).isUp()) {
                    host(sid).server().pause(PAUSE_MILLIS * MILLI);
                }
            }
            case CUT -> {
                for (int other = 1; other <= world.hosts().size(); other++) {
                    if (other != sid) {
                        world.topology().block(sid, other);
                        world.topology().block(other, sid);
                    }
                }
            }
        }
    }

    private void stepped(long nanos, int sid, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Trace trace) {
                witness.traced(nanos, new ServerId(sid), trace.event());
            } else if (effect instanceof Effect.SendNotification send) {
                witness.told(nanos, new ServerId(sid), send.to(), send.notification());
            }
        }
    }
}
