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
 * Moves an established leader and its learners to the next epoch before the zxid counter overflows. It uses the existing connections and
 * needs no election, so clients notice only a brief delay (ZAB-5, ZAB-D19).
 *
 * <p>The rollover repeats discovery and synchronization with the same durability rules. No history is transferred: all of the leader's
 * transactions are committed by then, so no learner can have a newer history.
 *
 * <pre>{@code
 * leader                                     learner
 * holds new requests until all is committed
 * acceptedEpoch = e+1 durable
 * LEADERINFO (e+1,0)                  -->    acceptedEpoch = e+1 durable
 *                                     <--    ACKEPOCH, from a quorum
 * currentEpoch = e+1 durable
 * NEWLEADER (e+1,0)                   -->    log, then currentEpoch = e+1 durable
 *                                     <--    ACK (e+1,0), from a quorum
 * UPTODATE                            -->
 * proposes (e+1,1)
 * }</pre>
 *
 * <p>Both ends must support {@link Capabilities#ROLLS_OVER}. A learner that does not, or that responds too late, is disconnected and
 * rejoins in the new epoch. If no quorum supports it, the leader uses the epoch up to its last zxid and steps down, as ZooKeeper does.
 */
public final class EpochRollOver {
    /** The time to wait for the remaining learners once a quorum has entered the new epoch. */
    private static final int LAGGARD_MILLIS = 500;

    private enum Phase {
        DRAINING,
        PROMISES,
        HISTORY,
        QUORUM_HAS_IT,
        OVER
    }

    /** A learner's progress through the rollover. */
    enum Step {
        NONE,
        /** LEADERINFO was sent. */
        OFFERED,
        /** ACKEPOCH was received. */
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

    /** Starts the rollover. Nothing more is proposed in the current epoch. */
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
     * Whether a rollover should start now. A quorum of up-to-date voters must support it, and no reconfiguration may be pending. A
     * reconfiguration can need a further proposal to commit ({@link CommitTracker}), and nothing is proposed during a rollover.
     *
     * <p>A rollover disconnects learners that are synchronizing, and a large snapshot would have to be sent again. It therefore waits for
     * them while enough zxids remain.
     */
    static boolean isDue(Membership membership, LearnerLinks links, Proposer proposer) {
        // This runs in every step, and the first condition is almost always false.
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

    /** Advances the rollover as far as possible. Called at the end of each step. */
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
                .allMatch(
                        learner -> learner.rollOver == Step.NONE || learner.rollOver == Step.TAKEN || learner.isBehind);
    }

    private void askForPromises() {
        phase = Phase.PROMISES;
        epochs.accept(epoch);
        gate.whenStored(() -> {
            for (ActiveLearner learner : links.active()) {
                if (canFollow(learner)) {
                    learner.rollOver = Step.OFFERED;
                    learner.link.sendLeaderInfo(epoch, Capabilities.OUR_CAPABILITIES, EnsembleId.NONE, null);
                }
            }
            supporters.add(membership.self());
            enterIfQuorum();
        });
    }

    /** Handles {@code packet} if it belongs to the rollover. Returns whether it did. */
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
        learner.link.sendNewLeader(epoch, null); // the learner already has the committed configuration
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

    /** Whether the next epoch has started. */
    boolean isOver() {
        return phase == Phase.OVER;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }
}
