package io.matriarch.core.election;

import io.matriarch.core.quorum.Membership;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import org.jspecify.annotations.Nullable;

/**
 * Selects candidates for the algorithms whose votes have no epoch and must name a candidate (ELECTION-9.3). Among the candidates that can
 * be joined, the highest zxid wins, then the highest server id. Weights are ignored, because ZooKeeper 3.4 ignores them here and all
 * servers must use the same order.
 */
public final class ZxidCandidateFilter {
    private final ServerId self;
    private final Membership membership;
    private final Reachability reachability;
    private final boolean hasVote;
    private final Vote ownVote;
    private final Zxid lastZxid;

    /** Creates the selector. {@code ownVote} must carry this server's currentEpoch. */
    public ZxidCandidateFilter(Membership membership, Reachability reachability, Vote ownVote) {
        this.self = membership.self();
        this.membership = membership;
        this.reachability = reachability;
        this.hasVote = !ownVote.isAbstention() && !ownVote.zxid().equals(Zxid.NONE);
        this.lastZxid = hasVote ? ownVote.zxid() : Zxid.ZERO;
        this.ownVote = hasVote ? ownVote.withEpochInZxid() : Vote.ofZxid(self, Zxid.ZERO);
    }

    /** Whether this server is a voter and its history is trusted. */
    public boolean hasVote() {
        return hasVote;
    }

    /** This server's vote for itself, whether or not it is a candidate. */
    public Vote ownVote() {
        return ownVote;
    }

    /** The initial vote of each round: for this server, or null while it is not a candidate. */
    public @Nullable Vote first() {
        return isSelfCandidate() ? ownVote : null;
    }

    private boolean isSelfCandidate() {
        QuorumVerifier verifier = membership.active();
        boolean canLead = reachability.canBeFollowed() && !isPassedOver(self);
        return hasVote && (canLead || verifier.isQuorum(self::equals));
    }

    /** Whether the candidate was elected recently and could not be joined. */
    public boolean isPassedOver(ServerId candidate) {
        return reachability.passedOver().contains(candidate);
    }

    /** Whether this server's last zxid is higher than the zxid in {@code vote}. */
    public boolean hasLongerLogThan(Vote vote) {
        return lastZxid.isAfter(vote.zxid());
    }

    /** Whether {@code vote} should replace {@code other}. If {@code other} is null, whether {@code vote} is acceptable. */
    public boolean beats(Vote vote, @Nullable Vote other) {
        boolean isCandidate = membership.committed().isParticipant(vote.leader())
                && (vote.leader().equals(self) ? isSelfCandidate() : !isPassedOver(vote.leader()));
        if (!isCandidate || !hasVote) {
            return false;
        }
        if (other != null) {
            return vote.isGreaterThan(other);
        }
        // A non-candidate does not vote for an older history, unless its own has turned out to be older than it looks.
        return reachability.wasOutdone() || !ownVote.zxid().isAfter(vote.zxid());
    }
}
