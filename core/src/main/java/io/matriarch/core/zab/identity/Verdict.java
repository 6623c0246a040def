package io.matriarch.core.zab.identity;

import io.matriarch.wire.ServerId;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * The result of the rules.
 *
 * <p>A witness is a running voter that has its data. The first rule that applies decides.
 *
 * <p>State new or lost, if a leader has a quorum without it: It takes that leader's data, and is a member.
 *
 * <p>State new, if a witness knows an earlier directory of it: It is lost.
 *
 * <p>State new, if it was just added to {@code zoo.cfg}: It waits for witnesses in every majority of the former voters, and votes only for
 * their newest history.
 *
 * <p>State new, otherwise: It votes. With only empty peers, it founds an ensemble.
 *
 * <p>State lost, if a voter is down, and some quorum has no witness: It waits, because that voter may have the only copy of a write.
 *
 * <p>State lost, otherwise: It votes only for the newest history. It waits if the witnesses' histories differ.
 *
 * <p>State any, if it starts without other members: It is alone, unless a reconfiguration removed them.
 *
 * <p>State alone, if it gets peers, and has logged nothing alone: It is what it was before.
 *
 * <p>State alone, if it gets peers: It is unshared, with a new ID, until another server has its data. Every empty voter is new to it.
 *
 * <p>State member, if a former peer continued its history alone, and no running voter has other writes: It catches up from that peer,
 * unless its own ensemble serves or has reached a later epoch.
 *
 * <p>State member or unshared, if a voter has another history with znodes, and its own history has none: It is obsolete: it discards its
 * history, and is new. Deleted znodes count in an ensemble.
 *
 * <p>State member or unshared, if a voter has another history: Both keep their data and ignore each other's votes. A history serves if it
 * has a quorum.
 *
 * <p>Opening a session logs a transaction. A member becomes obsolete only if it serves or a quorum agrees, so one wrong disk cannot take a
 * lagging server from its ensemble.
 *
 * <p>Histories differ if they have different ensemble IDs, or different first directories for one voter. A new ensemble, {@code recover},
 * and writes of a server without other members each lead to a new ID. Exact copies get the same ID.
 *
 * <p>ZooKeeper and earlier releases record no admissions. In data that they wrote or led, every voter counts as admitted. They are kept
 * apart only by their IDs, epochs and zxids.
 *
 * <p>Ensemble IDs protect only servers that have one. A server without one stays out only if the leader's snapshot cannot continue its
 * top-level znodes. Otherwise, or if the leader has no ID, such as a ZooKeeper leader, the server follows, and keeps a copy.
 *
 * <p>Keep {@code election-journal} until the first election after an upgrade from an earlier release. Without it, a member that has no
 * ensemble ID, no peers in its snapshot and only sessions of server 1 is mistaken for a standalone server.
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

    /** The one function that decides. It has no side effect. */
    static Verdict of(Situation situation) {
        SurvivalRules survival = new SurvivalRules(situation);
        VotingRules voting = new VotingRules(situation);
        HistoryState state = situation.state();
        if (state.isEmpty() && voting.hasLostDisk()) {
            state = state.to(HistoryState.LOST);
        } else if (survival.isObsolete()) {
            state = state.to(HistoryState.OBSOLETE);
        }
        return new Verdict(
                state,
                state.isEmpty() ? voting.ballot() : new Ballot.Free(),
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
