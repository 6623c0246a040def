package io.matriarch.core.zab.leader;

import io.matriarch.wire.Zxid;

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

        private SyncStage stage = new SyncStage.Planned();

        Synchronizing(AwaitingHistory before, long appliedBytesBefore) {
            this.heardNanos = before.heardNanos;
            this.appliedBytesBefore = appliedBytesBefore;
        }

        SyncStage stage() {
            return stage;
        }

        /** Throws IllegalStateException unless {@link SyncStage#TRANSITIONS} has this transition. */
        void enter(SyncStage next) {
            if (!stage.canBecome(next)) {
                throw new IllegalStateException("a synchronization cannot go from " + stage + " to " + next);
            }
            stage = next;
        }

        /** Returns the only stage that UPTODATE may follow. Throws IllegalStateException in any other. */
        SyncStage.Acknowledged acknowledged() {
            if (stage instanceof SyncStage.Acknowledged acknowledged) {
                return acknowledged;
            }
            throw new IllegalStateException("a synchronization cannot end in " + stage);
        }
    }
}
