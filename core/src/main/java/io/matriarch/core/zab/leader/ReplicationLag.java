package io.matriarch.core.zab.leader;

import io.matriarch.core.database.Overload;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reports the servers that are behind, and disconnects the learners that cannot keep up. No write waits for a learner (ZAB-R36). */
final class ReplicationLag {
    /** The limit of the responses that wait in one feed between its transactions. */
    private static final int MAX_QUEUED = 20_000;

    /** The end of the history at one check. */
    private record Mark(long nanos, Zxid logged, Zxid committed, long appliedBytes) {}

    private final ZabContext zab;
    private final History history;
    private final LearnerLinks links;
    /** Oldest first. The first is the newest one that is older than syncLimit. */
    private final List<Mark> marks = new ArrayList<>();

    ReplicationLag(ZabContext zab, LearnerLinks links) {
        this.zab = zab;
        this.history = zab.history();
        this.links = links;
    }

    /** Called every half tick. */
    void check() {
        marks.add(new Mark(zab.now().nanos(), history.lastLogged(), history.lastCommitted(), history.appliedBytes()));
        while (marks.size() > 1
                && zab.now().millisSince(marks.get(1).nanos) > zab.limits().syncMillis()) {
            marks.remove(0);
        }
        for (LearnerLink link : links.copy()) {
            if (link.feed.queued() > MAX_QUEUED) {
                links.dropAsSlow(link, link.feed.queued() + " packets wait for it");
            } else if (link.state() instanceof ActiveLearner learner) {
                check(learner);
            } else if (link.state() instanceof LearnerState.Synchronizing sync
                    && sync.stage() instanceof SyncStage.WithPass stage
                    && isLosing(link, sync, stage.pass())) {
                String lacking = Sizes.memory(lackingBytes(link, sync, stage.pass()));
                links.dropAsSlow(link, "it lacks " + lacking + " of new writes, more than a snapshot");
            }
        }
    }

    /**
     * A member that is behind serves stale reads for as long as a ZooKeeper server would, unless a snapshot lets it catch up sooner. A
     * follower that the quorum needs is disconnected only for that snapshot, but without delay. A backup needs every transaction.
     */
    private void check(ActiveLearner learner) {
        LearnerLink link = learner.link;
        Zxid position = link.isObserver ? link.feed.sent() : learner.ackedThrough;
        Mark missed = oldest(mark -> mark.nanos - learner.sinceNanos >= 0 && mark.committed.isAfter(position));
        long millis = zab.now().millisSince(missed.nanos);
        learner.isBehind = millis > 0;
        learner.checkFeed(zab.now(), history);
        if (millis < zab.limits().tickMillis()) {
            return;
        }
        long lackingBytes = Math.max(learner.unsentBytes(history), history.appliedBytes() - missed.appliedBytes);
        boolean isDue = isNeeded(link) || (millis > zab.limits().syncMillis() && !link.isTool());
        if (isDue && SyncPlanner.isSnapshotCheaper(history, lackingBytes)) {
            links.dropAsSlow(link, "it is " + millis + " ms behind, and lacks more than a snapshot");
        } else if (!isNeeded(link)
                && learner.ackDelayMillis(zab.now()) > zab.limits().syncMillis()) {
            links.dropAsSlow(
                    link, "it is " + millis + " ms behind, and has not acknowledged a proposal within syncLimit");
        } else {
            zab.report(
                    Overload.LEARNER_BEHIND,
                    link.sid.value(),
                    () -> "Replication to " + link.describe() + " is at least " + millis
                            + " ms behind. Writes wait for it only if the quorum needs it. Check its CPU, disk and network.");
        }
    }

    /** A new snapshot keeps a slow server close, so that it can join quickly once the quorum needs it. */
    private boolean isLosing(LearnerLink link, LearnerState.Synchronizing sync, SyncStage.Pass pass) {
        if (link.feed.queued() == 0
                || link.isTool()
                || !SyncPlanner.isSnapshotCheaper(history, lackingBytes(link, sync, pass))) {
            return false;
        }
        boolean isSlower = history.appliedBytes() - pass.appliedBytes() > link.feed.sentBytes() - pass.sentBytes();
        return isNeeded(link)
                || (isSlower
                        && zab.now().millisSince(pass.startNanos())
                                > zab.limits().syncMillis());
    }

    private long lackingBytes(LearnerLink link, LearnerState.Synchronizing sync, SyncStage.Pass pass) {
        return history.appliedBytes() - Math.min(pass.appliedBytes(), sync.appliedBytesBefore + link.feed.sentBytes());
    }

    /** Disconnects the learners whose snapshots keep too much overwritten data in memory. Called after each commit. */
    void committed() {
        if (links.active().size() < links.all().size()) {
            for (LearnerLink link : links.copy()) {
                FrozenTree snapshot = link.feed.snapshot();
                if (snapshot != null && history.buffers().isExceededBy(snapshot)) {
                    links.dropAsSlow(
                            link,
                            "its snapshot retains " + Sizes.memory(snapshot.retainedBytes())
                                    + " of overwritten data, more than -Xmx allows here");
                }
            }
        }
    }

    /** Reports a proposal that was already uncommitted at the previous {@link #check}. {@code awaited} says who has not stored it. */
    void reportSlowCommit(Supplier<String> awaited) {
        long millis = zab.now().millisSince(oldest(mark -> mark.logged.isAfter(history.lastCommitted())).nanos);
        if (millis > 0 && history.pendingCount() > 0) {
            zab.report(
                    Overload.COMMIT_DELAYED,
                    0,
                    () -> "Writes have waited at least " + millis + " ms for " + awaited.get() + ".");
        }
    }

    /** Returns the mark of the current check if none passes the test. */
    private Mark oldest(Predicate<Mark> test) {
        return marks.stream().filter(test).findFirst().orElse(marks.get(marks.size() - 1));
    }

    private boolean isNeeded(LearnerLink link) {
        return zab.verifier().isVoter(link.sid) && !link.isObserver && !links.isQuorumWith(other -> other.link != link);
    }
}
