package io.matriarch.admin.journal;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.journal.JournalEntry;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats journal events as text, in the past tense. The caller prefixes the server id. */
final class JournalEventText {
    private JournalEventText() {}

    /** Returns the text for {@code event} on server {@code sid}, or null if the event is in the vote table or is not shown. */
    static @Nullable String of(long sid, Record event) {
        return switch (event) {
            case JournalEntry e -> of(e);
            case TraceEvent.LeaderLost e ->
                "lost its leader " + e.leader() + " (last contact " + e.millisSinceHeard() + " ms earlier): "
                        + e.reason();
            case TraceEvent.RoleChanged e -> Phase.isResignation(e) ? "stepped down: " + e.reason() : null;
            case TraceEvent.ElectionStarted e -> started(e);
            case TraceEvent.VoteChanged e ->
                "adopted the vote for " + e.to().leader() + " from server " + e.because() + ": " + words(e.rule());
            case TraceEvent.VoteReceived _ -> null;
            case TraceEvent.PeerKnownDown e -> "found that server " + e.peer() + " was down: connection refused";
            case TraceEvent.QuorumAgreed e ->
                "saw a quorum for " + e.vote().leader() + ": " + e.votes() + " of " + e.voters() + " votes";
            case TraceEvent.LeaderDecided e -> decided(e);
            case TraceEvent.DecisionDropped e ->
                "abandoned its decision for " + e.vote().leader() + ": " + e.reason();
            case TraceEvent.LeaderUnreachable e ->
                "skipped server " + e.leader() + ", which was elected but could not be followed for " + e.triedMillis()
                        + " ms: " + e.problem();
            case TraceEvent.LeaderNotFollowed e ->
                "withdrew as a candidate: no server connected to its quorum port within " + e.waitedMillis() + " ms";
            case TraceEvent.VotePassedOver e ->
                "skipped server " + e.vote().leader() + ", which it had recently failed to follow";
            case TraceEvent.VoteDeferred e ->
                "deferred the vote for " + e.vote().leader() + " from server " + e.from() + ": a quorum had agreed on "
                        + e.leader();
            case TraceEvent.CandidacyChanged e ->
                e.isCandidate()
                        ? "became a candidate again: its quorum port was free"
                        : "withdrew as a candidate, because its quorum port was unavailable: " + e.problem();
            case TraceEvent.PhaseEntered e ->
                e.phase().equals("broadcast")
                        ? "started serving in epoch " + e.epoch()
                        : "entered " + e.phase() + " of epoch " + e.epoch();
            case TraceEvent.LeaderEstablished e ->
                "became the leader of epoch " + e.epoch() + ", starting from zxid " + e.history();
            case TraceEvent.LearnerSynced e -> synced(sid, e);
            case TraceEvent.FirstCommit e -> "committed the first write of epoch " + e.epoch() + ", " + e.zxid();
            case TraceEvent.EpochRolledOver e ->
                "continued as the leader in epoch " + e.epoch() + " without an election, starting from zxid "
                        + e.history();
            case TraceEvent.LeadHandedOver e ->
                "transferred leadership to server " + e.successor() + ", last committed zxid " + e.last();
            case TraceEvent.Warning e -> "warned: " + e.text();
            default -> "reported: " + event; // an event type added by a later release
        };
    }

    private static @Nullable String of(JournalEntry entry) {
        if (entry instanceof JournalEntry.Started e) {
            return "started with last zxid " + zxid(e.lastLogged()) + " in epoch " + e.currentEpoch();
        } else if (entry instanceof JournalEntry.Stopped e) {
            return "stopped: " + e.reason();
        }
        return null;
    }

    private static String started(TraceEvent.ElectionStarted e) {
        return e.ownVote().leader().value() < 0
                ? "queried the other servers for the leader"
                : "voted for itself " + vote(e.ownVote()) + " in round " + e.round();
    }

    private static String decided(TraceEvent.LeaderDecided e) {
        String role = e.as() == PeerState.LEADING
                ? "decided to lead"
                : "decided to " + (e.as() == PeerState.OBSERVING ? "observe " : "follow ")
                        + e.vote().leader();
        return role + ": "
                + switch (e.rule()) {
                    case ALL_HEARD -> "all voters responded and none had a better vote";
                    case REST_DOWN -> "the remaining voters were known to be down";
                    case WAIT_OVER, LEADER_WORD, DESIGNATED -> e.rule().words();
                };
    }

    /** The core words its rules for the log, which describes the present. */
    static String words(TraceEvent.VoteRule rule) {
        return rule == TraceEvent.VoteRule.ESTABLISHED_LEADER ? "joined an established leader" : rule.words();
    }

    /** Only the leader's event is shown, because the learner reports the same synchronization. */
    private static @Nullable String synced(long sid, TraceEvent.LearnerSynced e) {
        return e.learner().value() == sid
                ? null
                : "synchronized server " + e.learner() + " up to " + e.upTo() + " ("
                        + e.how().toUpperCase(Locale.ROOT) + ")";
    }

    /** Formats a vote as (epoch, zxid, server id). */
    static String vote(TraceEvent.Vote vote) {
        return "(" + vote.peerEpoch() + ", " + zxid(vote.zxid()) + ", " + vote.leader() + ")";
    }

    static String zxid(Zxid zxid) {
        return zxid.equals(Zxid.NONE) ? "none" : zxid.toString();
    }
}
