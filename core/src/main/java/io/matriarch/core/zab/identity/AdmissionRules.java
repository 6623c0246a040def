package io.matriarch.core.zab.identity;

import io.matriarch.wire.Admissions;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.util.Collection;
import java.util.Map;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** Decides which learners a leader accepts and counts, how it fills them, and what it records about them (ZAB-20, ZAB-21). */
public final class AdmissionRules {
    private AdmissionRules() {}

    /** Whether the learner is rejected because it has another ID than the leader's {@code own}. */
    public static boolean isOfOtherEnsemble(EnsembleId own, Applicant learner) {
        return learner.ensemble().conflictsWith(own);
    }

    /** Whether the learner is rejected because it has data from before the leader's history was recovered. */
    public static boolean isFormerMember(EnsembleId own, Applicant learner) {
        return own.isFormerEpoch(learner.acceptedEpoch()) && !learner.isUnjoined();
    }

    /** Whether an empty leader creates an ID. An ID from an interrupted synchronization belongs to a history that it lacks. */
    public static boolean foundsEnsemble(long currentEpoch, boolean isBlank) {
        return currentEpoch == 0 && isBlank;
    }

    /** Whether the leader takes the learner's ID. Otherwise a rolling upgrade could give one history two IDs. */
    public static boolean adoptsId(EnsembleId own, boolean isBlank, Applicant learner) {
        return !own.isKnown() && !isBlank && learner.ensemble().isKnown();
    }

    /**
     * Whether an established leader creates an ID for existing data. An absent voter might hold one, and would be locked out.
     *
     * @param identified the leader, and its up-to-date followers that support IDs
     */
    public static boolean createsId(EnsembleId own, Collection<ServerId> voters, Collection<ServerId> identified) {
        return !own.isKnown() && identified.containsAll(voters);
    }

    /** Whether the IDs leave open if the learner's zxids mean the leader's transactions. An ID that the leader adopted proves nothing. */
    public static boolean isOfUnknownHistory(EnsembleId own, boolean isAdopted, Applicant learner) {
        return learner.supportsIds() && !learner.ensemble().equals(isAdopted ? EnsembleId.NONE : own);
    }

    /** Whether an empty learner has lost nothing of the leader's history. */
    public static boolean isNew(Provenance own, boolean isLeaderEmpty, Applicant learner) {
        return isLeaderEmpty || own.admissions().isNew(learner.id(), learner.admittedDirectory());
    }

    /**
     * The zxid before which a learner's log is replaced with a snapshot, which is installed atomically. After part of a DIFF, a lost or
     * added voter would vote without writes that it must have.
     *
     * @param last the leader's last zxid
     */
    public static Zxid oldestForDiff(
            Provenance own, boolean isLeaderEmpty, Zxid last, Applicant learner, boolean isOfUnknownHistory) {
        boolean isRestricted = learner.directory() != null
                && (learner.isUnjoined() || isOfUnknownHistory)
                && learner.canVote()
                && (!isNew(own, isLeaderEmpty, learner) || own.admissions().predates(learner.id()));
        return isRestricted ? last : own.start();
    }

    /**
     * Whether the learner's ACKEPOCH does not count at once, because it may have lost its disk. ZooKeeper and older releases then vote as
     * though they were new. A server of this release waits for the voters itself, but may not know those of a pending configuration.
     *
     * @param reportsNothing whether the ACKEPOCH has epoch 0 and zxid 0
     */
    public static boolean mustAwaitVoters(
            Provenance own,
            boolean isLeaderEmpty,
            Applicant learner,
            boolean reportsNothing,
            boolean awaitsAddedVoter) {
        boolean isIncautious = learner.isUnjoined() ? awaitsAddedVoter : reportsNothing;
        return isIncautious && !isNew(own, isLeaderEmpty, learner);
    }

    /**
     * The record with which a leader starts its epoch. If earlier voters are not recorded, all current ones count as admitted.
     *
     * @param quorum the first directories of the leader and of the followers that have completed discovery
     */
    static Provenance atEpochStart(Provenance own, Collection<ServerId> voters, Map<ServerId, Long> quorum) {
        return own.with(own.admissions().completed(voters).including(quorum));
    }

    /**
     * The record after a follower is admitted, together with the voters that it knows of. They may have joined while the leader was away.
     *
     * @param theirs null if the follower has sent no notification
     */
    static Provenance admit(Provenance own, ServerId voter, long directory, @Nullable Provenance theirs) {
        Admissions known = own.admissions().admit(voter, directory);
        if (theirs == null || theirs.conflictsWith(own)) {
            return own.with(known);
        }
        return own.with(known.including(theirs.admissions()));
    }

    /** The record with the committed voters of an established leader, a quorum of which has every write. */
    static Provenance recordVoters(Provenance own, SortedSet<ServerId> voters) {
        return own.with(own.admissions().withVoters(voters));
    }

    /** The record without the servers that its last leader did not count as voters, unless they are {@code joining}. */
    static Provenance withoutFormerVoters(Provenance own, Collection<ServerId> joining) {
        return own.with(own.admissions().withoutFormerVoters(joining));
    }
}
