package io.matriarch.core.zab.leader;

import io.matriarch.core.database.ReplicationMemory;
import io.matriarch.core.database.ReplicationMemory.Pressure;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Zxid;
import java.util.ArrayList;
import java.util.List;

/** Measures the memory that lagging or synchronizing servers and snapshots hold. A stalled server or a tool does not count (ZAB-R36). */
final class ReplicationPressure {
    private static final int STALL_MILLIS = 1_000;
    /** The log tail is measured in this many steps for each share. */
    private static final int STEPS = 64;

    private final ZabContext zab;
    private final LearnerLinks links;
    private final ReplicationMemory buffers;
    /** Samples of {@code History.appendedHeapBytes()} with the last logged zxid, oldest first. */
    private final List<Position> positions = new ArrayList<>();

    private long sampledBytes;
    private Pressure ofOwnSnapshot = Pressure.NONE;

    private record Position(Zxid zxid, long bytes) {}

    ReplicationPressure(ZabContext zab, LearnerLinks links) {
        this.zab = zab;
        this.links = links;
        this.buffers = zab.history().buffers();
        sample();
    }

    void setOwnSnapshot(Pressure pressure) {
        ofOwnSnapshot = pressure;
    }

    Pressure current() {
        if (!buffers.isBounded()) {
            return Pressure.NONE;
        }
        if (zab.history().appendedHeapBytes() - sampledBytes > buffers.shareBytes() / STEPS) {
            sample();
        }
        Pressure highest = ofOwnSnapshot;
        for (LearnerLink link : links.all()) {
            Pressure pressure = Pressure.NONE;
            if (link.state() instanceof ActiveLearner learner) {
                pressure = ofActive(learner);
            } else if (link.state() instanceof LearnerState.Synchronizing sync) {
                pressure = ofSynchronizing(sync);
            }
            if (pressure != Pressure.NONE && !link.isTool(zab.membership())) {
                highest = highest.max(pressure);
            }
        }
        return highest;
    }

    private Pressure ofActive(ActiveLearner learner) {
        Pressure reported = isRecent(learner.pressureNanos) ? learner.pressure : Pressure.NONE;
        boolean isCatchingUp =
                !learner.link.isObserver && (isRecent(learner.owesSinceNanos) || isRecent(learner.sinceNanos));
        // The quorum does not need this follower, so its lag must not stop elections and locks.
        boolean isLagging = isCatchingUp && buffers.pressure(bytesAfter(learner.ackedThrough), 1) != Pressure.NONE;
        return isLagging ? reported.max(Pressure.HIGH) : reported;
    }

    private Pressure ofSynchronizing(LearnerState.Synchronizing sync) {
        FrozenTree snapshot = sync.snapshot;
        long tailBytes = tailBytesOf(sync);
        Pressure pressure = snapshot == null
                ? buffers.pressure(tailBytes, 1)
                : buffers.pressure(tailBytes, snapshot.progress()).max(buffers.pressure(snapshot));
        if (pressure == Pressure.NONE || isRecent(sync.progressNanos)) {
            return pressure;
        }
        // A learner shows no progress while it installs a snapshot. Pings wait behind writes, and the shortest session
        // has two ticks.
        return zab.now().millisSince(sync.progressNanos) < zab.limits().tickMillis() ? Pressure.HIGH : Pressure.NONE;
    }

    private long tailBytesOf(LearnerState.Synchronizing sync) {
        if (sync.logPart != null) {
            return zab.history().appendedHeapBytes() - sync.logPart.pressureFromBytes;
        }
        // Delaying writes cannot bring back evicted commits. The learner will need the log (ZAB-R38).
        return sync.isOvertakenBy(zab.history().recentCommits()) ? 0 : bytesAfter(sync.sentThrough);
    }

    private boolean isRecent(long nanos) {
        return zab.now().millisSince(nanos) < STALL_MILLIS;
    }

    private long bytesAfter(Zxid zxid) {
        if (!zab.history().lastLogged().isAfter(zxid)) {
            return 0;
        }
        // A healthy learner is within the last few samples.
        int before = positions.size() - 1;
        while (before > 0 && positions.get(before).zxid().isAfter(zxid)) {
            before--;
        }
        return zab.history().appendedHeapBytes() - positions.get(before).bytes();
    }

    private void sample() {
        sampledBytes = zab.history().appendedHeapBytes();
        positions.add(new Position(zab.history().lastLogged(), sampledBytes));
        if (positions.size() > 4 * STEPS) {
            positions.remove(0);
        }
    }
}
