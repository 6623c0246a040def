package io.matriarch.core.zab.identity;

import io.matriarch.wire.Admissions;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Decides what a learner reports to a leader, whether it takes that leader's history, and what it then stores (ZAB-20, ZAB-21). */
final class JoinRules {
    private JoinRules() {}

    /** The identity under which a leader admits a server. A replaced disk must never be recorded as the first one. */
    static long firstDirectory(HistoryState state, Admissions known, ServerId self, long directory) {
        boolean isFirst = state != HistoryState.LOST && known.isComplete();
        return known.directories().getOrDefault(self, isFirst ? directory : Admissions.UNKNOWN);
    }

    /**
     * The ID to report to a leader. Without one, the server receives a snapshot, and the leader cannot adopt its ID.
     *
     * @param leader null if the leader has sent no notification
     */
    static EnsembleId reportedId(HistoryState state, Holding own, @Nullable Holding leader) {
        boolean needsSnapshot = leader != null && (own.isPrefixOf(leader) || (state.isUnshared() && !leader.hasId()));
        return own.isBlank() || needsSnapshot
                ? EnsembleId.NONE
                : own.provenance().ensemble();
    }

    /** Whether taking the history of {@code leader} loses nothing, as far as the provenances show. */
    static boolean mayFollow(Holding own, Provenance leader) {
        return own.isBlank()
                || !own.provenance().conflictsWith(leader)
                || leader.continues(own.provenance(), own.end().zxid());
    }

    /** Whether only a snapshot can show if a leader without an ID continues what the server wrote alone. */
    static boolean mustCompare(HistoryState state, Zxid last, @Nullable PeerClaim leader) {
        return state.isUnshared() && leader != null && !leader.vote().zxid().equals(last);
    }

    /**
     * Whether the leader's snapshot shows another history, where IDs could not. A provisional copy is always given up.
     *
     * @param isUnrelated tests whether no transactions can lead from the server's tree to that snapshot
     */
    static boolean refusesSnapshot(HistoryState state, Holding own, Provenance leader, BooleanSupplier isUnrelated) {
        boolean lacksId =
                leader.ensemble().isKnown() && !own.hasId() && own.end().isKnown();
        return (lacksId || state.isUnshared()) && !own.isCopy() && isUnrelated.getAsBoolean();
    }

    /**
     * Whether a blank member resets currentEpoch before it joins another history. If it stops then, it must return empty. With its old
     * epoch, it would vote as a member of the leader's ensemble.
     */
    static boolean forgetsEpoch(HistoryState state, Holding own, Provenance leader) {
        return !state.isUnjoined() && own.isBlank() && own.provenance().conflictsWith(leader);
    }

    /** The provenance to store. An ID outlives a leader without one, unless it was not earned by data or was based on a guess. */
    static Provenance provenanceUnder(Holding own, boolean isGuessed, Provenance leader) {
        boolean keepsId = !leader.ensemble().isKnown() && !own.isBlank() && !isGuessed;
        return own.provenance().following(keepsId ? own.provenance().with(leader.admissions()) : leader);
    }
}
