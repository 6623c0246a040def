package io.matriarch.admin.journal;

import io.matriarch.core.port.TraceEvent;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Explains in one sentence why a server became the leader. {@link Reasons} gives the details. */
public final class WhyLeads {
    /** Orders votes by epoch and zxid, without the server id that breaks ties (ELECTION-3.3). */
    private static final Comparator<TraceEvent.Vote> BY_HISTORY =
            Comparator.comparingLong(TraceEvent.Vote::peerEpoch).thenComparing(TraceEvent.Vote::zxid);

    private WhyLeads() {}

    /** Returns the sentence, or empty if no leader was elected. */
    public static Optional<String> of(Election election) {
        Long leader = election.leader();
        if (leader == null || election.establishedMicros() == null || election.isJoinOnly()) {
            return Optional.empty();
        }
        Long before = Phase.previousLeader(election);
        if (election.isSuccession()) {
            return Optional.of("Server " + leader + " became the leader because "
                    + (before == null ? "the previous leader" : "server " + before)
                    + " transferred leadership to it.");
        }
        return Optional.of("Server " + leader + " became the leader because " + reason(election, leader)
                + (before == null || before.equals(leader) ? "." : "; server " + before + " was the previous leader."));
    }

    static String reason(Election election, long leader) {
        TraceEvent.Vote winner = election.winner();
        int older = 0;
        int equal = 0;
        for (var voter : election.roster().voters()) {
            TraceEvent.Vote own = voter.value() == leader ? null : voteForItself(election, voter.value());
            if (own == null || winner == null) {
                continue;
            }
            int order = BY_HISTORY.compare(own, winner);
            if (order > 0 || (order == 0 && own.leader().compareTo(winner.leader()) > 0)) {
                return "a quorum voted for it"; // a better vote arrived late, or was for a server that cannot lead
            }
            older += order < 0 ? 1 : 0;
            equal += order == 0 ? 1 : 0;
        }
        if (older == 0 && equal == 0) {
            return "a quorum voted for it";
        } else if (older == 0) {
            return "all servers that voted had the same history, and its id was the highest";
        }
        return "it had "
                + (equal == 0
                        ? "the newest history of all servers that voted"
                        : "the highest id among the servers that voted with the newest history");
    }

    /** Returns a server's initial vote for itself, as cast by that server or received by another, or null. */
    static TraceEvent.@Nullable Vote voteForItself(Election election, long sid) {
        return VoteRow.of(election).stream()
                .filter(row -> row.vote().leader().value() == sid)
                .filter(row -> (row.sid() == sid && row.what().equals("cast"))
                        || (row.what().equals("heard " + sid) && row.why().isEmpty()))
                .map(VoteRow::vote)
                .findFirst()
                .orElse(null);
    }
}
