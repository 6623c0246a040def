package io.matriarch.sim.world;

import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.database.Overload;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.check.RequestDelayChecks;
import io.matriarch.sim.client.BulkWorkload;
import io.matriarch.wire.client.ErrorCode;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Follows the overload control of one process. It counts each cause, checks the rejections, and times the requests. */
final class OverloadMonitor {
    private static final long POLL_NANOS = 100_000_000;
    private static final List<Overload> CAUSES = List.of(Overload.values());

    private final SimHost host;
    private final World world;
    private final SimProcess process;
    private final MemoryLimits memory;
    private final RequestDelayChecks delays;
    private final Map<Overload, Long> counts = new EnumMap<>(Overload.class);
    private long nextPollNanos;

    OverloadMonitor(SimHost host, SimProcess process, MemoryLimits memory) {
        this.host = host;
        this.world = host.world();
        this.process = process;
        this.memory = memory;
        this.delays = new RequestDelayChecks(host.sid(), world.plan().tickMillis());
    }

    void stepped(Event event, List<Effect> effects) {
        long now = world.heap().nowNanos();
        delays.stepped(event, effects, now);
        if (world.heaps().areSmall()) {
            if (hasRisen(Overload.TREE_FULL)) {
                requireFullTree();
                allow(ErrorCode.BAD_ARGUMENTS, effects);
            }
            if (hasRisen(Overload.PROPOSALS_FULL)) {
                allow(ErrorCode.OPERATION_TIMEOUT, effects);
            }
        }
        if (now >= nextPollNanos) {
            nextPollNanos = now + POLL_NANOS;
            process.after(POLL_NANOS, this::poll);
        }
    }

    private void poll() {
        CAUSES.forEach(this::hasRisen);
        if (process.isIdle()) {
            delays.check(world.heap().nowNanos());
        }
    }

    private boolean hasRisen(Overload cause) {
        long count = memory.overload().count(cause);
        if (count == counts.getOrDefault(cause, 0L)) {
            return false;
        }
        counts.put(cause, count);
        world.tally().mark(CoverageCounters.OVERLOAD, cause.name());
        return true;
    }

    /** A client may get this error only from a step in which the leader has counted its cause. */
    private void allow(int err, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Append append) {
                world.observed().clients().limits().allow(append.entry().zxid().value(), err);
            }
        }
    }

    /** The limit of a small heap is above a quarter of it, less what watches and sessions take. */
    private void requireFullTree() {
        long heapBytes = world.heaps().usualBytes();
        PeerStatus status = process.peer().status();
        int smallerSid = world.heaps().smallerSid();
        // One of the leader's followers may be the smaller server.
        boolean isUsualQuorum = smallerSid == 0
                || (host.sid() != smallerSid
                        && status.syncedFollowers() > world.plan().voters() / 2);
        long proposedBytes = (1L + status.outstandingProposals()) * BulkWorkload.MAX_VALUE_BYTES;
        long treeBytes = process.tree().heapBytes();
        if (isUsualQuorum && treeBytes + proposedBytes < heapBytes / 5) {
            throw new InvariantViolation(
                    Invariant.MINORITY_HARMLESS,
                    "server " + host.sid() + " rejects a write to a tree of " + treeBytes
                            + " bytes, although a quorum has heaps of " + heapBytes + " bytes");
        }
    }
}
