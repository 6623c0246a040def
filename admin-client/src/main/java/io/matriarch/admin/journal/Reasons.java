package io.matriarch.admin.journal;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.journal.JournalEntry;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Explains an election: its trigger, what the decision waited for, and why each other voter did not win. */
final class Reasons {
    private final Election election;
    private final long zeroMicros;

    Reasons(Election election) {
        this.election = election;
        this.zeroMicros = Phase.of(election).isEmpty()
                ? election.firstLookMicros()
                : Phase.of(election).get(0).fromMicros();
    }

    // --- the trigger -------------------------------------------------------------------------------------------------

    /** Returns sentences that describe the trigger of the election. */
    List<String> trigger() {
        List<String> sentences = new ArrayList<>();
        Long leader = Phase.previousLeader(election);
        if (leader == null) {
            sentences.add(withoutLeader());
        } else {
            sentences.add("Server " + leader + " was the previous leader. " + endOf(leader));
        }
        firstNotice().ifPresent(sentences::add);
        return sentences;
    }

    /** Returns whether the previous leader recorded the end of its leadership. Otherwise the time of last contact is used. */
    boolean isEndKnown() {
        Long leader = Phase.previousLeader(election);
        return leader != null && Phase.ownEndMicros(election, leader).isPresent();
    }

    private String withoutLeader() {
        long started =
                election.participants().stream().filter(ServerEpisode::isStart).count();
        return started == election.participants().size()
                ? "The servers started without a leader."
                : "No previous leader is known.";
    }

    private String endOf(long leader) {
        ServerEpisode participating = election.participant(leader);
        Record first =
                participating == null ? null : participating.moments().get(0).event();
        if (first instanceof TraceEvent.RoleChanged changed && Phase.isResignation(changed)) {
            return "It stepped down: " + changed.reason() + ".";
        }
        ServerEpisode before = election.before().stream()
                .filter(term -> term.sid() == leader)
                .reduce((earlier, late) -> late)
                .orElse(null);
        if (before == null) {
            return "Its journal is unavailable: it did not respond, or it is a ZooKeeper server.";
        }
        return before.service().stream()
                .filter(moment -> moment.event() instanceof JournalEntry.Stopped)
                .map(moment -> "It was stopped at " + offset(moment) + " ms: "
                        + ((JournalEntry.Stopped) moment.event()).reason() + ".")
                .findFirst()
                .orElse("It recorded no shutdown: it was killed or paused, or its machine or network failed.");
    }

    private Optional<String> firstNotice() {
        return election.moments().stream()
                .filter(moment -> moment.event() instanceof TraceEvent.LeaderLost)
                .findFirst()
                .map(moment -> {
                    TraceEvent.LeaderLost lost = (TraceEvent.LeaderLost) moment.event();
                    return "Server " + moment.sid() + " detected the loss first, at " + offset(moment) + " ms: "
                            + lost.reason() + " (last contact " + lost.millisSinceHeard() + " ms earlier).";
                });
    }

    // --- quorum and waits --------------------------------------------------------------------------------------------

    /** Returns a sentence that says when the quorum formed. */
    String quorumSentence() {
        TimedEvent seen = election.quorum();
        if (election.isSuccession()) {
            return "No election: the previous leader transferred leadership to server " + election.leader() + ".";
        } else if (seen == null) {
            return election.isJoinOnly()
                    ? "No election: the servers joined an existing leader, confirmed by that leader and a quorum."
                    : "No journal shows a quorum for any vote.";
        }
        TraceEvent.QuorumAgreed agreed = (TraceEvent.QuorumAgreed) seen.event();
        return "Server " + seen.sid() + " saw " + agreed.votes() + " of " + agreed.voters() + " votes for server "
                + agreed.vote().leader() + " at " + offset(seen) + " ms.";
    }

    /** Returns a sentence that says how long, and for which servers, the decision waited after the quorum formed. */
    String waitSentence() {
        TimedEvent decided = election.decision();
        if (election.isSuccession()) {
            return "Only until a quorum followed the new leader.";
        } else if (decided == null) {
            return "No decision was reached.";
        }
        TraceEvent.LeaderDecided decision = (TraceEvent.LeaderDecided) decided.event();
        long winner = decision.vote().leader().value();
        if (election.participant(winner) == null && !election.isJoinOnly()) {
            // Each server waits on its own, so a follower's decision does not show how long the winner waited.
            return "Unknown: no journal of server " + winner + " covers this election.";
        }
        TimedEvent quorum = election.quorum();
        String waited = quorum == null ? "" : Instants.span(decided.micros() - quorum.micros());
        return switch (decision.rule()) {
            case ALL_HEARD -> "None: all voters had voted, and none had a better vote.";
            case REST_DOWN -> "None: " + names(unheard(decided)) + " refused connections and could not vote.";
            case WAIT_OVER ->
                waited + " for a better vote from " + names(unheard(decided))
                        + ", whose state was unknown (the final wait).";
            case LEADER_WORD -> "Until the existing leader and a quorum of its followers responded.";
            case DESIGNATED -> "None: the previous leader chose its successor.";
            default -> "Decision rule: " + decision.rule().words() + ".";
        };
    }

    /** Returns the voters from which the deciding server had received no vote at the time of its decision. */
    private Set<Long> unheard(TimedEvent decided) {
        Set<Long> unheard = new TreeSet<>();
        election.roster().voters().forEach(voter -> unheard.add(voter.value()));
        unheard.remove(decided.sid());
        ServerEpisode term = election.participant(decided.sid());
        if (term != null) {
            term.search().stream()
                    .filter(moment -> moment.micros() <= decided.micros()
                            && moment.event() instanceof TraceEvent.VoteReceived word
                            && word.state() == PeerState.LOOKING)
                    .forEach(moment -> unheard.remove(
                            ((TraceEvent.VoteReceived) moment.event()).from().value()));
        }
        return unheard;
    }

    private static String names(Set<Long> servers) {
        return servers.isEmpty()
                ? "the others"
                : (servers.size() == 1 ? "server " : "servers ")
                        + servers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    // --- the other voters ------------------------------------------------------------------------------------------

    /** The reason why a voter did not become the leader. */
    record Other(long sid, String reason) {}

    /** Returns one reason for each voter except the leader. */
    List<Other> others() {
        List<Other> others = new ArrayList<>();
        TraceEvent.Vote winner = election.winner();
        for (var voter : election.roster().voters()) {
            long sid = voter.value();
            boolean isLeader = Long.valueOf(sid).equals(election.leader());
            if (!isLeader && (winner == null || winner.leader().value() != sid)) {
                others.add(new Other(sid, whyNot(sid, winner)));
            }
        }
        return others;
    }

    private String whyNot(long sid, TraceEvent.@Nullable Vote winner) {
        TimedEvent own = ownVote(sid);
        String unreachable = unreachable(sid);
        if (election.isSuccession()) {
            return "it was not the target of the transfer";
        } else if (unreachable != null) {
            return unreachable;
        } else if (own == null) {
            return election.moments().stream()
                            .anyMatch(moment -> moment.event() instanceof TraceEvent.PeerKnownDown down
                                    && down.peer().value() == sid)
                    ? "it refused connections, so it was not running"
                    : "no vote was received from it";
        }
        TraceEvent.Vote vote = voteIn(own);
        if (winner == null) {
            return "its vote was " + JournalEventText.vote(vote);
        }
        return "its vote " + JournalEventText.vote(vote) + " " + comparison(vote, winner, own);
    }

    /** Returns the reason if other servers could not follow this server or it withdrew as a candidate, and null otherwise. */
    private @Nullable String unreachable(long sid) {
        for (TimedEvent moment : election.moments()) {
            Record event = moment.event();
            if (event instanceof TraceEvent.LeaderUnreachable e && e.leader().value() == sid) {
                return "server " + moment.sid() + " could not follow it for " + e.triedMillis() + " ms: " + e.problem();
            } else if (event instanceof TraceEvent.VotePassedOver e
                    && e.vote().leader().value() == sid) {
                return "server " + moment.sid() + " skipped it after an earlier failure to follow it";
            } else if (moment.sid() == sid && event instanceof TraceEvent.CandidacyChanged e && !e.isCandidate()) {
                return "it was not a candidate: " + e.problem();
            } else if (moment.sid() == sid && event instanceof TraceEvent.LeaderNotFollowed) {
                return "it was elected, but no server connected to its quorum port";
            } else if (moment.sid() == sid
                    && event instanceof TraceEvent.ElectionStarted e
                    && e.ownVote().leader().value() < 0) {
                return "it was not a candidate, because the other servers could not follow it";
            }
        }
        return null;
    }

    private String comparison(TraceEvent.Vote vote, TraceEvent.Vote winner, TimedEvent own) {
        if (vote.peerEpoch() < winner.peerEpoch()) {
            return "had an older epoch";
        } else if (vote.peerEpoch() == winner.peerEpoch() && winner.zxid().isAfter(vote.zxid())) {
            long missing = winner.zxid().value() - vote.zxid().value();
            return vote.zxid().epoch() == winner.zxid().epoch()
                    ? "lacked " + missing + (missing == 1 ? " transaction" : " transactions") + " that the leader had"
                    : "had an older zxid";
        } else if (vote.equals(winner) || vote.leader().equals(winner.leader())) {
            return "was for the leader";
        } else if (vote.peerEpoch() == winner.peerEpoch()
                && vote.zxid().equals(winner.zxid())
                && vote.leader().compareTo(winner.leader()) < 0) {
            return "had the same history and a lower server id";
        }
        boolean isDeferred = election.moments().stream()
                .anyMatch(moment -> moment.event() instanceof TraceEvent.VoteDeferred deferred
                        && deferred.vote().leader().equals(vote.leader())
                        && deferred.leader().equals(winner.leader()));
        if (isDeferred) {
            return "was better, but arrived after a quorum had agreed on server " + winner.leader();
        }
        TimedEvent decided = election.decision();
        return decided != null && own.micros() > decided.micros()
                ? "was better, but arrived " + Instants.span(own.micros() - decided.micros()) + " after the decision"
                : "was better, but was not counted: another leader was designated, or it was not a candidate";
    }

    /** Returns the server's initial vote for itself, from its own journal or as first received by another server. */
    private @Nullable TimedEvent ownVote(long sid) {
        ServerEpisode term = election.participant(sid);
        if (term != null) {
            TimedEvent started = term.first(TraceEvent.ElectionStarted.class);
            return started != null && voteIn(started).leader().value() == sid ? started : null;
        }
        return election.moments().stream()
                .filter(moment -> moment.event() instanceof TraceEvent.VoteReceived word
                        && word.from().value() == sid
                        && word.vote().leader().value() == sid
                        && word.state() == PeerState.LOOKING)
                .min(Comparator.comparingLong(TimedEvent::micros))
                .orElse(null);
    }

    private static TraceEvent.Vote voteIn(TimedEvent moment) {
        return moment.event() instanceof TraceEvent.ElectionStarted started
                ? started.ownVote()
                : ((TraceEvent.VoteReceived) moment.event()).vote();
    }

    private String offset(TimedEvent moment) {
        return Instants.offset(moment.micros() - zeroMicros);
    }
}
