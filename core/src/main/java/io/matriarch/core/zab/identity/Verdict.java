package io.matriarch.core.zab.identity;

import io.matriarch.wire.ServerId;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * The result of the rules for elections: {@link VotingRules} and {@link SurvivalRules}. ZAB-22 lists all rules.
 *
 * @param state the server's next state
 * @param foreign the peers with a different history, which need an operator unless one side has no users' data
 * @param ignored the peers whose last notification must not count, because of its sender or its candidate
 * @param barred the peers that the server must not vote for
 */
record Verdict(
        HistoryState state,
        Ballot ballot,
        SortedSet<ServerId> foreign,
        SortedSet<ServerId> ignored,
        SortedSet<ServerId> barred) {

    /** Applies the rules. It has no side effect. */
    static Verdict of(Situation situation) {
        SurvivalRules survival = new SurvivalRules(situation);
        VotingRules voting = new VotingRules(situation);
        HistoryState state = situation.state();
        if (survival.isObsolete() || survival.isCopySuperseded()) {
            state = state.to(HistoryState.OBSOLETE);
        } else if (state.isUnjoined() && voting.hasLostDisk()) {
            state = state.to(HistoryState.LOST);
        }
        return new Verdict(
                state,
                state.isUnjoined() ? voting.ballot() : new Ballot.Free(),
                select(situation, survival::isForeign),
                select(situation, survival::ignores),
                select(situation, (peer, claim) -> survival.bars(claim)));
    }

    private static SortedSet<ServerId> select(Situation situation, BiPredicate<ServerId, PeerClaim> test) {
        SortedSet<ServerId> selected = new TreeSet<>();
        situation.peers().forEach((peer, claim) -> {
            if (test.test(peer, claim)) {
                selected.add(peer);
            }
        });
        return selected;
    }
}
