package io.matriarch.core.zab.identity;

import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.util.function.Predicate;

/** Decides whose data survives: different histories never merge, unless one of them has nothing to lose (ZAB-20). */
final class SurvivalRules {
    private final Situation situation;
    private final Holding own;

    SurvivalRules(Situation situation) {
        this.situation = situation;
        this.own = situation.own();
    }

    /** Whether the peer has, or is taking, a history that differs from this server's. */
    boolean isForeign(ServerId peer, PeerClaim claim) {
        Holding theirs = claim.holding();
        if (differs(theirs)) {
            // A server that can join any leader has made its choice only once it follows one.
            boolean canJoin = theirs.isBlank() || theirs.isPrefixOf(own);
            return !canJoin
                    || (claim.isSettled() && situation.claims(claim.candidate(), leader -> differs(leader.holding())));
        }
        boolean isOwnVote = claim.isSettled() || claim.candidate().equals(peer);
        return !theirs.hasId()
                && ((isOwnVote && namesUnidentified(claim))
                        || (!claim.isSettled()
                                && !theirs.isBlank()
                                && isOtherEnd(theirs.end().zxid())));
    }

    /** Whether this server must not vote for the peer. */
    boolean bars(PeerClaim candidate) {
        return (!own.isBlank() || provesLostDisk(candidate)) && differs(candidate.holding());
    }

    /** A blank member may have lost writes of such a candidate's history. It joins only after others have elected that candidate. */
    private boolean provesLostDisk(PeerClaim candidate) {
        return !candidate.isSettled()
                && own.provenance()
                        .admissions()
                        .conflictsWith(candidate.holding().provenance().admissions());
    }

    /** Whether the peer's notification must not count. A vote for a prefix loses anyway, and its sender needs a response. */
    boolean ignores(ServerId peer, PeerClaim claim) {
        if (own.isBlank()) {
            return !claim.isSettled() && situation.claims(claim.candidate(), this::bars);
        }
        return isForeign(peer, claim)
                || namesUnidentified(claim)
                || situation.claims(
                        claim.candidate(),
                        named -> bars(named)
                                && (claim.isSettled() || !named.holding().isPrefixOf(own)));
    }

    private boolean differs(Holding theirs) {
        return own.conflictsWith(theirs) && !catchesUpFrom(theirs);
    }

    /** Whether a former peer has continued this history alone, and no voter is known to have continued it in another way. */
    private boolean catchesUpFrom(Holding fork) {
        return own.isPrefixOf(fork)
                && !situation.isServing()
                && !situation.anyVoter(voter -> !voter.holding().isBlank()
                        && !voter.holding().conflictsWith(own)
                        && !voter.holding().isPrefixOf(fork));
    }

    /**
     * Whether this server gives up its history. New servers that start first elect a leader among themselves, and a package starts a
     * standalone server on each new host. Neither must lock the real data out.
     */
    boolean isObsolete() {
        if (!own.isUnused() || !own.end().isKnown()) {
            return false;
        }
        QuorumVerifier verifier = situation.membership().active();
        if (situation.state().isUnshared()) {
            return (own.isBlank() && verifier.voters().size() > 1)
                    || verifier.voters().stream()
                            .anyMatch(voter -> situation.claims(
                                    voter, claim -> !claim.holding().isBlank() && isForeign(voter, claim)));
        }
        // A member that only lags has no znodes either. One foreign disk must not take it away from its ensemble.
        Predicate<PeerClaim> agrees = claim -> claim.holding().isUnused()
                || (hasOtherZnodes(claim)
                        && (claim.callsUsNew() || claim.holding().isCopy()));
        return situation.state() == HistoryState.MEMBER
                && situation.anyVoter(this::hasOtherZnodes)
                && (situation.isServing()
                        || verifier.isQuorum(voter -> voter.equals(situation.self()) || situation.claims(voter, agrees))
                        || verifier.isQuorum(voter -> situation.claims(voter, this::hasOtherZnodes)));
    }

    private boolean hasOtherZnodes(PeerClaim claim) {
        return claim.holding().hasZnodes() && differs(claim.holding());
    }

    /**
     * Whether this server gives up its provisional copy, because a voter has users' data under another identity. That follows a recovery,
     * for example. A copy must never keep a server out where an empty one would join.
     */
    boolean isCopySuperseded() {
        return own.isCopy() && situation.anyVoter(voter -> voter.supersedes(own));
    }

    // --- the exception: servers without an ID, such as ZooKeeper's, show only an epoch and a zxid ---

    /** Whether the vote alone shows that its candidate has another history. */
    private boolean namesUnidentified(PeerClaim claim) {
        HistoryEnd vote = claim.vote();
        if (!situation.membership().active().isVoter(claim.candidate()) && !claim.isSettled()) {
            return false;
        } else if (predatesRecovery(claim)) {
            return true;
        } else if (!situation.state().isUnshared()
                || claim.candidate().equals(situation.self())
                || situation.claims(claim.candidate(), named -> named.holding().hasId())) {
            return false;
        } else if (claim.isSettled()) {
            // The leader may have started from a copy. Its snapshot shows that, unless it is related in any case.
            boolean canCompare = situation.state() == HistoryState.ORIGINAL && !own.isUnused();
            return !claim.holding().hasId() && !vote.zxid().equals(own.end().zxid()) && !canCompare;
        }
        // Servers without clients advance only their epoch, and would win without this server's transactions.
        return isOtherEnd(vote.zxid())
                || (vote.isAfter(own.end()) && own.end().zxid().isAfter(vote.zxid()));
    }

    /** Whether a history that ends at {@code zxid} is neither a copy nor a prefix of the one that this server wrote alone. */
    private boolean isOtherEnd(Zxid zxid) {
        return situation.state().isUnshared()
                && !zxid.equals(own.end().zxid())
                && zxid.isAfter(own.provenance().sharedUpTo());
    }

    /**
     * A leader of former members must never learn this server's acceptedEpoch. It would choose a higher epoch, and could then replace the
     * recovered history. That includes a leader without data.
     */
    private boolean predatesRecovery(PeerClaim claim) {
        long epoch = claim.vote().epoch();
        return (epoch > 0 || (epoch == 0 && claim.isSettled()))
                && epoch < own.provenance().ensemble().recoveryEpoch();
    }
}
