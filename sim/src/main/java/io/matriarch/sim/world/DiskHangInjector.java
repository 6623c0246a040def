package io.matriarch.sim.world;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.client.SimClient;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.Hex;
import org.jspecify.annotations.Nullable;

/** Makes one disk hang at a time in a {@link HangingPlan} run, and checks that a leader commits or steps down. */
final class DiskHangInjector {
    private static final long MILLI = 1_000_000;
    private static final long WATCH_NANOS = 2 * MILLI;
    /** An allowance for heartbeats in flight, disk responses, and servers that are about to connect. */
    private static final long SLACK_NANOS = 600 * MILLI;

    private final World world;
    private final RandomSource random;
    private boolean isOver;
    /** The leader process whose disk hung last. A leader must be established again before the next hang. */
    private @Nullable HostedServer struck;

    private @Nullable SimHost hanging;
    private long hangEndNanos;
    /**
     * The duration of the last hang on a follower. A leader steps down only for servers whose fsync took less than half as long as its own.
     */
    private long followerHungNanos;

    /** The time since which every server has been able to follow any other. */
    private long allUpSinceNanos = Long.MAX_VALUE;

    /** A proposal of the hanging leader, and the time at which it was first seen. */
    private Zxid awaited = Zxid.NONE;

    private long awaitedSinceNanos;

    DiskHangInjector(World world, RandomSource random) {
        this.world = world;
        this.random = random;
    }

    private long boundNanos() {
        return HangingPlan.boundMillis(world.plan().heartbeat()) * MILLI;
    }

    void begin() {
        world.heap().after(WATCH_NANOS, this::watch);
    }

    void end() {
        isOver = true;
    }

    private void watch() {
        if (isOver) {
            return;
        }
        long now = world.heap().nowNanos();
        // Two servers can be elected at once. The one without followers cannot follow another until it steps down.
        boolean isAnybodyAway = world.hosts().stream()
                .anyMatch(host -> !host.isUp() || host.server().isNearlyLeader());
        allUpSinceNanos = isAnybodyAway ? Long.MAX_VALUE : Math.min(allUpSinceNanos, now);
        world.clients().forEach(DiskHangInjector::checkSession);
        SimHost host = hanging;
        if (host == null) {
            maybeStrike();
        } else if (now >= hangEndNanos) {
            hanging = null;
        } else {
            check(host, now);
        }
        begin();
    }

    /** Starts a hang: directly after the leader is established and before its first heartbeat, later, or on a bare quorum. */
    private void maybeStrike() {
        SimHost leader = world.leader();
        if (leader == null) {
            struck = null;
        } else if (leader.process() != struck) {
            SimHost victim = random.hits(0.7) ? leader : random.pick(world.hosts());
            struck = victim == leader ? leader.process() : null;
            hanging = victim;
            long delayNanos = random.hits(0.7) ? 0 : random.between(1, 1500) * MILLI;
            if (victim == leader && random.hits(0.75)) {
                delayNanos = leaveBareQuorum(leader);
            }
            long hangNanos = random.hits(0.8)
                    ? boundNanos() + random.between(0, 7000) * MILLI
                    : random.between(1, HangingPlan.boundMillis(world.plan().heartbeat()) / 2) * MILLI;
            hangEndNanos = world.heap().nowNanos() + delayNanos + hangNanos;
            followerHungNanos = victim == leader ? followerHungNanos : hangNanos;
            world.heap().after(delayNanos, () -> {
                world.tally().count(CoverageCounters.FAULTS, "hanging disk");
                victim.hangDisk(hangNanos);
            });
        }
    }

    /**
     * Stops followers until just after the hang has begun, and returns its delay. The others cannot elect a leader at first, so they wait
     * for {@code syncLimit}, and only the leader can notice the hang in time.
     */
    private long leaveBareQuorum(SimHost leader) {
        long delayNanos = random.between(600, 900) * MILLI;
        world.hosts().stream()
                .filter(host -> host != leader && host.sid() <= world.plan().voters())
                .limit((world.plan().voters() - 1) / 2)
                .forEach(host -> host.killFor(delayNanos + random.between(10, 200) * MILLI));
        return delayNanos;
    }

    private static void checkSession(SimClient client) {
        if (client.lostSessionId() != 0) {
            throw new InvariantViolation(
                    Invariant.SESSION_KEPT,
                    "session " + Hex.of(client.lostSessionId()) + " of client " + client.node()
                            + " expired although the client was active");
        }
    }

    private void check(SimHost host, long now) {
        long limitNanos = Math.max(boundNanos(), 2 * followerHungNanos) + SLACK_NANOS;
        boolean isDue = host.forcingNanos() > limitNanos && now - allUpSinceNanos > limitNanos;
        if (!host.isUp() || !host.server().isEstablishedLeader()) {
            awaited = Zxid.NONE;
            return;
        }
        PeerStatus status = host.peer().status();
        if (!awaited.isAfter(status.lastCommitted())) {
            awaited = status.lastLogged();
            awaitedSinceNanos = now;
        }
        if (isDue && now - awaitedSinceNanos > limitNanos) {
            throw new InvariantViolation(
                    Invariant.HANGING_DISK_NOTICED,
                    "server " + host.sid() + " still leads although an fsync has been pending for "
                            + host.forcingNanos() / MILLI + " ms, and " + awaited + " is not committed");
        }
    }
}
