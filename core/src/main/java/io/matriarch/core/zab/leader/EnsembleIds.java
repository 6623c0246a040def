package io.matriarch.core.zab.leader;

import io.matriarch.core.quorum.Membership;
import io.matriarch.core.zab.log.EnsembleIdentity;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.quorum.PacketType;

/** The leader's rules for the ensemble ID: which learners it admits, and when existing data receives an ID (ZAB-20). */
final class EnsembleIds {
    private EnsembleIds() {}

    /** Drops a learner whose history belongs to another ensemble, or predates a recovery. Returns whether it may continue. */
    static boolean admit(EnsembleIdentity identity, LearnerLinks links, LearnerLink link) {
        if (link.ensemble.conflictsWith(identity.id())) {
            links.drop(link, link.who() + " belongs to another ensemble, " + link.ensemble);
            return false;
        }
        if (identity.id().isFormerEpoch(link.acceptedEpoch) && !link.has(Capabilities.EMPTY)) {
            links.drop(
                    link,
                    link.who() + " has data of epoch " + link.acceptedEpoch
                            + ", from before this ensemble was recovered");
            return false;
        }
        return true;
    }

    /**
     * Records whether an admitted learner needs a snapshot, because only one side has an ID. A backup compares the IDs itself, and needs
     * every transaction.
     */
    static void compare(EnsembleId own, Membership membership, LearnerLink link) {
        link.isOfUnknownHistory =
                link.has(Capabilities.IDENTIFIES) && !link.ensemble.equals(own) && !link.isTool(membership);
    }

    /** Called before the leader stores currentEpoch. Writes that it accepted alone stay marked until a quorum has them (ZAB-22). */
    static void epochBegins(ZabContext zab) {
        if (zab.isHistoryUnshared() && zab.verifier().voters().size() > 1) {
            zab.history().identity().preserveMark(zab.epochs().current());
        }
    }

    /** Called when a learner is up to date. It may be the last missing voter, or may have connected before the ID existed. */
    static void learnerJoined(ZabContext zab, LearnerLinks links, LearnerLink link) {
        if (!link.isTool(zab.membership())) {
            zab.history().identity().shared();
        }
        if (link.has(Capabilities.IDENTIFIES)) {
            createIfAllPresent(zab, links);
        }
    }

    /**
     * Creates an ID for existing data once every voter is connected and has none. A voter that is absent, or runs software without
     * IDs, might hold another ID for the same history and would be locked out.
     */
    static void createIfAllPresent(ZabContext zab, LearnerLinks links) {
        EnsembleIdentity identity = zab.history().identity();
        if (!identity.id().isKnown() && areAllPresent(zab, links)) {
            identity.create();
        }
        EnsembleId id = identity.id();
        for (ActiveLearner learner : links.active()) {
            LearnerLink link = learner.link;
            if (id.isKnown() && link.has(Capabilities.IDENTIFIES) && !id.equals(link.ensemble)) {
                link.ensemble = id;
                link.send(PacketType.ENSEMBLEID, id.value(), null);
            }
        }
    }

    private static boolean areAllPresent(ZabContext zab, LearnerLinks links) {
        for (ServerId voter : zab.verifier().voters()) {
            ActiveLearner follower = links.follower(voter);
            if (!voter.equals(zab.self()) && (follower == null || !follower.link.has(Capabilities.IDENTIFIES))) {
                return false;
            }
        }
        return true;
    }
}
