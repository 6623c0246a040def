package io.matriarch.core.zab.leader;

import io.matriarch.wire.Zxid;
import java.util.List;

/**
 * The stage of a transfer to one learner, with the data that is valid in that stage. A transfer starts as {@link Planned}, follows {@link
 * #TRANSITIONS}, and ends with UPTODATE from {@link Acknowledged}. The connection can close in any stage.
 */
sealed interface SyncStage {
    /** Every valid transition, below its trigger. */
    List<Transition> TRANSITIONS = List.of(
            // The missing entries are in memory: DIFF or TRUNC.
            new Transition(Planned.class, SendingHistory.class),
            // They may still be in the log on disk.
            new Transition(Planned.class, SearchingLog.class),
            // The learner needs the whole tree: SNAP.
            new Transition(Planned.class, SendingSnapshot.class),
            // The log has the learner's position: DIFF.
            new Transition(SearchingLog.class, SendingHistory.class),
            // The log lacks that position, or reading it costs too much: SNAP.
            new Transition(SearchingLog.class, SendingSnapshot.class),
            // The last piece of the snapshot was sent.
            new Transition(SendingSnapshot.class, SendingHistory.class),
            // The first pass was sent: NEWLEADER.
            new Transition(SendingHistory.class, AwaitingAck.class),
            // The ACK of NEWLEADER arrived.
            new Transition(AwaitingAck.class, Acknowledged.class),
            // So much was committed meanwhile that the learner would serve stale data.
            new Transition(Acknowledged.class, CatchingUp.class),
            // Those commits were sent.
            new Transition(CatchingUp.class, Acknowledged.class));

    /** The plan is chosen, and nothing has been sent. */
    record Planned() implements SyncStage {}

    /** Storage searches the log for the learner's last zxid. Nothing has been sent, so SNAP is still possible. */
    record SearchingLog() implements SyncStage {}

    /** The snapshot is being sent. No packet may come between its pieces. */
    record SendingSnapshot() implements SyncStage {}

    /** The entries that follow the learner's log or the snapshot are being sent. */
    record SendingHistory(Method method, Pass pass) implements WithPass {}

    /** NEWLEADER, with the zxid {@code newLeader}, follows a second pass with the commits that arrived during the first. */
    record AwaitingAck(Method method, Pass pass, Zxid newLeader) implements AfterNewLeader {}

    /** The learner has acknowledged NEWLEADER. It stays in this stage only while the leader is not established. */
    record Acknowledged(Pass pass) implements AfterAck {}

    /** Another pass is being sent, so that the learner is close to the leader when it starts to serve. */
    record CatchingUp(Pass pass) implements AfterAck {}

    /** The stages from {@link SendingHistory} on. */
    sealed interface WithPass extends SyncStage {
        /** The latest pass. */
        Pass pass();
    }

    /** The stages from {@link AwaitingAck} on, in which the learner accepts pings. */
    sealed interface AfterNewLeader extends WithPass {}

    /** The stages from {@link Acknowledged} on, which do not count toward the limits on concurrent transfers. */
    sealed interface AfterAck extends AfterNewLeader {}

    default boolean canBecome(SyncStage next) {
        return TRANSITIONS.stream()
                .anyMatch(row -> row.from().isInstance(this) && row.to().isInstance(next));
    }

    /** Whether SNAP was sent, and the learner has not acknowledged the result. */
    default boolean isSnapshotInFlight() {
        return this instanceof SendingSnapshot
                || (this instanceof SendingHistory sending && sending.method() == Method.SNAP)
                || (this instanceof AwaitingAck awaiting && awaiting.method() == Method.SNAP);
    }

    record Transition(Class<? extends SyncStage> from, Class<? extends SyncStage> to) {}

    /**
     * The transfer of all commits that a synchronizing learner lacked at one moment.
     *
     * @param appliedBytes {@code History.appliedBytes()} at that moment
     * @param sentBytes {@link LearnerFeed#sentBytes} at that moment
     */
    record Pass(Zxid through, long startNanos, long appliedBytes, long sentBytes) {}

    /** The method that was announced to the learner. Unlike a plan, it is final. */
    enum Method {
        DIFF("DIFF"),
        DIFF_FROM_LOG("DIFF from the log"),
        TRUNC("TRUNC"),
        SNAP("SNAP");

        /** The name in log messages. */
        final String text;

        Method(String text) {
            this.text = text;
        }
    }
}
