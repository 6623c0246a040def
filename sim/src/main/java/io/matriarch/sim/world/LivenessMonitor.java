package io.matriarch.sim.world;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.time.PeakLatency;
import io.matriarch.wire.election.PeerState;
import java.util.List;

/**
 * Checks bounded liveness throughout a run: a {@link HealthyQuorum} has a leader and commits within a bound. The bound is a number of the
 * slowest round trips and fsyncs that actually occurred, plus the timeouts that the faults justify. docs/internals/testing.md has the
 * formula.
 *
 * <p>The clock starts when the quorum stops committing. It restarts with each fault, and whenever a server joins or leaves the quorum.
 */
final class LivenessMonitor {
    private static final long MILLI = 1_000_000;

    /** A failover takes 4.5 round trips and 3 fsyncs. The bound allows for a second election and for a server that joins late. */
    private static final int ROUND_TRIPS = 12;

    private static final int FSYNCS = 10;

    /** The attempts that time out before one is long enough take less than 16/3 of a handshake. */
    private static final int HANDSHAKES = 7;

    /** After a crash that resets the connections, or a restart, no timer may be needed but the final waits of 30 ms. */
    private static final long FINAL_WAITS_NANOS = 100 * MILLI;

    /** Two detection timeouts of 800 ms, and their granularity. */
    private static final long SILENT_NANOS = 2_000 * MILLI;

    /** If a round trip and an fsync take this long, timeouts can expire without a fault, and can grow to syncLimit. */
    private static final long SLOW_NANOS = 200 * MILLI;

    /** After arbitrary faults: a pause (4 s), a stalled round (10 s), an attempt to join (2 s) and an exclusion (4 s). */
    private static final long BACKOFF_NANOS = 20_000 * MILLI;

    /** ZooKeeper's longest interval between notifications. */
    private static final long ZOOKEEPER_BACKOFF_NANOS = 60_000 * MILLI;

    private final World world;
    private final HealthyQuorum healthy;
    private final PeakLatency fsyncs = new PeakLatency();
    private final PeakLatency cpuWaits = new PeakLatency();

    private List<HostedServer> members = List.of();
    private long faults;
    private long delivered;
    private long sinceNanos;
    private long silentUntilNanos;
    private boolean isAvailable;
    private boolean isTiming;

    LivenessMonitor(World world) {
        this.world = world;
        this.healthy = new HealthyQuorum(world);
    }

    void begin() {
        world.heap().after((isTight() ? 10 : 100) * MILLI, () -> {
            check();
            begin();
        });
    }

    /** Records the duration of an fsync that starts now, and returns it. */
    long fsync(long nanos) {
        return fsyncs.record(world.heap().nowNanos(), nanos);
    }

    /** Records a wait for a CPU that starts now, and returns it. */
    long cpuWait(long nanos) {
        return cpuWaits.record(world.heap().nowNanos(), nanos);
    }

    /** Records a power loss or a second fault, which may need a timeout. The ensemble may look available until then. */
    void allowTimeouts() {
        silentUntilNanos = world.heap().nowNanos() + SILENT_NANOS;
    }

    /** Runs {@code action} when those timeouts have passed. */
    void afterTimeouts(Runnable action) {
        world.heap().at(silentUntilNanos, action);
    }

    /** Whether a healthy quorum was committing at the last check. */
    boolean isAvailable() {
        return isAvailable;
    }

    /** Whether the run has the default timeouts and at most two faults at a time. */
    private boolean isTight() {
        return world.plan().course() == WorldPlan.Course.FAILOVERS;
    }

    private void check() {
        List<SimHost> quorum = healthy.find();
        List<HostedServer> processes = quorum.stream().map(SimHost::server).toList();
        long faultsNow = world.tally().total(CoverageCounters.FAULTS);
        boolean isDisturbed = faultsNow != faults || !processes.equals(members);
        faults = faultsNow;
        members = processes;
        isAvailable = !quorum.isEmpty() && commits(quorum);
        count(quorum.isEmpty() ? "checks without a healthy quorum" : "checks with a healthy quorum");
        if (isTiming && (isAvailable || isDisturbed || quorum.isEmpty())) {
            count((isTight() ? "failover outages" : "other outages") + (isAvailable ? " ended in time" : " cut short"));
        }
        long now = world.heap().nowNanos();
        isTiming = !isAvailable && !quorum.isEmpty();
        if (!isTiming || isDisturbed) {
            sinceNanos = now;
        }
        if (isAvailable) {
            fsyncs.restart(now);
            cpuWaits.restart(now);
            world.conditions().latency().restart(now);
        } else if (isTiming && now - sinceNanos > boundNanos()) {
            throw new InvariantViolation(
                    Invariant.PROGRESS,
                    "servers " + quorum.stream().map(SimHost::sid).toList() + " have been healthy and connected for "
                            + (now - sinceNanos) / MILLI + " ms, but do not serve and commit; the bound is "
                            + boundNanos() / MILLI + " ms; " + world.describe());
        }
    }

    /** Whether the servers have a leader that has committed since the last check or has nothing to commit. */
    private boolean commits(List<SimHost> quorum) {
        long before = delivered;
        delivered = world.observed().history().last();
        List<SimHost> serving =
                quorum.stream().filter(host -> host.server().isServing()).toList();
        if (isTight() ? serving.size() < quorum.size() : !healthy.isQuorum(serving)) {
            return false;
        }
        return world.hosts().stream()
                .filter(host -> host.isUp() && !healthy.isCut(host, quorum.get(0)))
                .anyMatch(host -> leads(host, delivered != before));
    }

    private static boolean leads(SimHost host, boolean hasCommitted) {
        if (!host.isMatriarch()) {
            return host.server().isEstablishedLeader();
        }
        PeerStatus status = host.peer().status();
        return status.role() == PeerState.LEADING
                && status.isServing()
                && (hasCommitted || status.outstandingProposals() == 0);
    }

    private long boundNanos() {
        if (!isTight()) {
            return recoveryBoundNanos();
        }
        boolean isSlow = roundTripNanos() + fsyncs.nanos() + world.conditions().handshakeNanos() > SLOW_NANOS;
        long syncNanos = (long) world.plan().tickMillis() * world.plan().syncLimit() * MILLI;
        long timeoutsNanos =
                isSlow ? SILENT_NANOS + syncNanos : Math.max(FINAL_WAITS_NANOS, silentUntilNanos - sinceNanos);
        return workNanos() + timeoutsNanos;
    }

    /** The bound after any combination of faults. */
    long recoveryBoundNanos() {
        WorldPlan plan = world.plan();
        long limitsNanos = (long) plan.tickMillis() * (plan.initLimit() + plan.syncLimit()) * MILLI;
        return workNanos() + limitsNanos + (plan.apache().isEmpty() ? BACKOFF_NANOS : ZOOKEEPER_BACKOFF_NANOS);
    }

    private long workNanos() {
        return ROUND_TRIPS * roundTripNanos()
                + FSYNCS * fsyncs.nanos()
                + HANDSHAKES * world.conditions().handshakeNanos();
    }

    private long roundTripNanos() {
        return 2 * (world.conditions().latency().nanos() + cpuWaits.nanos());
    }

    private void count(String name) {
        world.tally().count(CoverageCounters.LIVENESS, name);
    }
}
