package io.matriarch.core.zab.identity;

import io.matriarch.core.quorum.Membership;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.ServerId;
import java.util.List;
import java.util.Set;

/**
 * Decides how an empty voter takes part in an election (ZAB-21).
 *
 * <p>An election is safe because its quorum meets the quorum of every write. A voter that has lost its disk, or was added since that write,
 * breaks this argument. It restores it by hearing from a witness in every such quorum, and supporting no older history than theirs.
 */
final class VotingRules {
    private final Situation situation;
    private final Membership membership;

    VotingRules(Situation situation) {
        this.situation = situation;
        this.membership = situation.membership();
    }

    /** Whether a voter knows of an earlier disk of this server. That still holds when the voter goes down. */
    boolean hasLostDisk() {
        return situation.state() == HistoryState.LOST
                || (!situation.isDeclaredNew()
                        && situation.anyVoter(voter -> voter.hasJoined() && voter.isCurrent() && !voter.callsUsNew()));
    }

    Ballot ballot() {
        if (!situation.own().end().isKnown()) {
            return new Ballot.Withheld(List.of()); // db.autocreate=false
        }
        // An outdated claim can neither prove nor disprove the loss of a disk.
        boolean mayBeLost = hasLostDisk() || situation.anyVoter(voter -> voter.hasJoined() && !voter.isCurrent());
        if (situation.isDeclaredNew() || !(mayBeLost || situation.anyVoter(this::predatesUs))) {
            return new Ballot.Free();
        }
        boolean mayMissWrite = situation.anyVoter(voter -> predatesUs(voter) && lacksWitness(formerVoters(voter)))
                || (mayBeLost && membership.isQuorumOfEither(voter -> !vouches(voter)));
        List<ServerId> absent = membership.active().voters().stream()
                .filter(voter -> !hasReported(voter) && membership.active().weight(voter) > 0)
                .filter(voter -> mayBeLost
                        || situation.anyVoter(claim -> formerVoters(claim).contains(voter)))
                .toList();
        if (mayMissWrite && !absent.isEmpty()) {
            return new Ballot.Withheld(absent);
        } else if (canOthersElect() || doWitnessesDiffer()) {
            return new Ballot.Withheld(List.of());
        }
        HistoryEnd floor = floor();
        return floor.isKnown() ? new Ballot.Restricted(floor) : new Ballot.Free();
    }

    private boolean predatesUs(PeerClaim claim) {
        return claim.holding().provenance().admissions().predates(situation.self());
    }

    private static Set<ServerId> formerVoters(PeerClaim claim) {
        return claim.holding().provenance().admissions().voters();
    }

    /** Whether some majority of {@code voters} has no witness. */
    private boolean lacksWitness(Set<ServerId> voters) {
        return 2 * voters.stream().filter(this::vouches).count() < voters.size();
    }

    /** A pending configuration that only the others know may still need this server's vote. */
    private boolean canOthersElect() {
        return membership.active().isQuorum(this::isWitness)
                && !(hasHeardAll() && situation.anyVoter(PeerClaim::needsUs));
    }

    /** A witness of one history says nothing about the writes of another. */
    private boolean doWitnessesDiffer() {
        return situation.anyVoter(one -> situation.anyVoter(
                other -> !one.holding().mayFollow(other.holding().provenance())
                        && !other.holding().mayFollow(one.holding().provenance())));
    }

    /**
     * The newest history of a witness. A server that is being added cannot be elected, so its uncommitted proposals must not count (ADR 7,
     * rule 3). A later epoch can have commits only if its leader knows a newer configuration, which its notification would carry.
     */
    private HistoryEnd floor() {
        HistoryEnd newest = newestIn(membership.active());
        HistoryEnd electable = newestIn(membership.ofCommitted());
        boolean hasAllCommits = !membership.ofCommitted().isQuorum(voter -> !isWitness(voter))
                && (electable.epoch() == newest.epoch() || hasHeardAll());
        return electable.isKnown() && hasAllCommits ? electable : newest;
    }

    private HistoryEnd newestIn(QuorumVerifier verifier) {
        HistoryEnd newest = HistoryEnd.UNKNOWN;
        for (ServerId voter : verifier.voters()) {
            PeerClaim claim = situation.peers().get(voter);
            if (claim != null
                    && claim.isWitness()
                    && verifier.weight(voter) > 0
                    && claim.vote().isAfter(newest)) {
                newest = claim.vote();
            }
        }
        return newest;
    }

    private boolean hasHeardAll() {
        return membership.active().voters().stream().allMatch(this::hasReported);
    }

    private boolean hasReported(ServerId voter) {
        return voter.equals(situation.self()) || situation.claims(voter, PeerClaim::hasReported);
    }

    /** A blank member of another history can follow any leader, but says nothing about that leader's writes. */
    private boolean vouches(ServerId voter) {
        return situation.claims(voter, claim -> claim.isWitness() && !hasJoinedElsewhere(claim.holding()));
    }

    private boolean hasJoinedElsewhere(Holding peer) {
        return peer.isBlank()
                && situation.anyVoter(other -> peer.provenance()
                        .admissions()
                        .conflictsWith(other.holding().provenance().admissions()));
    }

    private boolean isWitness(ServerId voter) {
        return situation.claims(voter, PeerClaim::isWitness);
    }
}
