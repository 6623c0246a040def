package io.matriarch.core.zab.identity;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.util.SortedSet;

/** The decisions of the model that a {@link PlantedRuleDefect} can replace. */
interface ModelRules {
    ModelRules REAL = new ModelRules() {};

    default Verdict verdict(Situation situation) {
        return Verdict.of(situation);
    }

    default boolean mayFollow(Holding own, Provenance leader) {
        return JoinRules.mayFollow(own, leader);
    }

    default Admissions admit(Admissions known, ServerId voter, long directory) {
        return known.admit(voter, directory);
    }

    default Admissions including(Admissions known, Admissions follower) {
        return known.including(follower.directories());
    }

    default Admissions completed(Admissions known, SortedSet<ServerId> voters) {
        return known.completed(voters);
    }

    default Admissions withVoters(Admissions known, SortedSet<ServerId> voters) {
        return known.withVoters(voters);
    }

    default Provenance following(Provenance own, Provenance leader) {
        return own.following(leader);
    }

    default Provenance forked(Provenance own, EnsembleId id, Zxid shared, Zxid last) {
        return own.forked(id, shared, last);
    }

    /** Mirrors {@code StoredIdentity.openAsMember}. */
    default long epochAfterIdleRun(StandaloneMark mark) {
        return mark.sharedEpoch();
    }

    /** Mirrors {@code LearnerAdmission.compare}, for a learner without transactions. */
    default boolean needsSnapshot(Admissions known, ServerId learner, long directory) {
        return !known.isNew(learner, directory) || known.predates(learner);
    }
}
