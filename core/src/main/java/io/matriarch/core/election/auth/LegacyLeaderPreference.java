package io.matriarch.core.election.auth;

import io.matriarch.core.election.Vote;
import io.matriarch.core.election.ZxidCandidateFilter;
import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.VoteDatagram;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Compat: decides when this server withholds its candidacy in favor of ZooKeeper 3.4 servers (ELECTION-9.3, g).
 *
 * <p>With challenges, a 3.4 server reads datagrams only during short windows that are seconds apart. To elect another server it must
 * receive its own updated vote, which takes several windows. To be elected it needs only one vote from this server, because it starts by
 * voting for itself.
 */
final class LegacyLeaderPreference {
    /** After this time, this server becomes a candidate too. The 3.4 servers may have older histories or be down. */
    private static final int DEFER_MILLIS = 10_000;

    /** A round that lasts longer is considered stuck. */
    private static final int ROUND_MILLIS = 5_000;
    /** The round timeout with 3.4 servers. Their votes may need many attempts, and each new round restarts them. */
    private static final int ROUND_WITH_34_MILLIS = 30_000;

    private final AuthFastLeaderElection election;
    private final QuorumVerifier verifier;
    private final VoterLiveness hearing;
    private final Set<ServerId> learners = new TreeSet<>();
    private long endNanos;

    LegacyLeaderPreference(AuthFastLeaderElection election, VoterLiveness hearing) {
        this.election = election;
        this.verifier = election.membership().active();
        this.hearing = hearing;
    }

    void beginRound(Now now) {
        endNanos = now.plusMillis(DEFER_MILLIS);
    }

    int roundMillis() {
        return election.isJoinedLate() ? ROUND_WITH_34_MILLIS : ROUND_MILLIS;
    }

    /** Makes this server a candidate for the rest of the round. */
    void end(Now now) {
        endNanos = now.nanos();
    }

    long endNanos() {
        return endNanos;
    }

    /** Whether this server withholds its candidacy now, because the responsive Matriarch voters are not a quorum on their own. */
    boolean isDue(Now now) {
        return isBesideOldVoters()
                && !now.isAtOrAfter(endNanos)
                && !verifier.isQuorum(voter -> !election.isOf34(voter) && !hearing.isSilent(now, voter));
    }

    /** Whether a 3.4 server may start following this server before its vote arrives. */
    boolean isBesideOldVoters() {
        return election.isChallenging() && election.isJoinedLate();
    }

    /** Records the servers that have connected to follow this server. Returns whether any of them is new. */
    boolean awaitedBy(Collection<ServerId> servers) {
        return learners.addAll(servers);
    }

    /**
     * Whether {@code voter} follows this server, even if its vote has not arrived. It follows for 5 s and casts no other vote meanwhile.
     *
     * @param vote the vote for this server
     * @param word the last datagram in which {@code voter} reported its leader
     */
    boolean isAwaitedBy(ServerId voter, Vote vote, @Nullable VoteDatagram word) {
        boolean isSaid = word != null
                && election.isOf34(voter)
                && word.state() == PeerState.FOLLOWING
                && vote.equals(Vote.ofZxid(word.leader(), word.zxid()));
        return isSaid || learners.contains(voter);
    }

    /** Whether {@code vote} names a 3.4 server to defer to: one whose log is at least as long as this server's. */
    boolean defersTo(Vote vote, ZxidCandidateFilter candidates) {
        return election.isOf34(vote.leader())
                && !candidates.isPassedOver(vote.leader())
                && !candidates.hasLongerLogThan(vote);
    }
}
