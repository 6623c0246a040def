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
 *
 * <p>A provisional copy lifts no restriction, and its holder is not a witness. It only counts when the newest history is chosen.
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
        if (situation.isDeclaredNew() || !(mayBeLost || isAdded())) {
            return new Ballot.Free();
        }
        boolean mayMissWrite = situation.anyHistory(held -> predatesUs(held) && lacksWitness(formerVoters(held)))
                || (mayBeLost && membership.isQuorumOfEither(voter -> !vouches(voter)));
        List<ServerId> absent = membership.active().voters().stream()
                .filter(voter -> !hasReported(voter) && membership.active().weight(voter) > 0)
                .filter(voter -> mayBeLost
                        || situation.anyHistory(held -> formerVoters(held).contains(voter)))
                .toList();
        if (mayMissWrite && !absent.isEmpty()) {
            return new Ballot.Withheld(absent);
        } else if (canOthersElect() || doWitnessesDiffer()) {
            return new Ballot.Withheld(List.of());
        }
        HistoryEnd floor = floor(mayMissWrite);
        boolean hasNewest =
                situation.own().isCopy() && !floor.isAfter(situation.own().end());
        return floor.isKnown() && !hasNewest ? new Ballot.Restricted(floor) : new Ballot.Free();
    }

    /** Whether this server became a voter after the last leader of some history was established. */
    boolean isAdded() {
        return situation.anyHistory(this::predatesUs);
    }

    private boolean predatesUs(Holding held) {
        return held.provenance().admissions().predates(situation.self());
    }

    private static Set<ServerId> formerVoters(Holding held) {
        return held.provenance().admissions().voters();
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
    boolean doWitnessesDiffer() {
        return situation.anyVoter(one -> situation.anyVoter(
                other -> !JoinRules.mayFollow(one.holding(), other.holding().provenance())
                        && !JoinRules.mayFollow(other.holding(), one.holding().provenance())));
    }

    /**
     * The newest history of a witness or a provisional copy. A server that is being added cannot be elected, so its uncommitted proposals
     * must not count (ADR 7, rule 3). A later epoch can have commits only if its leader knows a newer configuration, which its notification
     * would carry.
     *
     * @param countsCopies false if the witnesses have every write. The holder of a newer copy may be waiting, and so cannot be elected
     */
    HistoryEnd floor(boolean countsCopies) {
        HistoryEnd newest = newestIn(membership.active(), countsCopies);
        HistoryEnd electable = newestIn(membership.ofCommitted(), countsCopies);
        boolean hasAllCommits = !membership.ofCommitted().isQuorum(voter -> !isWitness(voter))
                && (electable.epoch() == newest.epoch() || hasHeardAll());
        return electable.isKnown() && hasAllCommits ? electable : newest;
    }

    private HistoryEnd newestIn(QuorumVerifier verifier, boolean countsCopies) {
        HistoryEnd newest = HistoryEnd.UNKNOWN;
        for (ServerId voter : verifier.voters()) {
            PeerClaim claim = situation.peers().get(voter);
            if (claim != null
                    && verifier.weight(voter) > 0
                    && (countsCopies || claim.isWitness())
                    && claim.newest().isAfter(newest)) {
                newest = claim.newest();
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
