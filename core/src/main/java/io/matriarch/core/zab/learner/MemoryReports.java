package io.matriarch.core.zab.learner;

import io.matriarch.core.database.ReplicationMemory.Pressure;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.TreeLimit;

/** Reports changes of a serving learner's tree limit, and the memory pressure of its snapshot, to the leader. */
final class MemoryReports {
    /** The leader ignores a SLOWDOWN that is not repeated. */
    private static final int REPEAT_MILLIS = 250;
    /** A change of the tree limit is reported when it exceeds the limit divided by this number. */
    private static final int LIMIT_STEPS = 256;

    private final ZabContext zab;
    private final LinkId link;
    private long limitBytes;
    private Pressure pressure = Pressure.NONE;
    private long repeatNanos;

    MemoryReports(ZabContext zab, LinkId link) {
        this.zab = zab;
        this.link = link;
        this.limitBytes = zab.history().memory().ledger().treeLimitBytes(); // as reported in discovery
    }

    void reportTreeLimit() {
        long current = zab.history().memory().ledger().treeLimitBytes();
        if (Math.abs(current - limitBytes) > limitBytes / LIMIT_STEPS) {
            limitBytes = current;
            zab.packets().send(link, new TreeLimit(zab.self(), current).packet());
        }
    }

    void report(Pressure current) {
        if (current != pressure || (current != Pressure.NONE && zab.now().isAtOrAfter(repeatNanos))) {
            pressure = current;
            repeatNanos = zab.now().plusMillis(REPEAT_MILLIS);
            zab.packets().send(link, PacketType.SLOWDOWN, current.level, null);
        }
    }
}
