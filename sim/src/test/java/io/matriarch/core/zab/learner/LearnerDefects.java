package io.matriarch.core.zab.learner;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.PacketSender;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import net.bytebuddy.asm.Advice;

/** Defects of learners that are more than another answer: code that {@code io.matriarch.sim.Defect} puts into methods. */
@SuppressWarnings("UnusedVariable") // what is assigned is the answer of the method
public final class LearnerDefects {
    private LearnerDefects() {}

    /** In History.truncate: the tree keeps what was cut from the log. */
    public static final class TreeKept {
        @Advice.OnMethodExit
        static void end(@Advice.Return(readOnly = false) boolean isInTree) {
            isInTree = false;
        }
    }

    /** In SynchronizationBuffer.snapshotPiece: the snapshot is taken for our history before NEWLEADER. */
    public static final class SnapshotAtOnce {
        @Advice.OnMethodExit
        static void end(
                @Advice.Argument(0) SnapshotPiece piece,
                @Advice.FieldValue("history") History history,
                @Advice.FieldValue("clock") StepClock clock,
                @Advice.FieldValue("incoming") IncomingTree incoming) {
            if (piece instanceof SnapshotPiece.End) {
                history.takeSnapshot(clock.now(), incoming.tree(), incoming.zxid());
            }
        }
    }

    /** In SynchronizationBuffer.begin: the log is cut before NEWLEADER, and the tree not made anew. */
    public static final class CutAtOnce {
        @Advice.OnMethodExit
        static void end(
                @Advice.Argument(0) QuorumPacket packet,
                @Advice.FieldValue("history") History history,
                @Advice.FieldValue("truncateTo") Zxid to) {
            if (packet.type() == PacketType.TRUNC) {
                history.truncate(to);
            }
        }
    }

    /** In LearnerSynchronization.takeOver: NEWLEADER is acknowledged before the history is logged. */
    public static final class AckBeforeHistory {
        @Advice.OnMethodEnter
        static void begin(
                @Advice.FieldValue("zab") ZabContext zab,
                @Advice.FieldValue("link") LinkId link,
                @Advice.FieldValue("epoch") long epoch) {
            zab.packets().promiseAck(link, Zxid.of(epoch, 0).value());
        }
    }

    /** In LearnerSynchronization.takeOver: the epoch is stored before the history. */
    public static final class EpochBeforeHistory {
        @Advice.OnMethodEnter
        static void begin(@Advice.FieldValue("zab") ZabContext zab, @Advice.FieldValue("epoch") long epoch) {
            zab.epochs().enter(epoch, zab.history());
        }
    }

    /** In PacketSender.promiseAck: that of NEWLEADER does not wait for the disk. */
    public static final class AckBeforeForce {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean begin(
                @Advice.This PacketSender packets, @Advice.Argument(0) LinkId link, @Advice.Argument(1) long zxid) {
            boolean isOfNewLeader = new Zxid(zxid).counter() == 0;
            if (isOfNewLeader) {
                packets.send(link, PacketType.ACK, zxid, null);
            }
            return isOfNewLeader;
        }
    }

    /** In LearnerSynchronization.takeOver: proposals are acknowledged at once, and NEWLEADER when it is on disk. */
    public static final class ProposalsFirst {
        @Advice.OnMethodExit
        static void end(@Advice.FieldValue("zab") ZabContext zab, @Advice.FieldValue("link") LinkId link) {
            for (Proposal pending : zab.history().pending()) {
                zab.packets().send(link, PacketType.ACK, pending.zxid().value(), null);
            }
        }
    }

    /** In DurabilityGate.whenStored: who looks for a leader votes before its log is stored. */
    public static final class VotesAtOnce {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean begin(@Advice.Argument(0) Runnable promise) {
            boolean isVote = promise.getClass().getName().contains("Looking");
            if (isVote) {
                promise.run();
            }
            return isVote;
        }
    }

    /** In Learner.leave: the database is read anew. */
    public static final class DatabaseReadAnew {
        @Advice.OnMethodExit
        static void end(@Advice.FieldValue("zab") ZabContext zab, @Advice.This Learner learner) {
            if (learner.isServing()) {
                zab.history().reload(zab.out());
            }
        }
    }

    /** In ProposalAcks.acknowledgedThrough: a conditional commit does not wait for the follower's fsync. */
    public static final class IgnoresTheCondition {
        @Advice.OnMethodExit
        static void end(@Advice.Argument(0) Zxid limit, @Advice.Return(readOnly = false) Zxid through) {
            through = limit;
        }
    }
}
