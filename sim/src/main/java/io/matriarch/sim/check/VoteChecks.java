package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Checks the notifications and election decisions of one server. */
public final class VoteChecks {
    /** A candidate's vote for itself in one round. */
    private record Candidacy(long leader, long zxid, long peerEpoch, long round) {
        static Candidacy of(Notification vote) {
            return new Candidacy(vote.leader().value(), vote.zxid().value(), vote.peerEpoch(), vote.round());
        }
    }

    /** The candidacies of a whole ensemble. */
    public static final class Candidacies {
        private final Set<Candidacy> own = new HashSet<>();
    }

    private final int sid;
    private final Electorate quorums;
    private final ServerLog log;
    private final EpochFiles epochs;
    private final Candidacies candidacies;
    private final Map<Integer, Notification> heard = new TreeMap<>();
    /**
     * The received notifications that the server counted. A vote for no candidate is not counted and does not replace an earlier vote (seed
     * 616744).
     */
    private final Map<Integer, Notification> counted = new TreeMap<>();
    /** The peers that connected as followers after their last notification. */
    private final Set<Integer> followers = new HashSet<>();

    /** The peers that sent a notification after this server elected itself. A peer that cast a lower vote earlier may still join. */
    private final Set<Integer> heardSinceDecided = new HashSet<>();

    /** The round in which this server was elected. {@code Long.MAX_VALUE} if it is not leading or was designated by a reconfiguration. */
    private long decidedRound = Long.MAX_VALUE;

    /** The peers that sent a notification after this server started looking. The others may be down. */
    private final Set<Integer> heardSinceLooking = new HashSet<>();

    private final PromisedVotes promised;
    private final NonVoterChecks suffrage;
    private @Nullable Notification last;

    public VoteChecks(int sid, Electorate quorums, ServerLog log, EpochFiles epochs, Candidacies candidacies) {
        this.sid = sid;
        this.quorums = quorums;
        this.log = log;
        this.epochs = epochs;
        this.candidacies = candidacies;
        this.promised = new PromisedVotes(sid, quorums);
        this.suffrage = new NonVoterChecks(sid, quorums);
    }

    /** Resets the state after the process ended. */
    public void restarted() {
        heard.clear();
        counted.clear();
        followers.clear();
        heardSinceLooking.clear();
        leadershipEnded();
        promised.ended();
        suffrage.restarted();
        stayEnded();
    }

    /** Forgets the last vote when the server leaves an election, because it may have adopted another round. */
    public void stayEnded() {
        last = null;
    }

    /** Records a server's vote for itself. LEADING notifications count too, because a looking recipient can repeat them. */
    public void candidacy(Notification vote) {
        if (vote.leader().value() == sid) {
            candidacies.own.add(Candidacy.of(vote));
        }
    }

    /**
     * Records a ZooKeeper server's response to a non-voter. Even while looking, it responds with its last decision and its current round,
     * and a looking recipient treats that as a vote (ELECTION-2.3, ELECTION-2.5).
     */
    public void toldStranger(Notification vote) {
        candidacies.own.add(Candidacy.of(vote));
    }

    public void sent(ServerId to, Notification vote) {
        promised.sent(to, vote);
        suffrage.sent(to, vote);
        require(
                vote.version() == Notification.VERSION && vote.config() != null,
                Invariant.FORM_OF_WORDS,
                () -> "server " + sid + " sends a malformed notification: " + vote);
        candidacy(vote);
        if (vote.state() != PeerState.LOOKING) {
            stayEnded();
            return;
        }
        // A non-voter that voted for no candidate is bound neither to a vote nor to that round.
        // Neither is an empty voter, whose abstention carries the newest history that it has heard of (ZAB-21).
        boolean isEmpty = (epochs.current() == 0 && log.lastForced() == 0) || isOfCopy(vote);
        boolean isFree = last != null && isAbstention(last) && (isEmpty || !quorums.isVoter(sid));
        Notification before = isFree ? null : last;
        // A voter that has not voted for a candidate yet may join the others' round, with a vote no lower than its own
        // history.
        boolean isFirst = before != null && isAbstention(before) && !isAbstention(vote) && quorums.isVoter(sid);
        require(
                before == null || (vote.round() > before.round() && !isFirst) || compare(vote, before) >= 0,
                Invariant.VOTES_RISE,
                () -> "server " + sid + " votes " + vote + " after " + before);
        require(
                before == null || isFirst || vote.round() >= before.round(),
                Invariant.VOTES_RISE,
                () -> "server " + sid + " goes back from round " + (before == null ? 0 : before.round()) + " to "
                        + vote.round());
        last = vote;
        boolean isOwn = vote.leader().value() == sid || isAbstention(vote);
        require(
                vote.leader().value() != sid || quorums.isVoter(sid),
                Invariant.NO_INVENTED_VOTE,
                () -> "server " + sid + " votes for itself, " + vote + ", as one of " + quorums);
        if (isOwn && quorums.isVoter(sid) && !(isEmpty && isAbstention(vote))) {
            require(
                    (vote.zxid().value() == log.lastForced() || vote.zxid().value() == -1 || beginsAnEpoch(vote))
                            && vote.peerEpoch() <= Math.max(epochs.current(), Zxids.epoch(log.lastForced())),
                    Invariant.VOTE_DURABLE,
                    () -> "server " + sid + " votes " + vote + " with currentEpoch " + epochs.current()
                            + " and the log up to " + Zxids.show(log.lastForced()) + " on disk");
        } else if (!isOwn) {
            require(
                    candidacies.own.contains(Candidacy.of(vote)),
                    Invariant.NO_INVENTED_VOTE,
                    () -> "server " + sid + " votes " + vote + ", which server " + vote.leader()
                            + " never cast for itself in that round");
        }
    }

    /** The holder of a provisional copy abstains like an empty server, with the newest history that it has heard of. */
    private static boolean isOfCopy(Notification vote) {
        HistoryClaim claim = vote.claim();
        return claim != null && claim.stored() != null && claim.stored().isCopy();
    }

    private static boolean isAbstention(Notification vote) {
        return vote.leader().value() == Long.MIN_VALUE;
    }

    /**
     * After TRUNC to the start of an epoch, the last zxid is that start. It is not a transaction and is ahead of the last record (seed
     * 9008368).
     */
    private boolean beginsAnEpoch(Notification vote) {
        long zxid = vote.zxid().value();
        return vote.zxid().counter() == 0 && zxid > log.lastForced() && Zxids.epoch(zxid) <= epochs.current();
    }

    /** Records that this voter connected as a follower, which overrides its earlier notifications. */
    void joined(int voter) {
        followers.add(voter);
    }

    /** A notification from {@code from} arrived. */
    public void heard(int from, Notification vote) {
        boolean isOfBefore = vote.state() != PeerState.LOOKING && followers.contains(from);
        if (!isOfBefore) {
            followers.remove(from);
        }
        heardSinceDecided.add(from);
        heardSinceLooking.add(from);
        heard.put(from, vote);
        suffrage.heard(from, vote);
    }

    /** Records a vote that the server adds to its vote tables. As in ZooKeeper, an OBSERVING notification replaces none. */
    void counts(TraceEvent.VoteReceived word) {
        int from = (int) word.from().value();
        Notification said = heard.get(from);
        if (said != null && said.state() != PeerState.OBSERVING) {
            counted.put(from, said);
            heardSinceLooking.add(from); // the vote may have arrived just before the election (ELECTION-F15)
        }
        suffrage.counts(word);
    }

    /** Records a role change. */
    void roleChanged(PeerState to) {
        if (to == PeerState.FOLLOWING) {
            promised.follows();
        } else if (to == PeerState.LOOKING) {
            heardSinceLooking.clear();
        }
        promised.ended();
    }

    /** Records that the server is no longer leader. */
    void leadershipEnded() {
        decidedRound = Long.MAX_VALUE;
    }

    /** Checks that a serving server announces {@code epoch}. */
    void announced(Notification vote, long epoch) {
        require(
                vote.state() == PeerState.LOOKING || vote.peerEpoch() == epoch,
                Invariant.NEW_EPOCH_TOLD,
                () -> "server " + sid + " serves in epoch " + epoch + " but announces " + vote);
    }

    /**
     * Records that the server became leader, by election or designation. Earlier notifications do not show whether it will get a quorum.
     */
    void leads() {
        heardSinceDecided.clear();
    }

    /** Returns whether a voter has chosen another leader since this server's decision, and the remaining active voters are no quorum. */
    boolean isHopeless() {
        return heardSinceDecided.stream().anyMatch(voter -> quorums.isVoter(voter) && isElsewhere(voter))
                && !quorums.isQuorum(voter -> !isElsewhere(voter) && !isAbsent(voter));
    }

    private boolean isAbsent(int voter) {
        boolean isElected = decidedRound != Long.MAX_VALUE;
        return isElected && voter != sid && !heardSinceLooking.contains(voter) && !followers.contains(voter);
    }

    /** A server without a trusted history votes for itself, but can only join. */
    private boolean isElsewhere(int voter) {
        Notification word = heard.get(voter);
        return word != null
                && heardSinceDecided.contains(voter)
                && !followers.contains(voter)
                && (word.state() == PeerState.LOOKING ? word.round() >= decidedRound : isSettled(word))
                && word.leader().value() != sid
                && word.zxid().value() != -1
                && (quorums.isVoter(voter) || !isAbstention(word));
    }

    private static boolean isSettled(Notification word) {
        return word.state() == PeerState.FOLLOWING || word.state() == PeerState.LEADING;
    }

    /** Checks an election decision against the rule that it cites (ELECTION-8.3, ELECTION-8.4). */
    public void decided(TraceEvent.LeaderDecided decision) {
        TraceEvent.Vote vote = decision.vote();
        int leader = (int) vote.leader().value();
        promised.decided(leader);
        if (leader == sid) {
            decidedRound = vote.round();
            heardSinceDecided.clear();
        }
        // A joining server may know the leader as a voter only from a pending configuration, and the leader's
        // notification may be old (seed 33277).
        boolean isJoined = decision.rule() == TraceEvent.DecisionRule.LEADER_WORD;
        require(
                (quorums.isVoter(leader) || (isJoined && quorums.mayVote(leader))) && quorums.weight(leader) > 0,
                Invariant.ELECTABLE,
                () -> "server " + sid + " elects server " + leader + "; " + quorums);
        if (isJoined) {
            Notification word = heard.get(leader);
            require(
                    leader == sid || (word != null && word.state() == PeerState.LEADING),
                    Invariant.DECISION_QUORUM,
                    () -> "server " + sid + " joins server " + leader + ", whose last notification was " + word);
            return;
        }
        requireQuorum(vote, "elects");
    }

    /** Checks that the quorum that the server counted for {@code vote} exists. */
    public void agreed(TraceEvent.Vote vote) {
        requireQuorum(vote, "counts a quorum for");
    }

    private void requireQuorum(TraceEvent.Vote vote, String what) {
        IntPredicate votes = voter -> voter == sid || isEqual(counted.get(voter), vote);
        require(
                quorums.isQuorum(votes),
                Invariant.DECISION_QUORUM,
                () -> "server " + sid + " " + what + " " + vote + " with the votes of " + quorums.who(votes) + "; "
                        + quorums + "; it received " + counted);
    }

    private static boolean isEqual(@Nullable Notification word, TraceEvent.Vote vote) {
        return word != null
                && word.leader().equals(vote.leader())
                && word.round() == vote.round()
                && word.peerEpoch() == vote.peerEpoch();
    }

    private static int compare(Notification a, Notification b) {
        int byEpoch = Long.compare(a.peerEpoch(), b.peerEpoch());
        int byZxid = Long.compare(a.zxid().value(), b.zxid().value());
        return byEpoch != 0 ? byEpoch : byZxid != 0 ? byZxid : a.leader().compareTo(b.leader());
    }
}
