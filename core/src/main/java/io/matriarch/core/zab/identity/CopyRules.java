package io.matriarch.core.zab.identity;

import io.matriarch.wire.ServerId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides who copies whose history without a leader (ZAB-21). An empty ZooKeeper server helps to elect a leader and receives its data. A
 * voter that withholds its vote takes a provisional copy instead, so that waiting never leaves fewer copies.
 */
final class CopyRules {
    private CopyRules() {}

    /** Whether a server gives copies. No voter waits for a history that has no users' data. */
    static boolean givesCopies(HistoryState state, Holding own) {
        return own.hasZnodes() && (state == HistoryState.MEMBER || state.isUnjoined() || state.isUnshared());
    }

    /**
     * The voter with the newest history, if this server must wait and lacks that history; otherwise null. The history of a serving voter
     * keeps growing, so it is copied only once. An {@code excluded} voter is no source, but its history can still supersede another.
     */
    static @Nullable ServerId source(Situation situation, Set<ServerId> excluded) {
        VotingRules voting = new VotingRules(situation);
        Holding own = situation.own();
        if (!situation.state().isUnjoined()
                || !own.end().isKnown()
                || !(voting.hasLostDisk() || voting.isAdded())
                || !(voting.ballot() instanceof Ballot.Withheld)
                || voting.doWitnessesDiffer()) {
            return null;
        }
        ServerId source = null;
        HistoryEnd newest = own.end();
        for (ServerId voter : situation.membership().active().voters()) {
            PeerClaim claim = situation.peers().get(voter);
            if (claim != null
                    && !excluded.contains(voter)
                    && claim.isCurrent()
                    && claim.givesCopies()
                    && (own.isBlank() || !claim.isSettled())
                    && improves(own, claim.holding())
                    && claim.holding().end().isAfter(newest)
                    && !situation.anyVoter(other -> other.supersedes(claim.holding()))) {
                source = voter;
                newest = claim.holding().end();
            }
        }
        return source;
    }

    /** Whether {@code offered} may replace what a server that has not joined a leader holds. */
    static boolean improves(Holding own, Holding offered) {
        return offered.end().isAfter(own.end()) && (own.isBlank() || !own.conflictsWith(offered));
    }
}
