package io.matriarch.core.zab.identity;

import io.matriarch.core.port.HistoryOrigin.DirectoryRecord;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The real rules that a {@link PlantedRuleDefect} can replace. The model calls the others directly. */
interface ModelRules {
    ModelRules REAL = new ModelRules() {};

    /** A claim as the rules for elections and copies receive it. */
    default PeerClaim heard(PeerClaim claim) {
        return claim;
    }

    default Verdict verdict(Situation situation) {
        return Verdict.of(situation);
    }

    default @Nullable ServerId copySource(Situation situation) {
        return CopyRules.source(situation, Set.of());
    }

    default boolean isStoredCopy(DirectoryRecord record, EnsembleId id) {
        return StartRules.isStoredCopy(record, id);
    }

    default IdentityFiles asMember(IdentityFiles files, LongSupplier fingerprint) {
        return StartRules.asMember(files, fingerprint);
    }

    default long firstDirectory(HistoryState state, Admissions known, ServerId self, long directory) {
        return JoinRules.firstDirectory(state, known, self, directory);
    }

    default boolean mayFollow(Holding own, Provenance leader) {
        return JoinRules.mayFollow(own, leader);
    }

    default boolean mustCompare(HistoryState state, Zxid last, PeerClaim leader) {
        return JoinRules.mustCompare(state, last, leader);
    }

    default boolean refusesSnapshot(HistoryState state, Holding own, Provenance leader, BooleanSupplier isUnrelated) {
        return JoinRules.refusesSnapshot(state, own, leader, isUnrelated);
    }

    default Provenance provenanceUnder(Holding own, Provenance leader) {
        return JoinRules.provenanceUnder(own, false, leader);
    }

    default boolean adoptsId(EnsembleId own, boolean isBlank, Applicant learner) {
        return AdmissionRules.adoptsId(own, isBlank, learner);
    }

    default boolean createsId(EnsembleId own, Collection<ServerId> voters, Collection<ServerId> identified) {
        return AdmissionRules.createsId(own, voters, identified);
    }

    default Zxid oldestForDiff(Provenance own, boolean isLeaderEmpty, Zxid last, Applicant learner, boolean isUnknown) {
        return AdmissionRules.oldestForDiff(own, isLeaderEmpty, last, learner, isUnknown);
    }

    default boolean mustAwaitVoters(Provenance own, boolean isLeaderEmpty, Applicant learner, boolean reportsNothing) {
        return AdmissionRules.mustAwaitVoters(own, isLeaderEmpty, learner, reportsNothing, false);
    }

    default Provenance atEpochStart(Provenance own, Collection<ServerId> voters, Map<ServerId, Long> quorum) {
        return AdmissionRules.atEpochStart(own, voters, quorum);
    }

    default Provenance admit(Provenance own, ServerId voter, long directory, Provenance theirs) {
        return AdmissionRules.admit(own, voter, directory, theirs);
    }

    default Provenance recordVoters(Provenance own, SortedSet<ServerId> voters) {
        return AdmissionRules.recordVoters(own, voters);
    }
}
