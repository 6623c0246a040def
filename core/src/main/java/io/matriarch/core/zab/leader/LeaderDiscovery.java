package io.matriarch.core.zab.leader;

import io.matriarch.core.quorum.Membership;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.Collection;
import java.util.List;

/**
 * Chooses the leader's epoch and offers it to learners (ZAB-7.2). Until a quorum has connected, the epoch is one above the highest
 * acceptedEpoch reported so far. It is then fixed, and each learner receives LEADERINFO.
 */
final class LeaderDiscovery {
    private final Membership membership;
    private final Epochs epochs;
    private final LearnerAdmission admission;
    private final DurabilityGate gate;
    private final int capabilities;
    private final LearnerLinks links;
    private final VoterSupport support;
    private final RoleExit exit;

    private long epoch;
    private boolean isSettled;

    private boolean isPostponed;

    LeaderDiscovery(
            Membership membership,
            Epochs epochs,
            LearnerAdmission admission,
            DurabilityGate gate,
            int capabilities,
            LearnerLinks links,
            VoterSupport support,
            RoleExit exit) {
        this.membership = membership;
        this.epochs = epochs;
        this.admission = admission;
        this.gate = gate;
        this.capabilities = capabilities;
        this.links = links;
        this.support = support;
        this.exit = exit;
        this.epoch = epochs.promisedBefore(membership.self()) + 1;
    }

    LearnerAdmission admission() {
        return admission;
    }

    long epoch() {
        return epoch;
    }

    /** Handles FOLLOWERINFO or OBSERVERINFO, which carries the learner's acceptedEpoch. */
    void greeted(LearnerLink link, QuorumPacket packet) {
        if (packet.type() != PacketType.FOLLOWERINFO && packet.type() != PacketType.OBSERVERINFO) {
            throw new MalformedException(PacketType.name(packet.type()) + " instead of FOLLOWERINFO or OBSERVERINFO");
        }
        long promised = new Zxid(packet.zxid()).epoch();
        if (promised >= Epochs.LAST) {
            throw new MalformedException("acceptedEpoch " + promised + " leaves no higher epoch to use");
        }
        link.introduce(packet, membership.committed().version());
        if (!admission.screen(link) || !links.mayEnter(link, packet)) {
            return;
        }
        admission.greeted(link);
        link.becomeAwaitingEpoch();
        support.came(link);
        if (!isSettled) {
            epoch = Math.max(epoch, promised + 1);
            support.addIfVoter(link);
        } else if (support.isVoter(link) && promised > (isPostponed ? epoch + 1 : epoch)) {
            // ZAB-R4: this voter can never join the current epoch. An election costs less than permanently losing a
            // voter.
            exit.because(link.who() + " has acceptedEpoch " + promised + ", above the leader's epoch " + epoch);
        } else if (epoch > epochs.current()) {
            offer(List.of(link)); // discovery is still in progress
        } else {
            offerWhenStored(List.of(link));
        }
    }

    /**
     * Fixes the epoch once a quorum has connected, stores it as acceptedEpoch, and offers it. The offer promises nothing, so it does not
     * wait for the fsync. The leader's own promise counts only when it is durable (ZAB-R1).
     */
    void settle() {
        isSettled = true;
        admission.epochChosen();
        epochs.accept(epoch);
        offer(links.all());
    }

    /** Withholds LEADERINFO during a rollover, so that new learners are offered only the next epoch. */
    void postpone() {
        isPostponed = true;
    }

    boolean isPostponed() {
        return isPostponed;
    }

    /** Completes a rollover and offers the epoch {@code next} to the waiting learners. */
    void enter(long next) {
        epoch = next;
        isPostponed = false;
        offerWhenStored(links.all());
    }

    private void offerWhenStored(Collection<LearnerLink> learners) {
        long offered = epoch;
        gate.whenStateStored(() -> {
            if (offered == epoch) {
                offer(learners);
            }
        });
    }

    private void offer(Collection<LearnerLink> learners) {
        for (LearnerLink link : learners) {
            boolean isAsked = link.state() == LearnerState.Greeting.AWAITING_EPOCH && links.has(link);
            if (isAsked && !isPostponed) {
                link.becomeAwaitingAckEpoch(epoch, capabilities, admission.provenance());
            }
        }
    }
}
