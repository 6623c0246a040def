package io.matriarch.core.zab.leader;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.database.Overload;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.quorum.TreeLimit;

/** Applies the tree limits that learners report. The limit is what a quorum can hold, and a smaller learner stays out (ZAB-R39). */
final class MemberTreeLimits {
    /** Heaps that follow from the memory of equal machines differ by less than one part in this many. */
    private static final int HEAP_TOLERANCE = 32;

    private final ZabContext zab;
    private final LearnerLinks links;

    MemberTreeLimits(ZabContext zab, LearnerLinks links) {
        this.zab = zab;
        this.links = links;
    }

    /** Sets the highest limit for which this leader and its up-to-date followers have a quorum, including all of its own size. */
    void apply() {
        LearnerLink limiting = null;
        if (!isQuorumFor(MemoryBudget.NO_LIMIT)) {
            for (ActiveLearner learner : links.active()) {
                long limitBytes = learner.link.treeLimitBytes;
                if (!learner.link.isObserver
                        && (limiting == null || limitBytes > limiting.treeLimitBytes)
                        && isQuorumFor(limitBytes)) {
                    limiting = learner.link;
                }
            }
        }
        for (ActiveLearner learner : links.active()) {
            if (isVoterOfOwnSize(learner.link)
                    && (limiting == null || learner.link.treeLimitBytes < limiting.treeLimitBytes)) {
                limiting = learner.link;
            }
        }
        if (limiting == null) {
            zab.history().memory().applyOwn();
        } else {
            zab.history().memory().applyQuorum(limiting.sid, limiting.treeLimitBytes);
        }
    }

    /**
     * Whether a voter's heap is at least as large as this server's. Its clients can lower its limit. Leaving it out would not help, because
     * they would need the same memory on the other servers.
     */
    private boolean isVoterOfOwnSize(LearnerLink link) {
        long ownBytes = zab.history().memory().budget().usableBytes();
        return !link.isObserver
                && zab.verifier().isVoter(link.sid)
                && link.usableBytes != MemoryBudget.NO_LIMIT
                && link.usableBytes >= ownBytes - ownBytes / HEAP_TOLERANCE;
    }

    private boolean isQuorumFor(long treeBytes) {
        return links.isQuorumWith(follower -> follower.link.treeLimitBytes >= treeBytes);
    }

    /**
     * Whether the tree would take the buffers that the learner needs to run. A learner that is as large as this server always fits, even
     * if the tree was loaded above the limit.
     */
    boolean isTooSmall(LearnerLink link) {
        return exceeds(zab.history().tree().heapBytes(), link)
                && exceeds(zab.history().memory().ledger().treeLimitBytes(), link);
    }

    private static boolean exceeds(long bytes, LearnerLink link) {
        return bytes - link.treeLimitBytes > link.treeLimitBytes / 8;
    }

    /** A voter that the quorum needs is tried if it has any chance, because a setting or its clients may have lowered its limit. */
    boolean mustStayOut(LearnerLink link) {
        return isTooSmall(link)
                && (link.isObserver
                        || zab.history().tree().heapBytes() >= link.usableBytes
                        || links.isQuorumWith(follower -> !isTooSmall(follower.link)));
    }

    /** Disconnects the learners that the tree has outgrown. Called after each commit. */
    void committed() {
        if (links.hasAny(this::isTooSmall)) {
            links.dropAllBut(link -> !link.isPinged() || !mustStayOut(link), "its heap is too small for the tree");
        }
    }

    /** Logs why the learner has to wait, and sends it the size of the tree for its own log. */
    void reportTooSmall(LearnerLink link) {
        long treeBytes = zab.history().tree().heapBytes();
        link.send(new TreeLimit(zab.self(), treeBytes).packet());
        zab.report(
                Overload.LEARNER_TOO_SMALL,
                link.sid.value(),
                () -> MemoryLimits.describeTooSmall(link.who(), treeBytes, link.treeLimitBytes));
    }
}
