package io.matriarch.sim.world;

import static io.matriarch.wire.quorum.PacketType.ACK;
import static io.matriarch.wire.quorum.PacketType.ACKEPOCH;
import static io.matriarch.wire.quorum.PacketType.FOLLOWERINFO;
import static io.matriarch.wire.quorum.PacketType.LEADERINFO;
import static io.matriarch.wire.quorum.PacketType.NEWLEADER;
import static io.matriarch.wire.quorum.PacketType.PING;
import static io.matriarch.wire.quorum.PacketType.UPTODATE;

import io.matriarch.sim.client.SimClient;
import io.matriarch.sim.net.MessageFate;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Injects the faults of a {@link FailoverPlan} run. It crashes one leader after another, often with a second fault at a message of the
 * failover. Each fault gets its full time to play out, so the tight bounds of the {@link LivenessMonitor} apply. In the slow runs,
 * the links, disks, CPUs or handshakes are slow from the start.
 */
final class FailoverInjector implements MessageFate.Interceptor {
    private static final long MILLI = 1_000_000;
    private static final long WATCH_NANOS = 20 * MILLI;
    private static final int CRASH_TRIES = 400;
    private static final List<Integer> PACKETS =
            List.of(FOLLOWERINFO, LEADERINFO, ACKEPOCH, NEWLEADER, NEWLEADER, ACK, ACK, UPTODATE, PING);

    private static final List<FailoverFault> OF_CONNECTION = List.of(FailoverFault.RESET, FailoverFault.LOSS);

    private final World world;
    private final RandomSource random;
    private boolean isOver;
    private boolean resetsSynchronization;

    /** Matches the message at which the second fault is due; null if none is. */
    private @Nullable Predicate<Object> trigger;

    FailoverInjector(World world, RandomSource random) {
        this.world = world;
        this.random = random;
    }

    void begin(@Nullable Focus focus) {
        if (focus == null ? random.hits(0.5) : focus == Focus.SLOW_FAILOVERS) {
            slowDown();
        }
        world.conditions().intercept(this);
        awaitNextCrash();
    }

    void end() {
        isOver = true;
        trigger = null;
    }

    private void slowDown() {
        switch (random.weighted(1, 1, 1, 6)) {
            case 0 -> {
                count("slow links");
                world.conditions().fixLatency(random.between(5, 150) * MILLI);
            }
            case 1 -> {
                count("slow disks");
                double factor = (double) (random.between(20, 1_000) * MILLI)
                        / world.plan().forceNanos();
                world.hosts().forEach(host -> host.slowDisk(factor));
            }
            case 2 -> {
                count("slow CPUs");
                long waitNanos = random.between(1, 45) * MILLI;
                world.hosts().forEach(host -> host.cpuLoad().set(waitNanos));
            }
            default -> {
                count("slow handshakes");
                world.conditions()
                        .slowHandshakes((random.hits(0.2) ? random.between(500, 5_000) : random.between(5_000, 16_000))
                                * MILLI);
            }
        }
    }

    private void whenAvailable(Runnable action) {
        world.heap().after(WATCH_NANOS, () -> {
            if (!isOver && world.liveness().isAvailable()) {
                action.run();
            } else if (!isOver) {
                whenAvailable(action);
            }
        });
    }

    /** Waits until all servers serve and have exchanged heartbeats. */
    private void awaitNextCrash() {
        whenAvailable(() -> {
            if (world.hosts().stream()
                    .allMatch(host -> host.isUp() && host.server().isServing())) {
                world.heap()
                        .after(random.between(300, 700) * MILLI, () -> whenAvailable(() -> crashLeader(CRASH_TRIES)));
            } else {
                awaitNextCrash();
            }
        });
    }

    /** Prefers a moment at which a follower is in an fsync, so that it starts to vote later than the others. */
    private void crashLeader(int tries) {
        SimHost leader = world.leader();
        if (leader == null || isOver) {
            awaitNextCrash();
            return;
        }
        if (tries > 0 && world.hosts().stream().noneMatch(host -> host != leader && host.forcingNanos() > 0)) {
            world.heap().after(MILLI / 2, () -> crashLeader(tries - 1));
            return;
        }
        crash(leader, random.hits(0.75) ? FailoverFault.KILL : FailoverFault.POWER_LOSS);
        // A leader must notice by itself that it has lost its only follower during synchronization.
        resetsSynchronization = world.plan().voters() == 3 && random.hits(0.3);
        if (resetsSynchronization) {
            trigger = packetOf(random.hits(0.5) ? NEWLEADER : ACK);
        } else {
            trigger = random.hits(0.8) ? drawTrigger() : null;
        }
        whenAvailable(() -> {
            trigger = null;
            world.liveness().afterTimeouts(this::restartAll);
        });
    }

    private void restartAll() {
        whenAvailable(() -> {
            world.hosts().forEach(SimHost::start);
            awaitNextCrash();
        });
    }

    private Predicate<Object> drawTrigger() {
        if (random.hits(0.25)) {
            return message ->
                    (message instanceof Notification || message instanceof MessageFate.Opening) && random.hits(0.25);
        }
        return packetOf(random.pick(PACKETS));
    }

    private static Predicate<Object> packetOf(int type) {
        // The old leader's followers still acknowledge its proposals. The ACK of the failover is that of NEWLEADER.
        return message -> message instanceof QuorumPacket packet
                && packet.type() == type
                && (type != ACK || new Zxid(packet.zxid()).counter() == 0);
    }

    @Override
    public MessageFate sent(int from, int to, Object message) {
        Predicate<Object> due = trigger;
        if (due == null || Math.max(from, to) >= SimClient.FIRST || !due.test(message)) {
            return MessageFate.DELIVERED;
        }
        trigger = null;
        world.liveness().allowTimeouts();
        FailoverFault fault = resetsSynchronization
                ? FailoverFault.RESET
                : random.pick(random.hits(0.6) ? OF_CONNECTION : List.of(FailoverFault.values()));
        if (fault.isCrash()) {
            SimHost victim = world.hosts().get((random.hits(0.5) ? from : to) - 1);
            world.heap().after(0, () -> crashSecond(victim, fault));
        } else {
            note(from, fault + " of " + message, fault);
        }
        return fault.fate();
    }

    private void crashSecond(SimHost victim, FailoverFault fault) {
        if (!isOver && victim.isUp()) {
            crash(victim, fault);
            if (world.plan().voters() == 3) {
                world.heap().after(random.between(50, 500) * MILLI, victim::start);
            }
        }
    }

    private void crash(SimHost host, FailoverFault fault) {
        note(host.sid(), fault.name(), fault);
        fault.crash(host);
    }

    private void note(int sid, String text, FailoverFault fault) {
        world.trace().note(world.heap().nowNanos(), sid, "fault " + text);
        count("failover " + fault);
        if (fault == FailoverFault.POWER_LOSS) {
            world.liveness().allowTimeouts();
        }
    }

    private void count(String fault) {
        world.tally().count(CoverageCounters.FAULTS, fault);
    }
}
