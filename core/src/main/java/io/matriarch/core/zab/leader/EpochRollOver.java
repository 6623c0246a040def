package io.matriarch.core.zab.leader;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.AckEpoch;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.Set;
import java.util.TreeSet;

/**
 * Takes an established leader into the next epoch, with the learners that can follow it there, over the links they have:
 * before the transaction ids of an epoch run out, and without an election, so that no client notices more than a slow answer
 * (ZAB-5, ZAB-D19).
 *
 * <p>It is discovery and synchronization once more, with the same promises on the same disks. Only what they are for is
 * known already: that nobody has a newer history than the leader, whose every transaction is committed by then.
 *
 * <pre>{@code
 * leader                                     learner
 * holds new requests until all is committed
 * acceptedEpoch = e+1 durable
 * LEADERINFO (e+1,0)                  -->    acceptedEpoch = e+1 durable
 *                                     <--    ACKEPOCH, from a quorum
 * currentEpoch = e+1 durable
 * NEWLEADER (e+1,0)                   -->    currentEpoch = e+1 durable, the log before it
 *                                     <--    ACK (e+1,0), from a quorum
 * UPTODATE                            -->
 * proposes (e+1,1)
 * }</pre>
 *
 * Only between servers of ours that both know it ({@link Capabilities#ROLLS_OVER}). A learner that does not, or does not answer
 * in time, loses its link and comes back in the new epoch. If a quorum cannot, the epoch is used to its last id and then left by an
 * election, as Apache's leader leaves it.
 */
public final class EpochRollOver {
    /** How long the others are waited for once a quorum has followed. */
    private static final int LAGGARD_MILLIS = 500;

    private enum Phase {
        DRAINING,
        PROMISES,
        HISTORY,
        QUORUM_HAS_IT,
        OVER
    }

    /** Where a learner is on the way to the next epoch. */
    enum Step {
        NONE,
        /** LEADERINFO was sent. */
        OFFERED,
        /** ACKEPOCH came. */
        PROMISED,
        /** NEWLEADER was sent. */
        SENT,
        /** NEWLEADER was acknowledged. */
        TAKEN
    }

    private final Membership membership;
    private final Epochs epochs;
    private final History history;
    private final DurabilityGate gate;
    private final StepClock clock;
    private final EffectSink out;
    private final LearnerLinks links;
    private final LeaderDiscovery discovery;
    private final LeaderSynchronization synchronization;
    private final Proposer proposer;
    private final RoleExit exit;

    private final long epoch;
    private final long beganNanos;
    private final Set<ServerId> supporters = new TreeSet<>();
    private Phase phase = Phase.DRAINING;
    private long deadlineNanos;

    /** Begins it: nothing more is proposed in this epoch. */
    EpochRollOver(
            ZabContext zab,
            LearnerLinks links,
            LeaderDiscovery discovery,
            LeaderSynchronization synchronization,
            Proposer proposer,
            RoleExit exit) {
        this.membership = zab.membership();
        this.epochs = zab.epochs();
        this.history = zab.history();
        this.gate = zab.gate();
        this.clock = zab.clock();
        this.out = zab.out();
        this.links = links;
        this.discovery = discovery;
        this.synchronization = synchronization;
        this.proposer = proposer;
        this.exit = exit;
        this.epoch = discovery.epoch() + 1;
        this.beganNanos = clock.now().nanos();
        this.deadlineNanos = clock.now().plusMillis(zab.limits().initMillis());
        discovery.postpone();
        proposer.hold();
        links.dropAllBut(EpochRollOver::mayStay, "the leader rolls over to epoch " + epoch);
    }

    /**
     * Whether it should begin now, and can: a quorum of voters would follow over the links they have, and no configuration is
     * pending. What is proposed with that may need another proposal to be committed ({@link Commitment}), and while the epoch
     * changes nothing is proposed.
     *
     * <p>Learners that are being synchronized would lose their links, so they are waited for as long as there are ids enough:
     * a large snapshot would have to be sent again.
     */
    static boolean isDue(Membership membership, LearnerLinks links, Proposer proposer) {
        // Asked at every step, and mostly answered by the first of these.
        return proposer.isNearLastId()
                && (!proposer.hasIdsToWait() || links.all().stream().allMatch(EpochRollOver::mayStay))
                && !membership.isPending()
                && links.isQuorumWith(EpochRollOver::canFollow);
    }

    private static boolean mayStay(LearnerLink link) {
        return link.isActive() || link.isNew();
    }

    private static boolean canFollow(ActiveLearner learner) {
        return learner.link.has(Capabilities.ROLLS_OVER);
    }

    /** Goes on as far as it can; called at the end of each step. */
    void advance() {
        if (phase == Phase.DRAINING && history.pending().isEmpty()) {
            askForPromises();
        }
        boolean isLate = clock.now().isAtOrAfter(deadlineNanos);
        if (phase != Phase.QUORUM_HAS_IT && isLate) {
            exit.because("no quorum rolled over to epoch " + epoch + " in time");
        } else if (phase == Phase.QUORUM_HAS_IT && (isLate || haveAllAnswered())) {
            enterNextEpoch();
        }
    }

    private boolean haveAllAnswered() {
        return links.active().stream()
                .allMatch(learner -> learner.rollOver == Step.NONE || learner.rollOver == Step.TAKEN);
    }

    private void askForPromises() {
        phase = Phase.PROMISES;
        epochs.accept(epoch);
        gate.whenStored(() -> {
            for (ActiveLearner learner : links.active()) {
                if (canFollow(learner)) {
                    learner.rollOver = Step.OFFERED;
                    learner.link.sendLeaderInfo(epoch, Capabilities.OUR_CAPABILITIES, EnsembleId.NONE);
                }
            }
            supporters.add(membership.self());
            enterIfQuorum();
        });
    }

    /** Whether {@code packet} was an answer to what was asked here. */
    boolean received(ActiveLearner learner, QuorumPacket packet) {
        if (packet.type() == PacketType.ACKEPOCH && learner.rollOver == Step.OFFERED) {
            learner.rollOver = Step.PROMISED;
            boolean isCounted = AckEpoch.decode(packet.data()).epoch() != AckEpoch.DO_NOT_COUNT;
            if (phase != Phase.PROMISES) {
                sendNewLeader(learner);
            } else if (!learner.link.isObserver && isCounted) {
                supporters.add(learner.link.sid);
                enterIfQuorum();
            }
            return true;
        }
        boolean isAck = packet.type() == PacketType.ACK
                && packet.zxid() == Zxid.of(epoch, 0).value();
        if (isAck && learner.rollOver == Step.SENT) {
            learner.rollOver = Step.TAKEN;
            if (!learner.link.isObserver) {
                supporters.add(learner.link.sid);
            }
            takenIfQuorum();
            return true;
        }
        return false;
    }

    private void enterIfQuorum() {
        if (phase != Phase.PROMISES || !membership.active().isQuorum(supporters::contains)) {
            return;
        }
        phase = Phase.HISTORY;
        supporters.clear();
        epochs.enter(epoch, history);
        links.active().stream()
                .filter(learner -> learner.rollOver == Step.PROMISED)
                .forEach(this::sendNewLeader);
        gate.whenStored(() -> {
            supporters.add(membership.self());
            takenIfQuorum();
        });
    }

    private void sendNewLeader(ActiveLearner learner) {
        learner.rollOver = Step.SENT;
        learner.link.sendNewLeader(epoch, null); // the configuration is known: it was committed on this link
    }

    private void takenIfQuorum() {
        if (phase == Phase.HISTORY && membership.active().isQuorum(supporters::contains)) {
            phase = Phase.QUORUM_HAS_IT;
            deadlineNanos = clock.now().plusMillis(LAGGARD_MILLIS);
        }
    }

    private void enterNextEpoch() {
        phase = Phase.OVER;
        synchronization.enter(epoch);
        history.enterEpoch(epoch);
        links.dropAllBut(
                link -> link.isNew()
                        || (link.state() instanceof ActiveLearner learner && learner.rollOver == Step.TAKEN),
                "did not roll over to epoch " + epoch);
        for (ActiveLearner learner : links.active()) {
            learner.rollOver = Step.NONE;
            learner.link.send(PacketType.UPTODATE, -1, null);
        }
        out.trace(new TraceEvent.EpochRolledOver(
                epoch, history.lastLogged(), clock.now().millisSince(beganNanos)));
        proposer.resume(Zxid.of(epoch, 0));
        discovery.enter(epoch);
    }

    /** Whether the next epoch has begun. */
    boolean isOver() {
        return phase == Phase.OVER;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }
}
