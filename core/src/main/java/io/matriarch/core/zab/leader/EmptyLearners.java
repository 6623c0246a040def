package io.matriarch.core.zab.leader;

import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.AckEpoch;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps an empty ZooKeeper server, or one of an older release, from completing the quorum of discovery (ZAB-21). Such a server votes as a
 * new one even if it has lost its disk. It counts only once every voter has reported a history that is not newer than the leader's.
 *
 * <p>An empty Matriarch server waits for the voters itself, but may not know those that a pending configuration adds.
 */
final class EmptyLearners {
    private final ZabContext zab;
    private final LearnerAdmission admission;
    private final Set<ServerId> reported = new TreeSet<>();
    private final Set<ServerId> held = new TreeSet<>();

    /** The empty voters that have applied ZAB-21 to the configuration that they know. */
    private final Set<ServerId> cautious = new TreeSet<>();

    EmptyLearners(ZabContext zab, LearnerAdmission admission) {
        this.admission = admission;
        this.zab = zab;
        reported.add(zab.self());
    }

    /** Records an ACKEPOCH, and returns whether it must not count yet. */
    boolean holds(LearnerLink link, Zxid logEnd, int reportedEpoch) {
        boolean reportsNothing = reportedEpoch == 0 && logEnd.equals(Zxid.ZERO);
        boolean isHeld = !link.isObserver
                && reportedEpoch != AckEpoch.DO_NOT_COUNT
                && !logEnd.equals(Zxid.NONE)
                && zab.membership().committed().isParticipant(link.sid)
                && admission.mustAwaitVoters(link, reportsNothing, isAddedVoterAwaited());
        if (isHeld) {
            held.add(link.sid);
            if (link.has(Capabilities.EMPTY)) {
                cautious.add(link.sid);
            }
        }
        if (reportedEpoch != AckEpoch.DO_NOT_COUNT) {
            reported.add(link.sid);
        }
        return isHeld;
    }

    void stopAwaiting(ServerId voter) {
        reported.add(voter);
    }

    /** The voters whose ACKEPOCH is held. */
    Set<ServerId> held() {
        return held;
    }

    /** The voters whose history is not known yet. */
    private List<ServerId> awaited() {
        return zab.verifier().voters().stream()
                .filter(voter -> !reported.contains(voter) && zab.verifier().weight(voter) > 0)
                .toList();
    }

    /** The voters whose ACKEPOCH does not count, because others are still awaited. */
    List<ServerId> uncounted() {
        return held.stream().filter(voter -> !counts(voter)).toList();
    }

    /** Whether the held ACKEPOCH of {@code voter} may count by now. */
    boolean counts(ServerId voter) {
        return cautious.contains(voter)
                ? !mayHaveCommittedWithAddedVoters()
                : awaited().isEmpty();
    }

    private boolean mayHaveCommittedWithAddedVoters() {
        return isAddedVoterAwaited()
                && zab.membership()
                        .isQuorumOf(
                                zab.membership().lastSeen(),
                                voter -> held.contains(voter) || !reported.contains(voter));
    }

    private boolean isAddedVoterAwaited() {
        return !awaited().stream().allMatch(zab.membership().committed()::isParticipant);
    }
}
