package io.matriarch.core.zab.leader;

import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.zab.log.RecentCommits;
import io.matriarch.wire.Zxid;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * A learner's protocol state, with the data that is valid in that state. A {@link LearnerLink} moves through {@link Greeting}, {@link
 * AwaitingHistory}, {@link Synchronizing} and {@link ActiveLearner}, in that order.
 */
sealed interface LearnerState
        permits LearnerState.Greeting, LearnerState.AwaitingHistory, LearnerState.Synchronizing, ActiveLearner {
    enum Greeting implements LearnerState {
        /** No packet has been accepted yet. */
        CONNECTED,
        /** FOLLOWERINFO or OBSERVERINFO was received. The epoch is not yet chosen or not yet durable. */
        AWAITING_EPOCH,
        /** LEADERINFO was sent. */
        AWAITING_ACKEPOCH
    }

    /**
     * ACKEPOCH was received. The history to send is not final yet.
     *
     * @param logEnd the last zxid in the learner's log
     * @param heardNanos the time at which ACKEPOCH arrived
     */
    record AwaitingHistory(Zxid logEnd, long heardNanos) implements LearnerState {}

    /** The learner is being sent what it lacks, followed by NEWLEADER. Transactions committed meanwhile stay pinned in memory. */
    final class Synchronizing implements LearnerState {
        final long heardNanos;
        /** When the connection last took a part of the history, or the learner acknowledged NEWLEADER. */
        long progressNanos;
        /** Whether the learner is sent a snapshot instead of a DIFF. */
        boolean takesSnapshot;
        /** The value of {@code History.appliedBytes()} when the synchronization started. */
        final long appliedBytesBefore;
        /** The last zxid that the learner has, or will have once it has read everything sent so far. */
        Zxid sentThrough;
        /** The part of the log that is being read from disk for the learner; null if there is none. */
        @Nullable
        LogPart logPart;
        /** The snapshot that is being sent; null if there is none. */
        @Nullable
        FrozenTree snapshot;
        /** The commits that are being sent in batches after the snapshot or the log; null if there are none. */
        @Nullable
        Backlog backlog;
        /** The zxid of NEWLEADER; null until it is sent. */
        @Nullable
        Zxid newLeader;

        boolean isAcked;

        /** The estimated heap that the entries from the log take at a learner that keeps them until NEWLEADER. */
        long sentHeapBytes;

        Synchronizing(AwaitingHistory before, boolean takesSnapshot, long appliedBytesBefore) {
            this.heardNanos = before.heardNanos;
            this.progressNanos = before.heardNanos;
            this.sentThrough = before.logEnd;
            this.takesSnapshot = takesSnapshot;
            this.appliedBytesBefore = appliedBytesBefore;
        }

        /** Whether {@code window} has evicted a commit that the learner still needs. */
        boolean isOvertakenBy(RecentCommits window) {
            return window.base().isAfter(sentThrough);
        }
    }

    /**
     * The commits that accumulated during a transfer.
     *
     * @param method the kind of that transfer, for the log
     */
    record Backlog(Iterator<LogEntry> entries, String method) {}

    /** A read of the log up to {@code upTo}. Once DIFF has been sent, the synchronization cannot fall back to SNAP. */
    final class LogPart {
        final Zxid upTo;
        /** Whether this read continues an overtaken synchronization (ZAB-R38). */
        final boolean isContinuation;
        /** The value of {@code History.appendedHeapBytes()} from which writes count toward {@link ReplicationPressure}. */
        long pressureFromBytes;

        /** Whether the learner has its base, from DIFF or from an earlier part of the synchronization. */
        boolean isDiffSent;

        boolean isReading;

        LogPart(Zxid upTo, long pressureFromBytes, boolean isContinuation) {
            this.upTo = upTo;
            this.pressureFromBytes = pressureFromBytes;
            this.isContinuation = isContinuation;
            this.isDiffSent = isContinuation;
        }
    }
}
