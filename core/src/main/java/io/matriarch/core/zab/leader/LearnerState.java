package io.matriarch.core.zab.leader;

import io.matriarch.wire.Zxid;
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
        /** The value of {@code History.appliedBytes()} when the synchronization started. */
        final long appliedBytesBefore;
        /** Whether the learner is sent a snapshot instead of a DIFF. */
        boolean takesSnapshot;
        /** The latest pass; null while the snapshot is sent or the log is searched. */
        @Nullable
        Pass pass;
        /** The zxid of NEWLEADER; null until it is sent. */
        @Nullable
        Zxid newLeader;

        boolean isAcked;

        Synchronizing(AwaitingHistory before, boolean takesSnapshot, long appliedBytesBefore) {
            this.heardNanos = before.heardNanos;
            this.takesSnapshot = takesSnapshot;
            this.appliedBytesBefore = appliedBytesBefore;
        }
    }

    /**
     * The transfer of all commits that a synchronizing learner lacked at one moment.
     *
     * @param appliedBytes {@code History.appliedBytes()} at that moment
     * @param sentBytes {@link LearnerFeed#sentBytes} at that moment
     */
    record Pass(Zxid through, long startNanos, long appliedBytes, long sentBytes) {}
}
