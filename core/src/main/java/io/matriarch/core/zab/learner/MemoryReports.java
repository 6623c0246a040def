package io.matriarch.core.zab.learner;

import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.quorum.TreeLimit;

/** Reports changes of a serving learner's tree limit, and whether its snapshot is behind, to the leader. */
final class MemoryReports {
    /** A change of the tree limit is reported when it exceeds the limit divided by this number. */
    private static final int LIMIT_STEPS = 256;

    private final ZabContext zab;
    private final LinkId link;
    private long limitBytes;
    private boolean wasBehind;

    MemoryReports(ZabContext zab, LinkId link) {
        this.zab = zab;
        this.link = link;
        this.limitBytes = zab.history().memory().ledger().treeLimitBytes(); // as reported in discovery
    }

    static QuorumPacket treeLimit(ZabContext zab) {
        MemoryLimits memory = zab.history().memory();
        return new TreeLimit(
                        zab.self(),
                        memory.ledger().treeLimitBytes(),
                        memory.budget().usableBytes())
                .packet();
    }

    void reportTreeLimit() {
        long current = zab.history().memory().ledger().treeLimitBytes();
        if (Math.abs(current - limitBytes) > limitBytes / LIMIT_STEPS) {
            limitBytes = current;
            zab.packets().send(link, treeLimit(zab));
        }
    }

    void report(boolean isBehind) {
        if (isBehind != wasBehind) {
            wasBehind = isBehind;
            zab.packets().send(link, PacketType.SLOWDOWN, isBehind ? 1 : 0, null);
        }
    }
}
